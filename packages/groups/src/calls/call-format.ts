import type { Consistency } from '@quorate/interface';
import type { GroupId, NodeId } from '../identifiers.ts';

// A forwarded call is its operation (u8), the group's id (u48), the time left in milliseconds (u48) and the command or query. Its
// response is the node of the group's leader (u48, 0 if unknown) and the result. Numbers are little-endian.

/** A command, or a read of this consistency. */
export type Operation = 'command' | Consistency;

const operations: readonly Operation[] = ['command', 'linearizable', 'local'];
const numberBytes = 6;
const headerBytes = 1 + 2 * numberBytes;

/** A call that one node forwards to another. */
export interface ForwardedCall {
  readonly operation: Operation;
  readonly group: GroupId;
  readonly timeoutMs: number;
  readonly bytes: Uint8Array;
}

/** Encodes a call, and copies its bytes. */
export function encodeCall({ operation, group, timeoutMs, bytes }: ForwardedCall): Uint8Array {
  const message = new Uint8Array(headerBytes + bytes.length);
  message[0] = operations.indexOf(operation);
  putNumber(message, 1, group);
  putNumber(message, 1 + numberBytes, Math.min(Math.max(0, Math.floor(timeoutMs)), 2 ** 48 - 1));
  message.set(bytes, headerBytes);
  return message;
}

/** Decodes a call. Returns undefined if it is malformed. */
export function decodeCall(message: Uint8Array): ForwardedCall | undefined {
  const operation = operations[message[0] ?? -1];
  if (operation === undefined || message.length < headerBytes) return undefined;
  return {
    operation,
    group: getNumber(message, 1),
    timeoutMs: getNumber(message, 1 + numberBytes),
    bytes: message.subarray(headerBytes),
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
