import { hostname } from 'node:os';
import type * as portable from '@quorate/groups';
import { nodeHost } from '@quorate/host/node';
import type { Host, SharedStorage } from '@quorate/interface';
import { platformRules } from './member-options.ts';
import type { MemberOptions } from './member-options.ts';
import { peerPartsOf, storageWarning } from './member-parts.ts';

type AsForMembers = 'core' | 'directory' | 'transport' | 'listenUrl' | 'peerTls' | 'peerCurve' | 'host';

/** The options of {@link openNode}. Only `name`, `members` and `machines` are required. Those that a member has too mean the same here. */
export interface NodeOptions<Kinds extends portable.Machines, M = never>
  extends Omit<portable.NodeOptions<Kinds, M>, AsForMembers | 'storage'>, Pick<MemberOptions<M>, AsForMembers> {
  /** Where the node keeps the data of all its groups. Default: files in `directory`. */
  readonly storage?: SharedStorage;
  /**
   * The node's machine within its zone, which tells the placer which nodes fail together. Set it in a container, whose host name is its
   * own. Default: the host name.
   */
  readonly machine?: string;
}

/** A running node: the one of `@quorate/groups`. */
export interface GroupNode<Kinds extends portable.Machines = portable.Machines> extends portable.GroupNode<Kinds> {}

/**
 * Opens a node, which runs the replicas of many groups: recovers its directory, connects to the other nodes, and starts its replicas.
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
export async function openNode<Kinds extends portable.Machines, M = never>(
  given: NodeOptions<Kinds, M>,
): Promise<GroupNode<Kinds>> {
  // Loaded on demand, so that a program with plain members starts no slower for it.
  const { resolveNodeOptions, startNode } = await import('@quorate/groups/assembly');
  const resolved = resolveNodeOptions(given, platformRules);
  const {
    name,
    host = nodeHost(),
    directory = `./${name}.quorate`,
    machine = hostname(),
    ...optional
  } = resolved as NodeOptions<portable.Machines>;
  // A node's limits do not change the size of frames.
  const { limits: _, ...peerOptions } = resolved;
  const { core, transport, platform } = await peerPartsOf(peerOptions);
  const storage = optional.storage ?? (await filesIn(directory, host, (text) => optional.onEvent?.(storageWarning(text))));
  const { node } = await startNode({ ...resolved, host, machine, core, transport, storage }, platform);
  return node as unknown as GroupNode<Kinds>;
}

async function filesIn(directory: string, host: Host, report: (text: string) => void): Promise<SharedStorage> {
  const { fileSharedStorage, nodeDisk } = await import('@quorate/storage-file');
  return fileSharedStorage({ directory, disk: nodeDisk({ report, crc32: host.crc32 }), host, report });
}
