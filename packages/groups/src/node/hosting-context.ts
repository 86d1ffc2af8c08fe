import type { Host, SharedStorage } from '@quorate/interface';
import type { Replica, SharedResources } from '@quorate/replica';
import type { NodeMeter } from '@quorate/replica/internal';
import type { NodeRequests } from '../calls/node-requests.ts';
import type { DirectoryMachine } from '../directory/directory-machine.ts';
import type { NodeId } from '../identifiers.ts';
import type { NodeNetwork } from '../network/node-network.ts';
import type { NodeRuntimeOptions, Protocol } from './runtime-options.ts';
import type { NodeMemory } from '../limits/node-memory.ts';
import type { NodeTerms } from './node-terms.ts';

/** The parts of a running node that its replicas use. */
export interface HostingContext {
  readonly options: NodeRuntimeOptions;
  readonly terms: NodeTerms;
  /** The host of all parts and replicas. Its turns end with one flush of the network and one sync of the journal. */
  readonly host: Host;
  readonly self: NodeId;
  /** The start counter of the data directory. */
  readonly incarnation: number;
  /** The id of the data directory, to which the engines of its replicas belong. */
  readonly diskId?: string;
  readonly clusterId: string;
  readonly electionTimeoutMs: number;
  /** The protocol of all groups but the directory. */
  readonly protocol: Protocol;
  /** The node's limits, which all replicas but the directory's draw on. */
  readonly shared: SharedResources;
  /** Says whether this node is slow, from the measurements of all its replicas. */
  readonly meter: NodeMeter;
  /** Undefined if the platform sets no memory limit. */
  readonly memory?: NodeMemory | undefined;
  readonly storage: SharedStorage;
  readonly network: NodeNetwork;
  readonly requests: NodeRequests;
  /**
   * What this node's backups and scans may still request beyond their smallest windows. Together they get half of a channel's queue,
   * because the serving node drops the responses that exceed it.
   */
  readonly readAhead: { freeBytes: number };
  readonly directory: DirectoryMachine;
  readonly directoryReplica: Replica;
  log(level: 'info' | 'warn' | 'error', text: string, group?: string): void;
}
