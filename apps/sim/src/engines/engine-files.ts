import { decodeText, failure } from '@quorate/interface';
import type { Crc32, Failure, Index } from '@quorate/interface';
import type { SimMedium } from '@quorate/simulator';
import type { Commit } from './model-engine.ts';

const folder = 'engine/';
/** A file begins with the CRC-32 of the rest, the version of the state, and the length of the head. */
const prefixBytes = 12;

/** Stores a commit on a machine's disk, where it is wiped, copied and corrupted with the data directory. */
export function writeCommit(medium: SimMedium, key: string, commit: Commit | undefined, crc32: Crc32): void {
  if (commit === undefined) return medium.replace(folder + key, undefined);
  const { head, state } = commit;
  const bytes = new Uint8Array(prefixBytes + head.length + state.bytes.length);
  const view = new DataView(bytes.buffer);
  view.setUint32(4, state.version);
  view.setUint32(8, head.length);
  bytes.set(head, prefixBytes);
  bytes.set(state.bytes, prefixBytes + head.length);
  view.setUint32(0, crc32(bytes.subarray(4), 0));
  return medium.replace(folder + key, bytes);
}

export function readCommit(medium: SimMedium, key: string, crc32: Crc32): Commit | 'empty' | Failure {
  const bytes = medium.content(folder + key);
  if (bytes === undefined) return 'empty';
  const view = new DataView(bytes.buffer, bytes.byteOffset);
  if (view.getUint32(0) !== crc32(bytes.subarray(4), 0)) return failure('E_DATA_DAMAGED', `${folder}${key} is corrupt.`, 65);
  const end = prefixBytes + view.getUint32(8);
  return { head: bytes.slice(prefixBytes, end), state: { bytes: bytes.slice(end), version: view.getUint32(4) } };
}

/** Returns the keys under which a disk has data. */
export function storedKeys(medium: SimMedium): readonly string[] {
  return medium.paths().flatMap((path) => (path.startsWith(folder) ? [path.slice(folder.length)] : []));
}

/** Returns the log position and the owner, `DISK/MEMBER`, that the replica has written into a head. */
export function headOf({ head }: Commit): { readonly index: Index; readonly owner: string } {
  const length = new DataView(head.buffer, head.byteOffset).getUint32(4, true);
  return JSON.parse(decodeText(head.subarray(8, 8 + length)) ?? '') as { index: Index; owner: string };
}
