import type { ConsensusErrorCode, Failure, Index } from '@quorate/interface';
import type { ReplicaContext } from '../replica-context.ts';
import type { SnapshotDone } from '../replica-hooks.ts';
import type { SnapshotInfo } from '../replica-status.ts';

const maxCalls = 1024;

interface Call {
  /** The index that the snapshot must cover. */
  readonly index: Index;
  readonly deadlineMs: number;
  readonly done: SnapshotDone;
}

/** The callers that wait for a snapshot ahead of the schedule. Concurrent callers share one. */
export class SnapshotCalls<M> {
  private readonly member: ReplicaContext<M>;
  /** In the order of their indexes. */
  private calls: Call[] = [];
  /** The index of the last snapshot that was written. It is not written again while the core has yet to mark it. */
  writtenIndex: Index = 0;

  constructor(member: ReplicaContext<M>) {
    this.member = member;
  }

  /** True if a caller waits for entries that no written snapshot covers. */
  get isDue(): boolean {
    return (this.calls.at(-1)?.index ?? 0) > this.writtenIndex;
  }

  get areWaiting(): boolean {
    return this.calls.length > 0;
  }

  nextDeadlineMs(): number {
    return this.calls.length === 0 ? Number.POSITIVE_INFINITY : Math.min(...this.calls.map(({ deadlineMs }) => deadlineMs));
  }

  begin(index: Index, deadlineMs: number, done: SnapshotDone): void {
    const { member } = this;
    const notRunning = member.notRunning('') ?? member.stateProblem();
    if (notRunning !== undefined) return done(notRunning, undefined);
    if (this.calls.length >= maxCalls)
      return done(member.error('E_OVERLOADED', 'too many calls wait for a snapshot. Try again later.', 'not-applied'), undefined);
    return this.add(index, deadlineMs, done);
  }

  /** Requests a snapshot for the replica itself, which may be starting or stopping. */
  add(index: Index, deadlineMs: number, done: SnapshotDone): void {
    this.calls.push({ index, deadlineMs, done });
    this.member.request();
  }

  /** Answers the calls that the current snapshot covers, and those that have timed out. Called once per turn. */
  proceed(current: SnapshotInfo | undefined): void {
    if (this.calls.length === 0) return;
    const { member } = this;
    const { index = 0, bytes = 0 } = current ?? {};
    for (const { done } of this.remove((call) => call.index <= index))
      member.deliver(() => done(undefined, { index, bytes }), 0, undefined, undefined);
    const now = member.now();
    const text = 'the snapshot was not complete in time. Raise timeoutMs; status().snapshot shows the progress.';
    this.fail((call) => now >= call.deadlineMs, 'E_TIMEOUT', text);
  }

  /** Notes that a snapshot was written. Returns true if a caller waits for it. */
  written(index: Index): boolean {
    this.writtenIndex = index;
    return this.calls.some((call) => call.index <= index);
  }

  /** Fails the calls that a snapshot at `index` would have covered. `problem` is undefined if the state machine began none. */
  failed(index: Index, problem?: Failure): void {
    const isMachine = problem === undefined || problem.code === 'E_STATE_MACHINE';
    const why = problem === undefined ? 'the state machine failed. See the log event.' : `${problem.code}: ${problem.text}`;
    this.fail((call) => call.index <= index, isMachine ? 'E_STATE_MACHINE' : 'E_UNAVAILABLE', `no snapshot was taken: ${why}`);
    if (this.calls.length > 0) this.member.request();
  }

  giveUpAll(): void {
    this.fail(() => true, 'E_STOPPED', 'this member has stopped.');
  }

  private fail(matches: (call: Call) => boolean, code: ConsensusErrorCode, text: string): void {
    const { member } = this;
    for (const { done } of this.remove(matches)) {
      // After a timeout or a stop, the snapshot may still be completed, or may be on the disk already.
      const error = member.error(code, text, code === 'E_TIMEOUT' || code === 'E_STOPPED' ? 'unknown' : 'not-applied');
      member.deliver(() => done(error, undefined), 0, error, undefined);
    }
  }

  private remove(matches: (call: Call) => boolean): Call[] {
    const removed = this.calls.filter(matches);
    this.calls = this.calls.filter((call) => !matches(call));
    return removed;
  }
}
