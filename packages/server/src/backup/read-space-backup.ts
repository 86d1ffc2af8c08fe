import { createHash } from 'node:crypto';
import type { Hash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { FrameDecoder, maxFrameBytes } from '@quorate/shards/internal';
import type { SavedSlice, SavedSpace } from '@quorate/shards/internal';
import { describeMachine } from '@quorate/interface';
import { CommandError } from '../offline/command-error.ts';
import { checkBackup, damaged, newer, unreadable } from './backup-file.ts';
import { blockBytes, commonFormat, digestBytes, frameLengthBytes, inBlocks } from './backup-format.ts';
import { sizeFieldBytes, spacesMachine } from './backup-format.ts';
import type { BackupInfo } from './backup-format.ts';

/** A backup of spaces whose definitions have been read. */
export interface SpaceBackup {
  readonly info: BackupInfo;
  readonly spaces: readonly SavedSpace[];
  /** Passes the slices to `take`, one at a time, and then verifies the checksum and resolves with it. Call it once. */
  readonly readSlices: (take: (slice: SavedSlice) => unknown) => Promise<string>;
}

/** Verifies the checksum of a backup file of spaces, and calls `use` while the file is open. */
export async function withSpaceBackup<T>(path: string, service: string, use: (backup: SpaceBackup) => Promise<T>): Promise<T> {
  await checkBackup(path);
  const file = createReadStream(path);
  try {
    return await use(await readSpaceBackup(file, path, service));
  } finally {
    file.destroy();
  }
}

/** Reads the beginning of a backup that `service` has written. Errors refer to it as `name`, and have the codes of `verifyBackup`. */
export async function readSpaceBackup(chunks: AsyncIterable<Uint8Array>, name: string, service: string): Promise<SpaceBackup> {
  const input = new Input(chunks, name);
  const info = await readHead(input, name, service);
  const decoder = new FrameDecoder();
  let stateBytes = 0;
  const decodeNext = async <T>(decode: (frame: Uint8Array) => T): Promise<T> => {
    const length = (await input.take(frameLengthBytes)).readUInt32BE();
    if (length > maxFrameBytes) throw damaged(name, 'it has an invalid length');
    const frame = await input.take(length);
    stateBytes += frameLengthBytes + length;
    return orDamaged(name, () => decode(frame));
  };
  while (decoder.needsDefinition) await decodeNext((frame) => decoder.takeDefinition(frame));
  return {
    info,
    spaces: decoder.spaces,
    async readSlices(take) {
      while (decoder.needsSlice) await take(await decodeNext((frame) => decoder.takeSlice(frame)));
      await input.take(inBlocks(stateBytes + sizeFieldBytes) - stateBytes);
      const sha256 = input.hash.copy().digest('hex');
      if ((await input.take(digestBytes)).toString('hex') !== sha256) throw damaged(name, 'its SHA-256 does not match');
      if (await input.has(1)) throw damaged(name, 'it continues after its end');
      return sha256;
    },
  };
}

/** The header of such a backup fits into one block. */
async function readHead(input: Input, name: string, service: string): Promise<BackupInfo> {
  const head = await input.take(blockBytes);
  const { magic } = commonFormat;
  if (!head.toString('latin1').startsWith(magic)) throw unreadable(name, head, {});
  const info = orDamaged(name, () =>
    commonFormat.info(JSON.parse(head.toString('utf8', magic.length)) as Record<string, unknown>, new Uint8Array(0)),
  );
  if (info.stateMachine !== spacesMachine.name || info.service !== service) {
    const isOwnSpaces = info.stateMachine === spacesMachine.name && info.service === '';
    const theirs = isOwnSpaces ? "a program's spaces" : describeMachine({ service: info.service, name: info.stateMachine });
    const wanted = service === '' ? 'backupSpaces()' : `"${service} backup"`;
    throw new CommandError('E_BACKUP_FOREIGN', `${name} is a backup of ${theirs}. Use a file written by ${wanted}.`, 65);
  }
  if (info.version > spacesMachine.version) throw newer(name);
  return info;
}

function orDamaged<T>(name: string, decode: () => T): T {
  try {
    return decode();
  } catch (error) {
    // The parser's message quotes the file, which may hold secrets and control characters.
    throw damaged(name, error instanceof SyntaxError ? 'it has invalid JSON' : (error as Error).message);
  }
}

/** Cuts a stream into pieces of given sizes, and hashes them. */
class Input {
  readonly hash: Hash = createHash('sha256');
  private readonly chunks: AsyncIterator<Uint8Array>;
  private readonly name: string;
  private rest: Buffer = Buffer.alloc(0);

  constructor(chunks: AsyncIterable<Uint8Array>, name: string) {
    this.chunks = chunks[Symbol.asyncIterator]();
    this.name = name;
  }

  async has(bytes: number): Promise<boolean> {
    const parts: Uint8Array[] = [this.rest];
    for (let length = this.rest.length; length < bytes;) {
      const next = await this.chunks.next();
      if (next.done === true) return false;
      parts.push(next.value);
      length += next.value.length;
    }
    if (parts.length > 1) this.rest = Buffer.concat(parts);
    return true;
  }

  async take(bytes: number): Promise<Buffer> {
    if (!(await this.has(bytes))) throw damaged(this.name, 'it is truncated');
    const piece = this.rest.subarray(0, bytes);
    this.rest = this.rest.subarray(bytes);
    this.hash.update(piece);
    return piece;
  }
}
