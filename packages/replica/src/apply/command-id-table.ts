// A command with an id is applied at most once, and every repetition gets its reply.
//
// The caller's member puts the id and a fingerprint of the command into the entry (caller-commands.ts). The leader refuses a new id for
// which a member has no memory, and writes the retention into the entry (id-gate.ts). Each member then looks the id up in this table when it
// applies the entry, and either runs the command or answers it as a repetition (repeated-commands.ts).
//
// Which ids the table holds depends only on the log, and neither on a member's options nor on the sizes of the replies. An id is kept for the
// retention, and beyond that for up to an hour while it is among the newest 100 000. The retention is 0 until the first `keptIdCommand`, so
// older entries keep their meaning. Either way the oldest id expires first, so the table is a queue, which is stored in segments. Growth adds
// a segment and expiry drops one, and neither touches the other ids.

import { sha256 } from '@noble/hashes/sha2.js';
import { at, decodeText, encodeText, invariant } from '@quorate/interface';
import { maxIdBytes } from '@quorate/runtime/internal';
import type { CommandId } from './envelope.ts';
import { digestBytes, IdSegment, recordBytes } from './id-segment.ts';

/** The limits of the table. Like those of sessions, they are part of the log format and cannot be configured. */
export const commandIdLimits = {
  /** So many of the newest ids outlast a shorter retention, for `newestMs` of cluster time after their commands were applied. */
  newest: 100_000,
  newestMs: 3_600_000,
  /** The maximum size of all stored replies. Beyond it, the oldest replies are dropped, but their ids are kept. */
  replyBytes: 16_777_216,
} as const;

/** A command that was applied with an id. */
export interface AppliedCommand extends Omit<CommandId, 'text'> {
  /** A view of the table's memory. Undefined once the reply was dropped. */
  readonly reply: Uint8Array | undefined;
}

/** The number of ids in a table, and the size of their replies. */
export interface HeldIds {
  readonly ids: number;
  readonly replyBytes: number;
}

/**
 * A table as consecutive chunks of bytes, which never change. Numbers are little-endian.
 *
 * With a retention, it begins with that retention as a negative number, the number of ids, and the offset and size of the replies (f64 each).
 * The replies and the records follow. Without one, each id is `appliedMs` (f64), the checksum (u32), the length of the reply (i32, -1 if
 * it was dropped), the length of the id (u8), the id and the reply.
 */
export type EncodedIds = readonly Uint8Array[];

const headBytes = 32;
const textHeadBytes = 17;
/** So many records are indexed at once while a snapshot arrives. */
const recordsPerStep = 1024;

/** The maximum size of an encoded table without a retention. */
export const maxCommandIdBytes: number = commandIdLimits.replyBytes + commandIdLimits.newest * (textHeadBytes + maxIdBytes);

/** True if an encoded table has a retention, so that only members with the feature `idRetention` can read it. */
export function hasRetention(ids: EncodedIds): boolean {
  return (ids[0]?.[7] ?? 0) >= 0x80;
}

/** The ids are kept apart from the sessions of clients, so that a stream of ids cannot evict those sessions. */
export class CommandIdTable {
  retentionMs = 0;
  private segments: IdSegment[] = [];
  /** Ids are numbered in the order of the log. The table holds those from `first` up to `next`. */
  private first = 0;
  private next = 0;
  /** All replies form one sequence of bytes, which ends at `end`. `bytes` has those from `start` on, and is never overwritten. */
  private replies = { bytes: new Uint8Array(0), start: 0, end: 0 };
  /** An id is usually looked up and then added. */
  private hashed: { readonly text: string; readonly digest: DataView } | undefined;

  /** True once a command with an id was applied. Without a retention, ids expire only when another is added. */
  get isUsed(): boolean {
    return this.retentionMs > 0 || this.next > 0;
  }

  get size(): number {
    return this.next - this.first;
  }

  /** Returns the command that was applied with this id, unless the id has expired by `clusterMs`. */
  find(id: string, clusterMs: number): AppliedCommand | undefined {
    const digest = this.digestOf(id);
    const [a, b, c] = [digest.getInt32(0, true), digest.getInt32(4, true), digest.getInt32(8, true)];
    // An id that has expired may have been used again, so the newest record counts.
    for (let i = this.segments.length - 1; i >= 0; i--) {
      const segment = this.segments[i] as IdSegment;
      const position = segment.find(a, b, c);
      if (position < 0) continue;
      const number = segment.start + position;
      return number < this.first || this.hasExpired(number, clusterMs, this.retentionMs) ? undefined : this.commandAt(number);
    }
    return undefined;
  }

  /** Records a command for which `find` has returned nothing at `appliedMs`. The reply is copied. */
  add({ text, checksum, fingerprint }: CommandId, appliedMs: number, reply: Uint8Array | undefined): void {
    this.dropBefore(this.firstHeld(appliedMs, this.retentionMs));
    invariant(this.find(text, appliedMs) === undefined, 'an id must not be applied twice while it is remembered');
    const segment = this.openSegment(this.size);
    const [{ view }, offset, digest] = [segment, segment.count * recordBytes, this.digestOf(text)];
    // A reply that is too large by itself must not displace all others.
    const stored = reply !== undefined && reply.length <= commandIdLimits.replyBytes ? reply : undefined;
    for (let i = 0; i < digestBytes; i += 4) view.setInt32(offset + i, digest.getInt32(i));
    view.setUint32(offset + 12, checksum, true);
    view.setFloat64(offset + 16, fingerprint, true);
    view.setFloat64(offset + 24, appliedMs, true);
    view.setFloat64(offset + 32, this.replies.end, true);
    view.setInt32(offset + 40, stored?.length ?? -1, true);
    if (stored !== undefined) this.addReply(stored);
    if (this.retentionMs === 0) segment.texts.push(text);
    segment.append();
    this.next += 1;
    if (this.size > commandIdLimits.newest) this.dropBefore(this.firstHeld(appliedMs, this.retentionMs));
  }

  /** Called when an entry has advanced the time. */
  expire(clusterMs: number): void {
    if (this.retentionMs > 0) this.dropBefore(this.firstHeld(clusterMs, this.retentionMs));
  }

  /** Sets the retention of all ids that have not expired by `clusterMs`. */
  keepFor(retentionMs: number, clusterMs: number): void {
    if (retentionMs === this.retentionMs) return;
    this.dropBefore(this.firstHeld(clusterMs, this.retentionMs));
    this.retentionMs = retentionMs;
    for (const segment of this.segments) segment.texts.length = 0;
  }

  /** Returns what the table would hold at a later time, and with another retention. */
  heldAt(clusterMs: number, retentionMs: number): HeldIds {
    const first = this.firstHeld(clusterMs, retentionMs);
    return { ids: this.next - first, replyBytes: this.replies.end - this.repliesFrom(first) };
  }

  /** Returns the table for a snapshot, or undefined if it was never used. */
  encode(): EncodedIds | undefined {
    if (this.retentionMs === 0) return this.isUsed ? [this.encodeTexts()] : undefined;
    const { first, replies } = this;
    const from = this.repliesFrom(first);
    const head = new DataView(new ArrayBuffer(headBytes));
    for (const [i, value] of [-this.retentionMs, this.size, from, replies.end - from].entries())
      head.setFloat64(8 * i, value, true);
    const records = this.segments.map(({ bytes, start, count }) =>
      bytes.subarray(Math.max(first - start, 0) * recordBytes, count * recordBytes),
    );
    const chunks = [new Uint8Array(head.buffer), replies.bytes.subarray(from - replies.start, replies.end - replies.start)];
    return [...chunks, ...records].filter(({ length }) => length > 0);
  }

  /**
   * Decodes a table with a retention into this new one. It yields each buffer that the caller must fill with the next bytes, and returns
   * false if they are malformed.
   */
  *decode(): Generator<Uint8Array, boolean> {
    const head = new DataView(new ArrayBuffer(headBytes));
    yield new Uint8Array(head.buffer);
    const field = (i: number): number => head.getFloat64(8 * i, true);
    const [retentionMs, count, start, bytes] = [-field(0), field(1), field(2), field(3)];
    const isValid = [retentionMs - 1, count, start, bytes].every((value) => Number.isSafeInteger(value) && value >= 0);
    if (!isValid || bytes > commandIdLimits.replyBytes) return false;
    this.retentionMs = retentionMs;
    this.replies = { bytes: new Uint8Array(bytes), start, end: start + bytes };
    yield this.replies.bytes;
    while (this.next < count) {
      const segment = this.openSegment(count);
      const step = Math.min(recordsPerStep, segment.capacity - segment.count, count - this.next);
      yield segment.bytes.subarray(segment.count * recordBytes, (segment.count + step) * recordBytes);
      for (let i = 0; i < step; i++) segment.append();
      this.next += step;
    }
    return true;
  }

  /** Takes over the contents of a decoded table, or of an encoded one without a retention. Their checksum has been verified. */
  replace(source?: CommandIdTable | Uint8Array): void {
    Object.assign(this, source instanceof CommandIdTable ? source : new CommandIdTable());
    if (source === undefined || source instanceof CommandIdTable) return;
    const view = new DataView(source.buffer, source.byteOffset, source.byteLength);
    for (let offset = 0; offset < source.length;) {
      const replyLength = view.getInt32(offset + 12, true);
      const replyAt = offset + textHeadBytes + view.getUint8(offset + 16);
      const text = decodeText(source.subarray(offset + textHeadBytes, replyAt)) ?? '';
      const reply = replyLength < 0 ? undefined : source.subarray(replyAt, replyAt + replyLength);
      this.add({ text, checksum: view.getUint32(offset + 8, true), fingerprint: 0 }, view.getFloat64(offset, true), reply);
      offset = replyAt + Math.max(replyLength, 0);
    }
  }

  private encodeTexts(): Uint8Array {
    const texts = this.segments.flatMap(({ texts: own, start }) => own.slice(Math.max(this.first - start, 0)));
    const maxBytes = texts.reduce((sum, { length }) => sum + textHeadBytes + 3 * length, 0);
    const bytes = new Uint8Array(maxBytes + this.replies.end - this.repliesFrom(this.first));
    const view = new DataView(bytes.buffer);
    let offset = 0;
    for (const [i, text] of texts.entries()) {
      const { checksum, reply } = this.commandAt(this.first + i);
      const length = writeText(bytes, offset + textHeadBytes, text);
      view.setFloat64(offset, this.field(this.first + i, 24), true);
      view.setUint32(offset + 8, checksum, true);
      view.setInt32(offset + 12, reply?.length ?? -1, true);
      bytes[offset + 16] = length;
      offset += textHeadBytes + length;
      if (reply !== undefined) bytes.set(reply, offset);
      offset += reply?.length ?? 0;
    }
    return bytes.slice(0, offset);
  }

  /** SHA-256 keeps a client from finding an id that counts as another client's. */
  private digestOf(text: string): DataView {
    if (this.hashed?.text !== text) this.hashed = { text, digest: new DataView(sha256(encodeText(text)).buffer) };
    return this.hashed.digest;
  }

  private commandAt(number: number): AppliedCommand {
    const { view, start } = this.segmentOf(number);
    const offset = (number - start) * recordBytes;
    const [replyAt, length] = [view.getFloat64(offset + 32, true), view.getInt32(offset + 40, true)];
    const from = replyAt - this.replies.start;
    const isStored = length >= 0 && replyAt >= this.replies.end - commandIdLimits.replyBytes;
    return {
      checksum: view.getUint32(offset + 12, true),
      fingerprint: view.getFloat64(offset + 16, true),
      reply: isStored ? this.replies.bytes.subarray(from, from + length) : undefined,
    };
  }

  private segmentOf(number: number): IdSegment {
    let i = 0;
    while (number >= at(this.segments, i).start + at(this.segments, i).count) i += 1;
    return at(this.segments, i);
  }

  private field(number: number, offset: number): number {
    const { view, start } = this.segmentOf(number);
    return view.getFloat64((number - start) * recordBytes + offset, true);
  }

  private hasExpired(number: number, clusterMs: number, retentionMs: number): boolean {
    const ageMs = clusterMs - this.field(number, 24);
    return ageMs >= retentionMs && (ageMs >= commandIdLimits.newestMs || this.next - number > commandIdLimits.newest);
  }

  /** An exponential search, because usually few ids have expired, but after a quiet period all may have. */
  private firstHeld(clusterMs: number, retentionMs: number): number {
    let { first } = this;
    for (let step = 1; step >= 1;) {
      const skips = first + step <= this.next && this.hasExpired(first + step - 1, clusterMs, retentionMs);
      if (skips) first += step;
      step = skips ? 2 * step : step / 2;
    }
    return first;
  }

  private dropBefore(first: number): void {
    const { segments } = this;
    if (first === this.first) return;
    this.first = first;
    if (first < at(segments, 0).start + at(segments, 0).count) return;
    this.segments = segments.filter(({ start, count }) => start + count > first);
    this.moveReplies(0);
  }

  /** A segment whose first id has expired takes no more, so that a large one does not outlive the load that it was made for. */
  private openSegment(ids: number): IdSegment {
    const last = this.segments.at(-1);
    if (last !== undefined && last.count < last.capacity && last.start >= this.first) return last;
    return at(this.segments, this.segments.push(new IdSegment(this.next, ids)) - 1);
  }

  /** Returns the offset from which the replies are needed, if `first` is the oldest id. */
  private repliesFrom(first: number): number {
    const { end } = this.replies;
    return first === this.next ? end : Math.max(this.field(first, 32), end - commandIdLimits.replyBytes);
  }

  private addReply(reply: Uint8Array): void {
    if (this.replies.end + reply.length > this.replies.start + this.replies.bytes.length) this.moveReplies(reply.length);
    this.replies.bytes.set(reply, this.replies.end - this.replies.start);
    this.replies.end += reply.length;
  }

  /** Copies the needed replies into a new buffer, which has room for `moreBytes` and then half as many again. */
  private moveReplies(moreBytes: number): void {
    const { bytes, start, end } = this.replies;
    const from = Math.max(this.repliesFrom(this.first), end + moreBytes - commandIdLimits.replyBytes);
    this.replies = { bytes: new Uint8Array(Math.ceil(1.5 * (end - from + moreBytes))), start: from, end };
    this.replies.bytes.set(bytes.subarray(from - start, end - start));
  }
}

/** Writes a text in UTF-8, and returns its size. Most ids are ASCII, which a loop copies much faster than the encoder can be called. */
function writeText(bytes: Uint8Array, offset: number, text: string): number {
  for (let i = 0; i < text.length; i++) {
    const code = text.codePointAt(i) as number;
    if (code > 0x7f) {
      const encoded = encodeText(text);
      bytes.set(encoded, offset);
      return encoded.length;
    }
    bytes[offset + i] = code;
  }
  return text.length;
}
