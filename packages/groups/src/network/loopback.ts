import type { Host, Lane, LinkId } from '@quorate/interface';
import { NodeConnection } from './node-connection.ts';
import type { ConnectionOwner, PacketTransport } from './node-connection.ts';
import type { RemoteNode } from './remote-node.ts';
import { joinChunks } from './wire-format.ts';

/**
 * Connects a node to itself. A group has two replicas on one node while a failed one is being replaced, and after a restart the failed one
 * runs and votes again. An election may then need the two to reach each other.
 *
 * Replicas dial through the first end, and the second one accepts. An end's index is its link id.
 */
export class Loopback implements PacketTransport {
  private readonly owner: ConnectionOwner;
  private readonly host: Host;
  private readonly node: RemoteNode;
  private ends: readonly NodeConnection[] = [];
  private readonly packets: { readonly from: LinkId; readonly bytes: Uint8Array }[] = [];
  private bytes = 0;
  private closeReason: string | undefined;
  private timer: { cancel(): void } | undefined;

  constructor(owner: ConnectionOwner, host: Host, node: RemoteNode) {
    this.owner = owner;
    this.host = host;
    this.node = node;
    this.connect();
  }

  send(from: LinkId, _lane: Lane, chunks: readonly Uint8Array[]): boolean {
    const bytes = joinChunks(chunks);
    this.packets.push({ from, bytes });
    this.bytes += bytes.length;
    return true;
  }

  /** Packets arrive in a later turn, because a replica must not be called while it sends. */
  flush(): void {
    this.timer ??= this.host.at(this.host.monotonicMs(), () => this.deliver());
  }

  queuedBytes(): number {
    return this.bytes;
  }

  closeLink(_link: LinkId, reason: string): void {
    this.closeReason ??= reason;
    this.flush();
  }

  stop(): void {
    this.timer?.cancel();
    for (const end of this.ends) end.isOver = true;
  }

  private connect(): void {
    this.ends = [0, 1].map((link) => {
      const end = new NodeConnection(this.owner, this, { node: this.node.id, link, hasEvenNumbers: link === 0 });
      end.isAdmitted = true;
      end.isPeerReady = true;
      return end;
    });
    this.node.connection = this.ends[0];
  }

  private takePackets(): Loopback['packets'] {
    this.timer = undefined;
    this.bytes = 0;
    return this.packets.splice(0);
  }

  private deliver(): void {
    const { ends } = this;
    for (const { from, bytes } of this.takePackets()) this.closeReason ??= ends[1 - from]?.receive(bytes);
    const reason = this.closeReason;
    if (reason === undefined) return;
    this.stop();
    for (const end of ends) for (const link of end.links.values()) link.end(reason, undefined);
    this.takePackets();
    this.closeReason = undefined;
    this.connect();
    for (const peer of this.node.peers) peer.nodeCameUp();
  }
}
