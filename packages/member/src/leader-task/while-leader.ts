import { checkCallback } from '@quorate/interface';
import type { ReplicaHooks } from '@quorate/replica';
import { stopperOf } from '../changes/change-stream.ts';
import type { StopSignalOptions } from '../changes/change-stream.ts';
import { Condition } from '../changes/waiting.ts';

/** What one run of a `whileLeader` task is given. */
export interface Leadership {
  /** Aborted when this member may no longer lead, when it is closed, and when the task is stopped. */
  readonly signal: AbortSignal;
  /**
   * A fencing token, which is higher in each later tenure of any member. It equals `Tenure.number`. After a restore,
   * `forceNewCluster` or a revival it jumps to the clock in microseconds, so store it in 64 bits.
   */
  readonly token: number;
}

/** Runs the `whileLeader` tasks of one member. */
export class LeaderTasks {
  readonly #hooks: Pick<ReplicaHooks, 'onTenure' | 'logError'>;
  readonly #stoppers = new Set<AbortController>();
  #isClosed = false;

  constructor(hooks: Pick<ReplicaHooks, 'onTenure' | 'logError'>) {
    this.#hooks = hooks;
  }

  /** Stops all tasks for good. It is called before a shutdown transfers the leadership, and when the member fails. */
  close(): void {
    this.#isClosed = true;
    for (const stop of this.#stoppers) stop.abort();
  }

  /** Implements `whileLeader`. */
  async run(task: (leadership: Leadership) => unknown, options: StopSignalOptions | undefined): Promise<void> {
    checkCallback(task, 'task');
    const stop = stopperOf(options);
    if (this.#isClosed) stop.abort();
    if (stop.signal.aborted) return;
    const changed = new Condition();
    let current: AbortController | undefined;
    /** The current tenure, until its run has begun. */
    let due: Leadership | undefined;
    const onTenure = (token: number | undefined): void => {
      const ended = current;
      current = token === undefined ? undefined : new AbortController();
      due = current && token !== undefined ? { signal: current.signal, token } : undefined;
      changed.notify();
      ended?.abort();
    };
    const unlisten = this.#hooks.onTenure(onTenure);
    this.#stoppers.add(stop);
    stop.signal.addEventListener('abort', () => {
      this.#stoppers.delete(stop);
      unlisten();
      onTenure(undefined);
    });
    try {
      // The task never starts within the caller's code, which may be a listener inside a turn.
      await Promise.resolve();
      while (!stop.signal.aborted) {
        const leadership = due;
        due = undefined;
        await (leadership === undefined ? changed.wait(stop.signal) : this.#runOnce(task, leadership));
      }
    } finally {
      stop.abort();
    }
  }

  async #runOnce(task: (leadership: Leadership) => unknown, leadership: Leadership): Promise<void> {
    try {
      await task(leadership);
    } catch (error) {
      if (!leadership.signal.aborted) throw error;
      // Aborted calls, and commands that were in flight when the leadership ended, are the normal end of a run.
      const { name, stack } = (error ?? {}) as Partial<Error>;
      if (name !== 'AbortError' && name !== 'ConsensusError')
        this.#hooks.logError(`a task of whileLeader threw after its signal was aborted: ${stack ?? String(error)}`);
    }
  }
}
