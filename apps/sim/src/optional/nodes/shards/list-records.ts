import { at } from '@quorate/interface';
import type { RecordFunction } from '@quorate/shards/internal';

/** The key of the only kind of record that the nodes have. */
export const recordKind = 'list';

/** `toggle` deletes a record, or creates it with the number if it is absent. */
const operations = ['append', 'toggle', 'refuse'] as const;

/** A record is a list of numbers. Every command replies with the list that it found, so each write is also a read. */
export const listRecords: RecordFunction = {
  name: 'lists',
  version: 1,
  apply(record, command) {
    const operation = at(operations, at(command, 0));
    if (operation === 'refuse') return { refusal: command.slice(1) };
    const reply = record?.slice();
    if (operation === 'toggle' && record !== undefined) return { record: null, reply };
    return { record: Uint8Array.of(...(record ?? []), ...command.subarray(1)), reply };
  },
};

export function encodeCommand(operation: (typeof operations)[number], value: number): Uint8Array {
  return Uint8Array.of(operations.indexOf(operation), value >>> 16, value >>> 8, value);
}

export function decodeList(bytes: Uint8Array = new Uint8Array(0)): number[] {
  const list: number[] = [];
  for (let i = 0; i < bytes.length; i += 3) list.push((at(bytes, i) << 16) | (at(bytes, i + 1) << 8) | at(bytes, i + 2));
  return list;
}

/**
 * The keys of a space. The checker of histories knows no deletions, so some lists have a flag: a second record, which each append to the
 * list toggles in the same transaction. Whoever reads both at one moment finds the flag if and only if the list's length is odd.
 */
export class KeySet {
  /** The keys of the lists, in the order in which clients begin to use them. A new key falls anywhere between the earlier ones. */
  readonly lists: readonly string[];
  /** The key of each flag, by the key of its list. */
  readonly flags: ReadonlyMap<string, string>;
  readonly all: readonly string[];

  constructor(count: number) {
    const letter = (i: number): string => String.fromCharCode(97 + (i % 26));
    this.lists = Array.from({ length: count }, (_, i) => `${letter(11 * i)}${i}`);
    this.flags = new Map(this.lists.flatMap((key, i) => (i % 8 === 1 ? [[key, `${letter(11 * i + 13)}${i}-flag`]] : [])));
    this.all = [...this.lists, ...this.flags.values()].toSorted();
  }
}
