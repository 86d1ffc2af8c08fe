import type { GroupId, NodeId } from '../../identifiers.ts';
import type { Placement } from '../placement.ts';
import type { PlacementNode, VotersNeeded } from '../requirements.ts';

/** A node, as the placer sees it. */
export interface PlacerNode extends PlacementNode {
  readonly id: NodeId;
  readonly name: string;
  /** A node that is `down` keeps its replicas and gets no new ones. One that has been down for longer than `healAfterMs` is `dead`. */
  readonly liveness: 'up' | 'down' | 'dead';
  /** A full node keeps its replicas and may lead, but gets no new ones, except of the directory. */
  readonly isFull?: boolean | undefined;
  /** The running nodes that it cannot reach. A leader goes where the fewest of its group's replicas are among them. */
  readonly cutFrom?: readonly NodeId[];
  /** A slow node keeps its replicas, but leads a group only if no other node can, or the group is idle. */
  readonly isSlow?: boolean;
}

/** A replica, as the placer sees it. */
export interface PlacerReplica {
  /** A node that is not in the view has been removed, and counts as dead. */
  readonly node: NodeId;
  /** What the move in progress does to the replica. Absent if it stays. */
  readonly change?: 'joining' | 'leaving' | undefined;
  /** True if the replica has failed although its node runs. It is replaced at once. */
  readonly isFailed?: boolean | undefined;
}

/** A group, as the placer sees it. */
export interface PlacerGroup {
  readonly id: GroupId;
  /** Undefined for the directory group, which any node can hold. It has up to five voters, and takes no part in balancing. */
  readonly machine: string | undefined;
  readonly placement: Placement;
  /** The space of which the group is a partition. Replicas and leaders are levelled within each space first. */
  readonly space?: number | undefined;
  /** Empty if the group has not been placed. */
  readonly replicas: readonly PlacerReplica[];
  readonly leader?: NodeId | undefined;
  /** True if the leader is on a slow node but stays, because the group is quiescent or would not be faster elsewhere. */
  readonly isIdle?: boolean | undefined;
  /** The nodes that the slow node of the leader has chosen to take over. Default: any. */
  readonly successors?: readonly NodeId[] | undefined;
  /** The node that gave up the leader because it was slow. It gets the leader back when it no longer is. */
  readonly lender?: NodeId | undefined;
  /** The target of a leadership transfer in progress. */
  readonly transferTo?: NodeId | undefined;
  /** True if a replacement has just failed as well. No new change begins, but one in progress may be canceled. */
  readonly isBackingOff?: boolean;
  /** Roughly how much a new replica has to copy. Default: next to nothing. */
  readonly bytes?: number | undefined;
  /** True if an operator has chosen the nodes. The replicas then move for any reason but balance. */
  readonly isPinned?: boolean | undefined;
}

/** All that the placer knows. The order of nodes and groups breaks ties. */
export interface PlacerView {
  readonly nodes: readonly PlacerNode[];
  readonly groups: readonly PlacerGroup[];
  /** The core's `votersNeeded`. Default: a majority. */
  readonly votersNeeded?: VotersNeeded | undefined;
}

/** One change to one group. */
export type PlacerStep =
  /** Gives a new group its voters. `leader` is the first of `nodes`. */
  | { readonly type: 'place'; readonly group: GroupId; readonly nodes: readonly NodeId[]; readonly leader: NodeId }
  /** Makes `nodes` the voters. Those in `added` get a new replica, even if they hold a failed one; the others keep theirs. */
  | { readonly type: 'move'; readonly group: GroupId; readonly nodes: readonly NodeId[]; readonly added: readonly NodeId[] }
  /** Gives up a move that cannot complete: the joining replicas go, and the leaving ones stay. */
  | { readonly type: 'cancel'; readonly group: GroupId }
  | { readonly type: 'transfer'; readonly group: GroupId; readonly to: NodeId };
