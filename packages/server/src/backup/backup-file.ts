import { createHash } from 'node:crypto';
import { closeSync, fstatSync, openSync, readSync, statSync } from 'node:fs';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { describeMachine, isSameMachine } from '@quorate/interface';
import type { StateMachine } from '@quorate/interface';
import { CommandError, orThrow } from '../offline/command-error.ts';
import { ScratchEngine } from '../offline/scratch-engine.ts';
import { foreignData } from '../bootstrap/foreign-data.ts';
import type { BackupDefinition, LoadedBackup } from './backup-definition.ts';
import { blockBytes, commonFormat, digestBytes, formatWithIds, inBlocks, sizeFieldBytes } from './backup-format.ts';
import type { BackupFormat } from './backup-format.ts';

/** Describes the program that reads a backup. */
export interface BackupReader<Machine extends StateMachine> extends Pick<
  BackupDefinition<Machine>,
  'format' | 'readOtherFormat' | 'sources'
> {
  /** The name of the service; empty for an embedded member. */
  readonly service: string;
  /** The state machine into which the backup is loaded. */
  readonly machine: Machine;
  /** Called with the name of the backup's state machine, before it is compared with that of `machine`. */
  readonly onName?: ((name: string) => unknown) | undefined;
  /** Returns the end of the error for another state machine's backup. Default: the advice to use another program. */
  readonly mismatch?: (own: string) => string;
}

/** A backup file whose checksum has been verified. */
type CheckedFile = Pick<LoadedBackup, 'info' | 'sha256' | 'state' | 'commandIds'>;

const readBytes = 256 * 1024;
const maxHeadBytes = 1024 * 1024;

/**
 * Verifies a backup file, loads it into the state machine and calls `use` with it. The file stays open until `use` is done, so
 * that a newer backup with the same name cannot replace it halfway.
 */
export function withBackup<Machine extends StateMachine, T>(
  path: string,
  reader: BackupReader<Machine>,
  use: (backup: LoadedBackup<Machine>) => T | Promise<T>,
): Promise<T> {
  return withFile(path, async (file, head) => {
    const format = formatOf(head, reader.format);
    const checked = format && (await check(path, file, format));
    const scratch = new ScratchEngine(reader.machine);
    return scratch.during(async () => {
      await scratch.open();
      if (checked !== undefined) return use(await load(path, checked, reader, scratch));
      const other = await reader.readOtherFormat?.(path, head, reader.machine);
      if (other === undefined) throw unreadable(path, head, reader);
      return use(other);
    });
  });
}

/** Like {@link withBackup}, for a file that holds nothing but a snapshot in the state machine's newest format. */
export function withSnapshot<T>(path: string, machine: StateMachine, use: (backup: LoadedBackup) => Promise<T>): Promise<T> {
  return withFile(path, (file) => {
    // Most imports are of SQLite, whose main file alone would look complete.
    for (const log of [`${path}-wal`, `${path}-journal`]) {
      if ((statSync(log, { throwIfNoEntry: false })?.size ?? 0) === 0) continue;
      const text = `${path} may lack changes that are in ${log}. Stop its writers, and import a copy made with VACUUM INTO.`;
      throw new CommandError('E_BACKUP_FILE', text, 65);
    }
    const { size } = fstatSync(file);
    const { name, version } = machine;
    const info = {
      service: '',
      stateMachine: name,
      clusterId: '',
      wallMs: 0,
      version,
      versionInForce: version,
      ordinal: 0,
      clusterMs: 0,
    };
    const state = (): Iterable<Uint8Array> => chunksAt(file, 0, size);
    const scratch = new ScratchEngine(machine);
    return scratch.during(async () => {
      const sha256 = await digestOf(state());
      await scratch.open();
      await scratch.restore(version, state()).catch((error: unknown) => {
        throw new CommandError(
          'E_BACKUP_FOREIGN',
          `${name} cannot restore ${path} (${String(error)}). Pass a file in the format of its snapshots.`,
          65,
        );
      });
      return use({ machine, info, sha256, state, recovered: true });
    });
  });
}

/** Verifies the layout and checksum of a backup file without loading it. Errors refer to the file as `name`. */
export function checkBackup(
  path: string,
  own?: BackupFormat,
  name: string = path,
): Promise<Pick<CheckedFile, 'info' | 'sha256'>> {
  return withFile(path, async (file, head) => {
    const format = formatOf(head, own);
    if (format === undefined) throw unreadable(name, head, own === undefined ? {} : { format: own });
    const { info, sha256 } = await check(name, file, format);
    return { info, sha256 };
  });
}

async function withFile<T>(path: string, use: (file: number, head: Buffer) => Promise<T>): Promise<T> {
  const file = openSync(path, 'r');
  try {
    const stats = fstatSync(file);
    if (stats.isDirectory()) orThrow(foreignData(path));
    return await use(file, stats.isFile() ? bytesAt(file, 0, blockBytes) : Buffer.alloc(blockBytes));
  } finally {
    closeSync(file);
  }
}

function formatOf(head: Buffer, own: BackupFormat | undefined): BackupFormat | undefined {
  return [own, commonFormat, formatWithIds].find(
    (format) => format !== undefined && head.toString('latin1').startsWith(format.magic),
  );
}

async function check(path: string, file: number, format: BackupFormat): Promise<CheckedFile> {
  const end = fstatSync(file).size - digestBytes;
  if (end < 2 * blockBytes || end % blockBytes !== 0) throw damaged(path, 'it is truncated');
  const sha256 = await digestOf(chunksAt(file, 0, end));
  if (sha256 !== bytesAt(file, end, digestBytes).toString('hex')) throw damaged(path, 'its SHA-256 does not match');
  const stateBytes = Number(bytesAt(file, end - sizeFieldBytes, sizeFieldBytes).readBigUInt64BE());
  const headBytes = end - inBlocks(stateBytes + sizeFieldBytes);
  if (headBytes < blockBytes || headBytes > maxHeadBytes) throw damaged(path, 'the recorded size of its state is invalid');
  try {
    const head = JSON.parse(bytesAt(file, 0, headBytes).toString('utf8', format.magic.length)) as Record<string, unknown>;
    const info = format.info(head, bytesAt(file, headBytes, Math.min(stateBytes, blockBytes)));
    const { idBytes = 0 } = info;
    if (idBytes < 0 || idBytes > stateBytes) throw new Error('the recorded size of its ids is invalid');
    const ids = idBytes > 0 && { commandIds: () => [...chunksAt(file, headBytes, idBytes)] };
    return { info, sha256, ...ids, state: () => chunksAt(file, headBytes + idBytes, stateBytes - idBytes) };
  } catch (error) {
    throw damaged(path, (error as Error).message);
  }
}

async function digestOf(chunks: Iterable<Uint8Array>): Promise<string> {
  const hash = createHash('sha256');
  for (const chunk of chunks) {
    hash.update(chunk);
    await nextTurn();
  }
  return hash.digest('hex');
}

async function load<Machine extends StateMachine>(
  path: string,
  checked: CheckedFile,
  { service, machine, onName, mismatch = otherProgram }: BackupReader<Machine>,
  scratch: ScratchEngine,
): Promise<LoadedBackup<Machine>> {
  const { info } = checked;
  onName?.(info.stateMachine);
  const theirs = { service: info.service, name: info.stateMachine };
  const own = { service, name: machine.name };
  if (!isSameMachine(theirs, own)) {
    const text = `${path} is a backup of ${describeMachine(theirs)}, and ${mismatch(describeMachine(own))}`;
    throw new CommandError('E_BACKUP_FOREIGN', text, 65);
  }
  if (Math.max(info.version, info.versionInForce) > machine.version) throw newer(path);
  try {
    await scratch.restore(info.version, checked.state());
  } catch (error) {
    const text = error instanceof Error ? error.message : String(error);
    if ((error as { code?: unknown } | null)?.code !== 'E_SERVICE') throw damaged(path, text);
    throw new CommandError('E_BACKUP_FOREIGN', `${path} must first be restored with the previous program: ${text}`, 65);
  }
  return { ...checked, machine };
}

function otherProgram(own: string): string {
  return `this program runs ${own}. Use the program that made it.`;
}

/** Returns the error for a file that this program cannot read, naming the file's format if it is recognised. */
export function unreadable(
  path: string,
  head: Buffer,
  { format, sources }: Pick<BackupDefinition, 'format' | 'sources'>,
): CommandError {
  const text = head.toString('latin1');
  const [, family] = /^([\w-]+ (?:backup|tree) )\d+\n/u.exec(text) ?? [];
  if (family !== undefined && [format, commonFormat].some((one) => one?.magic.startsWith(family) === true)) return newer(path);
  const foreign = (what: string): CommandError => new CommandError('E_BACKUP_FOREIGN', `${path} is ${what}`, 65);
  if (family !== undefined) return foreign(`a file written by ${family.split(' ')[0]}. Use that program.`);
  // An etcd (bbolt) database begins with a 16-byte page header, followed by this magic number.
  if (head.readUInt32LE(16) === 0xed0cdaed)
    return foreign(
      'an etcd database. Start etcd on it, and migrate from that server: ' +
        `"etcdutl snapshot restore ${path} --data-dir old.etcd" (etcdctl before 3.5), "etcd --data-dir old.etcd", ` +
        '"quorate-kv migrate new.backup --now --endpoints URL". Then restore new.backup.',
    );
  if (/^ZK(?:SN|LG)/u.test(text))
    return foreign(
      'a ZooKeeper snapshot or log. Start ZooKeeper on it, and migrate from that server: ' +
        '"quorate-lock migrate new.backup --now --endpoints HOST:PORT". Then restore new.backup.',
    );
  if (head.readUInt16BE(0) === 0x1f8b) return foreign('compressed with gzip. Unpack it first.');
  return foreign(`not a backup of this program. Use a file written by ${sources ?? 'its backup command or method'}.`);
}

/** Reads `bytes` bytes at offset `from`. Bytes beyond the end of the file are zeros. */
function bytesAt(file: number, from: number, bytes: number): Buffer {
  return Buffer.concat([...chunksAt(file, from, bytes), Buffer.alloc(0)], bytes);
}

function* chunksAt(file: number, from: number, bytes: number): Generator<Uint8Array, void> {
  for (let done = 0; done < bytes;) {
    const chunk = new Uint8Array(Math.min(readBytes, bytes - done));
    const count = readSync(file, chunk, 0, chunk.length, from + done);
    if (count === 0) return;
    done += count;
    yield chunk.subarray(0, count);
  }
}

export function damaged(path: string, what: string): CommandError {
  return new CommandError('E_BACKUP_DAMAGED', `${path} is damaged (${what}). Copy it again, or take another backup.`, 65);
}

export function newer(path: string): CommandError {
  return new CommandError('E_VERSION', `${path} was written by a newer version. Use that version.`, 78);
}
