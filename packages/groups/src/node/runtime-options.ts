import type { CoreKind, Host, MessageCodec, SharedStorage, StateMachine, Transport } from '@quorate/interface';
import type { Audience } from '@quorate/runtime/internal';
import type { Replica, ReplicaEvent, ReplicaOptions } from '@quorate/replica';
import type { MemorySource } from '@quorate/replica/internal';
import type { NodeLimits } from '../limits/node-limits.ts';
import type { Locality } from '../placement/placement.ts';
import type { ReplicaDescription } from '../replicas/replica-description.ts';
import type { NodeTerms } from './node-terms.ts';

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
  /** The pause before each pass of the scrub of a group's engine. Default: an hour. */
  readonly scrubIntervalMs?: number | undefined;
  /** How long the groups that this node leads keep the id of a command at least. Default: as long as each has kept them so far. */
  readonly idRetentionMs?: number | undefined;
  readonly limits: NodeLimits;
  /** Default: the states have no memory limit. */
  readonly memory?: MemorySource | undefined;
  readonly onEvent: (event: NodeEvent) => void;
  /** Whose terms the advice of the replicas uses. */
  readonly audience?: Audience | undefined;
  /** Set by a service, whose users do not call `openNode`. */
  readonly terms?: NodeTerms | undefined;
  /** Makes the protocol of the groups from that of the directory. Default: `quiescing`. */
  readonly wrapCore?: ((core: CoreKind<unknown>, codec: MessageCodec<unknown>) => Protocol) | undefined;
  /** Creates the replicas of the groups. The simulator records what they do through it. Default: `createReplica`. */
  readonly createReplica?: ((options: ReplicaOptions<unknown>, description: ReplicaDescription) => Replica) | undefined;
}
