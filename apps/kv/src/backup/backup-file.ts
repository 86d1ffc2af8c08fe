import { createHash } from 'node:crypto';
import { closeSync, fstatSync, openSync, readSync } from 'node:fs';
import { CommandError } from '@quorate/server';
import { kvStateMachine } from '../store/kv-state-machine.ts';
import { snapshotMagic } from '../store/snapshot-format.ts';
import { backupMagic, blockBytes, digestBytes, sizeFieldBytes } from './backup-format.ts';
import type { BackupHead } from './backup-format.ts';
import { contentVersion } from './write-content.ts';

/** A backup that has passed all checks. */
export interface Backup extends BackupHead {
  readonly sha256: string;
  readonly state: () => Generator<Uint8Array, void>;
}

const readBytes = 1024 * 1024;
/** etcd's database begins with a page head of 16 bytes and this number. */
const boltMagic = 0xed0cdaed;

/** Checks a backup file and lends it to `use`. It stays open meanwhile, so that a newer backup of that name cannot take its place. */
export async function withBackup<T>(path: string, use: (backup: Backup) => T | Promise<T>): Promise<T> {
  const file = openSync(path, 'r');
  try {
    return await use(check(path, file));
  } finally {
    closeSync(file);
  }
}

function check(path: string, file: number): Backup {
  const stats = fstatSync(file);
  const part = (from: number, bytes: number): Buffer => Buffer.concat([...piecesAt(file, from, bytes)], bytes);
  const head = stats.isFile() && stats.size > 0 ? part(0, blockBytes) : Buffer.alloc(blockBytes);
  checkKind(path, head);
  const end = stats.size - digestBytes;
  if (end < 2 * blockBytes || end % blockBytes !== 0) throw damaged(path, 'it is cut off');
  const hash = createHash('sha256');
  for (const piece of piecesAt(file, 0, end)) hash.update(piece);
  const sha256 = hash.digest('hex');
  if (sha256 !== part(end, digestBytes).toString('hex')) throw damaged(path, 'its SHA-256 does not match');
  const stateBytes = Number(part(end - sizeFieldBytes, sizeFieldBytes).readBigUInt64BE());
  const state = (): Generator<Uint8Array, void> => piecesAt(file, blockBytes, stateBytes);
  const version = part(blockBytes + snapshotMagic.length, 1).readUInt8();
  if (version > contentVersion) throw newer(path);
  try {
    const sink = kvStateMachine().restore(version);
    for (const piece of state()) sink.write(piece);
    sink.finish();
    const { clusterId, wallMs } = JSON.parse(head.toString('utf8', backupMagic.length)) as BackupHead;
    return { clusterId, wallMs, sha256, state };
  } catch (error) {
    throw damaged(path, (error as Error).message);
  }
}

function checkKind(path: string, head: Buffer): void {
  const text = head.toString('latin1');
  if (text.startsWith(backupMagic)) return;
  if (text.startsWith(backupMagic.replace(/\d+\n/u, ''))) throw newer(path);
  const problem =
    head.readUInt32LE(16) === boltMagic
      ? `${path} is a database of etcd. Let etcd serve it, and migrate from there: ` +
        `"etcdutl snapshot restore ${path} --data-dir old.etcd" (etcdctl before 3.5), "etcd --data-dir old.etcd", ` +
        '"quorate-kv migrate new.backup --now --endpoints URL". Then restore new.backup.'
      : `${path} is no backup of this store. Name a file of "etcdctl snapshot save" or of "quorate-kv migrate".`;
  throw new CommandError('E_BACKUP_FOREIGN', problem, 65);
}

function* piecesAt(file: number, from: number, bytes: number): Generator<Uint8Array, void> {
  for (let done = 0; done < bytes;) {
    const piece = new Uint8Array(Math.min(readBytes, bytes - done));
    const count = readSync(file, piece, 0, piece.length, from + done);
    if (count === 0) return;
    done += count;
    yield piece.subarray(0, count);
  }
}

function damaged(path: string, what: string): CommandError {
  return new CommandError('E_BACKUP_DAMAGED', `${path} is damaged (${what}). Copy it again, or take another backup.`, 65);
}

function newer(path: string): CommandError {
  return new CommandError('E_VERSION', `${path} was written by a newer version. Use that version.`, 78);
}
