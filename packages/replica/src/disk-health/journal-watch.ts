import type { Index } from '@quorate/interface';
import type { Apply } from '../apply/apply.ts';
import type { Uses } from '../components.ts';
import type { Intake } from '../intake/intake.ts';
import type { JournalWriter } from '../journal-writer.ts';
import type { ReplicaContext } from '../replica-context.ts';
import type { ReplicaShare } from '../sharing/replica-share.ts';
import { checksUntilStall } from './disk-health.ts';

interface WatchParts<M> {
  readonly member: ReplicaContext<M>;
  readonly writer: Uses<JournalWriter<M>, 'unwrittenBytes' | 'isWriting'>;
  readonly tracker: { readonly writing: boolean };
  readonly admission: { readonly unsavedDisks: number };
  readonly apply: Uses<Apply<M>, 'committed' | 'open'>;
  readonly intake: Uses<Intake<M>, 'appendedUpTo'>;
}

/** Measures the journal's disk for `DiskHealth`. Checks are counted instead of time, so that a pause of the process does not look like a stall. */
export class JournalWatch<M> {
  private readonly parts: WatchParts<M>;
  private stallChecks = 0;
  private stallCheckAtMs = Number.POSITIVE_INFINITY;
  private lagChecks = 0;
  private lagCheckAtMs = Number.POSITIVE_INFINITY;
  /** The commit index and the last proposed index at the previous check of the lag. */
  private committed: Index = 0;
  private proposed: Index = 0;

  constructor(parts: WatchParts<M>) {
    this.parts = parts;
  }

  nextDeadlineMs(): number {
    return Math.min(this.stallCheckAtMs, this.lagCheckAtMs);
  }

  /** Called whenever a write has become durable. */
  written(): void {
    if (this.stallChecks > 0) this.parts.member.diskHealth.journalWaited(0);
    this.stallChecks = 0;
    this.stallCheckAtMs = Number.POSITIVE_INFINITY;
  }

  /** Notices that writes no longer complete. Called once per turn. */
  checkWrites(now: number): void {
    const { writer, tracker, admission } = this.parts;
    // Links wait for the records of peers, and a member without links may never write to its journal.
    if (!writer.isWriting && !tracker.writing && admission.unsavedDisks === 0) return this.written();
    if (this.stallChecks >= checksUntilStall) return;
    const { diskHealth } = this.parts.member;
    if (now >= this.stallCheckAtMs) {
      if (this.waitsForPool()) diskHealth.noteQueued(now);
      else diskHealth.journalWaited(++this.stallChecks);
    } else if (Number.isFinite(this.stallCheckAtMs)) return;
    this.stallCheckAtMs = this.stallChecks >= checksUntilStall ? Number.POSITIVE_INFINITY : now + diskHealth.checkMs;
  }

  /** Notices that committed entries wait for this disk. A quorum has written them, so it is slower than the others. Called once per turn. */
  checkLag(now: number): void {
    const { member, apply, intake } = this.parts;
    if (member.share !== undefined) this.boundNode(member.share);
    if (apply.open >= apply.committed) {
      this.lagChecks = 0;
      this.lagCheckAtMs = Number.POSITIVE_INFINITY;
      return;
    }
    if (now >= this.lagCheckAtMs) {
      const isBehind = apply.open < this.committed && !this.waitsForPool();
      // Followers that are late with the proposals share the backlog, and a new leader would only add to the delay.
      this.lagChecks = isBehind && member.leading && apply.committed >= this.proposed ? this.lagChecks + 1 : 0;
      if (isBehind) member.diskHealth.journalLagged(this.lagChecks, now);
    }
    if (!Number.isFinite(this.lagCheckAtMs) || now >= this.lagCheckAtMs) {
      this.committed = apply.committed;
      this.proposed = intake.appendedUpTo;
      this.lagCheckAtMs = now + member.diskHealth.checkMs;
    }
    // A transfer that fails holds up commands, so the next attempt waits for new checks.
    if (member.diskHealth.handOverIfSlow(this.lagChecks, now)) this.lagChecks = 0;
  }

  /** True if the journal has no thread of its own, and its disk has not been given the write yet. */
  private waitsForPool(): boolean {
    return this.parts.member.options.storage.journal.stats()['waitsForPool'] === 1;
  }

  /** Flow control bounds what each follower has in memory, but not the sum over the groups of a node. */
  private boundNode(share: ReplicaShare): void {
    const { leading, diskHealth } = this.parts.member;
    const bytes = leading ? 0 : this.parts.writer.unwrittenBytes;
    const fits = share.holdUnwritten(bytes);
    if (bytes === 0) diskHealth.noteOverflow(false);
    else if (!fits) diskHealth.noteOverflow(true);
  }
}
