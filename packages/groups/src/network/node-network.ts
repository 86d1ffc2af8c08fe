import type { Lane, MemberId, Transport } from '@quorate/interface';
import { saturationText } from '@quorate/runtime/internal';
import type { Replica, ReplicaEvent } from '@quorate/replica';
import type { NodeId } from '../identifiers.ts';

/** The kinds of messages that nodes exchange besides those of their replicas. The numbers are part of the wire format. */
export const channels = { calls: 1, requests: 2 } as const;

/** One of {@link channels}. */
export type Channel = (typeof channels)[keyof typeof channels];

/** What the network needs to know about a replica. */
export interface NetworkedReplica {
  readonly member: MemberId;
  /** Returns the node on which the directory places a member of this replica's group, if it does. */
  nodeOf(member: MemberId): NodeId | undefined;
  /** True if callers are waiting for this replica. Such replicas learn of a failed node first. */
  isBusy(): boolean;
}

/** Carries the traffic of all replicas of a node, and of the node itself, over one connection to each other node. */
export interface NodeNetwork {
  /** The transport of the directory's replica, whose handshake admits the connections. Starting and closing it does so to the real one. */
  readonly directoryTransport: Transport;
  /** Must be given every event of the directory's replica. */
  onDirectoryEvent(event: ReplicaEvent): void;
  /** Called once the directory's replica has started. */
  begin(directory: Replica): void;
  /** Returns the transport of another replica. The URLs of its peers come from `replicaUrl`. */
  transportOf(replica: NetworkedReplica): Transport;
  /**
   * Queues a message for another node, to be written at the end of the turn. Messages of one channel and lane arrive in order unless the node
   * is reported as down. Returns false, having sent nothing, if the node is not up or too much is queued.
   */
  send(node: NodeId, channel: Channel, lane: Lane, chunks: readonly Uint8Array[]): boolean;
  /** Sets the receiver of a channel. It takes ownership of the bytes, and returns false if they are malformed. */
  listen(channel: Channel, receive: (from: NodeId, bytes: Uint8Array) => boolean): void;
  /** True if there is an admitted connection to the node, and the failure detector trusts it. False for this node itself. */
  isUp(node: NodeId): boolean;
  /**
   * True if the node is not up, and was within the last two election timeouts. A call from a node that has been down for longer was
   * passed on by a third, so that node runs.
   */
  hasJustLost(node: NodeId): boolean;
  /** Calls `listener` whenever `isUp` changes, which it does for every connection that ends. Returns a function that removes it. */
  watch(listener: (node: NodeId, isUp: boolean) => void): () => void;
  /** Lists the links that carry less than this node sends, by the name of the other node. */
  saturatedLinks(): readonly { readonly node: string; readonly bytesPerSecond: number }[];
  /** Writes what was queued. The node calls it once per turn, before the journal's sync. */
  flush(): void;
}

/** Returns a sentence about each saturated link for an error, each after a space. */
export function describeSaturation(network: NodeNetwork): string {
  return network
    .saturatedLinks()
    .map(({ node, bytesPerSecond }) => ` The ${saturationText(node, bytesPerSecond)}.`)
    .join('');
}
