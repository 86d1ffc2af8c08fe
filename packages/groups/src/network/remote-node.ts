import type { NodeId } from '../identifiers.ts';
import type { NodeConnection } from './node-connection.ts';
import type { Peer } from './peer.ts';

/** What this node knows about another one. */
export class RemoteNode {
  readonly id: NodeId;
  /** The replicas there that replicas here dial or have a link to. */
  readonly peers: Set<Peer> = new Set();
  connection: NodeConnection | undefined;
  /** The last value of `NodeNetwork.isUp` that the watchers were told. */
  isUp = false;
  /** When `isUp` last changed. */
  changedMs: number | undefined;
  /** True from a failed dial, a silence or a restart until the node is up again. Replicas are told once in that time. */
  isUnreachable = false;
  /** The incarnation in the last hello that was admitted. */
  helloIncarnation = 0;
  /** The node's name when its link last became saturated. Looking it up for each refused call would cost too much. */
  name = '';
  /** The incarnation of the last connection, if there was one. */
  incarnation: number | undefined;

  constructor(id: NodeId) {
    this.id = id;
  }

  becameUnreachable(): void {
    if (this.isUnreachable) return;
    this.isUnreachable = true;
    for (const peer of this.peers) if (!peer.replica.isDirectory) peer.unreachable();
  }
}
