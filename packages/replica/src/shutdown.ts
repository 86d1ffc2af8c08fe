import type { Failure } from '@quorate/interface';
import { advised, hasFixedLeader, scaledWaitMs } from '@quorate/runtime/internal';
import type { AppliedState } from './apply/applied-state.ts';
import type { NativeClientServer } from './clients/native-client-server.ts';
import type { Uses } from './components.ts';
import type { DeploySnapshots } from './deploys/deploy-snapshots.ts';
import type { JournalWriter } from './journal-writer.ts';
import { LastTransfer, type LastTransferParts } from './leadership/last-transfer.ts';
import type { Proposals } from './commands/proposals.ts';
import type { Reads } from './reads/reads.ts';
import type { StopOptions } from './replica.ts';
import { replaceDeletedSnapshot, type StoppingParts } from './snapshots/snapshot-at-stop.ts';
import type { SnapshotPull } from './snapshots/snapshot-pull.ts';
import type { Snapshots } from './snapshots/snapshots.ts';
import type { Startup } from './startup.ts';
import type { TimeRecorder } from './time/time-recorder.ts';

/** The components of the member that `Shutdown` uses. */
export interface ShutdownParts<M> extends LastTransferParts<M> {
  readonly writer: Uses<JournalWriter<M>, 'finish'>;
  readonly apply: AppliedState & StoppingParts<M>['apply'];
  readonly proposals: Uses<Proposals<M>, 'waiters' | 'refusals'>;
  readonly reads: Uses<Reads<M>, 'pending'>;
  readonly snapshots: Uses<Snapshots<M>, 'abandon'> & StoppingParts<M>['snapshots'];
  readonly pull: Uses<SnapshotPull<M>, 'cancel'>;
  readonly clientServer: Uses<NativeClientServer<M>, 'flush'> | undefined;
  readonly startup: Uses<Startup<M>, 'listening' | 'closeStorage' | 'done'>;
  readonly time: Uses<TimeRecorder<M>, 'beforeStop' | 'isOverdue'>;
  readonly deploySnapshots: Uses<DeploySnapshots<M>, 'stage' | 'proceedToStop' | 'closing'> | undefined;
  readonly stopComponents: () => void;
}

const recordTimeoutMs = 500;

/**
 * Shuts a member down gracefully: it refuses new requests, transfers leadership, waits for requests in flight, and then closes
 * the transports and the storage.
 */
export class Shutdown<M> {
  private readonly parts: ShutdownParts<M>;
  private readonly callbacks: ((problem?: Failure) => void)[] = [];
  private deadlineMs = Number.POSITIVE_INFINITY;
  /** Requests that cannot finish, as without a quorum, must leave time for the snapshot. */
  private snapshotDueMs = Number.POSITIVE_INFINITY;
  private transfer: LastTransfer<M> | undefined;
  /** The time until which to wait for the entry that records a quiet period. Undefined if none is expected. */
  private recordDueMs: number | undefined;
  /** Defined if this stop ends with a snapshot. */
  private snapshot: ShutdownParts<M>['deploySnapshots'];
  /** The last step of an orderly stop, which replaces a deleted snapshot. */
  private lastStep: 'none' | 'due' | 'begun' | 'awaited' | 'done' = 'none';

  constructor(parts: ShutdownParts<M>) {
    this.parts = parts;
  }

  begin(options: StopOptions, done: (problem?: Failure) => void): void {
    const { member, proposals } = this.parts;
    if (member.state === 'created' || member.state === 'stopped') {
      member.become('stopped');
      done();
      return;
    }
    if (member.state === 'failed') {
      // A failed member sends nothing more, so it is safe to release its data directory for the next process.
      if (member.identity === undefined) done();
      else this.parts.startup.closeStorage(() => done());
      return;
    }
    this.callbacks.push(done);
    this.deadlineMs = Math.min(this.deadlineMs, options.deadlineMs);
    this.snapshotDueMs = Math.min(this.snapshotDueMs, (member.now() + this.deadlineMs) / 2);
    if (member.state === 'stopping') {
      // A second call may have set an earlier deadline, so run a turn to rearm the timer.
      member.request();
      return;
    }
    const wasRunning = member.state === 'running';
    member.become('stopping');
    member.post(() => {
      if (!wasRunning) return;
      proposals.refusals.giveUpWaiting('this member began to shut down');
      if (options.handOver) [this.snapshot, this.lastStep] = [this.parts.deploySnapshots, 'due'];
      if (options.handOver && this.parts.time.beforeStop())
        this.recordDueMs = member.now() + scaledWaitMs(recordTimeoutMs, member.protocols.core.electionTimeoutMs);
      if (options.handOver && member.leading && !hasFixedLeader(member.protocols.core))
        this.transfer = new LastTransfer(this.parts, this.snapshotDueMs);
      else this.parts.forwarding.refuseAllFurther();
    });
  }

  /**
   * Closes the member once the leadership transfer and all requests are done, or the deadline has passed. Called once per turn.
   */
  proceed(now: number): void {
    const { member, proposals, reads, apply } = this.parts;
    if (member.state !== 'stopping') return;
    // Commands that a leader has refused are back in the queue. Fail them instead of retrying.
    proposals.refusals.giveUpWaiting('this member began to shut down');
    const transferDone = this.transfer?.proceed(now) !== false;
    const finished = proposals.waiters.pending === 0 && reads.pending === 0 && apply.unapplied === 0;
    if (now >= (this.recordDueMs ?? now) || !this.parts.time.isOverdue) this.recordDueMs = undefined;
    const isQuiet = transferDone && finished && this.recordDueMs === undefined;
    if (this.lastStep === 'due' && now < this.deadlineMs && this.mayClose(isQuiet, now)) this.beginLastStep();
    if (now >= this.deadlineMs || this.lastStep === 'done' || (this.lastStep === 'none' && isQuiet)) this.close();
  }

  private beginLastStep(): void {
    this.lastStep = 'begun';
    replaceDeletedSnapshot(this.parts, () => {
      if (this.lastStep === 'awaited') this.parts.member.request();
      this.lastStep = 'done';
    });
    if (this.lastStep === 'begun') this.lastStep = 'awaited';
  }

  private mayClose(isQuiet: boolean, now: number): boolean {
    const { snapshot } = this;
    if (snapshot === undefined) return isQuiet;
    return (isQuiet || snapshot.stage !== 'running' || now >= this.snapshotDueMs) && snapshot.proceedToStop(now);
  }

  get controlDeadlineMs(): number {
    if (this.parts.member.state !== 'stopping') return Number.POSITIVE_INFINITY;
    return Math.min(
      this.snapshot?.stage === 'running' ? this.snapshotDueMs : this.deadlineMs,
      this.deadlineMs,
      this.recordDueMs ?? this.deadlineMs,
      this.transfer?.dueMs ?? this.deadlineMs,
    );
  }

  private close(): void {
    const { member, writer, apply, snapshots, pull, clientServer, links, startup } = this.parts;
    const { transport, clientTransport } = member.options;
    this.transfer?.endService();
    this.snapshot?.closing();
    this.parts.stopComponents();
    clientServer?.flush();
    links.flush();
    snapshots.abandon();
    pull.cancel();
    writer.finish(apply.applied);
    member.close();
    const closeStorage = (): void => startup.closeStorage((problem) => this.finish(problem));
    const closeClients = (): void => (clientTransport === undefined ? closeStorage() : clientTransport.close(closeStorage));
    if (startup.listening) transport.close(closeClients);
    else closeStorage();
  }

  private finish(cause: Failure | undefined): void {
    const { member, startup } = this.parts;
    const problem = cause && advised(cause, member.options.audience);
    member.become(problem === undefined ? 'stopped' : 'failed');
    startup.done(problem);
    if (problem === undefined) member.emit({ type: 'stopped' });
    else member.emit({ type: 'fatal', failure: problem });
    this.notifyCallers(problem);
  }

  /** Passes a failure of the member to the callers of `stop` that are still waiting. */
  failed(problem: Failure): void {
    this.notifyCallers(problem);
  }

  private notifyCallers(problem: Failure | undefined): void {
    for (const done of this.callbacks.splice(0)) done(problem);
  }
}
