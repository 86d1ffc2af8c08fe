import type { NodeEvent } from '@quorate/groups';
import type { DirectoryParts } from '@quorate/groups/assembly';
import { failure, invariant } from '@quorate/interface';
import type { ExitCode, Failure, Host, SharedStorage, Transport } from '@quorate/interface';
import { splitCode } from '@quorate/runtime/internal';
import { resolveShardNodeOptions, startShardNode } from '@quorate/shards/internal';
import { isRejoining } from '@quorate/groups/internal';
import { loadSharedStorage } from '../bootstrap/load-parts.ts';
import type { ProtocolParts } from '../bootstrap/load-parts.ts';
import type { MemberFlags } from '../flags/member-flags.ts';
import type { OwnParts } from '../parts/own-parts.ts';
import { serviceShards } from './node-shards.ts';
import type { Running, StartedReplica } from './running.ts';
import type { NodeServiceDefinition } from './service-definition.ts';
import { failureOf, must } from './start-failures.ts';
import { processMemorySource } from './state-memory.ts';

interface NodeParts extends ProtocolParts {
  readonly transport: Transport;
  readonly host: Host;
  readonly onEvent: (event: NodeEvent) => void;
  readonly own: OwnParts;
}

/** Starts the node of a service. `startDirectory` starts the directory's replica as it would a member's, so that the flags mean the same. */
export async function startServiceNode(
  definition: NodeServiceDefinition,
  flags: MemberFlags,
  { own: ownParts, ...parts }: NodeParts,
  startDirectory: (parts: DirectoryParts) => Promise<StartedReplica>,
): Promise<Running> {
  const { name, electionTimeoutMs, healAfterMs, snapshotCount } = flags;
  const report = (text: string): void => parts.onEvent({ type: 'log', level: 'warn', text, peer: undefined });
  const engine = await definition.loadEngine?.(flags).catch((error: unknown) => must<never>(nodeFailure(error, 78)));
  const options = resolveShardNodeOptions({
    ...definition.nodeOptions(flags),
    ...(engine !== undefined && { engine }),
    ...parts,
    name,
    members: { [name]: flags.initialAdvertisePeerUrls[0] },
    storage:
      (await ownSharedStorage(ownParts, flags.dataDir, parts.host)) ??
      (await loadSharedStorage(flags.storage, { directory: flags.dataDir, host: parts.host, report })),
    electionTimeoutMs,
    healAfterMs,
    snapshotCount,
  });
  let directory: StartedReplica | undefined;
  const { node, context, shards } = await startShardNode(options, {
    // As with members, it is the added node that checks the protection of its own address.
    urlRules: { allowsOtherSchemes: false, missingSecurity: undefined },
    memory: processMemorySource(),
    audience: 'operator',
    terms: definition.terms,
    startDirectory: async (own) => (directory = await startDirectory(own)).replica,
  }).catch((error: unknown) => must<never>(nodeFailure(error, 78)));
  invariant(directory !== undefined, 'a node starts its directory');
  serviceShards.set(node, shards);
  const { metrics } = directory.context;
  let hasStarted = false;
  return {
    replica: directory.replica,
    context: { ...directory.context, metrics: { ...metrics, render: () => metrics.render() + node.metrics() } },
    memoryStatus: () => context.memory?.budget.status(),
    notReadyReason() {
      // Replicas that start later, for a split or a move, do not make the node unready.
      const { replicas, self } = context;
      hasStarted ||=
        replicas.isOpen &&
        context.directory.nodes.has(self) &&
        !isRejoining(context) &&
        ![...replicas.all()].some(({ isComing }) => isComing);
      return hasStarted ? undefined : 'REPLICAS STARTING';
    },
    openDoors: (service) => definition.openDoors({ ...service, node }),
    stop: () =>
      node.close().then(
        () => undefined,
        (error: unknown) => nodeFailure(error, 74),
      ),
  };
}

async function ownSharedStorage(parts: OwnParts, directory: string, host: Host): Promise<SharedStorage | undefined> {
  const storage = await parts.storage?.(directory, host);
  if (storage === undefined || 'createReplica' in storage) return storage as SharedStorage | undefined;
  const text = `--parts ${parts.file}: the storage has no shared journal, which a node needs for its many groups. Return a SharedStorage, such as fileSharedStorage(…), or remove storage.`;
  return must<never>(failure('E_PARTS', text, 78));
}

/** Converts an error of the node's own, such as `E_SERVICE` for a stored group of an unknown kind. */
function nodeFailure(error: unknown, exit: ExitCode): Failure {
  const { code, message } = error as NodeJS.ErrnoException;
  return code?.startsWith('E_') === true ? failure(code, splitCode(message).text, exit) : failureOf(error);
}
