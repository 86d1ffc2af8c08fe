import type { Index } from '@quorate/interface';
import { hasFixedLeader } from '@quorate/interface/internal';
import type { ReplicaShare } from './sharing/replica-share.ts';
import type { TurnParts } from './turn.ts';

/** A leader hands over after this many consecutive checks at which only its own disk was behind. */
const checksUntilTransfer = 3;
/** It then declines leadership until its disk has kept up for this many checks, because a slow disk looks healthy between bursts. */
const checksUntilRecovery = 30;

/**
 * Notices that committed entries wait for this member's disk. A quorum has written them, so this disk is slower than the others.
 * `DiskStall` handles a disk that completes no writes at all.
 */
export class DiskLag<M> {
  /** The time of the next check, or Infinity while no committed entry waits for the disk. */
  deadlineMs: number = Number.POSITIVE_INFINITY;
  private readonly parts: TurnParts<M>;
  /** The commit index and the last proposed index at the previous check. */
  private committed: Index = 0;
  private proposed: Index = 0;
  private checks = 0;
  private attempts = 0;

  constructor(parts: TurnParts<M>) {
    this.parts = parts;
    parts.member.diskStall.handOver = (cause) => parts.member.post(() => this.handOverUnsettled(cause));
  }

  /** Called once per turn. */
  proceed(now: number): void {
    const { member, apply, proposals } = this.parts;
    if (member.share !== undefined) this.boundNode(member.share);
    if (apply.open >= apply.committed) {
      this.checks = 0;
      this.deadlineMs = Number.POSITIVE_INFINITY;
      return;
    }
    if (now >= this.deadlineMs) this.check(now);
    if (!Number.isFinite(this.deadlineMs) || now >= this.deadlineMs) {
      this.committed = apply.committed;
      this.proposed = proposals.appendedUpTo;
      this.deadlineMs = now + member.diskStall.checkMs;
    }
    if (this.checks >= checksUntilTransfer) this.handOver(now);
  }

  private check(now: number): void {
    const { member, apply } = this.parts;
    const { diskStall, leading } = member;
    const isBehind = apply.open < this.committed;
    // Followers that are late with the proposals share the backlog, and a new leader would only add to the delay.
    this.checks = isBehind && leading && apply.committed >= this.proposed ? this.checks + 1 : 0;
    if (this.checks >= checksUntilTransfer || (isBehind && diskStall.isSlow))
      diskStall.markSlow(now + checksUntilRecovery * diskStall.checkMs);
  }

  private handOver(now: number): void {
    const { member, membership } = this.parts;
    if (member.state !== 'running' || hasFixedLeader(member.options.core)) return;
    if (membership.leadership.transfers.start(0, now) !== undefined) return;
    // A transfer that fails holds up commands, so the next attempt waits for new checks.
    this.checks = 0;
    member.log('warn', 'transferring leadership, because the disk has fallen behind those of the followers. Check the disk.');
  }

  /** A leader that applies nothing may never settle, so it cannot poll for the best successor. It tries its connected voters in turn. */
  private handOverUnsettled(cause: string): void {
    const { member, links } = this.parts;
    const voters = links.peers().filter((peer) => member.roster.config.voters.includes(peer));
    const to = voters[this.attempts++ % voters.length];
    if (to === undefined || member.state !== 'running' || !member.leading || hasFixedLeader(member.options.core)) return;
    member.step({ type: 'transfer', to });
    member.log('warn', `transferring leadership, because ${cause}. Check the engine's disk.`);
  }

  /** Flow control bounds what each follower has in memory, but not the sum over the groups of a node. */
  private boundNode(share: ReplicaShare): void {
    const { leading, unwrittenBytes, diskStall } = this.parts.member;
    const bytes = leading ? 0 : unwrittenBytes;
    const fits = share.holdUnwritten(bytes);
    if (bytes === 0) diskStall.noteOverflow(false);
    else if (!fits) diskStall.noteOverflow(true);
  }
}
