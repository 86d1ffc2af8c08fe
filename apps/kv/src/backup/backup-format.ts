import { createHash } from 'node:crypto';
import type { SnapshotReader } from '@quorate/interface';

/**
 * A backup is a whole number of blocks and their SHA-256, because etcdctl saves no other file.
 *
 *     head     one block: the magic line, then a BackupHead as JSON, filled with spaces
 *     state    a snapshot of the store (store/snapshot-format.ts)
 *     padding  zeros, then the size of the state (8 bytes, big-endian)
 *     digest   the SHA-256 of all that
 */
export const backupMagic = 'quorate-kv backup 1\n';
export const blockBytes = 512;
export const sizeFieldBytes = 8;
export const digestBytes = 32;

const pieceBytes = 64 * 1024;

/** Where and when a backup was made. */
export interface BackupHead {
  readonly clusterId: string;
  readonly wallMs: number;
}

/** The pieces of a backup; the last one is the digest. Each is valid until the next is asked for. */
export function* backupPieces(head: BackupHead, state: Iterable<Uint8Array>): Generator<Uint8Array, void> {
  const hash = createHash('sha256');
  const hashed = (piece: Uint8Array): Uint8Array => {
    hash.update(piece);
    return piece;
  };
  yield hashed(Buffer.from(`${backupMagic}${JSON.stringify(head)}`.padEnd(blockBytes)));
  let stateBytes = 0;
  for (const piece of state) {
    stateBytes += piece.length;
    yield hashed(piece);
  }
  const padding = Buffer.alloc(Math.ceil((stateBytes + sizeFieldBytes) / blockBytes) * blockBytes - stateBytes);
  padding.writeBigUInt64BE(BigInt(stateBytes), padding.length - sizeFieldBytes);
  yield hashed(padding);
  yield hash.digest();
}

/** The pieces of a snapshot. The caller closes the reader. */
export function* piecesOf(reader: SnapshotReader): Generator<Uint8Array, void> {
  for (let piece = reader.next(pieceBytes); piece !== undefined; piece = reader.next(pieceBytes)) yield piece;
}
