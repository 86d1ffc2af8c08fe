import { isFailure } from '../../packages/interface/src/index.ts';
import type { Disk, Failure } from '../../packages/interface/src/index.ts';

// The files on a simulated disk, for tests that inspect or damage them. The promises settle only while virtual time moves.

const call = <Result>(disk: Disk, method: keyof Disk, ...given: unknown[]): Promise<Result | Failure> =>
  new Promise((resolve) => (disk[method] as (...all: unknown[]) => void)(...given, resolve));

/** Returns the sorted names in a folder, or undefined if there is no such folder. */
export async function listFolder(disk: Disk, folder: string): Promise<string[] | undefined> {
  const names = await call<string[]>(disk, 'list', folder);
  return isFailure(names) ? undefined : names.toSorted();
}

/** Returns the first MiB of a file, or undefined if there is no such file. */
export async function readFile(disk: Disk, path: string): Promise<Buffer | undefined> {
  const file = await call<number>(disk, 'open', path, 'read');
  if (isFailure(file)) return undefined;
  const bytes = await call<Uint8Array>(disk, 'read', file, 0, 1 << 20);
  disk.close(file);
  return isFailure(bytes) ? undefined : Buffer.from(bytes);
}

/** Flips a bit durably. Returns false if there is no such file. */
export async function flipBit(disk: Disk, path: string, offset: number, bit: number): Promise<boolean> {
  const file = await call<number>(disk, 'open', path, 'write');
  if (isFailure(file)) return false;
  const [byte = 0] = (await call(disk, 'read', file, offset, 1)) as Uint8Array;
  await writeAndClose(disk, file, offset, Uint8Array.of(byte ^ (1 << bit)));
  return true;
}

/** Copies a file or a data directory durably, without its lock. */
export async function copyFiles(disk: Disk, from: string, to: string): Promise<void> {
  const names = await listFolder(disk, from);
  if (names === undefined) {
    const bytes = (await readFile(disk, from)) as Buffer;
    return writeAndClose(disk, (await call(disk, 'open', to, 'create')) as number, 0, bytes);
  }
  await call(disk, 'makeDirectory', to);
  for (const name of names) if (name !== 'lock') await copyFiles(disk, `${from}/${name}`, `${to}/${name}`);
  for (const folder of [to, '.']) await call(disk, 'syncDirectory', folder);
}

async function writeAndClose(disk: Disk, file: number, offset: number, bytes: Uint8Array): Promise<void> {
  await call(disk, 'write', file, offset, [bytes]);
  await call(disk, 'sync', file);
  disk.close(file);
}
