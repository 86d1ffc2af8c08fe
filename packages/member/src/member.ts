import { checkOptionNames } from '@quorate/interface';
import type { Host } from '@quorate/interface';
import { callOptionNames, scaledWaitMs } from '@quorate/runtime/internal';
import { memberCalls } from '@quorate/replica';
import type { CallOptions, MemberCalls, Replica } from '@quorate/replica';
import type { EventOptions, LoggedEvent, StopSignalOptions, Subscription } from './changes/change-stream.ts';
import type { Observers } from './changes/observe-replica.ts';
import { closable } from './disposal.ts';
import type { Closable } from './disposal.ts';
import { errorOf } from './errors/failures.ts';
import { withExecute } from './leader-task/while-leader.ts';
import type { LeaderTask } from './leader-task/while-leader.ts';
import type { OperatorCalls } from './operator-calls.ts';
import { closeTimeoutMs } from './options/close-timeout.ts';

/** A running member with a state machine. It offers a replica's `execute`, `read`, `subscribe` and `status`, the membership calls and `close`. */
export interface Member extends Omit<Replica, 'start' | 'stop' | 'moveLeader' | 'hooks'>, MemberCalls, OperatorCalls, Closable {
  /**
   * Iterates over copies of the events that `apply` emits from now on, in log order. History that the member replays after its start
   * is left out. The iteration ends with `break`, the signal or `close`. It throws `E_COMPACTED` instead of skipping events: if the
   * consumer falls about 16 MiB behind, or the member catches up from a snapshot. With `after`, it resumes from a position instead.
   */
  events(options?: EventOptions): Subscription<LoggedEvent<object>>;
  /**
   * Runs `task` once in each tenure of this member as the leader, after it has applied every earlier command. A run starts only
   * after the previous one has ended. Resolves when the signal or `close` has stopped it and the last run has ended. If the task throws
   * before its own signal is aborted, the promise rejects and the task does not run again.
   *
   * @example
   * ```ts
   * await member.whileLeader(async ({ signal, token, execute }) => {
   *   while (!signal.aborted) await execute(await sendReminders({ signal, fence: token }));
   * });
   * ```
   */
  whileLeader(task: (leadership: LeaderTask<Replica['execute']>) => unknown, options?: StopSignalOptions): Promise<void>;
  /**
   * Moves leadership to the named voter, or without a name to the other voter that comes first in `preferredLeaders`, or else has
   * applied the most. Call it on any member. It resolves with the new leader's name once that member leads.
   *
   * Rejects with `E_NOT_MEMBER` for an unknown name, `E_USAGE` for a learner or a core with a fixed leader, `E_UNAVAILABLE` if
   * the target is down, `E_NOT_CAUGHT_UP` if it lags behind, and `E_NO_LEADER`
   * or `E_TIMEOUT` after `timeoutMs` (default: `limits.requestTimeoutMs`). If the error's `outcome` is `unknown`, leadership may
   * have moved or still may.
   */
  transferLeadership(name?: string, options?: CallOptions): Promise<string>;
  /** `timeoutMs` bounds the whole shutdown, including the snapshot of a plain state. Default: 8 s. */
  close(options: Pick<CallOptions, 'timeoutMs'>): Promise<void>;
  /**
   * Shuts down gracefully: transfers leadership, finishes the committed commands, and closes files and sockets. It may be called
   * more than once.
   */
  close(): Promise<void>;
}

const choiceNames = ['consistency', 'after', 'onServed'];
const closeMs = 8000;
/** The default timeout of a membership change is long because the change may wait for a new member to copy the state. */
const changeMs = 60_000;

/** Wraps a started replica. `urlOf` normalises a peer URL, and throws if it is not allowed. */
export function memberOf(
  replica: Replica,
  host: Host,
  urlOf: (url: string) => string,
  onClosed: () => void,
  { changes, tasks, calls, electionTimeoutMs }: Observers & { readonly calls: OperatorCalls; readonly electionTimeoutMs: number },
): Member {
  const changeMembers: Replica['changeMembers'] = (request, deadline, done) =>
    replica.changeMembers(withPeerUrls(request, urlOf), deadline, done);
  const changeDeadlineMs = (options: CallOptions | undefined): number =>
    host.monotonicMs() +
    (checkOptionNames('membership call', options, callOptionNames)?.timeoutMs ?? scaledWaitMs(changeMs, electionTimeoutMs));
  let closing: Promise<void> | undefined;
  const close = (timeoutMs = closeMs): Promise<void> =>
    new Promise((resolve, reject) => {
      replica.stop({ handOver: true, deadlineMs: host.monotonicMs() + timeoutMs }, (failed) =>
        // A removed member may learn of its removal just before or during its shutdown. Both mean that it has stopped as intended.
        failed === undefined || failed.code === 'E_REMOVED' ? resolve() : reject(errorOf(failed)),
      );
    });
  const execute: Member['execute'] = (command, options) => replica.execute(command, options);
  return closable({
    ...memberCalls({ changeMembers }, changeDeadlineMs),
    ...calls,
    execute,
    read: (request, options) => replica.read(request, options),
    submit: (...call) => replica.submit(...call),
    takesMore: () => replica.takesMore(),
    query: (request, choice, ...rest) => replica.query(request, checkOptionNames('query', choice, choiceNames), ...rest),
    clusterTime: (deadlineMs, done) => replica.clusterTime(deadlineMs, done),
    subscribe: (listener, onGap) => replica.subscribe(listener, onGap),
    events: (options) => changes.events(options),
    whileLeader: (task, options) => tasks.run(withExecute(task, execute), options),
    status: () => replica.status(),
    queues: () => replica.queues(),
    capture: (...capture) => replica.capture(...capture),
    changeMembers,
    transfer: (to) => replica.transfer(to),
    transferLeadership: (name, options) => replica.transferLeadership(name, options),
    close: (options?: unknown) => {
      const timeoutMs = closeTimeoutMs(options);
      changes.stopped(undefined);
      closing ??= close(timeoutMs).finally(onClosed);
      return closing;
    },
  } satisfies Omit<Member, keyof Closable>);
}

/**
 * Normalises the peer URLs in a membership request, as members do with their own. Values of the wrong type are left for the
 * replica to reject.
 */
function withPeerUrls<T>(value: T, urlOf: (url: string) => string): T {
  if (typeof value !== 'object' || value === null) return value;
  const mapped = (key: string, item: unknown): unknown =>
    key === 'peerUrls' && typeof item === 'string' ? urlOf(item) : withPeerUrls(item, urlOf);
  return Object.fromEntries(
    Object.entries(value).map(([key, field]: [string, unknown]) => [
      key,
      Array.isArray(field) ? field.map((item) => mapped(key, item)) : field,
    ]),
  ) as T;
}
