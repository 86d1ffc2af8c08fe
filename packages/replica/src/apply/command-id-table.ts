import { decodeText, encodeText, invariant } from '@quorate/interface';
import { maxIdBytes } from '@quorate/interface/internal';

/** The limits of the table. Like those of sessions, they are part of the log format and cannot be configured. */
export const commandIdLimits = {
  /** The maximum length of an id in UTF-8. */
  idBytes: maxIdBytes as number,
  /** The number of ids. Beyond it, the oldest id is forgotten. */
  ids: 100_000,
  /** The maximum size of all stored replies. Beyond it, the oldest replies are dropped, but their ids are kept. */
  replyBytes: 16_777_216,
  /** An id is forgotten this long after its command was applied, in cluster time. */
  retentionMs: 3_600_000,
} as const;

/** A command that was applied with an id. */
export interface AppliedCommand {
  readonly id: string;
  /** The CRC-32 of the command as its caller gave it, which exposes an id that is used for another command. */
  readonly checksum: number;
  readonly appliedMs: number;
  /** Undefined once the reply was dropped. */
  reply: Uint8Array | undefined;
}

// A record is `appliedMs` (f64), the checksum (u32), the length of the reply (i32, -1 if it was dropped), the length of the id (u8), the id
// and the reply. Numbers are little-endian.
const headBytes = 17;

/** The maximum size of an encoded table. */
export const maxCommandIdBytes: number = commandIdLimits.replyBytes + commandIdLimits.ids * (headBytes + commandIdLimits.idBytes);

/**
 * Applies each command with an id at most once. Each id acts as a session of one command. The ids are kept apart from the sessions of
 * clients, so that a stream of ids cannot evict those sessions. The table is part of the replicated state. Which ids it holds depends
 * only on the log, and not even on the sizes of the replies.
 */
export class CommandIdTable {
  private readonly byId = new Map<string, AppliedCommand>();
  /** The commands from `first` on, oldest first. The iterator of a map would be slow, because it skips the slots of deleted entries. */
  private queue: (AppliedCommand | undefined)[] = [];
  private first = 0;
  /** The commands before this position have no reply. */
  private firstReply = 0;
  private replyBytes = 0;
  private idBytes = 0;

  /** True once a command with an id was applied. Ids expire only before another is added, so the table never becomes empty again. */
  get isUsed(): boolean {
    return this.byId.size > 0;
  }

  /** Returns the command that was applied with this id, unless the id has expired by `clusterMs`. */
  find(id: string, clusterMs: number): AppliedCommand | undefined {
    const command = this.byId.get(id);
    return command === undefined || hasExpired(command, clusterMs) ? undefined : command;
  }

  /** Records a command for which `find` has returned nothing at its `appliedMs`. */
  add(command: AppliedCommand): void {
    for (let oldest = this.queue[this.first]; oldest !== undefined; oldest = this.queue[this.first]) {
      if (this.byId.size < commandIdLimits.ids && !hasExpired(oldest, command.appliedMs)) break;
      this.dropOldest(oldest);
    }
    invariant(!this.byId.has(command.id), 'an id must not be applied twice while it is remembered');
    this.byId.set(command.id, command);
    this.queue.push(command);
    this.idBytes += command.id.length;
    // A reply that is too large by itself must not displace all others.
    if ((command.reply?.length ?? 0) > commandIdLimits.replyBytes) command.reply = undefined;
    this.replyBytes += command.reply?.length ?? 0;
    while (this.replyBytes > commandIdLimits.replyBytes) this.dropReply(this.queue[this.firstReply++] as AppliedCommand);
  }

  /** Returns the table for a snapshot, or undefined if it was never used. */
  encode(): Uint8Array | undefined {
    if (!this.isUsed) return undefined;
    const maxUtf8Bytes = 3 * this.idBytes;
    const bytes = new Uint8Array(this.byId.size * headBytes + maxUtf8Bytes + this.replyBytes);
    const view = new DataView(bytes.buffer);
    let at = 0;
    for (const { id, checksum, appliedMs, reply } of this.byId.values()) {
      const length = writeText(bytes, at + headBytes, id);
      view.setFloat64(at, appliedMs, true);
      view.setUint32(at + 8, checksum, true);
      view.setInt32(at + 12, reply?.length ?? -1, true);
      bytes[at + 16] = length;
      at += headBytes + length;
      if (reply !== undefined) bytes.set(reply, at);
      at += reply?.length ?? 0;
    }
    return bytes.slice(0, at);
  }

  /** Replaces the table with the result of `encode`, whose checksum has been verified. */
  replace(bytes: Uint8Array = new Uint8Array(0)): void {
    this.byId.clear();
    this.queue = [];
    this.first = this.firstReply = this.replyBytes = this.idBytes = 0;
    const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
    for (let at = 0; at < bytes.length;) {
      const replyLength = view.getInt32(at + 12, true);
      const replyAt = at + headBytes + view.getUint8(at + 16);
      this.add({
        id: decodeText(bytes.subarray(at + headBytes, replyAt)) ?? '',
        checksum: view.getUint32(at + 8, true),
        appliedMs: view.getFloat64(at, true),
        reply: replyLength < 0 ? undefined : new Uint8Array(bytes.subarray(replyAt, replyAt + replyLength)),
      });
      at = replyAt + Math.max(replyLength, 0);
    }
  }

  private dropOldest(oldest: AppliedCommand): void {
    this.dropReply(oldest);
    this.byId.delete(oldest.id);
    this.idBytes -= oldest.id.length;
    this.queue[this.first++] = undefined;
    this.firstReply = Math.max(this.firstReply, this.first);
    if (this.first < this.byId.size) return;
    this.queue = this.queue.slice(this.first);
    this.firstReply -= this.first;
    this.first = 0;
  }

  private dropReply(command: AppliedCommand): void {
    this.replyBytes -= command.reply?.length ?? 0;
    command.reply = undefined;
  }
}

/** Writes a text in UTF-8, and returns its size. Most ids are ASCII, which a loop copies much faster than the encoder can be called. */
function writeText(bytes: Uint8Array, at: number, text: string): number {
  for (let i = 0; i < text.length; i++) {
    const code = text.codePointAt(i) as number;
    if (code > 0x7f) {
      const encoded = encodeText(text);
      bytes.set(encoded, at);
      return encoded.length;
    }
    bytes[at + i] = code;
  }
  return text.length;
}

function hasExpired({ appliedMs }: AppliedCommand, clusterMs: number): boolean {
  return clusterMs - appliedMs >= commandIdLimits.retentionMs;
}
