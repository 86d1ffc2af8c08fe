import type { Config, MemberId } from '@quorate/interface';
import type { GroupId, NodeId } from '../identifiers.ts';
import type { Locality, Placement } from '../placement/placement.ts';

// The records are immutable plain data, and are stored as JSON in the directory's snapshots.

/** A node, as it last announced itself. */
export interface NodeRecord extends Locality {
  readonly id: NodeId;
  readonly name: string;
  /** The keys of the node's option `machines`. It gets replicas only of those. */
  readonly machines: readonly string[];
  /** The versions above 1 of its kinds of records, by their keys in `machines`. They need version 2 of the directory. */
  readonly versions?: Readonly<Record<string, number>>;
  readonly isDraining: boolean;
  /** Present while the node's records exceed its quota. It then takes no new replicas, and its partitions do not grow. */
  readonly isFull?: true;
  /** The incarnation that made the announcement. */
  readonly incarnation: number;
}

/** One replica of a group. Its member id is unique among all groups, and is never reused. */
export interface ReplicaRecord {
  readonly member: MemberId;
  readonly node: NodeId;
}

/** A replica that a node must hold. */
export interface PlacedReplica extends ReplicaRecord {
  /**
   * The configuration that the replica starts with, which never changes. It is absent for a joiner that the group's leader has not added
   * yet; its node does not create it until then.
   */
  readonly genesis?: Config;
}

/** A group. */
export interface GroupRecord {
  readonly id: GroupId;
  readonly name: string;
  /** The key of the group's state machine in the option `machines`. */
  readonly machine: string;
  readonly placement: Placement;
  /** Counts the changes of the placement, the goal and the set of replicas. A command that was planned for another revision is refused. */
  readonly revision: number;
  /** Present after an operator has moved a replica, until the placement is set again. The placer does not rebalance such a group. */
  readonly isPinned?: true;
  /** Every replica that must exist, including those that are joining or leaving. It is empty until the group has been placed. */
  readonly replicas: readonly PlacedReplica[];
  /** The members that will be the voters when the move in progress is complete. Absent if there is no move. */
  readonly goal?: readonly MemberId[];
  /** The members that were the voters before the move in progress. It is present together with `goal`. */
  readonly origin?: readonly MemberId[];
  /**
   * Present while a restore or a revival writes the state of the group's only replica. Such a group does not own its name yet, and the
   * replica is neither created nor started from this record. `incarnation` is that of the node which writes it.
   */
  readonly seeding?: { readonly incarnation: number };
  /** Present if the group is a partition of a space. */
  readonly partition?: PartitionRange;
}

/** A space's id, which is the group id of the partition that it was created with. It is never reused. */
export type SpaceId = number;

/** The place of a partition in its space. Its range ends where the next one starts. */
export interface PartitionRange {
  readonly space: SpaceId;
  /** The lowest key, with one character for each byte. It only falls, when the previous partition is merged into this one. */
  readonly start: string;
  /** The partition that is still handing this range over. Calls go there until the split has ended. */
  readonly splitFrom?: GroupId;
  /** The next partition, to which this one is handing its whole range. Calls come here until the merge has ended. */
  readonly mergeInto?: GroupId;
  /** Present once the merge has ended. The group has no range any more, and only answers late calls until it is dropped. */
  readonly isMerged?: true;
}

/** A group that is a partition of a space. */
export type PartitionRecord = GroupRecord & { readonly partition: PartitionRange };

/** An ordered map that is spread over groups. `@quorate/shards` gives it its meaning. */
export interface SpaceRecord {
  readonly id: SpaceId;
  readonly name: string;
  /** The key of its kind of record in the option `records`. */
  readonly kind: string;
  /** The placement of each of its partitions. */
  readonly placement: Placement;
  /** The program's own data about the space, as JSON. */
  readonly settings: string;
  /** Counts the updates of the placement and the settings, from 1. */
  readonly revision: number;
  readonly isDropping?: true;
}

/** A space that a restore is still filling. It does not own its name yet. */
export interface HiddenSpace extends SpaceRecord {
  /** The node that runs the restore, and an id that no other restore has. */
  readonly restore: { readonly node: NodeId; readonly id: string };
}

/** A node's copy of the directory, as far as it has applied the log. */
export interface DirectoryView {
  /** The ordinal of the last command that this copy reflects. */
  readonly ordinal: number;
  /**
   * The active version of the directory's state machine. Every node is a member of the directory, so version 2 shows that all nodes
   * support snapshots, restores, merges and repairs.
   */
  readonly versionInForce: number;
  readonly nodes: ReadonlyMap<NodeId, NodeRecord>;
  readonly groups: ReadonlyMap<GroupId, GroupRecord>;
  readonly spaces: ReadonlyMap<SpaceId, SpaceRecord>;
  /** These are not among `spaces`, but their partitions are among `groups`. */
  readonly hiddenSpaces: ReadonlyMap<SpaceId, HiddenSpace>;
  spaceNamed(name: string): SpaceRecord | undefined;
  /** Returns the partitions of a space, in no particular order, without those that have been merged. */
  partitionsOf(space: SpaceId): PartitionRecord[];
  /** Returns the group that owns a name. */
  named(name: string): GroupRecord | undefined;
  /**
   * Calls `listener` within `apply` for each group that was added, changed or removed, and with undefined if a node has changed or a snapshot
   * has replaced everything. The listener must only take note, and must not throw. Returns a function that removes it.
   */
  watch(listener: (group: GroupId | undefined) => void): () => void;
}
