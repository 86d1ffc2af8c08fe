import type { ByteRecordKind, RecordResult } from '@quorate/shards';
import { decodeItem, encodeItem } from '../values/item-codec.ts';
import { evaluate } from './change.ts';
import { decodeChange, encodeRejection, encodeReply, Opcode, Reason, sizeOf } from './commands.ts';
import { useToken } from './tokens.ts';

type Result = RecordResult<Uint8Array, Uint8Array, Uint8Array>;

/** The largest that a node allows. A transaction of 4 MiB needs it for the entries of its indexes. */
export const commandBytes: number = 16 * 1024 * 1024;

/** The records of a table's space: items, index entries and tokens. Raise `version` if a command gets another meaning. */
export const recordKinds: { readonly item: ByteRecordKind } = {
  item: {
    encoding: 'bytes',
    version: 1,
    // Requests are checked for the depth of their items and the length of their expressions.
    trial: false,
    apply(record, command, { wallMs }) {
      switch (command[0]) {
        case Opcode.store:
          return { record: command.subarray(1) };
        case Opcode.remove:
          return { delete: true };
        case Opcode.change:
          return applyChange(record, command);
        case Opcode.reject:
          return { refuse: command.subarray(1) };
        case Opcode.token:
          return useToken(record, command.subarray(1), wallMs);
        default:
          throw new RangeError(`a command has the unknown opcode ${command[0]}`);
      }
    },
  },
};

function applyChange(before: Uint8Array | undefined, command: Uint8Array): Result {
  const { change, wanted, maxOldSize, itemBytes } = decodeChange(command);
  const needsOld = change.condition !== undefined || change.action === 'update';
  if (needsOld && sizeOf(before) > maxOldSize) return { refuse: Uint8Array.of(Reason.large) };
  const result = evaluate(change, needsOld && before !== undefined ? decodeItem(before) : undefined);
  if (result.code !== undefined) return { refuse: encodeRejection(result, wanted) };
  if (change.action === 'check') return { reply: wanted === 0 ? undefined : encodeReply(before, before, wanted) };
  const after = result.item === change.item ? itemBytes : result.item && encodeItem(result.item);
  return { record: after, delete: after === undefined, reply: wanted === 0 ? undefined : encodeReply(before, after, wanted) };
}
