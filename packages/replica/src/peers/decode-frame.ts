import { frameTypes, parseFrame } from '@quorate/interface';
import type { EntryBatch, MessageCodec } from '@quorate/interface';
import type { RuntimeMessage } from '@quorate/runtime';
import { durabilityMarkBytes, readDurabilityMark } from '../incarnations/durability-mark.ts';
import { decodeEntries } from './entry-section.ts';

/** The content of a frame between two members: a message of the core with its entries, or a message of the replica. */
export type MemberFrame<M> =
  | { readonly type: 'core'; readonly message: M; readonly entries: readonly EntryBatch[] }
  | { readonly type: 'runtime'; readonly message: RuntimeMessage };

/** Decodes a frame that one member sent to another, for tools that show traffic. Returns undefined if it is malformed. */
export function decodeMemberFrame<M>(
  bytes: Uint8Array,
  codecs: { readonly codec: MessageCodec<M>; readonly runtimeCodec: MessageCodec<RuntimeMessage> },
): MemberFrame<M> | undefined {
  const frame = parseFrame(readDurabilityMark(bytes) === undefined ? bytes : bytes.subarray(durabilityMarkBytes));
  if (frame === undefined) return undefined;
  if (frame.type === frameTypes.runtime) {
    const message = codecs.runtimeCodec.decode(frame.head);
    return message && { type: 'runtime', message };
  }
  const message = codecs.codec.decode(frame.head);
  const entries = decodeEntries(frame.rest);
  return message === undefined || entries === undefined ? undefined : { type: 'core', message, entries };
}
