import { ConsensusError } from '@quorate/interface';
import { Alarm } from '@quorate/runtime/internal';
import type { ControlContext } from '../node/control-context.ts';

/** Receives the error of a call, or undefined if it has succeeded. */
export type Finished = (error: ConsensusError | undefined) => void;

/** How long a call may take. */
export interface Until {
  readonly deadlineMs: number;
  /** Once this returns true, the call stops waiting and starts nothing more. */
  readonly isCanceled?: () => boolean;
}

/** Returns undefined once a wait is over, and until then the error to report at its deadline. */
type Obstacle = () => (() => ConsensusError) | undefined;

/** The calls that wait for the directory to reach a state. They are checked when it changes, and a few times per election timeout. */
export class Waits {
  private readonly context: ControlContext;
  private readonly alarm: Alarm;
  private readonly pending = new Set<{ readonly until: Until; readonly obstacle: Obstacle; readonly done: Finished }>();
  private earliestMs = 0;
  private isStopped = false;

  constructor(context: ControlContext) {
    this.context = context;
    this.alarm = new Alarm(context.host, () => this.check());
    context.directory.watch(() => {
      if (this.pending.size > 0) this.alarm.set(this.earliestMs);
    });
  }

  add(until: Until, obstacle: Obstacle, done: Finished): void {
    if (until.isCanceled?.() === true) done(new ConsensusError('E_ABORTED', 'the caller stopped waiting.', 'unknown'));
    else if (obstacle() === undefined) done(undefined);
    else if (this.isStopped) done(stopped());
    else {
      this.pending.add({ until, obstacle, done });
      this.alarm.set(Math.min(until.deadlineMs, this.context.host.monotonicMs() + this.context.electionTimeoutMs / 4));
    }
  }

  /** Gives a node that has just joined a few election timeouts to announce itself, and then calls `next` even if it has not. */
  briefly(until: Until, isReady: () => boolean, fail: Finished, next: () => void): void {
    const deadlineMs = Math.min(until.deadlineMs, this.context.host.monotonicMs() + 4 * this.context.electionTimeoutMs);
    const isOver = (): boolean => isReady() || this.context.host.monotonicMs() >= deadlineMs;
    this.add(
      { ...until, deadlineMs },
      () => (isOver() ? undefined : stopped),
      (error) => (error === undefined ? next() : fail(error)),
    );
  }

  stop(): void {
    const waits = [...this.pending];
    this.isStopped = true;
    this.alarm.stop();
    this.pending.clear();
    for (const { done } of waits) done(stopped());
  }

  private check(): void {
    const now = this.context.host.monotonicMs();
    const waits = [...this.pending];
    this.pending.clear();
    this.earliestMs = now + this.context.electionTimeoutMs / 100;
    for (const { until, obstacle, done } of waits)
      if (now >= until.deadlineMs) done(obstacle()?.());
      else this.add(until, obstacle, done);
  }
}

function stopped(): ConsensusError {
  return new ConsensusError('E_STOPPED', 'this node has stopped. Ask another node.', 'unknown');
}
