import { hostname } from 'node:os';
import type { Writable } from 'node:stream';
import type * as portable from '@quorate/groups';
import { nodeHost } from '@quorate/host/node';
import type { SharedStorage } from '@quorate/interface';
import { workingDirectory } from '@quorate/storage-file';
import { holdingParts, usage } from '@quorate/member/internal';
import type { RecordKinds, ShardNode, SpaceOptions } from '@quorate/shards';
import type { BackupInfo } from '../backup/backup-format.ts';
import type { VerifiedBackup } from '../backup/embedded-backups.ts';
import type { SpaceBackupOptions, SpaceRestoreOptions } from '../backup/node-backups.ts';
import { loadSharedStorage } from '../bootstrap/load-parts.ts';
import { watchTransports } from '../observability/certificate-watch.ts';
import { withProcessMetrics } from '../observability/process-metrics.ts';
import { dataDirectoryOf, platformRules } from './member-options.ts';
import type { MemberOptions, WithParts } from './member-options.ts';
import { peerPartsOf } from './member-parts.ts';
import { markOrClose, storageOf } from './member-storage.ts';
import { explainSecondOpen } from './second-open.ts';

type AsForMembers = 'core' | 'directory' | 'transport' | 'listenUrl' | 'peerTls' | 'peerCurve' | 'host' | 'forceCollections';

/** The options of {@link openNode}. Only `name`, `members`, and `machines` or `records` are required. Those that a member has too mean the same here. */
export interface NodeOptions<Kinds extends portable.Machines, M = never, Records extends RecordKinds = RecordKinds>
  extends
    Omit<portable.NodeOptions<Kinds, M>, AsForMembers | 'storage' | 'machines'>,
    SpaceOptions<Records, Kinds>,
    Pick<MemberOptions<M>, AsForMembers> {
  /** Where the node keeps the data of all its groups. Default: files in `directory`. */
  readonly storage?: SharedStorage | undefined;
  /**
   * The node's machine within its zone, which tells the placer which nodes fail together. Set it in a container, whose host name is its
   * own. Default: the host name.
   */
  readonly machine?: string | undefined;
}

/** A running node: the one of `@quorate/shards`, with backups of groups and spaces. */
export interface GroupNode<
  Kinds extends portable.Machines = portable.Machines,
  Records extends RecordKinds = RecordKinds,
> extends ShardNode<Records, Kinds> {
  /**
   * Returns the metrics of this node and its process in the Prometheus text format (`text/plain; version=0.0.4`). With `process: false`, it
   * leaves out those that begin with `process_` or `nodejs_`, for a program that reports them itself.
   * It accepts any other object too, so it can be the handler of a route.
   */
  metrics(options?: object & { readonly process?: boolean }): string;
  /**
   * Writes a backup of one group to a new file, or to a stream that it then ends, while the group keeps running. This node needs no
   * replica of it. The file appears only once it is complete and synced, and has the format of a member's backup, so `verifyBackup` and
   * `inspectBackup` read it. Rejects with `E_BACKUP_FILE` if the file exists or cannot be written, with `E_NO_GROUP`, and with `E_TIMEOUT` or
   * `E_NO_LEADER` without a quorum.
   */
  backupGroup(name: string, target: string | Writable, options?: portable.GroupBackupOptions): Promise<BackupInfo>;
  /**
   * Creates a group from a backup of a group or of a member. The group applies its state machine's `recoveryCommand`, and starts with one
   * voter on this node, to which the placer adds the others. Rejects with the errors of `verifyBackup`, with `E_GROUP_EXISTS` if the name is
   * taken, and with `E_PLACEMENT` if the placement cannot be met or excludes this node. `timeoutMs` (default 30 000) does not limit the
   * writing of the state.
   */
  restoreGroup(name: string, path: string, options: portable.CreateGroupOptions<keyof Kinds & string>): Promise<VerifiedBackup>;
  /**
   * Writes a backup of spaces as they all were at one moment, to a new file or to a stream that it then ends. Writers may wait briefly, as
   * for `snapshot`, whose errors it has. The file appears only once it is complete and synced, and `verifyBackup` reads it. Rejects with
   * `E_BACKUP_FILE` if the file exists or cannot be written.
   */
  backupSpaces(target: string | Writable, options?: SpaceBackupOptions): Promise<BackupInfo>;
  /**
   * Creates spaces from a file of `backupSpaces`, in a cluster of any size and protocol. They appear all at once, or not at all. Rejects with
   * the errors of `verifyBackup`, with `E_SPACE_EXISTS` if a name is taken, with `E_PLACEMENT`, with `E_QUOTA` if a node gets full, and with
   * `E_VERSION` while a node runs an older release or an older version of the records.
   */
  restoreSpaces(path: string, options?: SpaceRestoreOptions): Promise<VerifiedBackup>;
}

/**
 * Opens a node, which runs the replicas of many groups and spaces: recovers its directory, connects to the other nodes, and starts its replicas.
 * Resolves without waiting for the others; calls wait until they can be served. Rejects with an error whose `code` names the cause, such as
 * `E_USAGE` for invalid options, `E_DATA_LOCKED` or `E_ADDRESS_IN_USE`.
 *
 * @example
 * ```ts
 * const node = await openNode({
 *   name: 'n1',
 *   members: { n1: 'tcp://127.0.0.1:7001' },
 *   machines: { room: { name: 'room', initial: [] as string[], apply: (names: string[], name: string) => names.push(name) } },
 * });
 * const lobby = await node.createGroup('lobby', { machine: 'room' });
 * console.log(await lobby.execute('ann'));
 * await node.close();
 * ```
 */
export async function openNode<Kinds extends portable.Machines, M = never, Records extends RecordKinds = RecordKinds>(
  given: WithParts<NodeOptions<Kinds, M, Records>>,
): Promise<GroupNode<Kinds, Records>> {
  // The program may call `process.chdir` while the modules load.
  const base = workingDirectory();
  // Loaded on demand, so that a program with plain members starts no slower for it.
  const { resolveShardNodeOptions, startShardNode } = await import('@quorate/shards/internal');
  const { backupGroup, restoreGroup } = await import('../backup/group-backups.ts');
  const { backupSpaces, restoreSpaces } = await import('../backup/node-backups.ts');
  const resolved = resolveShardNodeOptions(given, platformRules);
  const { host = nodeHost(), machine = hostname() } = resolved as Partial<NodeOptions<portable.Machines>>;
  // A node's limits do not change the size of frames.
  const { limits: _, ...partOptions } = { ...resolved, ...dataDirectoryOf(resolved, base) };
  const { parts, platform } = await peerPartsOf(partOptions, host);
  const storage = await storageOf(partOptions, host, loadSharedStorage);
  if (!('createReplica' in storage && 'storageOf' in storage))
    throw usage(
      'the option "storage" has no shared journal, which a node needs for its many groups. Use a SharedStorage, such as fileSharedStorage(…)',
    );
  const all = { ...resolved, ...parts, host, machine, storage: storage as SharedStorage };
  const { node, context, shards } = await holdingParts(
    all,
    () => startShardNode(all, platform),
    (started) => started.context.directoryReplica,
  ).catch((error: unknown) => explainSecondOpen(error, 'openNode'));
  await markOrClose(partOptions, node);
  watchTransports(context.directoryReplica, all);
  const backups: Pick<GroupNode, 'backupGroup' | 'restoreGroup' | 'backupSpaces' | 'restoreSpaces'> = {
    backupGroup: (group, target, options) => backupGroup(context, group, target, options),
    restoreGroup: (group, path, options) => restoreGroup(context, group, path, options),
    backupSpaces: (target, options) => backupSpaces(shards, target, options),
    restoreSpaces: (path, options) => restoreSpaces(shards, path, options),
  };
  return Object.assign(node, backups, { metrics: withProcessMetrics(node, host) }) as unknown as GroupNode<Kinds, Records>;
}
