import type { Host } from '@quorate/interface';
import { PacedTask } from '../loop/paced-task.ts';
import type { HostedEvent, HostedReplica } from './hosted-replica.ts';

/** How many replicas may be starting or looking for their first leader at a time. */
const maxStarting = 100;
/** So many start even on an overloaded node. Otherwise so many more start in each turn. */
const minStarting = 16;

/**
 * Starts a node's replicas in batches, those with callers first. Thousands of elections at once would overload the event loop, and their
 * timeouts would cause further elections.
 */
export class StartQueue {
  private readonly host: Host;
  private readonly timeoutMs: number;
  private readonly waiting = new Set<HostedReplica>();
  private readonly wanted = new Set<HostedReplica>();
  /** The replicas that count as starting, with the timers after which they no longer do, even without a leader. */
  private readonly starting = new Map<HostedReplica, { cancel(): void }>();
  private readonly task: PacedTask;

  constructor(host: Host, timeoutMs: number) {
    this.host = host;
    this.task = new PacedTask(host, (isOverloaded) => this.step(isOverloaded));
    this.timeoutMs = timeoutMs;
  }

  add(hosted: HostedReplica): void {
    this.waiting.add(hosted);
    this.schedule();
  }

  /** Moves a waiting replica to the front. */
  prefer(hosted: HostedReplica): void {
    if (this.waiting.delete(hosted)) this.wanted.add(hosted);
  }

  onEvent(hosted: HostedReplica, { type }: HostedEvent): void {
    if (type === 'fatal' || type === 'stopped' || hosted.leaderNode !== undefined) this.release(hosted);
  }

  private release(hosted: HostedReplica): void {
    this.starting.get(hosted)?.cancel();
    if (this.starting.delete(hosted)) this.schedule();
  }

  private schedule(): void {
    if (this.waiting.size + this.wanted.size > 0 && this.starting.size < maxStarting) this.task.request();
  }

  private step(isOverloaded: boolean): void {
    const limit = isOverloaded ? minStarting : Math.min(this.starting.size + minStarting, maxStarting);
    this.startFrom(this.wanted, limit);
    this.startFrom(this.waiting, limit);
    this.schedule();
  }

  private startFrom(queue: Set<HostedReplica>, limit: number): void {
    const { host, starting } = this;
    for (const hosted of queue) {
      if (starting.size >= limit) return;
      queue.delete(hosted);
      if (!hosted.mayStart) continue;
      starting.set(
        hosted,
        host.at(host.monotonicMs() + this.timeoutMs, () => this.release(hosted)),
      );
      hosted.start();
    }
  }
}
