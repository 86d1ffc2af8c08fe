import { isFailure } from '@quorate/interface';
import type { Failure, MessageCodec } from '@quorate/interface';
import type { Audience } from '@quorate/runtime/internal';
import {
  codecOf,
  emitWarning,
  errorOf,
  holdingParts,
  peerUrlOf,
  processWarnings,
  startMember,
  throwLater,
  urlRulesOf,
} from '@quorate/member/internal';
import type { Platform } from '@quorate/member/internal';
import type { Replica } from '@quorate/replica';
import { withinMemory } from '../limits/node-limits.ts';
import type { NodeContext } from '../node/node-context.ts';
import type { MachineFactory, NodeEvent } from '../node/runtime-options.ts';
import { createNodeRuntime } from '../node/node-runtime.ts';
import type { DirectoryParts } from '../node/node-runtime.ts';
import { GroupTasks } from './group-tasks.ts';
import { nodeOf } from './node.ts';
import type { GroupNode } from './node.ts';
import { factoriesOf, resolveNodeOptions } from './node-options.ts';
import type { Machines, NodeOptions, ResolvedNodeOptions } from './node-options.ts';
import type { NodeTerms } from '../node/node-terms.ts';

/**
 * Opens a node from the parts that you give it: recovers its storage, connects to the other nodes, and starts its replicas. Resolves without
 * waiting for the others; calls wait until they can be served. Rejects with an error whose `code` names the cause, such as `E_USAGE` for
 * invalid options, `E_DATA_LOCKED`, or `E_SERVICE` if a stored group's state machine is missing or was changed.
 *
 * @example
 * ```ts
 * const host = webHost();
 * await using node = await openNode({
 *   name: 'n1',
 *   members: { n1: 'memory://n1' },
 *   machines: { room: { name: 'room', initial: [] as string[], apply: (names: string[], name: string) => names.push(name) } },
 *   core: raft(),
 *   transport: memoryNetwork({ host }).transport('memory://n1'),
 *   storage: memorySharedStorage({ host }),
 *   host,
 * });
 * const lobby = await node.createGroup('lobby', { machine: 'room' });
 * console.log(await lobby.execute('ann'));
 * ```
 */
export async function openNode<Kinds extends Machines, M = never>(given: NodeOptions<Kinds, M>): Promise<GroupNode<Kinds>> {
  const options = resolveNodeOptions(given);
  return (
    await holdingParts(
      options,
      () => startNode(options),
      ({ context }) => context.directoryReplica,
    )
  ).node;
}

/** A node, and the parts inside it. */
export interface StartedNode {
  readonly node: GroupNode;
  readonly context: NodeContext;
}

interface NodePlatform extends Platform {
  /** Starts the directory's replica for a service, whose flags replace the options of a member. */
  readonly startDirectory?: (parts: DirectoryParts) => Promise<Replica>;
  /** Default: `node`. */
  readonly audience?: Audience;
  readonly terms?: NodeTerms | undefined;
}

/** Implements `openNode` for options that have been validated. No handle of a group can reach one of the `partitionMachines`. */
export async function startNode(
  options: ResolvedNodeOptions,
  platform: NodePlatform = {},
  partitionMachines: ReadonlyMap<string, MachineFactory> = new Map(),
): Promise<StartedNode> {
  const {
    machines,
    region,
    zone,
    machine = options.name,
    electionTimeoutMs,
    healAfterMs,
    limits,
    onEvent = processWarnings(options.host),
    ...shared
  } = options;
  const { audience = 'node', terms } = platform;
  const started: { tasks?: GroupTasks } = {};
  const runtime = createNodeRuntime({
    ...shared,
    codec: codecOf(options) as MessageCodec<unknown>,
    locality: { region, zone, machine },
    machines: new Map([...factoriesOf(machines), ...partitionMachines]),
    electionTimeoutMs,
    healAfterMs,
    limits: withinMemory(limits, platform.memory?.limit.totalBytes),
    memory: platform.memory,
    audience,
    terms,
    onEvent: platform.startDirectory === undefined ? eventHandlerOf(onEvent) : onEvent,
  });
  const onFailure = (failure: Failure): void => {
    started.tasks?.close();
    (options.onFailure ?? ((failed) => throwLater(options.host, failed)))(failure);
  };
  const startAsMember = ({ checkRepair, ...parts }: DirectoryParts): Promise<Replica> =>
    startMember(
      { ...shared, ...parts, compareStatesEvery: 0, onFailure },
      { ...platform, audience, memory: undefined, checkRepair },
    ).then(({ replica }) => replica);
  const context = runtime.begin(await (platform.startDirectory ?? startAsMember)(runtime.directoryParts));
  if (isFailure(context)) {
    await new Promise((resolve) => runtime.stop({ handOver: false, deadlineMs: 0 }, resolve));
    throw errorOf(context, audience);
  }
  started.tasks = new GroupTasks(context);
  const { urlRules = urlRulesOf(options.transport, options.insecure) } = platform;
  const urlOf = (url: string): string => peerUrlOf(url, 'the node', urlRules);
  return { node: nodeOf({ runtime, context, tasks: started.tasks, machines, urlOf }), context };
}

/** Passes events to the program. An exception there must not reach the node's own code. */
function eventHandlerOf(onEvent: (event: NodeEvent) => void): (event: NodeEvent) => void {
  return (event) => {
    try {
      onEvent(event);
    } catch (error) {
      emitWarning(`onEvent threw ${String(error)}`);
    }
  };
}
