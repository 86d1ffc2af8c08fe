import type { CoreKind, Host, MessageCodec, SharedStorage, StateMachine, Transport } from '@quorate/interface';
import type { Replica, ReplicaEvent, ReplicaOptions, SharedResources } from '@quorate/replica';
import type { Admin } from '../admin/admin.ts';
import type { NodeRequests } from '../calls/node-requests.ts';
import type { Router } from '../calls/router.ts';
import type { PlacementCounters } from '../controller/placement-task.ts';
import type { DirectoryMachine } from '../directory/directory-machine.ts';
import type { NodeId } from '../identifiers.ts';
import type { NodeLimits } from '../limits/node-limits.ts';
import type { NodeNetwork } from '../network/node-network.ts';
import type { Locality } from '../placement/placement.ts';
import type { GroupRecovery } from '../recovery/recovery.ts';
import type { ReplicaDescription } from '../replicas/replica-description.ts';
import type { ReplicaSet } from '../replicas/replica-set.ts';

/** Creates the empty state machine of one replica. It is called once for each replica that a node starts. */
export type MachineFactory = (group: { readonly name: string }) => StateMachine;

/** An event of one of a node's replicas. `group` is absent for the directory's replica, and for the node itself. */
export type NodeEvent = ReplicaEvent & { readonly group?: string };

/** A consensus protocol with the codec for its messages. */
export interface Protocol {
  readonly core: CoreKind<unknown>;
  readonly codec: MessageCodec<unknown>;
}

/** The components and settings of one node. They must be valid: `openNode` checks them. */
export interface NodeRuntimeOptions extends Protocol {
  readonly name: string;
  readonly locality: Locality;
  readonly host: Host;
  readonly transport: Transport;
  readonly storage: SharedStorage;
  readonly machines: ReadonlyMap<string, MachineFactory>;
  /** The election timeout of `core`, for a protocol that does not tell its own. Default: that of `core`, or else 1 000. */
  readonly electionTimeoutMs?: number | undefined;
  /** How long a node must be down before its replicas are replaced. */
  readonly healAfterMs: number;
  readonly snapshotCount: number;
  readonly limits: NodeLimits;
  readonly onEvent: (event: NodeEvent) => void;
  /** Makes the protocol of the groups from that of the directory. Default: `quiescing`. */
  readonly wrapCore?: (core: CoreKind<unknown>, codec: MessageCodec<unknown>) => Protocol;
  /** Creates the replicas of the groups. The simulator records what they do through it. Default: `createReplica`. */
  readonly createReplica?: (options: ReplicaOptions<unknown>, description: ReplicaDescription) => Replica;
}

/** The parts of a running node, through which they reach each other. */
export interface NodeContext {
  readonly options: NodeRuntimeOptions;
  /** The host of all parts and replicas. Its turns end with one flush of the network and one sync of the journal. */
  readonly host: Host;
  readonly self: NodeId;
  /** The start counter of the data directory. */
  readonly incarnation: number;
  readonly clusterId: string;
  readonly electionTimeoutMs: number;
  /** The protocol of all groups but the directory. */
  readonly protocol: Protocol;
  /** The node's limits, which all replicas but the directory's draw on. */
  readonly shared: SharedResources;
  readonly storage: SharedStorage;
  readonly network: NodeNetwork;
  readonly requests: NodeRequests;
  readonly directory: DirectoryMachine;
  readonly directoryReplica: Replica;
  readonly replicas: ReplicaSet;
  readonly router: Router;
  readonly admin: Admin;
  readonly recovery: GroupRecovery;
  readonly placementCounters: PlacementCounters;
  log(level: 'info' | 'warn' | 'error', text: string, group?: string): void;
}

/** The parts of a node that its controller and its `Admin` use. */
export type ControlContext = Omit<NodeContext, 'admin' | 'recovery'>;
