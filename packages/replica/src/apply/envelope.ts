import { decodeText, encodeText } from '@quorate/interface';
import { maxIdBytes } from '@quorate/runtime/internal';

/**
 * The kinds of envelope. The replica wraps each command in an envelope, which the core treats as opaque bytes. Fields are
 * little-endian and at fixed offsets, so that the leader can stamp a forwarded command in place:
 *
 * ```text
 *  0  version u8       1  kind u8            2  principal length u16     4  incarnation u32
 *  8  origin f64      16  sequence f64      24  clusterMs f64           32  wallMs f64
 * sessionCommand only:  40  session f64     48  session sequence f64    56  lowest unanswered f64
 * tenureCommand only:   40  tenure f64
 * useVersion only:      40  version to activate f64
 * idCommand only:       40  tenure f64, or 0 if it is no command of a leader task
 * keptIdCommand only:   40  the same        48  fingerprint f64         56  retentionMs f64
 * seal only:            40  number of the next era f64
 * then the principal, then the command
 * ```
 *
 * The principal of a command with an id is the CRC-32 of the command (u32) and the id in UTF-8. In all other kinds it is empty. Such a
 * command is a `keptIdCommand`, unless a member lacks the feature `idRetention`.
 *
 * Only a leader creates a `beginTenure`, a `useVersion`, a `seal` or a command with a tenure, and they are never forwarded.
 *
 * The first 40 bytes have the same meaning in every version and kind: the principal fits into the entry, and incarnation, origin
 * and sequence are at least 1. So an entry of a newer release, which stops the member, can be told from a malformed one. Every
 * member skips a malformed entry, and it gets no ordinal.
 */
export const envelopeKinds = {
  command: 1,
  sessionCommand: 2,
  openSession: 3,
  beginTenure: 4,
  tenureCommand: 5,
  useVersion: 6,
  idCommand: 7,
  seal: 8,
  keptIdCommand: 9,
} as const;

/** One of {@link envelopeKinds}. */
export type EnvelopeKind = (typeof envelopeKinds)[keyof typeof envelopeKinds];

/** The version of an envelope with a command. */
export const envelopeVersion = 1;
/** The version of an envelope in which the leader has replaced the command with its patch. The fields are the same. */
export const patchEnvelopeVersion = 2;
/**
 * The version of a filler: a `sessionCommand` in which the leader has replaced a dropped command with the reply to it. The session stores
 * that reply under the command's number, and the state machine sees nothing.
 */
export const fillerEnvelopeVersion = 3;
/**
 * The leader adds this bit to the version of a `sessionCommand`, which gives the versions 5 to 7. A full table of sessions then makes room for
 * the reply by dropping other replies, and without the bit by ending sessions.
 */
export const keepsSessionsBit = 4;

const plainBytes = 40;
const sessionBytes = 64;
const numberedBytes = 48;
const keptIdBytes = 64;
const checksumBytes = 4;

/** The position of a command in its session. */
export interface SessionPosition {
  readonly session: number;
  readonly sequence: number;
  readonly lowestUnanswered: number;
}

/**
 * Marks an entry that carries only the time. No session ever has this id, so every release takes the entry's stamp and skips its command.
 */
export const timePosition: SessionPosition = { session: Number.MAX_SAFE_INTEGER, sequence: 1, lowestUnanswered: 1 };

/** The id that a caller has given to a command, and what tells that command from others. */
export interface CommandId {
  readonly text: string;
  /** The CRC-32 of the command's bytes. */
  readonly checksum: number;
  /** The result of `fingerprintOf`, or 0 in an `idCommand`. */
  readonly fingerprint: number;
}

/** Returns the size of the envelope that precedes a command of this kind, without the principal. */
export function envelopeBytes(kind: EnvelopeKind): number {
  if (kind === envelopeKinds.sessionCommand) return sessionBytes;
  if (kind === envelopeKinds.keptIdCommand) return keptIdBytes;
  return hasNumber(kind) ? numberedBytes : plainBytes;
}

/** True for the kinds that only a leader creates. They must never be forwarded. */
export function isLeaderOnly(kind: number | undefined): boolean {
  return kind !== undefined && kind >= envelopeKinds.beginTenure && !hasId(kind);
}

export function hasId(kind: number): boolean {
  return kind === envelopeKinds.idCommand || kind === envelopeKinds.keptIdCommand;
}

/** True if the command that begins at `start` must reach the log even if it is dropped, because its session cannot skip a number. */
export function needsNumber(chunk: Uint8Array, start: number): boolean {
  return chunk[start + 1] === envelopeKinds.sessionCommand;
}

function hasNumber(kind: number): boolean {
  return kind >= envelopeKinds.tenureCommand;
}

/** The fields of a new envelope, except for the timestamps that the leader adds. */
export interface EnvelopeFields {
  readonly kind: EnvelopeKind;
  readonly origin: number;
  readonly incarnation: number;
  readonly sequence: number;
  /** Set in session commands only. */
  readonly position: SessionPosition | undefined;
  /** The tenure of a leader task's command, or the version of a `useVersion`. Otherwise it is 0. */
  readonly number: number;
  readonly principal?: Uint8Array | undefined;
  readonly fingerprint?: number | undefined;
}

/** Returns an entry of the replica itself, without its timestamps. */
export function ownEntry(fields: Omit<EnvelopeFields, 'position' | 'principal'>, command: Uint8Array): Uint8Array {
  const bytes = new Uint8Array(envelopeBytes(fields.kind) + command.length);
  bytes.set(command, envelopeBytes(fields.kind));
  const position = fields.kind === envelopeKinds.sessionCommand ? timePosition : undefined;
  writeEnvelope(new DataView(bytes.buffer), 0, { ...fields, position });
  return bytes;
}

/** Returns the principal of a command with an id. */
export function principalOf({ text, checksum }: Omit<CommandId, 'fingerprint'>): Uint8Array {
  const principal = encodeText(' '.repeat(checksumBytes) + text);
  new DataView(principal.buffer, principal.byteOffset).setUint32(0, checksum, true);
  return principal;
}

/** Writes the leader's retention into a `keptIdCommand`. */
export function setRetention(entry: Uint8Array, retentionMs: number): void {
  new DataView(entry.buffer, entry.byteOffset).setFloat64(56, retentionMs, true);
}

/** Returns a copy of a `keptIdCommand` as an `idCommand`. */
export function withoutRetention(entry: Uint8Array): Uint8Array {
  const bytes = new Uint8Array(entry.length - keptIdBytes + numberedBytes);
  bytes.set(entry.subarray(0, numberedBytes));
  bytes.set(entry.subarray(keptIdBytes), numberedBytes);
  bytes[1] = envelopeKinds.idCommand;
  return bytes;
}

/** Writes an envelope at `offset`. Its timestamps stay zero until the leader sets them. */
export function writeEnvelope(view: DataView, offset: number, fields: EnvelopeFields): void {
  view.setUint8(offset, envelopeVersion);
  view.setUint8(offset + 1, fields.kind);
  view.setUint16(offset + 2, fields.principal?.length ?? 0, true);
  view.setUint32(offset + 4, fields.incarnation, true);
  view.setFloat64(offset + 8, fields.origin, true);
  view.setFloat64(offset + 16, fields.sequence, true);
  view.setFloat64(offset + 24, 0, true);
  view.setFloat64(offset + 32, 0, true);
  if (hasNumber(fields.kind)) view.setFloat64(offset + 40, fields.number, true);
  if (fields.principal !== undefined) {
    if (fields.kind === envelopeKinds.keptIdCommand) view.setFloat64(offset + 48, fields.fingerprint ?? 0, true);
    new Uint8Array(view.buffer, view.byteOffset).set(fields.principal, offset + envelopeBytes(fields.kind));
  }
  if (fields.position === undefined) return;
  view.setFloat64(offset + 40, fields.position.session, true);
  view.setFloat64(offset + 48, fields.position.sequence, true);
  view.setFloat64(offset + 56, fields.position.lowestUnanswered, true);
}

/**
 * Gives access to parts of a chunk that holds many envelopes. It remembers the chunk's buffer and offset, because V8 calls into C++
 * for `buffer` and `subarray`, which would cost more than the rest of a small command's envelope.
 */
export class ChunkView {
  view: DataView = new DataView(new ArrayBuffer(0));
  /** The offset of the chunk in `view`. */
  offset = 0;
  private chunk: Uint8Array | undefined;
  private buffer: ArrayBufferLike = this.view.buffer;

  select(chunk: Uint8Array): void {
    if (chunk === this.chunk) return;
    this.chunk = chunk;
    this.offset = chunk.byteOffset;
    const { buffer } = chunk;
    if (buffer === this.buffer) return;
    this.buffer = buffer;
    this.view = new DataView(buffer);
  }

  /** Like `subarray` of the selected chunk. The range must lie within it. */
  part(start: number, end: number): Uint8Array {
    return new Uint8Array(this.buffer, this.offset + start, end - start);
  }
}

/** Writes the leader's timestamps into envelopes. */
export class EnvelopeStamper {
  private readonly chunk = new ChunkView();

  /** Stamps the envelope that begins at `start`. */
  stamp(bytes: Uint8Array, clusterMs: number, wallMs: number, start = 0): void {
    const { chunk } = this;
    chunk.select(bytes);
    chunk.view.setFloat64(chunk.offset + start + 24, clusterMs, true);
    chunk.view.setFloat64(chunk.offset + start + 32, wallMs, true);
  }
}

/**
 * The result of `EnvelopeReader.read`. `version` means that a newer release wrote the envelope, and `malformed` that no release
 * can have written it.
 */
export type EnvelopeCheck = 'ok' | 'version' | 'malformed';

/** Decodes envelopes into its own fields, so that reading an entry allocates no object. */
export class EnvelopeReader {
  kind: EnvelopeKind = envelopeKinds.command;
  isPatch = false;
  isFiller = false;
  keepsSessions = false;
  incarnation = 0;
  origin = 0;
  sequence = 0;
  clusterMs = 0;
  wallMs = 0;
  /** The command's session, or 0 if it has none. */
  session = 0;
  sessionSequence = 0;
  lowestUnanswered = 0;
  /** The tenure of a leader task's command, or the version of a `useVersion`. Otherwise it is 0. */
  number = 0;
  /** Valid only in a `keptIdCommand`. */
  retentionMs = 0;
  /** Offset of the command in the payload. */
  commandAt = 0;
  private readonly chunk = new ChunkView();
  private start = 0;
  private end = 0;

  /** Reads the payload from `start` to `end` into the fields, which are valid only if the result is `ok`. Never throws. */
  read(bytes: Uint8Array, start = 0, end: number = bytes.length): EnvelopeCheck {
    const length = end - start;
    if (length < plainBytes) return 'malformed';
    this.chunk.select(bytes);
    this.start = start;
    this.end = end;
    const { view } = this.chunk;
    const at = this.chunk.offset + start;
    const written = view.getUint8(at);
    const kind = view.getUint8(at + 1);
    this.keepsSessions = kind === envelopeKinds.sessionCommand && written > keepsSessionsBit;
    const version = this.keepsSessions ? written - keepsSessionsBit : written;
    const principalBytes = view.getUint16(at + 2, true);
    this.incarnation = view.getUint32(at + 4, true);
    this.origin = view.getFloat64(at + 8, true);
    this.sequence = view.getFloat64(at + 16, true);
    this.clusterMs = view.getFloat64(at + 24, true);
    this.wallMs = view.getFloat64(at + 32, true);
    if (version === 0 || kind === 0 || plainBytes + principalBytes > length || this.incarnation === 0) return 'malformed';
    if (!isNumber(this.origin) || !isNumber(this.sequence) || !isTime(this.clusterMs) || !isTime(this.wallMs)) return 'malformed';
    // An unknown kind comes from a newer release, so it must stop the member just like an unknown version.
    this.isFiller = version === fillerEnvelopeVersion && kind === envelopeKinds.sessionCommand;
    if ((version > patchEnvelopeVersion && !this.isFiller) || kind > envelopeKinds.keptIdCommand) return 'version';
    this.kind = kind as EnvelopeKind;
    this.isPatch = version === patchEnvelopeVersion;
    this.commandAt = envelopeBytes(this.kind) + principalBytes;
    if (this.commandAt > length) return 'malformed';
    this.session = 0;
    this.number = 0;
    if (kind === envelopeKinds.sessionCommand) return this.readSessionPosition(view, at);
    if (hasId(kind) && (principalBytes <= checksumBytes || principalBytes > checksumBytes + maxIdBytes)) return 'malformed';
    if (kind === envelopeKinds.keptIdCommand) {
      this.retentionMs = view.getFloat64(at + 56, true);
      if (!isCount(view.getFloat64(at + 48, true)) || !isCount(this.retentionMs)) return 'malformed';
    }
    if (hasNumber(kind)) this.number = view.getFloat64(at + 40, true);
    return isCount(this.number) ? 'ok' : 'malformed';
  }

  /** Returns a view of the command in the payload that was read last. */
  command(): Uint8Array {
    return this.chunk.part(this.start + this.commandAt, this.end);
  }

  /** Returns the id of the command that was read last. */
  id(): CommandId {
    const { chunk, start } = this;
    const principalAt = start + envelopeBytes(this.kind);
    return {
      text: decodeText(chunk.part(principalAt + checksumBytes, start + this.commandAt)) ?? '',
      checksum: chunk.view.getUint32(chunk.offset + principalAt, true),
      fingerprint: this.kind === envelopeKinds.idCommand ? 0 : chunk.view.getFloat64(chunk.offset + start + 48, true),
    };
  }

  private readSessionPosition(view: DataView, at: number): EnvelopeCheck {
    this.session = view.getFloat64(at + 40, true);
    this.sessionSequence = view.getFloat64(at + 48, true);
    this.lowestUnanswered = view.getFloat64(at + 56, true);
    return isNumber(this.session) && isNumber(this.sessionSequence) && isCount(this.lowestUnanswered) ? 'ok' : 'malformed';
  }
}

/** True for a safe integer of at least 1. */
function isNumber(value: number): boolean {
  return Number.isSafeInteger(value) && value >= 1;
}

function isCount(value: number): boolean {
  return Number.isSafeInteger(value) && value >= 0;
}

function isTime(value: number): boolean {
  return value >= 0 && value <= Number.MAX_SAFE_INTEGER;
}
