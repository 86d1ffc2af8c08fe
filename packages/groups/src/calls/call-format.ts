import { decodeText, encodeText } from '@quorate/interface';
import type { Consistency } from '@quorate/interface';
import { isCommandId } from '@quorate/runtime/internal';
import type { GroupId, NodeId } from '../identifiers.ts';

// A forwarded call is its operation (u8), the group's id (u48), the time left in milliseconds (u48) and the command or query. A
// command may have an id: its operation is then 3, and the length of the id (u8) and the id precede it. The
// response is the node of the group's leader (u48, 0 if unknown) and the result. Numbers are little-endian.

/** A command, or a read of this consistency. */
export type Operation = 'command' | Consistency;

const operations: readonly Operation[] = ['command', 'linearizable', 'local'];
const commandWithId = 3;
const numberBytes = 6;
const headerBytes = 1 + 2 * numberBytes;

/** A call that one node forwards to another. */
export interface ForwardedCall {
  readonly operation: Operation;
  readonly group: GroupId;
  readonly timeoutMs: number;
  readonly bytes: Uint8Array;
  readonly id?: string | undefined;
}

/** Encodes a call, and copies its bytes. */
export function encodeCall({ operation, group, timeoutMs, bytes, id }: ForwardedCall): Uint8Array {
  const text = id === undefined ? undefined : encodeText(id);
  const start = text === undefined ? headerBytes : headerBytes + 1 + text.length;
  const message = new Uint8Array(start + bytes.length);
  message[0] = text === undefined ? operations.indexOf(operation) : commandWithId;
  if (text !== undefined) message.set([text.length, ...text], headerBytes);
  putNumber(message, 1, group);
  putNumber(message, 1 + numberBytes, Math.min(Math.max(0, Math.floor(timeoutMs)), 2 ** 48 - 1));
  message.set(bytes, start);
  return message;
}

/** Decodes a call. Returns undefined if it is malformed. */
export function decodeCall(message: Uint8Array): ForwardedCall | undefined {
  const hasId = message[0] === commandWithId;
  const operation = hasId ? 'command' : operations[message[0] ?? -1];
  const start = hasId ? headerBytes + 1 + (message[headerBytes] ?? 0) : headerBytes;
  if (operation === undefined || message.length < start) return undefined;
  const id = hasId ? decodeText(message.subarray(headerBytes + 1, start)) : undefined;
  if (hasId && !isCommandId(id)) return undefined;
  return {
    operation,
    group: getNumber(message, 1),
    timeoutMs: getNumber(message, 1 + numberBytes),
    bytes: message.subarray(start),
    ...(hasId && { id }),
  };
}

/** Encodes the response to a call, without copying the result. */
export function encodeResult(leader: NodeId | undefined, result: Uint8Array): readonly Uint8Array[] {
  const head = new Uint8Array(numberBytes);
  putNumber(head, 0, leader ?? 0);
  return [head, result];
}

/** Decodes the response to a call. The result is a copy, so that a caller who keeps it does not keep a whole network buffer. */
export function decodeResult(response: Uint8Array): { readonly leader: NodeId; readonly result: Uint8Array } {
  return { leader: getNumber(response, 0), result: new Uint8Array(response.subarray(numberBytes)) };
}

function putNumber(bytes: Uint8Array, at: number, value: number): void {
  for (let i = 0, rest = value; i < numberBytes; i++, rest = Math.floor(rest / 256)) bytes[at + i] = rest % 256;
}

function getNumber(bytes: Uint8Array, at: number): number {
  let value = 0;
  for (let i = numberBytes - 1; i >= 0; i--) value = value * 256 + (bytes[at + i] ?? 0);
  return value;
}
