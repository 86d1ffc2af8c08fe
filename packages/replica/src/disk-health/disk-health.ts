import type { Failure, MemberId } from '@quorate/interface';
import { hasFixedLeader, hasQuorum } from '@quorate/runtime/internal';
import { MemberStop } from '../member-stop.ts';
import type { ReplicaContext } from '../replica-context.ts';
import { isChanging } from '../membership/steps.ts';

/** A disk has stalled once a write has stayed pending for this many checks, which are an election timeout apart. */
export const checksUntilStall = 5;
/** A call of the engine that holds up no command may take this many checks, because an engine that reports no progress may just have much to do. */
export const checksUntilHang = 60;
/** A leader hands over after this many consecutive checks at which only its own disk was behind. */
const checksUntilTransfer = 3;
/** It then declines leadership until its disk has kept up for this many checks, because a slow disk looks healthy between bursts. */
const checksUntilRecovery = 30;
/** A healthy disk under load may take a second for a sync, however short the election timeout is. */
const minCheckMs = 400;
const queueWarningEveryMs = 60_000;

/** The reason with which a member closes and refuses links while its disk is stalled. */
const stalledReason = 'E_DISK_STALLED: the disk of the refusing end does not complete writes. Check that disk.';
const missingReason = 'E_DISK_STALLED: the journal of the refusing end was deleted or moved. Read its log before you stop it.';
/** The text with which it refuses calls. Their code is `E_NO_LEADER`, at which all clients turn to another member. */
const stalledAdvice = 'the disk of this member does not complete writes, so it follows no leader. Ask another member.';
const missingAdvice = 'the journal of this member was deleted or moved, so it follows no leader. Ask another member.';
const missingRemedy =
  'Do not stop this process, because its memory may hold the last copy. Move the directory back if it still exists, in place of any copy. If no quorum is left, ' +
  'take a local backup at every member, and restore the most advanced one. The manual has the steps, under "A deleted data directory".';
const lostSnapshotRemedy =
  'E_SNAP_MISSING: the deleted snapshot could not be written anew. Do not stop this process, because its memory may hold the last copy. ' +
  'Make room on the disk or repair it, and the member returns within a minute. Otherwise take a local backup.';

type Target = Pick<DiskHealth<unknown>, 'report' | 'rank'> & {
  slowUntilMs?: number;
  queueWarningAtMs?: number;
  readonly lacksJournal?: boolean;
};

/** What the verdicts need from the rest of the member. */
export interface DiskPeers {
  linkedPeers(): readonly MemberId[];
  /** Returns false if no voter can take over now. */
  transferLeadership(now: number): boolean;
  /** Looks for a voter that can take over, even if this leader has not settled. */
  handOver(onBegun: () => void): void;
}

/**
 * Decides what a member does about a bad disk, from what `JournalWatch` and `EngineWatch` measure. With a slow disk it gives up leadership.
 * With a stalled disk it would still answer heartbeats, so it withdraws by itself, and its peers treat it as down. It does not exit,
 * because all disks of a cluster may stall together and then return.
 */
export class DiskHealth<M> {
  /** True while this member must close its links and refuse calls. */
  isStalled = false;
  /** True while the journal is deleted or moved. On a node, only the directory's replica has the storage that tells. */
  lacksJournal = false;
  readonly checkMs: number;
  /** The time until which the disk counts as slow. On a node, the directory's replica keeps it for all groups. */
  slowUntilMs: number = Number.NEGATIVE_INFINITY;
  /** The time from which a wait for the thread pool is logged again. The directory's replica keeps it too. */
  queueWarningAtMs: number = Number.NEGATIVE_INFINITY;
  private readonly member: ReplicaContext<M>;
  private readonly peers: DiskPeers;
  /** What has stalled in this member, and the text that says so. */
  private readonly causes = new Map<object, string>();
  /** What has stalled in this member or in the other replicas of its node. */
  private readonly witnesses = new Set<object>();
  /** The witness of `noteOverflow`. */
  private readonly overflow = {};
  /** The witness of `watchFiles`. */
  private readonly files = {};
  /** The witness of `noteSnapshotLost`. */
  private readonly lostSnapshot = {};
  private stopWatching: (() => void) | undefined;
  private journalTarget: Target = this;
  private engineTarget: Target = this;

  constructor(member: ReplicaContext<M>, peers: DiskPeers) {
    this.member = member;
    this.peers = peers;
    this.checkMs = Math.max(minCheckMs, member.protocols.core.electionTimeoutMs ?? 1000);
  }

  /**
   * Lets the directory's replica withdraw in place of this one, which takes the whole node with it. An engine that is not the node's says
   * nothing about the other groups, so only this replica withdraws for it.
   */
  delegate(target: Target, sharesEngine: boolean): void {
    this.journalTarget = target;
    if (sharesEngine) this.engineTarget = target;
    for (const [witness, cause] of this.causes) {
      if (this.targetOf(witness) === this) continue;
      this.report(witness, false);
      target.report(witness, true, cause);
    }
  }

  /** True while this member declines leadership, because its disk has recently fallen behind. */
  get isSlow(): boolean {
    return this.member.now() < (this.journalTarget.slowUntilMs ?? Number.NEGATIVE_INFINITY);
  }

  /**
   * The reason for refusing a call, if there is one. Writes to a deleted journal do not hang, so the other replicas of a node refuse them
   * too, which stops their leader tasks.
   */
  get refusal(): string | undefined {
    if (this.isJournalMissing) return missingAdvice;
    return this.isStalled ? stalledAdvice : undefined;
  }

  /** Like `lacksJournal`, but also true for the other replicas of a node. */
  get isJournalMissing(): boolean {
    return this.journalTarget.lacksJournal === true;
  }

  /** False if this member has withdrawn for a reason that a new snapshot would not end. */
  get canTakeSnapshot(): boolean {
    return !this.isJournalMissing && this.witnesses.size === (this.witnesses.has(this.lostSnapshot) ? 1 : 0);
  }

  /** The reason for closing and refusing links while this member has withdrawn. */
  get linkReason(): string {
    return this.lacksJournal ? missingReason : stalledReason;
  }

  /** Withdraws the member while a restart would not find its journal. Called once the member runs. */
  watchFiles(): void {
    const { member } = this;
    const note = (problem: Failure | undefined): void => {
      if (problem !== undefined && problem.code !== 'E_DISK_MISSING') throw new MemberStop(problem);
      this.lacksJournal = problem !== undefined;
      if (problem === undefined) member.log('info', 'the journal is back in its place');
      else member.log('error', `E_DISK_STALLED: ${problem.text}. Calls are refused and links are closed. ${missingRemedy}`);
      this.setStalled(this.files, this.lacksJournal);
    };
    this.stopWatching = member.options.storage.watchFiles?.((problem) => member.post(() => note(problem)));
  }

  /** Withdraws the member while it cannot replace a deleted snapshot, because a restart would lose whatever it acknowledged. */
  noteSnapshotLost(isLost: boolean): void {
    if (isLost && !this.causes.has(this.lostSnapshot)) this.member.log('error', lostSnapshotRemedy);
    this.note(this.lostSnapshot, isLost ? 'the disk takes no new snapshot' : undefined);
  }

  /** Withdraws the node while more entries wait for its disk than it may keep in memory. */
  noteOverflow(isOver: boolean): void {
    this.note(this.overflow, isOver ? 'too many entries wait for the disk' : undefined);
  }

  /** Takes the number of checks for which the journal has completed no write. */
  journalWaited(checks: number): void {
    this.note(this, checks >= checksUntilStall ? `the disk has completed no write for ${checks * this.checkMs} ms` : undefined);
  }

  /** Called at a check at which a write of the journal or the engine still waits for a thread, which says nothing about the disk. */
  noteQueued(now: number): void {
    if (now < (this.journalTarget.queueWarningAtMs ?? Number.NEGATIVE_INFINITY)) return;
    this.journalTarget.queueWarningAtMs = now + queueWarningEveryMs;
    this.member.log(
      'warn',
      "writes wait for other jobs in Node's thread pool. Run fewer at a time, or raise UV_THREADPOOL_SIZE.",
    );
  }

  /** Called at a check at which committed entries wait for the disk. For the last `checks` checks, no other disk was behind. */
  journalLagged(checks: number, now: number): void {
    if (checks >= checksUntilTransfer || this.isSlow) this.journalTarget.slowUntilMs = now + checksUntilRecovery * this.checkMs;
  }

  /** Transfers leadership if a lag of so many checks calls for that. Returns true if a transfer has begun. */
  handOverIfSlow(checks: number, now: number): boolean {
    if (checks < checksUntilTransfer || !this.mayHandOver || !this.peers.transferLeadership(now)) return false;
    this.member.log(
      'warn',
      'transferring leadership, because the disk has fallen behind those of the followers. Check the disk.',
    );
    return true;
  }

  /**
   * Takes by how many checks the engine is late. All members apply the same commands, so all engines may be slow together. Members therefore
   * withdraw in turn, and only while the others keep a quorum.
   */
  engineWaited(witness: object, lateChecks: number, cause: string): void {
    if (lateChecks >= this.engineTarget.rank()) this.note(witness, cause);
  }

  /** Transfers leadership although this leader applies nothing. */
  handOverUnsettled(cause: string): void {
    if (this.mayHandOver)
      this.peers.handOver(() => this.member.log('warn', `transferring leadership, because ${cause}. Check the engine's disk.`));
  }

  private get mayHandOver(): boolean {
    const { state, leading, protocols } = this.member;
    return state === 'running' && leading && !hasFixedLeader(protocols.core);
  }

  /** The rank for withdrawing because of a slow engine. A sole voter costs nobody a quorum, and its refusals say what is wrong. */
  rank(): number {
    return this.member.roster.config.voters.length === 1 ? 0 : this.spareRank();
  }

  /** The rank for giving up a copy for good. During a change of members, a link may lead to a successor that has no copy yet. */
  replaceRank(): number {
    return isChanging(this.member.roster.config) ? Number.POSITIVE_INFINITY : this.spareRank();
  }

  /**
   * Returns Infinity unless the other voters that this member is connected to have a quorum without it. Members that would leave at the same
   * moment would each count on the other, so the result is otherwise this member's place in the order of leaving, from 0. The leader is last.
   */
  private spareRank(): number {
    const { leader, options, roster, protocols } = this.member;
    const { voters } = roster.config;
    const linked = this.peers.linkedPeers();
    if (leader === undefined || !hasQuorum(protocols.core, voters, (id) => linked.includes(id), leader))
      return Number.POSITIVE_INFINITY;
    return voters.filter((id) => id !== leader && (options.self === leader || id < options.self)).length;
  }

  /** Called when the member ends. */
  end(): void {
    this.stopWatching?.();
    this.stopWatching = undefined;
    for (const witness of this.causes.keys()) this.note(witness, undefined);
  }

  /** Records why a part of this member has stalled, or without a cause that it works. */
  note(witness: object, cause: string | undefined): void {
    if (this.causes.has(witness) === (cause !== undefined)) return;
    if (cause === undefined) this.causes.delete(witness);
    else this.causes.set(witness, cause);
    this.targetOf(witness).report(witness, cause !== undefined, cause);
  }

  report(witness: object, isStalled: boolean, cause = 'the disk completes no writes'): void {
    const { member } = this;
    if (!this.setStalled(witness, isStalled)) return;
    if (!isStalled) return member.log('info', 'the disk completes writes again');
    const text = `E_DISK_STALLED: ${cause}. Calls are refused and links are closed until it returns. Check the disk.`;
    return member.log('warn', text);
  }

  /** Returns true if this makes a running member withdraw or return. */
  private setStalled(witness: object, isStalled: boolean): boolean {
    const { member, witnesses } = this;
    if (isStalled) witnesses.add(witness);
    else witnesses.delete(witness);
    if (this.isStalled === witnesses.size > 0) return false;
    this.isStalled = isStalled;
    if (member.alive) member.request();
    return member.alive;
  }

  private targetOf(witness: object): Target {
    return witness === this || witness === this.overflow ? this.journalTarget : this.engineTarget;
  }
}
