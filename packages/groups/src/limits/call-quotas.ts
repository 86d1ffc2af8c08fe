import { createQuota } from '@quorate/replica/internal';
import type { Quota, SharedResources } from '@quorate/replica';
import type { NodeId } from '../identifiers.ts';

/** The memory that a call needs besides its bytes, so that empty calls are not free. */
const overheadBytes = 256;

/** A call, as far as its cost is concerned. */
export interface CountedCall {
  /** The name of its group. */
  readonly name: string;
  readonly operation: string;
  readonly bytes: Uint8Array;
  isCounted: boolean;
}

/**
 * Counts the calls that no replica of this node counts: those that were sent to another node, and those that wait for a replica. They
 * draw on the node's limits like all others, each group with its own share.
 */
export class CallQuotas {
  private readonly shared: SharedResources;
  private readonly channelBytes: number;
  private readonly groups = new Map<string, { bytes: number; reads: number; sentBytes: number }>();
  /** The calls of all groups share one queue to each node, which a busy group must not fill either. */
  private readonly channels = new Map<NodeId, Quota>();

  constructor(shared: SharedResources, peerQueueBytes: number) {
    this.shared = shared;
    // The network refuses the messages of a channel beyond this.
    this.channelBytes = peerQueueBytes / 4;
  }

  /** Counts a call, unless it is counted already. Returns false if its group has used up its share. */
  add(call: CountedCall): boolean {
    if (call.isCounted) return true;
    const { commands, reads } = this.shared;
    const own = this.groups.get(call.name) ?? { bytes: 0, reads: 0, sentBytes: 0 };
    const bytes = call.bytes.length + overheadBytes;
    if (!commands.take(bytes, own.bytes)) return false;
    if (call.operation !== 'command') {
      if (!reads.take(1, own.reads)) {
        commands.add(-bytes);
        return false;
      }
      own.reads += 1;
    }
    own.bytes += bytes;
    this.groups.set(call.name, own);
    call.isCounted = true;
    return true;
  }

  /** Stops counting a call, if it is counted. */
  remove(call: CountedCall): void {
    const own = call.isCounted ? this.groups.get(call.name) : undefined;
    if (own === undefined) return;
    const bytes = call.bytes.length + overheadBytes;
    const reads = Number(call.operation !== 'command');
    call.isCounted = false;
    this.shared.commands.add(-bytes);
    this.shared.reads.add(-reads);
    own.bytes -= bytes;
    own.reads -= reads;
    if (own.bytes === 0) this.groups.delete(call.name);
  }

  /** Reserves room on the way to a node for a counted call. Returns the function that frees it, or undefined if there is none. */
  reserve({ name, bytes: { length } }: CountedCall, node: NodeId): (() => void) | undefined {
    const own = this.groups.get(name);
    const channel = this.channels.get(node) ?? createQuota(this.channelBytes);
    this.channels.set(node, channel);
    if (own === undefined || !channel.take(length, own.sentBytes)) return undefined;
    own.sentBytes += length;
    return () => {
      own.sentBytes -= length;
      channel.add(-length);
    };
  }
}
