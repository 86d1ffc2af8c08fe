import { argumentError, checkOptionNames, describeValue } from '@quorate/interface';
import { scaledWaitMs } from '@quorate/runtime/internal';
import type { Closable } from '@quorate/member';
import { closable, closeTimeoutMs, errorOf, whenReady } from '@quorate/member/internal';
import type { CallOptions, ReplicaStatus } from '@quorate/replica';
import { nodeMetrics } from '../metrics/node-metrics.ts';
import type { NodeContext } from '../node/node-context.ts';
import type { NodeRuntime } from '../node/node-runtime.ts';
import { adminCalls } from './admin-calls.ts';
import type { AdminCalls } from './admin-calls.ts';
import { deployStatus, type DeployStatus } from './deploy-status.ts';
import { divergenceStatus, type DivergenceStatus, imposeGroupState } from './divergence-calls.ts';
import { groupHandle } from './group.ts';
import type { GroupOf } from './group.ts';
import type { GroupTasks } from './group-tasks.ts';
import type { Machines } from './node-options.ts';
import { recoveryCalls } from './recovery-calls.ts';
import type { RecoveryCalls } from './recovery-calls.ts';
import { isRejoining } from '../node/repair-check.ts';
import { refusal } from '../admin/lookups.ts';

/** A running node. Every call works for every group of the cluster, whether or not this node has a replica of it. */
export interface GroupNode<Kinds extends Machines = Machines> extends AdminCalls<Kinds>, RecoveryCalls, Closable {
  readonly name: string;
  /**
   * Resolves once this node reaches a quorum of the nodes and knows all groups. Otherwise it rejects with the cause, as `Member.ready` does.
   * It does not wait for the leaders of groups. After a restart on the memory storage, it waits until they have replaced its replicas.
   */
  ready(options?: CallOptions): Promise<void>;
  /**
   * Returns the handle of a group without asking whether it exists; its calls reject with `E_NO_GROUP` if it does not. Throws `E_USAGE`
   * if `machine` is no key of the option `machines`.
   */
  group<Key extends keyof Kinds & string>(name: string, options: { readonly machine: Key }): GroupOf<Kinds[Key]>;
  /**
   * Returns this node's metrics in the Prometheus text format (`text/plain; version=0.0.4`). They are summed over its replicas, so no
   * series belongs to one group.
   */
  metrics(): string;
  /**
   * Returns the memory that this node's replicas use together with its limit, the repairs and unfinished changes of nodes, the features
   * and upgrades that are held back, the nodes that are slow or have a wrong clock, and its certificates. `memory`
   * and `certificates` are absent unless `@quorate/server` runs the node.
   */
  status(): Pick<ReplicaStatus, 'memory' | 'repairs' | 'pendingChanges' | 'slowMembers' | 'skewedClocks' | 'certificates'> &
    DeployStatus &
    DivergenceStatus & {
      /** Present while links carry less than this node sends: the name of each other node, and the rate that its link does carry. */
      readonly saturatedLinks?: readonly { readonly node: string; readonly bytesPerSecond: number }[];
    };
  /**
   * Makes the other replicas of a group take the state of this node's replica, as `Member.imposeState` does. Also rejects with `E_NO_GROUP`,
   * and with `E_NOT_MEMBER` if this node has no replica of the group.
   */
  imposeState(group: string, options?: CallOptions): Promise<void>;
  /** `timeoutMs` bounds the whole shutdown, including the snapshots of plain states. Default: 8 s, or more with a long election timeout. */
  close(options: Pick<CallOptions, 'timeoutMs'>): Promise<void>;
  /** Shuts down gracefully: transfers leaderships, finishes the calls in flight, and closes files and sockets. It may be called more than once. */
  close(): Promise<void>;
}

/** What a {@link GroupNode} is made of. */
export interface NodeParts {
  readonly runtime: NodeRuntime;
  readonly context: NodeContext;
  readonly tasks: GroupTasks;
  readonly machines: Machines;
  /** Normalises a peer URL, and throws if it is not allowed. */
  readonly urlOf: (url: string) => string;
}

const closeMs = 8000;

/** Wraps a running node in promises. */
export function nodeOf({ runtime, context, tasks, machines, urlOf }: NodeParts): GroupNode {
  const group = (name: string, options: { readonly machine: string } | undefined): never => {
    const machine = options?.machine ?? '';
    if (typeof name !== 'string') throw argumentError(`the name of a group must be a string, got ${describeValue(name)}.`);
    if (typeof machine !== 'string' || !Object.hasOwn(machines, machine))
      throw argumentError(
        `the option "machine" must be one of ${Object.keys(machines).join(', ') || 'the keys of the option "machines"'}, got ${typeof options?.machine === 'string' ? JSON.stringify(machine) : describeValue(options?.machine)}.`,
      );
    return groupHandle(context, tasks, { name, machine, isPlain: typeof machines[machine] !== 'function' }) as never;
  };
  let closing: Promise<void> | undefined;
  const close = (timeoutMs = scaledWaitMs(closeMs, context.electionTimeoutMs)): Promise<void> =>
    new Promise((resolve, reject) => {
      tasks.close();
      runtime.stop({ handOver: true, deadlineMs: context.host.monotonicMs() + timeoutMs }, (failed) =>
        failed === undefined || failed.code === 'E_REMOVED' ? resolve() : reject(errorOf(failed)),
      );
    });
  return closable({
    name: context.options.name,
    ready: (options?: CallOptions) =>
      whenReady(context.directoryReplica, context.host, context.electionTimeoutMs, options, () =>
        isRejoining(context)
          ? refusal('E_NOT_READY', 'the groups have not replaced the replicas that it lost yet. Wait longer.')
          : undefined,
      ),
    group: (name: string, options?: { readonly machine: string }) => group(name, checkOptionNames('group', options, ['machine'])),
    ...adminCalls(context, group, urlOf),
    ...recoveryCalls(context),
    imposeState: (name: string, options?: CallOptions) => imposeGroupState(context, name, options),
    metrics: nodeMetrics(context),
    status() {
      const { repairs, pendingChanges, pendingFeatures, slowMembers, skewedClocks, certificates } =
        context.directoryReplica.status();
      const memory = context.memory?.budget.status();
      const saturatedLinks = context.network.saturatedLinks();
      return {
        ...(memory && { memory }),
        ...divergenceStatus(context),
        ...(repairs && { repairs }),
        ...(pendingChanges && { pendingChanges }),
        ...deployStatus(context, pendingFeatures),
        ...(slowMembers && { slowMembers }),
        ...(skewedClocks && { skewedClocks }),
        ...(certificates && { certificates }),
        ...(saturatedLinks.length > 0 && { saturatedLinks }),
      };
    },
    close: (options?: unknown) => (closing ??= close(closeTimeoutMs(options))),
  });
}
