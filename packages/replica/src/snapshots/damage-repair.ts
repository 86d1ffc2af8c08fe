import type { ConsensusError, Failure, ScrubEvent } from '@quorate/interface';
import type { AppliedState } from '../apply/applied-state.ts';
import { envelopeKinds } from '../apply/envelope.ts';
import type { Proposals } from '../commands/proposals.ts';
import type { Uses } from '../components.ts';
import { MemberStop } from '../member-stop.ts';
import type { ReplicaContext } from '../replica-context.ts';
import type { Snapshots } from './snapshots.ts';

/** After this many failed snapshots in a row, the state in memory is given up as a means of repair. */
const maxFailedSnapshots = 3;

/** The components of the member that `DamageRepair` uses. */
interface RepairParts<M> {
  readonly member: ReplicaContext<M>;
  readonly apply: AppliedState;
  readonly proposals: Uses<Proposals<M>, 'submit'>;
  readonly snapshots: Uses<Snapshots<M>, 'current' | 'calls'>;
}

/**
 * Runs the storage's scrub, and replaces damaged entries and snapshots with a new snapshot of the state in memory. It deletes nothing
 * itself: as after any snapshot, the old data goes once the journal durably names the new one.
 */
export class DamageRepair<M> {
  private readonly parts: RepairParts<M>;
  private stopScrub: (() => void) | undefined;
  private isBusy = false;
  private failedSnapshots = 0;

  constructor(parts: RepairParts<M>) {
    this.parts = parts;
  }

  /** Called once the member runs. */
  begin(): void {
    const { member } = this.parts;
    const { storage, scrubIntervalMs } = member.options;
    storage.journal.onDamage = (damage) => member.post(() => this.attempt(damage));
    if (scrubIntervalMs > 0) this.stopScrub = storage.scrub?.(scrubIntervalMs, (event) => this.note(event));
  }

  stop(): void {
    this.stopScrub?.();
    this.stopScrub = undefined;
  }

  private note(event: ScrubEvent): void {
    const { member } = this.parts;
    const { counters } = member;
    if (event.type === 'passed') {
      counters.scrubPasses += 1;
      counters.scrubBytes += event.bytes;
      return;
    }
    if (event.type === 'found') counters.damageFound += 1;
    if (event.type === 'repaired') counters.damageRepaired += 1;
    member.log(({ found: 'error', skipped: 'warn', repaired: 'info' } as const)[event.type], event.text);
  }

  /** Makes one attempt. The storage asks again if that was not enough, for example because the damaged entries were not applied yet. */
  private attempt(damage: Failure): void {
    const { member, apply, proposals, snapshots } = this.parts;
    if (this.isBusy || member.state !== 'running') return;
    // A member whose disk is stalled or gone can write no snapshot, and must not give up its state for that.
    if (!member.diskHealth.canTakeSnapshot) return void (this.failedSnapshots = 0);
    // Stopping discards the state in memory, which only helps if others have it.
    const hasOthers = member.leader !== undefined && member.roster.config.voters.some((id) => id !== member.options.self);
    if (this.failedSnapshots >= maxFailedSnapshots) {
      // Whoever has deleted this member's snapshot may have deleted theirs too.
      if (damage.code === 'E_SNAP_MISSING') member.diskHealth.noteSnapshotLost(true);
      else if (hasOthers) throw new MemberStop(damage);
    }
    this.isBusy = true;
    const takeSnapshot = (): void => snapshots.calls.begin(apply.applied, Infinity, (error) => this.ended(error));
    if (apply.applied > (snapshots.current?.index ?? 0)) return takeSnapshot();
    // A core ignores a snapshot without new entries. Opening a session is an entry that any member of any release can
    // forward and apply, and that the state machine never sees.
    return void proposals.submit({
      kind: envelopeKinds.openSession,
      command: new Uint8Array(0),
      position: undefined,
      deadlineMs: member.now() + member.options.limits.requestTimeoutMs,
      // The reply comes before `applied` advances.
      receiver: (error) => member.post(error === undefined ? takeSnapshot : () => (this.isBusy = false)),
      token: 0,
      urgent: true,
    });
  }

  private ended(error: ConsensusError | undefined): void {
    this.isBusy = false;
    this.failedSnapshots = error === undefined ? 0 : this.failedSnapshots + 1;
  }
}
