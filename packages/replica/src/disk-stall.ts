import type { Member } from './member.ts';

/** A disk has stalled once a write has stayed pending for this many checks, which are an election timeout apart. */
export const checksUntilStall = 5;
/** A healthy disk under load may take a second for a sync, however short the election timeout is. */
const minCheckMs = 400;

/** The reason with which a member closes and refuses links while its disk is stalled. */
export const stalledReason = 'E_DISK_STALLED: the disk of the refusing end does not complete writes. Check that disk.';
/** The text with which it refuses calls. Their code is `E_NO_LEADER`, at which all clients turn to another member. */
export const stalledAdvice = 'the disk of this member does not complete writes, so it follows no leader. Ask another member.';

type Target = Pick<DiskStall<unknown>, 'report' | 'rank'> & { slowUntilMs?: number };

/**
 * Notices that the journal's writes no longer complete, and is told if the engine's do not. Such a member still answers heartbeats, so it withdraws by itself, and its
 * peers treat it as down. It does not exit, because all disks of a cluster may stall together and then return.
 */
export class DiskStall<M> {
  /** True while this member must close its links and refuse calls. */
  isStalled = false;
  /** The time of the next check, or Infinity. */
  deadlineMs: number = Number.POSITIVE_INFINITY;
  readonly checkMs: number;
  /** The time until which the disk counts as slow. On a node, the directory's replica keeps it for all groups. */
  slowUntilMs: number = Number.NEGATIVE_INFINITY;
  /** The further checks that this member waits for a slow engine, or Infinity while the others need it for a quorum. */
  rank: () => number = () => Number.POSITIVE_INFINITY;
  /** Has a leader transfer its leadership, if another voter can take over. */
  handOver: (cause: string) => void = () => {};
  private readonly member: Member<M>;
  /** What has stalled in this member, and the text that says so. */
  private readonly causes = new Map<object, string>();
  /** What has stalled in this member or in the other replicas of its node. */
  private readonly witnesses = new Set<object>();
  /** The witness of `noteOverflow`. */
  private readonly overflow = {};
  private journalTarget: Target = this;
  private engineTarget: Target = this;
  private checks = 0;

  constructor(member: Member<M>) {
    this.member = member;
    this.checkMs = Math.max(minCheckMs, member.options.core.electionTimeoutMs ?? 1000);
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

  markSlow(untilMs: number): void {
    this.journalTarget.slowUntilMs = untilMs;
  }

  /** Withdraws the node while more entries wait for its disk than it may keep in memory. */
  noteOverflow(isOver: boolean): void {
    this.note(this.overflow, isOver ? 'too many entries wait for the disk' : undefined);
  }

  /** The rank of whoever would withdraw for the engine. */
  engineRank(): number {
    return this.engineTarget.rank();
  }

  /** Called once per turn. Checks are counted instead of time, so that a pause of the process does not look like a stall. */
  proceed(now: number, isWriting: boolean): void {
    if (!isWriting || this.checks >= checksUntilStall) return;
    if (now >= this.deadlineMs) this.checks += 1;
    else if (Number.isFinite(this.deadlineMs)) return;
    const isOver = this.checks >= checksUntilStall;
    this.deadlineMs = isOver ? Number.POSITIVE_INFINITY : now + this.checkMs;
    if (isOver) this.note(this, `the disk has completed no write for ${checksUntilStall * this.checkMs} ms`);
  }

  /** Called whenever a write has become durable. */
  reset(): void {
    if (this.checks >= checksUntilStall) this.note(this, undefined);
    this.checks = 0;
    this.deadlineMs = Number.POSITIVE_INFINITY;
  }

  /** Called when the member ends. */
  end(): void {
    this.reset();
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
    const { member, witnesses } = this;
    if (isStalled) witnesses.add(witness);
    else witnesses.delete(witness);
    if (this.isStalled === witnesses.size > 0) return;
    this.isStalled = isStalled;
    if (!member.alive) return;
    member.request();
    if (!isStalled) return member.log('info', 'the disk completes writes again');
    const text = `E_DISK_STALLED: ${cause}. Calls are refused and links are closed until it returns. Check the disk.`;
    return member.log('warn', text);
  }

  private targetOf(witness: object): Target {
    return witness === this || witness === this.overflow ? this.journalTarget : this.engineTarget;
  }
}
