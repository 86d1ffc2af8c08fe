import type { ConsensusError } from '@quorate/interface';
import { checkCallback } from '@quorate/runtime/internal';
import { toPromise } from '@quorate/replica/internal';
import type { ExecuteOptions, ReplicaHooks } from '@quorate/replica';
import { stopperOf } from '../changes/change-stream.ts';
import type { StopSignalOptions } from '../changes/change-stream.ts';
import { Condition } from '../changes/waiting.ts';

/** What one run of a `whileLeader` task is given. */
export interface Leadership {
  /**
   * Aborted when the tenure ends, when this member is closed, and when the task is stopped. A command that this member or group executes
   * with this very signal never takes effect in a later tenure.
   */
  readonly signal: AbortSignal;
  /**
   * A fencing token, which is higher in each later tenure of any member. It equals `Tenure.number`. After a restore,
   * `forceNewCluster` or a revival it jumps to the clock in microseconds, so store it in 64 bits.
   */
  readonly token: number;
}

/** What one run of a `whileLeader` task is given, with the type of the `execute` of its member or group. */
export interface LeaderTask<Execute> extends Leadership {
  /**
   * Replicates a command that never takes effect in a later tenure. If the tenure ends first, the call rejects and `signal` is aborted. A
   * command that exceeds the default timeout ends the tenure, so that the next run starts from a state that it can no longer change.
   */
  readonly execute: Execute;
}

type AnyExecute<Command, Reply> = (command: Command, options?: ExecuteOptions) => Promise<Reply>;

/** Returns a task that gives `task` its own `execute`. */
export function withExecute<Command, Reply>(
  task: (leadership: LeaderTask<AnyExecute<Command, Reply>>) => unknown,
  execute: AnyExecute<Command, Reply>,
): (leadership: Leadership) => unknown {
  // `run` refuses a task that is no function.
  if (typeof task !== 'function') return task;
  return ({ signal, token }) =>
    task({
      signal,
      token,
      execute: (command, options) =>
        toPromise<Reply>(
          (answer) =>
            void execute(command, { ...options, signal })
              .then((reply) => answer(undefined, reply))
              .catch((error: ConsensusError) => answer(error, undefined)),
          true,
          options,
        ),
    });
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
    const onTenure: Parameters<ReplicaHooks['onTenure']>[0] = (token, fence) => {
      const ended = current;
      current = token === undefined ? undefined : new AbortController();
      due = current && token !== undefined ? { signal: current.signal, token } : undefined;
      if (current !== undefined) fence?.(current.signal);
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
