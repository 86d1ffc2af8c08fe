import type { MemberId } from '@quorate/interface';
import type { Apply } from '../apply/apply.ts';
import type { ReplicaContext } from '../replica-context.ts';
import { defaultLearnerBytesPerSecond } from '../replica-limits.ts';
import { createBucket, idleMs, noteCommit } from './token-bucket.ts';
import type { TokenBucket } from './token-bucket.ts';

/**
 * The unit of throttled reads. It is small, because a command may have to wait behind a whole chunk. On a slow link the allowance
 * accumulates between requests, so chunks get larger.
 */
const chunkBytes = 128 * 1024;
/** Each byte that the journal grows adds this many bytes to the allowance, so that a learner catches up under any write load. */
const gainFactor = 4;

/** Reads at most `maxBytes`, or one larger entry, and reports the actual size to `spent`. */
type Read = (maxBytes: number, spent: (bytes: number) => void) => void;

/**
 * A token bucket that limits how fast learners get snapshots and old entries from this member's disk while commands are being
 * committed. At full speed, such a transfer would take most of the sender's event loop. Voters are never throttled, because a
 * quorum may need them at any moment.
 */
export class LearnerThrottle<M> {
  private readonly member: ReplicaContext<M>;
  private readonly apply: Pick<Apply<M>, 'applied'>;
  private readonly bucket: TokenBucket;
  private readonly maxBytes: number;
  private readonly waiting: { readonly maxBytes: number; readonly read: Read }[] = [];
  private seen = { atMs: 0, applied: 0, journalBytes: 0 };

  constructor(member: ReplicaContext<M>, apply: Pick<Apply<M>, 'applied'>) {
    this.member = member;
    this.apply = apply;
    const { learnerBytesPerSecond = defaultLearnerBytesPerSecond, snapshotChunkBytes, core } = member.options.limits;
    this.bucket = member.share?.pool.learners ?? createBucket(learnerBytesPerSecond);
    this.maxBytes = Math.max(snapshotChunkBytes, core.messageBytes, chunkBytes);
  }

  /** Calls `read` on behalf of a peer: at once for a voter, and when the allowance permits for a learner. */
  admit(peer: MemberId | undefined, maxBytes: number, read: Read): void {
    const { learners, next } = this.member.roster.config;
    if (peer === undefined || !learners.includes(peer) || next?.voters.includes(peer) === true) return read(maxBytes, () => {});
    this.waiting.push({ maxBytes, read });
    this.proceed(this.member.now());
  }

  /** Runs the waiting reads that the allowance covers. Called once per turn. */
  proceed(now: number): void {
    const { bucket } = this;
    for (let [first] = this.waiting; first !== undefined; [first] = this.waiting) {
      this.refill(now);
      if (bucket.allowance < Math.min(first.maxBytes, chunkBytes)) return;
      this.waiting.shift();
      const granted = Math.min(first.maxBytes, Math.floor(bucket.allowance / chunkBytes) * chunkBytes || first.maxBytes);
      // Charge only the bytes that were actually read, because most requests ask for far more than there is.
      first.read(granted, (bytes) => {
        bucket.allowance -= bytes;
      });
    }
  }

  get isWaiting(): boolean {
    return this.waiting.length > 0;
  }

  get controlDeadlineMs(): number {
    const [first] = this.waiting;
    if (first === undefined) return Number.POSITIVE_INFINITY;
    const { allowance, refilledAtMs, bytesPerMs, idleAtMs } = this.bucket;
    const missing = Math.min(first.maxBytes, chunkBytes) - allowance;
    return Math.min(refilledAtMs + Math.ceil(missing / bytesPerMs), idleAtMs);
  }

  private refill(now: number): void {
    const { seen, bucket } = this;
    const { applied } = this.apply;
    const journalBytes = this.member.options.storage.journal.grownBytes();
    if (applied !== seen.applied) noteCommit(bucket, now);
    // On a node, growth from before a copy began does not count. Otherwise each of many small groups would refill the bucket.
    const isRecent = this.member.share === undefined || (seen.applied > 0 && now - seen.atMs < idleMs);
    const grownBytes = isRecent ? Math.max(0, journalBytes - seen.journalBytes) : 0;
    const earned = Math.max(0, now - bucket.refilledAtMs) * bucket.bytesPerMs + grownBytes * gainFactor;
    bucket.allowance = now >= bucket.idleAtMs ? this.maxBytes : Math.min(this.maxBytes, bucket.allowance + earned);
    bucket.refilledAtMs = now;
    this.seen = { atMs: now, applied, journalBytes };
  }
}
