import type { Index, Stamp } from '@quorate/interface';
import { scaledWaitMs, textOf } from '@quorate/runtime/internal';
import type { Apply } from '../apply/apply.ts';
import type { Uses } from '../components.ts';
import type { ReplicaContext } from '../replica-context.ts';
import type { PeerLinks } from '../peers/links.ts';
import type { Reads } from '../reads/reads.ts';
import { isFinalSnapshot, type Snapshots } from '../snapshots/snapshots.ts';
import type { Application } from './application.ts';

export interface DeploySnapshotParts<M> {
  readonly member: ReplicaContext<M>;
  readonly apply: Uses<Apply<M>, 'applied' | 'changedAt' | 'paused' | 'hold'>;
  readonly links: PeerLinks;
  readonly reads: Uses<Reads<M>, 'confirm'>;
  readonly snapshots: Uses<Snapshots<M>, 'current' | 'calls' | 'nextMeta'>;
  readonly pull: { readonly meta: object | undefined };
}

/** A stopping member waits so long for the commands that the others have acknowledged. */
const catchUpMs = 500;

/**
 * Keeps old commands from running through new code, by a snapshot at each orderly stop and at each activation of a version. Such a snapshot
 * keeps no log for others, because a member that joins later would replay that log. Patches run no code, so they need no snapshot.
 */
export class DeploySnapshots<M> {
  /** The end of the wait for the leader, while this member stops. */
  controlDeadlineMs: number = Number.POSITIVE_INFINITY;
  stage: 'running' | 'catching-up' | 'writing' | 'done' = 'running';
  private activatedAt: Index = 0;
  private readonly parts: DeploySnapshotParts<M>;
  private readonly application: Application | undefined;

  constructor(parts: DeploySnapshotParts<M>, application: Application | undefined) {
    this.parts = parts;
    this.application = application;
  }

  /** Called for the entry that activates a version, unless the state is still the initial state. */
  activated(index: Index): void {
    this.activatedAt = index;
    // A snapshot that fails logs its own error.
    this.parts.snapshots.calls.add(index, Number.POSITIVE_INFINITY, () => undefined);
  }

  /** Called after the first command that this process applies. */
  firstCommand({ index, version: written = 1 }: Stamp): void {
    const { member, snapshots } = this.parts;
    const { version } = member.options.stateMachine;
    if (this.application === undefined || written >= version) return;
    if (this.application.patches.history === 'patches' || !member.replay.wasStored(index)) return;
    if (isFinalSnapshot(snapshots.current?.id, member.options.self, (member.identity?.incarnation ?? 0) - 1)) return;
    member.log(
      'warn',
      `this member's last run ended without a snapshot, so commands of version ${written} are replayed through version ${version} of ${this.application.name}, from entry ${index} on. ` +
        `The state is wrong unless they do what they did before while stamp.version is ${written}. Call close() before a process ends.`,
    );
  }

  /** Takes the next step towards the snapshot of an orderly stop, and returns true if there is nothing left to wait for. */
  proceedToStop(now: number): boolean {
    const { member, links, reads } = this.parts;
    const follows = links.linkOf(member.leader ?? 0) !== undefined && member.core?.status().quiescent !== true;
    if (this.stage === 'running') {
      this.stage = 'catching-up';
      this.controlDeadlineMs = now + scaledWaitMs(catchUpMs, member.protocols.core.electionTimeoutMs);
      if (follows) reads.confirm(() => member.post(() => this.write()));
      member.request();
    }
    if (!follows || now >= this.controlDeadlineMs) this.write();
    return this.stage === 'done';
  }

  /** Called at the end of an orderly stop, which may have run out of time. */
  closing(): void {
    if (this.stage !== 'done' && this.isNeeded) this.finish('the time was up. Give close() a higher timeoutMs.');
  }

  /** True if a restart would run the program's code on old entries, and must get the same state from them. */
  get replaysCode(): boolean {
    const { apply, snapshots } = this.parts;
    const { application } = this;
    const hasRunCode = application === undefined || application.patches.hasRunCommands || application.shape.needsSnapshot;
    return (hasRunCode ? apply.changedAt : this.activatedAt) > (snapshots.current?.index ?? 0);
  }

  /** An engine takes its own checkpoint when it closes. */
  private get isNeeded(): boolean {
    const { wrongState, options } = this.parts.member;
    return this.replaysCode && wrongState === undefined && options.stateMachine.durable === undefined;
  }

  private write(): void {
    const { member, apply, snapshots, pull } = this.parts;
    if (this.stage !== 'catching-up') return;
    this.controlDeadlineMs = Number.POSITIVE_INFINITY;
    if (!this.isNeeded || member.diskHealth.isJournalMissing) return this.finish(undefined);
    if (!member.diskHealth.canTakeSnapshot) return this.finish('its disk does not answer.');
    if (apply.paused || pull.meta !== undefined || snapshots.nextMeta('s') === undefined)
      return this.finish('it has not caught up with its cluster.');
    this.stage = 'writing';
    // The other members go on committing, and what this member applied after its snapshot would be replayed.
    apply.hold(true);
    snapshots.calls.add(apply.applied, Number.POSITIVE_INFINITY, (error) => this.finish(error && textOf(error)));
  }

  private finish(problem: string | undefined): void {
    const { member } = this.parts;
    if (this.stage === 'done') return;
    this.stage = 'done';
    member.request();
    if (problem !== undefined)
      member.log('warn', `this member closes without a snapshot, so its next start replays commands. The cause: ${problem}`);
  }
}
