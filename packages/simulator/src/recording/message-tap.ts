import type { MemberId } from '@quorate/interface';
import { decodeMemberFrame } from '@quorate/replica/internal';
import type { MemberFrame } from '@quorate/replica';
import type { SimMember } from '../cluster/sim-member.ts';
import { FrameSlab } from '../network/endpoint.ts';
import type { FrameTap } from '../network/sim-network.ts';

/** A message at the moment when it, or its last fragment, leaves a member. */
export interface SentMessage {
  readonly from: MemberId;
  readonly to: MemberId;
  /** The virtual time at which it arrives, unless a fault delays or drops it. */
  readonly dueMs: number;
  readonly content: MemberFrame<unknown>;
}

/** Called for each message between two members. The function that it returns is called if the receiver's process takes it. */
export type MessageWatcher = (sent: SentMessage) => () => void;

/** Decodes the frames between members for a watcher. `headerBytes` precede each frame. */
export function messageTap(members: readonly SimMember[], headerBytes: number, watcher: MessageWatcher): FrameTap {
  const onReceipt = new WeakMap<Uint8Array, () => void>();
  const join = fragmentJoiner();
  return {
    sent(from, to, frame, dueMs, link = members) {
      const parts = members[from - 1]?.parts;
      if (parts === undefined || to > members.length) return;
      const whole = join(link, frame.subarray(headerBytes));
      const content = whole && decodeMemberFrame(whole, parts);
      if (content !== undefined) onReceipt.set(frame, watcher({ from, to, dueMs, content }));
    },
    received: (frame) => onReceipt.get(frame)?.(),
  };
}

/** The header of the fragments into which a member cuts a large frame: its first byte, the bits of its second byte, and its size. */
const fragment = { type: 4, bulk: 1, last: 2, headerBytes: 20 } as const;

/** Returns a function that yields each whole frame, and undefined while fragments are missing. */
function fragmentJoiner(): (link: object, bytes: Uint8Array) => Uint8Array | undefined {
  const slab = new FrameSlab();
  const pending = new WeakMap<object, { log: Uint8Array[]; bulk: Uint8Array[] }>();
  return (link, bytes) => {
    const [type, bits = 0] = bytes;
    if (type !== fragment.type) return bytes;
    const lanes = pending.get(link) ?? { log: [], bulk: [] };
    pending.set(link, lanes);
    const parts = (bits & fragment.bulk) === 0 ? lanes.log : lanes.bulk;
    if (bytes.length > fragment.headerBytes) parts.push(bytes.subarray(fragment.headerBytes));
    return (bits & fragment.last) === 0 ? undefined : slab.concat(parts.splice(0));
  };
}
