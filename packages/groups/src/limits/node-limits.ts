import type { OptionRules } from '@quorate/interface';
import { defaultReplicaLimits } from '@quorate/replica';
import type { ReplicaLimits } from '@quorate/replica';

/** The resource limits of a node. Each holds for all of its groups together, except the directory, which has a member's limits. */
export interface NodeLimits {
  /**
   * The maximum size of a command or query of this node's callers, from 2 to 16 MiB. A larger one fails with `E_TOO_LARGE`. A node
   * serves and replicates whatever another node has admitted, so nodes may differ in this limit. Default: 2 MiB.
   */
  readonly commandBytes: number;
  /**
   * The maximum total size of the commands in flight: those of this node's callers, and those that its leaders have accepted from
   * other nodes. A group is refused with `E_OVERLOADED` once it holds more than remains free, so a busy group leaves room for quiet
   * ones. Default: 128 MiB, or less with little memory.
   */
  readonly inFlightBytes: number;
  /** The maximum number of reads that wait to be served, which groups share like `inFlightBytes`. Default: 131 072. */
  readonly pendingReads: number;
  /**
   * The maximum size of the applied entries that replicas keep in memory for followers that lag. Older ones are read from the
   * journal. Default: 64 MiB, or less with little memory.
   */
  readonly cachedBytes: number;
  /**
   * The size of the entries in the journal beyond which the groups with the most take a snapshot, so that their entries can be
   * discarded. Each group may also keep twice the size of its state, so that a large one is not rewritten after a few changes. This
   * bounds the disk space of the journal and the time of a restart. Default: 256 MiB.
   */
  readonly journalBytes: number;
  /** The maximum number of snapshots that are taken at a time. Default: 4. */
  readonly snapshotsTaken: number;
  /** The maximum number of snapshots that are received from other nodes at a time. Default: 4. */
  readonly snapshotsReceived: number;
  /**
   * The rate at which this node sends snapshots and old entries to new replicas while any group commits commands. Four times a
   * group's own write rate is added, so that its new replica always catches up. Voters are never throttled. Default: 32 MiB.
   */
  readonly learnerBytesPerSecond: number;
  /**
   * The maximum size of the messages queued for one other node, at least four times `commandBytes`. Beyond it, the link with the most is
   * closed. Default: 64 MiB, or 16 times `commandBytes` if that is more.
   */
  readonly peerQueueBytes: number;
}

const mib = 1024 * 1024;
const maxCommandBytes = 16 * mib;

/** The limits of a group's replica. It takes the largest command that any node may admit, and has a member's flow-control window. */
export const hostedReplicaLimits: ReplicaLimits = {
  ...defaultReplicaLimits,
  commandBytes: maxCommandBytes,
  heldBytes: defaultReplicaLimits.heldBytes + maxCommandBytes,
};

/** The default limits, which are documented on the fields of {@link NodeLimits}. */
export const defaultNodeLimits: NodeLimits = {
  commandBytes: 2 * mib,
  inFlightBytes: 128 * mib,
  pendingReads: 131_072,
  cachedBytes: 64 * mib,
  journalBytes: 256 * mib,
  snapshotsTaken: 4,
  snapshotsReceived: 4,
  learnerBytesPerSecond: 32 * mib,
  peerQueueBytes: 64 * mib,
};

/** Lowers the default sizes of queues and caches on a node that has only so much memory for its states. Chosen sizes stay. */
export function withinMemory(limits: NodeLimits, stateBytes: number = Infinity): NodeLimits {
  const lowered = (name: 'inFlightBytes' | 'cachedBytes', bytes: number): number =>
    limits[name] === defaultNodeLimits[name] ? Math.min(limits[name], Math.floor(bytes)) : limits[name];
  return {
    ...limits,
    inFlightBytes: lowered('inFlightBytes', Math.max(stateBytes / 4, 2 * limits.commandBytes, 16 * mib)),
    cachedBytes: lowered('cachedBytes', stateBytes / 8),
  };
}

const count = { wholeFrom: 1 };

/** Returns the rules for the option `limits` of a node, with the defaults that fit the given limits. */
export function nodeLimitRules(given: { readonly commandBytes?: number | undefined } | undefined): OptionRules<NodeLimits> {
  const asked = given?.commandBytes;
  const commandBytes = Number.isInteger(asked) ? Math.min(Math.max(asked ?? 0, 2 * mib), maxCommandBytes) : 2 * mib;
  return {
    // Forwarded calls get a quarter of the queue, and one large call must leave room for others.
    defaults: { ...defaultNodeLimits, peerQueueBytes: Math.max(defaultNodeLimits.peerQueueBytes, 16 * commandBytes) },
    rules: {
      commandBytes: { wholeFrom: 2 * mib, upTo: maxCommandBytes },
      inFlightBytes: count,
      pendingReads: count,
      cachedBytes: { wholeFrom: 0 },
      journalBytes: count,
      snapshotsTaken: count,
      snapshotsReceived: count,
      learnerBytesPerSecond: count,
      // A smaller queue could not hold the largest frame behind another one.
      peerQueueBytes: { wholeFrom: 4 * commandBytes },
    },
  };
}
