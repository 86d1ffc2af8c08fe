import { existsSync, mkdirSync, readdirSync, renameSync, writeFileSync } from 'node:fs';
import { failure, isFailure } from '@quorate/interface';
import type { Failure, Identity, JournalBatch, MachineName, Recovered } from '@quorate/interface';
import type { SnapshotMeta, SnapshotWriter, Storage } from '@quorate/interface';
import { firstSnapshot } from '@quorate/replica';
import { loadProtocol, loadStorage } from '../assembly.ts';
import { clusterIdOf, genesisOf, newDiskId } from '../identity.ts';
import type { MemberFlags } from '../member-flags.ts';
import { nodeHost } from '../node-host.ts';
import { rememberGenesis, restoreMark, unfinishedRestore } from '../seat/seat-file.ts';
import { firstMark } from './first-mark.ts';

/** The state with which a new cluster begins. */
export interface Seed {
  readonly machine: MachineName;
  /** The version of the state machine that wrote `state`; it is in force from the start. */
  readonly version: number;
  /** The bytes of the state machine's snapshot. The cluster's time begins at 0 behind it. */
  readonly state: Iterable<Uint8Array>;
  /** The number of commands that it stands for. Default 0. */
  readonly ordinal?: number;
  /** Equal only for equal states. It goes into the cluster id, so that members with different states refuse each other. */
  readonly fingerprint: string;
}

/** Why {@link seedDirectory} would refuse these flags; undefined where it would not. */
export function seedRefusal({ dataDir, storage, initialClusterState, forceNewCluster }: MemberFlags): Failure | undefined {
  if (storage !== 'file' || initialClusterState !== 'new' || forceNewCluster === true) {
    const flags = '--storage memory, --initial-cluster-state existing and --force-new-cluster';
    return failure('E_FLAG_CONFLICT', `a restore begins a new cluster in files. Leave out ${flags}.`, 64);
  }
  try {
    // The root of a new file system is not quite empty.
    if (!existsSync(dataDir) || readdirSync(dataDir).every((name) => name === 'lost+found')) return undefined;
  } catch (error) {
    return unusable(dataDir, error);
  }
  const text = `${dataDir} is not empty, and a restore overwrites nothing. Move it away, or choose another --data-dir.`;
  return unfinishedRestore(dataDir) ?? failure('E_DATA_DIR', text, 78);
}

/** Makes the data directory of one member of a new cluster. No member starts with a directory that was left unfinished. */
export async function seedDirectory(flags: MemberFlags, seed: Seed, report: (text: string) => void): Promise<Identity | Failure> {
  const { name, dataDir: directory, initialClusterToken: token, initialCluster: cluster } = flags;
  const parts = seedRefusal(flags) ?? (await loadProtocol(flags.protocol, flags));
  if (isFailure(parts)) return parts;
  const { protocol, formatVersion } = parts.core;
  const genesis = genesisOf(token, cluster);
  const member = genesis.members.find((info) => info.name === name)?.id;
  if (member === undefined) return failure('E_CLUSTER', `--initial-cluster has no member called ${name}. Correct --name.`, 78);
  const { base, hardState } = firstMark(parts.core, genesis);
  const clusterId = clusterIdOf(JSON.stringify([token, seed.fingerprint, protocol, base.epoch]), cluster);
  try {
    mkdirSync(directory, { recursive: true, mode: 0o700 });
    // The storage syncs the directory before it writes an identity.
    writeFileSync(restoreMark(directory, 'restoring'), '', { flag: 'wx', mode: 0o600 });
  } catch (error) {
    return unusable(directory, error);
  }
  const { machine, version } = seed;
  const storage = await loadStorage('file', { directory, host: nodeHost(), report });
  const expected = { clusterId, member, name, protocol, formatVersion, newDiskId: newDiskId(), machine };
  const identity = await new Promise<Identity | Failure>((resolve) => storage.open(expected, resolve));
  if (isFailure(identity)) return identity;
  let problem: Failure | undefined;
  try {
    const meta = { ...base, id: `seed-m${member}`, ordinal: seed.ordinal ?? 0, stateMachine: machine.name, version, bytes: 0 };
    const mark = await writeSnapshot(storage, meta, seed);
    const batch = { entries: [], hardState, commit: base.index, compactBelow: base.index + 1 };
    problem = isFailure(mark) ? mark : await writeBatch(storage, { ...batch, snapshotMark: mark });
  } finally {
    const unclosed = await new Promise<Failure | undefined>((resolve) => storage.close(resolve));
    problem ??= unclosed;
  }
  problem ??= rememberGenesis(directory, genesis) ?? (await markFinished(directory));
  return problem === undefined ? identity : { ...problem, text: `${problem.text} Empty ${directory} before the next restore.` };
}

async function writeSnapshot({ snapshots }: Storage, meta: SnapshotMeta, seed: Seed): Promise<SnapshotMeta | Failure> {
  const { crc32 } = nodeHost();
  const writer = await new Promise<SnapshotWriter | Failure>((resolve) => snapshots.writer(meta, false, resolve));
  if (isFailure(writer)) return writer;
  let checksum = 0;
  for (const piece of firstSnapshot(seed.version, seed.state, crc32, meta.ordinal)) {
    checksum = crc32(piece, checksum);
    const problem = await new Promise<Failure | undefined>((resolve) => writer.write(piece, resolve));
    if (problem !== undefined) {
      writer.abort();
      return problem;
    }
  }
  return new Promise((resolve) => writer.finish(checksum, resolve));
}

function writeBatch({ journal }: Storage, batch: JournalBatch): Promise<Failure | undefined> {
  return new Promise((resolve) => {
    journal.onDurable = () => resolve(undefined);
    journal.onFailure = resolve;
    journal.open((recovered: Recovered | Failure) => {
      if (isFailure(recovered)) return resolve(recovered);
      journal.append(batch);
      return journal.flush();
    });
  });
}

async function markFinished(directory: string): Promise<Failure | undefined> {
  const disk = (await import('@quorate/storage-file')).nodeDisk();
  const sync = (): Promise<Failure | undefined> => new Promise((resolve) => disk.syncDirectory(directory, resolve));
  // All other names must be durable before this one is.
  const problem = await sync();
  if (problem !== undefined) return problem;
  renameSync(restoreMark(directory, 'restoring'), restoreMark(directory, 'restored'));
  return sync();
}

function unusable(directory: string, error: unknown): Failure {
  const text = `${directory} cannot be used (${(error as Error).message}). Correct --data-dir, or its permissions.`;
  return failure('E_DATA_DIR', text, 78);
}
