import type { AnswerReader } from '@quorate/interface';
import { replyChunks, replyHeadBytes } from '../encoding/reply.ts';
import type { Hold, MvccStore } from '../mvcc/mvcc-store.ts';
import { Status } from '../status.ts';
import type { Steps } from '../step-size.ts';
import type { OpResult } from './op-result.ts';
import { encodeOutcome, isOutcome, type Outcome } from './operation.ts';

// etcd's clients accept responses of at most 2 GiB.
const maxReplyBytes = 2 ** 31 - 65_536;
// A compaction aborts a slowly read reply once more than this many bytes have been overwritten since it started.
const maxHeldBytes = 64 * 1024 * 1024;
const nothing = new Uint8Array(0);

/** The steps that compute the result of a query. They return the result, an encoded response or an error status. */
export type QuerySteps = Steps<OpResult | Outcome>;

/**
 * A reply that takes more than one turn: it is computed in steps and encoded in chunks. All of it reflects the revision at which
 * the query started.
 */
export class StreamedReply implements AnswerReader {
  bytes: number | undefined;
  private readonly store: MvccStore;
  private readonly revision: number;
  private readonly hold: Hold;
  private readonly work: Generator<Uint8Array | undefined, void, undefined>;
  private rest: Uint8Array = nothing;
  private isOpen = true;

  constructor(store: MvccStore, steps: QuerySteps) {
    this.store = store;
    this.revision = store.revision;
    this.hold = store.hold(store.compacted, maxHeldBytes);
    this.work = this.answer(steps);
  }

  next(maxBytes: number): Uint8Array | undefined {
    if (!this.isOpen) return undefined;
    if (this.rest.length === 0) {
      const step = this.work.next();
      if (step.done === true) {
        this.close();
        return undefined;
      }
      this.rest = step.value ?? nothing;
    }
    const chunk = this.rest.subarray(0, maxBytes);
    this.rest = this.rest.subarray(chunk.length);
    return chunk;
  }

  close(): void {
    this.isOpen = false;
    this.store.release(this.hold);
  }

  private *answer(steps: QuerySteps): Generator<Uint8Array | undefined, void, undefined> {
    const found = yield* this.find(steps);
    if (isOutcome(found) || found.bytes > maxReplyBytes) {
      const reply = encodeOutcome(this.revision, isOutcome(found) ? found : Status.answerTooLarge);
      this.bytes = reply.length;
      yield reply;
      return;
    }
    this.bytes = replyHeadBytes + found.bytes;
    const chunks = replyChunks(this.store.pace, this.revision, found);
    for (let chunk = chunks.next(); chunk.done !== true; chunk = chunks.next()) {
      yield chunk.value;
      if (this.hold.isLost)
        throw new Error(`E_COMPACTED: revision ${this.revision} was compacted while it was being read. Repeat the query.`);
    }
  }

  private *find(steps: QuerySteps): QuerySteps {
    while (!this.hold.isLost) {
      const step = steps.next();
      if (step.done === true) return step.value;
      yield;
    }
    return Status.compacted;
  }
}
