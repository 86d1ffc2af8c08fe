import type { Host } from '@quorate/interface';

const maxBackoffMs = 100;
/**
 * Each waiting call adds this to the delay, up to `maxDelayMs`. Otherwise the attempts of thousands of calls would take the time that
 * their replicas need to start.
 */
const delayPerCallMs = 2;
const maxDelayMs = 2000;

interface WaitingCall {
  readonly name: string;
  readonly attempts: number;
  readonly deadlineMs: number;
}

/** The calls that wait for their next attempt, by the name of their group. */
export class Retries {
  private readonly host: Host;
  private readonly waiting = new Map<string, Set<() => void>>();

  constructor(host: Host) {
    this.host = host;
  }

  /** Calls `attempt` after a backoff, but no later than the deadline. */
  add({ name, attempts, deadlineMs }: WaitingCall, attempt: () => void): void {
    const { host, waiting } = this;
    // Many calls for one group do not delay those of another.
    const others = Math.max(waiting.size, waiting.get(name)?.size ?? 0);
    const delayMs = Math.max(Math.min(2 ** attempts, maxBackoffMs), Math.min(others * delayPerCallMs, maxDelayMs));
    const calls = waiting.get(name) ?? new Set();
    const run = (): void => {
      timer.cancel();
      if (!calls.delete(run)) return;
      if (calls.size === 0) waiting.delete(name);
      attempt();
    };
    const timer = host.at(Math.min(deadlineMs, host.monotonicMs() + delayMs), run);
    waiting.set(name, calls.add(run));
  }

  /** Ends the backoff of a group's calls, because something has changed for it. */
  wake(name: string): void {
    const calls = this.waiting.get(name);
    if (calls === undefined) return;
    const due = [...calls];
    this.host.endOfTurn(() => {
      for (const run of due) run();
    });
  }
}
