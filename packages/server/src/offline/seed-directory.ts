import { existsSync, readdirSync } from 'node:fs';
import { failure, isFailure } from '@quorate/interface';
import type { CoreKind, Failure, Identity, Storage } from '@quorate/interface';
import { seedStorage } from '@quorate/replica';
import { initialSnapshotMark, versionedDiskId } from '@quorate/replica/internal';
import type { InitialState } from '@quorate/replica';
import { loadStorage } from '../bootstrap/load-parts.ts';
import { protocolOf } from '../parts/own-parts.ts';
import {
  clusterIdOf,
  genesisOf,
  newDiskId,
  readStored,
  rememberGenesis,
  setMark,
  unfinishedRestore,
  unsupported,
  withOpenStorage,
} from '@quorate/member/internal';
import type { ClusterMember, MemberFlags } from '../flags/member-flags.ts';
import { nodeHost } from '@quorate/host/node';
import type { ServiceParts } from '../service/service-definition.ts';
import { nodeChecks } from '../bootstrap/node-checks.ts';
import { foreignData, isHarmless } from '../bootstrap/foreign-data.ts';

/** The initial state of a new cluster, such as the content of a backup. */
export interface Seed extends InitialState {
  /**
   * A value that is equal only for equal states. It is hashed into the cluster id, so that members that were seeded with
   * different states refuse each other.
   */
  readonly fingerprint: string;
  /**
   * The version of the program's state machine. A majority of the new members can activate it without waiting for the others.
   * Default: `version`.
   */
  readonly programVersion?: number;
}

/** The member of a new cluster whose storage is to be seeded. */
export interface SeedTarget {
  readonly storage: Storage;
  readonly core: CoreKind<never>;
  readonly name: string;
  readonly token: string;
  readonly cluster: readonly ClusterMember[];
}

/** Returns the failure with which {@link seedDirectory} would refuse these flags, or undefined if a restore can proceed. */
export function checkRestoreTarget({ dataDir, storage, initialClusterState, forceNewCluster }: MemberFlags): Failure | undefined {
  // The advice names flags because they override variables and files, so it works whatever the source of the setting.
  const advice = [
    storage !== 'file' && 'Use --storage file.',
    initialClusterState !== 'new' &&
      'Run the restore with --initial-cluster-state new; the member itself may then start with "existing".',
    forceNewCluster === true && 'Leave out --force-new-cluster.',
  ].filter((text) => text !== false);
  if (advice.length > 0) return failure('E_FLAG_CONFLICT', `a restore creates a new cluster on disk. ${advice.join(' ')}`, 64);
  return directoryRefusal(dataDir, '--data-dir');
}

/**
 * Returns why nothing can be restored into a directory, or undefined if it is usable. `setting` is the flag or option that names
 * the directory.
 */
export function directoryRefusal(directory: string, setting: string): Failure | undefined {
  let names: string[];
  try {
    names = existsSync(directory) ? readdirSync(directory) : [];
  } catch (error) {
    const text = `${directory} cannot be used (${(error as Error).message}). Correct ${setting}, or its permissions.`;
    return failure('E_DATA_DIR', text, 78);
  }
  if (names.every((name) => isHarmless(directory, name))) return undefined;
  if (names.includes('restoring')) return unfinishedRestore(directory);
  const text = `${directory} is not empty, and a restore never overwrites data. Move it away, or choose another ${setting}.`;
  return foreignData(directory) ?? failure('E_DATA_DIR', text, 78);
}

/**
 * Creates the data directory of one member of a new cluster, with `seed` as its state. If this is interrupted, a member refuses
 * to start from the directory (`E_RESTORE_UNFINISHED`). `own` has the `parts` with which the member will run.
 */
export async function seedDirectory(
  flags: MemberFlags,
  seed: Seed,
  report: (text: string) => void,
  own: ServiceParts = {},
): Promise<Identity | Failure> {
  const { name, dataDir: directory, initialClusterToken: token, initialCluster: cluster } = flags;
  const parts = checkRestoreTarget(flags) ?? (await protocolOf(own, flags));
  if (isFailure(parts)) return parts;
  const host = nodeHost();
  const storage = await (own.storage?.(directory, host) ?? loadStorage('file', { directory, host, report }));
  return seedMember({ storage, core: parts.core, name, token, cluster }, seed);
}

/** Writes one member of a new cluster into an empty storage, which is closed afterwards. */
export async function seedMember({ storage, core, name, token, cluster }: SeedTarget, seed: Seed): Promise<Identity | Failure> {
  const genesis = genesisOf(token, cluster);
  const self = genesis.members.find((info) => info.name === name)?.id;
  if (self === undefined) return failure('E_CLUSTER', `--initial-cluster has no member called ${name}. Correct --name.`, 78);
  const stored = unsupported('a restore', storage) ?? (await readStored(storage, nodeChecks));
  if (isFailure(stored) && stored.code !== 'E_IDENTITY_MISSING') return stored;
  const location = isFailure(stored) ? 'the directory' : (stored.directory ?? 'the storage');
  const taken = failure('E_DATA_DIR', `${location} is not empty, and a restore never overwrites data. Use an empty one.`, 78);
  if (isFailure(stored) || stored.owner !== undefined) return taken;
  const { protocol, formatVersion } = core;
  const clusterId = clusterIdOf(
    JSON.stringify([token, seed.fingerprint, protocol, initialSnapshotMark(core, genesis).base.epoch]),
    cluster,
  );
  const host = nodeHost();
  const newId = versionedDiskId(newDiskId(host), seed.programVersion ?? seed.version);
  const expected = { clusterId, member: self, name, protocol, formatVersion, newDiskId: newId, machine: seed.machine };
  // The mark is written before the identity. With only an identity, the storage would start as an empty member of the new
  // cluster.
  const unmarked = await setMark(storage, 'restoring', true);
  if (unmarked !== undefined) return unmarked;
  const options = { core, genesis, self, seed, crc32: host.crc32 };
  const identity = await withOpenStorage(storage, expected, async ({ diskId }) => {
    // A different disk id means that a concurrent restore initialised this storage first.
    if (diskId !== expected.newDiskId) return taken;
    const problem = await new Promise<Failure | undefined>((resolve) => seedStorage(storage, options, resolve));
    return problem ?? (await rememberGenesis(storage, genesis)) ?? setMark(storage, 'restored', true);
  });
  const result = isFailure(identity) ? identity : ((await setMark(storage, 'restoring', false)) ?? identity);
  return isFailure(result) ? { ...result, text: `${result.text} Empty ${location} before the next restore.` } : result;
}
