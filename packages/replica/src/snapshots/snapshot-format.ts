import { invariant, joinCrc32 } from '@quorate/interface';
import type { Crc32 } from '@quorate/interface';
import { CommandIdTable, type EncodedIds, hasRetention, maxCommandIdBytes } from '../apply/command-id-table.ts';
import type { TokenState } from '../apply/fencing-tokens.ts';
import { sessionLimits } from '../apply/session-table.ts';
import type { Session } from '../apply/session-table.ts';

/** The part of the replicated state that the replica maintains itself, outside the state machine. */
export interface ReplicaState {
  readonly ordinal: number;
  readonly clusterMs: number;
  readonly wallMs: number;
  readonly tenure: number;
  /** The active state machine version. */
  readonly version: number;
  readonly sessions: Iterable<Session>;
  /** The encoded `CommandIdTable`, if it was ever used. */
  readonly commandIds?: EncodedIds | undefined;
  readonly tokens?: TokenState;
  /** The encoded `TimeMarks`, if there are any. */
  readonly marks?: Uint8Array | undefined;
}

/**
 * The CRC-32 of every intact snapshot. The CRC of data that ends with its own CRC is a constant, so a member can verify a
 * downloaded snapshot, even a resumed one, without knowing its checksum.
 *
 * A snapshot consists of a magic number (u32), the format (u32), the length of the replica's section (f64), that section, the
 * state machine's bytes, and the CRC-32 of all that (u32). All numbers are little-endian.
 *
 * Format 2 appends the tenure to the section, and format 3 also the active version (f64 each). Format 4 fills the rest of the
 * section with the command ids. In format 5 the ids have a retention, and follow the section, because there may be millions. The oldest format that can hold the state is written, so that older releases can read it.
 */
export const snapshotResidue = 0x2144df1c;

const magic = 0x314e5351;
const newestFormat = 5;
const headBytes = 16;
/** The size of the checksum after the state machine's bytes. */
export const snapshotTrailerBytes = 4;

/** Encodes all that precedes the state machine's bytes, in one piece. */
export function encodeReplicaState(state: ReplicaState): Uint8Array {
  const { head, ids } = splitReplicaState(state);
  const bytes = new Uint8Array(ids.reduce((sum, { length }) => sum + length, head.length));
  let at = 0;
  for (const chunk of [head, ...ids]) {
    bytes.set(chunk, at);
    at += chunk.length;
  }
  return bytes;
}

/** Like {@link encodeReplicaState}, but it does not copy the command ids, which follow `head`. */
export function splitReplicaState(state: ReplicaState): { readonly head: Uint8Array; readonly ids: EncodedIds } {
  const sessions = [...ownRecords(state), ...state.sessions];
  const { commandIds: ids = [] } = state;
  const format = hasRetention(ids) ? 5 : ids.length > 0 ? 4 : state.version > 1 ? 3 : state.tenure === 0 ? 1 : 2;
  let bytes = 28 + tailBytes(format);
  for (const { results } of sessions) {
    bytes += 28;
    for (const result of results.values()) bytes += 12 + result.length;
  }
  const out = new Uint8Array(headBytes + bytes);
  const view = new DataView(out.buffer);
  view.setUint32(0, magic, true);
  view.setUint32(4, format, true);
  view.setFloat64(8, format === 4 ? ids.reduce((sum, { length }) => sum + length, bytes) : bytes, true);
  view.setFloat64(16, state.ordinal, true);
  view.setFloat64(24, state.clusterMs, true);
  view.setFloat64(32, state.wallMs, true);
  view.setUint32(40, sessions.length, true);
  let at = 44;
  for (const session of sessions) at = writeSession(out, view, at, session);
  if (format > 1) view.setFloat64(at, state.tenure, true);
  if (format > 2) view.setFloat64(at + 8, state.version, true);
  invariant(at + tailBytes(format) === out.length, 'the encoded section must have the computed length');
  return { head: out, ids };
}

/**
 * The token state and the time marks are stored in the layout of a session, so that older releases can still read the snapshot. No
 * client has the id 0, and the record counts as used before all others, so those releases evict it first and the rest as usual.
 */
function ownRecords({ tokens, marks }: ReplicaState): Session[] {
  if (tokens === undefined || (tokens.offset === 0 && tokens.jumpFrom === 0 && marks === undefined)) return [];
  return [
    { id: 0, last: tokens.offset, usedMs: -tokens.jumpFrom, bytes: 0, results: new Map(marks && [[tokens.offset, marks]]) },
  ];
}

/** Returns the number of bytes between the sessions and the command ids in this format. */
function tailBytes(format: number): number {
  return 8 * (Math.min(format, 3) - 1);
}

function writeSession(out: Uint8Array, view: DataView, start: number, session: Session): number {
  let at = start;
  view.setFloat64(at, session.id, true);
  view.setFloat64(at + 8, session.last, true);
  view.setFloat64(at + 16, session.usedMs, true);
  view.setUint32(at + 24, session.results.size, true);
  at += 28;
  for (const [sequence, result] of session.results) {
    view.setFloat64(at, sequence, true);
    view.setUint32(at + 8, result.length, true);
    out.set(result, at + 12);
    at += 12 + result.length;
  }
  return at;
}

/** The replica's section of a restored snapshot. */
export interface RestoredState {
  readonly ordinal: number;
  readonly clusterMs: number;
  readonly wallMs: number;
  readonly tenure: number;
  readonly version: number;
  readonly sessions: readonly Session[];
  /** For `CommandIdTable.replace`. */
  readonly commandIds?: CommandIdTable | Uint8Array;
  readonly tokens?: TokenState;
  readonly marks?: Uint8Array | undefined;
}

/** Decodes a snapshot as its chunks arrive. */
export class SnapshotDecoder {
  /** The replica's section, once it is complete. */
  state: RestoredState | undefined;
  private readonly crc32: Crc32;
  private readonly body: (chunk: Uint8Array) => void;
  private checksum = 0;
  /** The number of upcoming bytes that `checksum` already includes. */
  private summedBytes = 0;
  private held: Uint8Array = new Uint8Array(0);
  /** Set while the ids of format 5 arrive. `room` is the part of the table's buffer that the next bytes belong in. */
  private ids: { readonly state: RestoredState; readonly steps: Iterator<Uint8Array, boolean>; room: Uint8Array } | undefined;

  constructor(crc32: Crc32, body: (chunk: Uint8Array) => void) {
    this.crc32 = crc32;
    this.body = body;
  }

  /**
   * Supplies the precomputed CRC-32 of the next `bytes` bytes, so that `write` need not compute it. Those bytes may then be
   * written in any number of chunks.
   */
  announce(checksum: number, bytes: number): void {
    invariant(this.summedBytes === 0, 'all announced bytes must be written before the next announcement');
    this.checksum = joinCrc32(this.checksum, checksum, bytes);
    this.summedBytes = bytes;
  }

  /**
   * Decodes the next chunk, and returns false if it is malformed. The state machine's bytes are passed to `body`, except for the
   * last four so far, which may turn out to be the checksum.
   */
  write(chunk: Uint8Array): boolean {
    const summed = Math.min(this.summedBytes, chunk.length);
    this.summedBytes -= summed;
    if (summed < chunk.length) this.checksum = this.crc32(chunk.subarray(summed), this.checksum);
    // More data follows, so the withheld bytes are not the checksum. Pass them on separately, because joining them with this
    // chunk would copy it.
    if (this.state !== undefined && chunk.length >= snapshotTrailerBytes && !continues(this.held, chunk)) {
      if (this.held.length > 0) this.body(this.held);
      this.held = chunk.subarray(0, 0);
    }
    let bytes = this.held.length === 0 ? chunk : join(this.held, chunk);
    if (this.state === undefined && this.ids === undefined) {
      const length = sectionLength(bytes);
      if (length === undefined) return false;
      if (length === 0 || bytes.length < headBytes + length) {
        this.held = bytes;
        return true;
      }
      const state = decodeSection(bytes.subarray(headBytes, headBytes + length), bytes[4] ?? 0);
      if (state === undefined) return false;
      if (state.commandIds instanceof CommandIdTable)
        this.ids = { state, steps: state.commandIds.decode(), room: new Uint8Array(0) };
      else this.state = state;
      bytes = bytes.subarray(headBytes + length);
    }
    while (this.ids !== undefined && (bytes.length > 0 || this.ids.room.length === 0)) {
      const { ids } = this;
      const part = bytes.subarray(0, ids.room.length);
      ids.room.set(part);
      [ids.room, bytes] = [ids.room.subarray(part.length), bytes.subarray(part.length)];
      if (ids.room.length > 0) continue;
      const step = ids.steps.next();
      if (step.done !== true) ids.room = step.value;
      else if (step.value) [this.state, this.ids] = [ids.state, undefined];
      else return false;
    }
    const ready = bytes.length - snapshotTrailerBytes;
    if (ready > 0) this.body(bytes.subarray(0, ready));
    this.held = bytes.subarray(Math.max(ready, 0));
    return true;
  }

  /** Returns true if the snapshot was complete and its checksum matches. */
  finish(): boolean {
    return this.state !== undefined && this.held.length === snapshotTrailerBytes && this.checksum === snapshotResidue;
  }
}

/** Returns the length of the replica's section, 0 if the header is still incomplete, or undefined if it is malformed. */
function sectionLength(bytes: Uint8Array): number | undefined {
  if (bytes.length < headBytes) return 0;
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const written = view.getUint32(4, true);
  if (view.getUint32(0, true) !== magic || written < 1 || written > newestFormat) return undefined;
  const length = view.getFloat64(8, true);
  const bound = 2 * sessionLimits.totalBytes + 64 * sessionLimits.sessions + maxCommandIdBytes;
  return Number.isSafeInteger(length) && length >= 28 && length <= bound ? length : undefined;
}

function decodeSection(bytes: Uint8Array, format: number): RestoredState | undefined {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const sessions: Session[] = [];
  let at = 28;
  const count = view.getUint32(24, true);
  for (let i = 0; i < count; i++) {
    if (at + 28 > bytes.length) return undefined;
    const results = new Map<number, Uint8Array>();
    const session = {
      id: view.getFloat64(at, true),
      last: view.getFloat64(at + 8, true),
      usedMs: view.getFloat64(at + 16, true),
      bytes: 0,
      results,
    };
    const kept = view.getUint32(at + 24, true);
    at += 28;
    for (let k = 0; k < kept; k++) {
      if (at + 12 > bytes.length) return undefined;
      const length = view.getUint32(at + 8, true);
      if (at + 12 + length > bytes.length) return undefined;
      if (view.getFloat64(at, true) !== session.last - kept + 1 + k) return undefined;
      results.set(view.getFloat64(at, true), bytes.slice(at + 12, at + 12 + length));
      session.bytes += length + sessionLimits.overheadBytes;
      at += 12 + length;
    }
    sessions.push(session);
  }
  const idsAt = at + tailBytes(format);
  if (format === 4 ? idsAt >= bytes.length : idsAt !== bytes.length) return undefined;
  const record = sessions[0]?.id === 0 ? sessions.shift() : undefined;
  return {
    ordinal: view.getFloat64(0, true),
    clusterMs: view.getFloat64(8, true),
    wallMs: view.getFloat64(16, true),
    tenure: format > 1 ? view.getFloat64(at, true) : 0,
    version: format > 2 ? view.getFloat64(at + 8, true) : 1,
    sessions,
    ...(format > 3 && { commandIds: format === 4 ? new Uint8Array(bytes.subarray(idsAt)) : new CommandIdTable() }),
    ...(record && { tokens: { offset: record.last, jumpFrom: -record.usedMs }, marks: record.results.get(record.last) }),
  };
}

function continues(a: Uint8Array, b: Uint8Array): boolean {
  return a.buffer === b.buffer && a.byteOffset + a.length === b.byteOffset;
}

function join(a: Uint8Array, b: Uint8Array): Uint8Array {
  // Avoid copying if the chunks are adjacent in one buffer, as most are. Copying a large state would trigger repeated full
  // garbage collections.
  if (continues(a, b)) return new Uint8Array(a.buffer, a.byteOffset, a.length + b.length);
  const both = new Uint8Array(a.length + b.length);
  both.set(a, 0);
  both.set(b, a.length);
  return both;
}
