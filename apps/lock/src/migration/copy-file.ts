import { createHash } from 'node:crypto';
import { open } from 'node:fs/promises';
import type { FileHandle } from 'node:fs/promises';
import type { SnapshotReader } from '@quorate/interface';
import { CommandError } from '@quorate/server';
import type { LockState } from '../machine/lock-state.ts';
import { snapshotSink } from '../machine/snapshot-sink.ts';

/** The file of a migration is this line, a snapshot of the state machine, and the SHA-256 of both. */
const magic = 'quorate-lock tree 1\n';
const digestBytes = 32;
const pieceBytes = 1024 * 1024;

/** The pieces of the file. */
export function* copyPieces(snapshot: SnapshotReader): Generator<Uint8Array, void> {
  const hash = createHash('sha256').update(magic);
  yield Buffer.from(magic);
  for (const piece of piecesOf(snapshot)) {
    hash.update(piece);
    yield piece;
  }
  yield hash.digest();
}

/** The pieces of a snapshot, which is closed at their end. */
export function* piecesOf(snapshot: SnapshotReader): Generator<Uint8Array, void> {
  for (let piece = snapshot.next(pieceBytes); piece !== undefined; piece = snapshot.next(pieceBytes)) yield piece;
  snapshot.close();
}

/** Reads and checks the file. */
export async function readCopy(path: string): Promise<{ readonly state: LockState; readonly sha256: string }> {
  const file = await open(path);
  try {
    checkKind(path, (await bytesAt(file, 0, magic.length)).toString('latin1'));
    const end = Math.max(magic.length, (await file.stat()).size - digestBytes);
    const hash = createHash('sha256').update(magic);
    let restored: LockState | undefined;
    const sink = snapshotSink((state) => (restored = state));
    for (let at = magic.length; at < end; at += pieceBytes) {
      const piece = await bytesAt(file, at, Math.min(pieceBytes, end - at));
      hash.update(piece);
      orDamaged(path, () => sink.write(new Uint8Array(piece.buffer, piece.byteOffset, piece.length)));
    }
    orDamaged(path, () => sink.finish());
    const digest = hash.digest();
    if (restored === undefined || !digest.equals(await bytesAt(file, end, digestBytes))) throw damaged(path);
    return { state: restored, sha256: digest.toString('hex') };
  } finally {
    await file.close();
  }
}

async function bytesAt(file: FileHandle, position: number, bytes: number): Promise<Buffer> {
  const { buffer, bytesRead } = await file.read(Buffer.alloc(bytes), 0, bytes, position);
  return buffer.subarray(0, bytesRead);
}

function checkKind(path: string, head: string): void {
  if (head === magic) return;
  if (head.startsWith(magic.replace(/\d+\n/u, '')))
    throw new CommandError('E_VERSION', `${path} was written by a newer version. Use that version.`, 78);
  throw new CommandError('E_BACKUP_FOREIGN', `${path} is no copy of a tree. Name a file of "quorate-lock migrate".`, 65);
}

function orDamaged(path: string, step: () => void): void {
  try {
    step();
  } catch {
    throw damaged(path);
  }
}

function damaged(path: string): CommandError {
  return new CommandError('E_BACKUP_DAMAGED', `${path} is cut off or changed. Copy it again from where it was made.`, 65);
}
