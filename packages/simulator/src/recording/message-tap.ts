import type { MemberId } from '@quorate/interface';
import { decodeMemberFrame } from '@quorate/replica';
import type { MemberFrame } from '@quorate/replica';
import type { SimMember } from '../cluster/sim-member.ts';
import type { FrameTap } from '../network/sim-network.ts';

/** A message at the moment when it leaves a member. */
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
  return {
    sent(from, to, frame, dueMs) {
      const parts = members[from - 1]?.parts;
      if (parts === undefined || to > members.length) return;
      const content = decodeMemberFrame(frame.subarray(headerBytes), parts);
      if (content !== undefined) onReceipt.set(frame, watcher({ from, to, dueMs, content }));
    },
    received: (frame) => onReceipt.get(frame)?.(),
  };
}
