import type { Member } from './member.ts';

/** A disk has stalled once a write has stayed pending for this many checks, which are an election timeout apart. */
const checksUntilStall = 5;
/** A healthy disk under load may take a second for a sync, however short the election timeout is. */
const minCheckMs = 400;

/** The reason with which a member closes and refuses links while its disk is stalled. */
export const stalledReason = 'E_DISK_STALLED: the disk of the refusing end does not complete writes. Check that disk.';
/** The text with which it refuses calls. Their code is `E_NO_LEADER`, at which all clients turn to another member. */
export const stalledAdvice = 'the disk of this member does not complete writes, so it follows no leader. Ask another member.';

/**
 * Notices that the journal's writes no longer complete. Such a member still answers heartbeats, so it withdraws by itself, and its
 * peers treat it as down. It does not exit, because all disks of a cluster may stall together and then return.
 */
export class DiskStall<M> {
  /** True while this member must close its links and refuse calls. */
  isStalled = false;
  /** The time of the next check, or Infinity. */
  deadlineMs: number = Number.POSITIVE_INFINITY;
  private readonly member: Member<M>;
  private readonly checkMs: number;
  /** This member if its own write has stalled, and the other replicas of its node of which that is true. */
  private readonly witnesses = new Set<object>();
  private target: Pick<DiskStall<M>, 'report'> = this;
  private checks = 0;

  constructor(member: Member<M>) {
    this.member = member;
    this.checkMs = Math.max(minCheckMs, member.options.core.electionTimeoutMs ?? 1000);
  }

  /** Lets the directory's replica withdraw in place of this one, which takes the whole node with it. */
  delegate(target: Pick<DiskStall<M>, 'report'>): void {
    this.target = target;
    if (!this.witnesses.has(this)) return;
    this.report(this, false);
    target.report(this, true);
  }

  /** Called once per turn. Checks are counted instead of time, so that a pause of the process does not look like a stall. */
  proceed(now: number, isWriting: boolean): void {
    if (!isWriting || this.checks >= checksUntilStall) return;
    if (now >= this.deadlineMs) this.checks += 1;
    else if (Number.isFinite(this.deadlineMs)) return;
    const isOver = this.checks >= checksUntilStall;
    this.deadlineMs = isOver ? Number.POSITIVE_INFINITY : now + this.checkMs;
    if (isOver) this.target.report(this, true);
  }

  /** Called whenever a write has become durable, and when the member ends. */
  reset(): void {
    if (this.checks >= checksUntilStall) this.target.report(this, false);
    this.checks = 0;
    this.deadlineMs = Number.POSITIVE_INFINITY;
  }

  report(witness: object, isStalled: boolean): void {
    const { member, witnesses } = this;
    if (isStalled) witnesses.add(witness);
    else witnesses.delete(witness);
    if (this.isStalled === witnesses.size > 0) return;
    this.isStalled = isStalled;
    if (!member.alive) return;
    member.request();
    if (!isStalled) return member.log('info', 'the disk completes writes again');
    const text = `E_DISK_STALLED: the disk has completed no write for ${checksUntilStall * this.checkMs} ms. Calls are refused and links are closed until it does. Check the disk.`;
    return member.log('warn', text);
  }
}
