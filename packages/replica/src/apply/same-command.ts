import { sha256 } from '@noble/hashes/sha2.js';
import { crc32, decodeText, encodeText } from '@quorate/interface';
import { isRecord } from '@quorate/runtime/internal';
import { applicationOf } from '../deploys/application.ts';

/** The search for the order of a command's keys ends at the orders of six keys, and leaves out large commands. */
const search = { orders: 720, bytes: 4096 } as const;

/**
 * Returns 52 bits of a command's SHA-256, plus 1. The commands of a plain state are JSON, whose keys are sorted first. Those of other state
 * machines are opaque.
 */
export function fingerprintOf(command: Uint8Array, machine: object): number {
  const sorted = withJson(command, machine, (value) => encodeText(JSON.stringify(value, withSortedKeys)));
  const digest = new DataView(sha256(sorted ?? command).buffer);
  return (digest.getUint32(0) >>> 12) * 2 ** 32 + digest.getUint32(4) + 1;
}

/**
 * Compares a command with one that was logged without a fingerprint. Its checksum depends on the order of the keys, so each order is tried.
 * Returns undefined if there are too many.
 */
export function hasChecksum(command: Uint8Array, machine: object, checksum: number): boolean | undefined {
  if (crc32(command, 0) === checksum) return true;
  if (applicationOf(machine) === undefined) return false;
  const texts = command.length > search.bytes ? undefined : withJson(command, machine, spellingsOf);
  if (texts === undefined) return undefined;
  if (texts.some((text) => crc32(encodeText(text), 0) === checksum)) return true;
  return texts.length > search.orders ? undefined : false;
}

function withJson<T>(command: Uint8Array, machine: object, use: (value: unknown) => T): T | undefined {
  try {
    return applicationOf(machine) && use(JSON.parse(decodeText(command) ?? ''));
  } catch {
    return undefined; // A native client may send any bytes, which the state machine then rejects.
  }
}

function withSortedKeys(_key: string, value: unknown): unknown {
  return isRecord(value) ? Object.fromEntries(Object.entries(value).toSorted(([a], [b]) => (a < b ? -1 : 1))) : value;
}

/** Returns the JSON texts of a value with each order of its keys, up to one more than the limit. */
function spellingsOf(value: unknown): string[] {
  if (typeof value !== 'object' || value === null) return [JSON.stringify(value)];
  const isList = Array.isArray(value);
  let orders: string[][] = [[]];
  for (const [key, inner] of Object.entries(value)) {
    const texts = spellingsOf(inner).map((text) => (isList ? text : `${JSON.stringify(key)}:${text}`));
    const longer: string[][] = [];
    for (const order of orders)
      for (const text of texts)
        for (let i = isList ? order.length : 0; i <= order.length && longer.length <= search.orders; i++)
          longer.push(order.toSpliced(i, 0, text));
    orders = longer;
  }
  return orders.map((order) => (isList ? `[${order.join()}]` : `{${order.join()}}`));
}
