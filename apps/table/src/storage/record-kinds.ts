import type { ByteRecordKind, RecordContext, RecordResult } from '@quorate/shards';
import { decodeItem, encodeItem } from '../values/item-codec.ts';
import { uint32At } from './bytes.ts';
import { evaluate } from './change.ts';
import { decodeChange, encodeRejection, encodeReply, Opcode, Reason, sizeOf } from './commands.ts';
import { outdatedReason } from './fence.ts';
import { useToken } from './tokens.ts';

type Result = RecordResult<Uint8Array, Uint8Array, Uint8Array>;

/** The largest that a node allows. A transaction of 4 MiB needs it for the entries of its indexes. */
export const commandBytes: number = 16 * 1024 * 1024;

/** The records of a table's space: items, index entries and tokens. Raise `version` if a command gets another meaning. */
const item: ByteRecordKind = {
  encoding: 'bytes',
  version: 2,
  // Requests are checked for the depth of their items and the length of their expressions.
  trial: false,
  apply(record, command, context) {
    if (command[0] === Opcode.token) return useToken(record, command.subarray(1), context.wallMs);
    const isFenced = command[0] === Opcode.fenced && context.version >= 2;
    const generation = isFenced ? uint32At(command, 1) : 0;
    if (generation < (context.generation ?? 0)) return { refuse: outdatedReason };
    return isFenced ? { ...applyFenced(record, command.subarray(5), context), generation } : applyWrite(record, command);
  },
};

/**
 * No space has the kind `fenced-item`. The directory lists the kinds of every node, even of one that is down or has no replica, so this one
 * shows which nodes support changes of indexes. Only Preview 8 still asks.
 */
export const recordKinds: { readonly item: ByteRecordKind; readonly 'fenced-item': ByteRecordKind } = {
  item,
  'fenced-item': item,
};

function applyFenced(record: Uint8Array | undefined, command: Uint8Array, context: RecordContext<Uint8Array>): Result {
  if (command[0] === Opcode.locate) return { reply: context.partitionEnd };
  return command[0] === Opcode.keep ? {} : applyWrite(record, command);
}

function applyWrite(record: Uint8Array | undefined, command: Uint8Array): Result {
  switch (command[0]) {
    case Opcode.store:
      return { record: command.subarray(1) };
    case Opcode.remove:
      return { delete: true };
    case Opcode.change:
      return applyChange(record, command);
    case Opcode.reject:
      return { refuse: command.subarray(1) };
    default:
      throw new RangeError(`a command has the unknown opcode ${command[0]}`);
  }
}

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
