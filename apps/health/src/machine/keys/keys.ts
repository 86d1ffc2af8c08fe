import type { HealthState } from '../health-state.ts';
import { SetMap } from '../set-map.ts';
import type { Sliced } from '../slices.ts';
import type { Table } from '../table.ts';
import { SortedNames } from './sorted-names.ts';

/** A key with its value and its lock. */
export interface Entry {
  readonly key: string;
  /** Base64. */
  readonly value: string;
  /** An unsigned 64-bit number in decimal digits. */
  readonly flags: string;
  readonly lockIndex: number;
  /** The session that holds the key. */
  readonly session?: string | undefined;
  readonly createIndex: number;
  readonly modifyIndex: number;
}

/** A key was written or deleted. */
export interface KeyEvent {
  readonly kind: 'key-changed';
  readonly key: string;
}

/** The entries under a prefix. */
export interface Listing {
  readonly prefix: string;
  readonly entries: readonly Entry[];
  /** The highest of the entries, or 0. */
  readonly modifyIndex: number;
}

/** The key-value store, and the lock delays of its keys. */
export class Keys {
  /** Its `index` is that of the newest deletion. */
  readonly table: Table<Entry>;
  /** The highest `modifyIndex` that a key has had. Together with the newest deletion it is the same after a restore. */
  writeIndex = 0;
  /** In the order in which the delays began. */
  readonly #delays: Table<{ readonly key: string; readonly untilMs: number }>;
  readonly #sorted = new SortedNames();
  readonly #held = new SetMap<string>();
  /** The last result of `list`, which all blocking queries of one prefix share. */
  #listed: Listing | undefined;

  constructor(state: HealthState) {
    this.table = state.table<Entry>('keys', {
      idOf: ({ key }) => inUtf8Order(key),
      // The constant covers the other fields, including a session, so that taking a lock does not grow the state.
      bytesOf: ({ key, value }) => key.length + value.length + 160,
      onChange: (before, after) => this.#changed(before, after),
    });
    this.#delays = state.table('lockDelays', { idOf: ({ key }) => key });
  }

  get(key: string): Entry | undefined {
    return this.table.get(inUtf8Order(key));
  }

  delete(key: string): void {
    this.table.delete(inUtf8Order(key));
  }

  /** Yields the entries whose keys start with `prefix`, sorted by their UTF-8 bytes. */
  *withPrefix(prefix: string): Generator<Entry> {
    for (const id of this.#sorted.withPrefix(inUtf8Order(prefix))) yield this.table.get(id) as Entry;
  }

  /** Returns what {@link Keys.withPrefix} yields. */
  list(prefix: string): Listing {
    if (this.#listed?.prefix === prefix) return this.#listed;
    const entries = [...this.withPrefix(prefix)];
    const modifyIndex = entries.reduce((highest, entry) => Math.max(highest, entry.modifyIndex), 0);
    return (this.#listed = { prefix, entries, modifyIndex });
  }

  /** Returns the keys that a session holds, in an order that differs between members. */
  heldBy(session: string): Iterable<string> {
    return this.#held.get(session);
  }

  isDelayed(key: string, clusterMs: number): boolean {
    return clusterMs < (this.#delays.get(key)?.untilMs ?? -Infinity);
  }

  delay(key: string, untilMs: number): void {
    this.#delays.delete(key);
    this.#delays.set({ key, untilMs });
  }

  /** Forgets the oldest delays as far as they have ended. No delay exceeds a minute, so none is kept longer than that. */
  *dropEndedDelays(clusterMs: number): Sliced {
    if (this.#delays.size === 0) return;
    for (const { key, untilMs } of this.#delays.values()) {
      if (clusterMs < untilMs) return;
      this.#delays.delete(key);
      yield 1;
    }
  }

  #changed(before: Entry | undefined, after: Entry | undefined): void {
    const { key } = (before ?? after) as Entry;
    if (this.#listed && key.startsWith(this.#listed.prefix)) this.#listed = undefined;
    this.writeIndex = Math.max(this.writeIndex, after?.modifyIndex ?? 0);
    if (before === undefined) this.#sorted.add(inUtf8Order(key));
    if (after === undefined) this.#sorted.delete(inUtf8Order(key));
    if (before?.session !== undefined) this.#held.delete(before.session, key);
    if (after?.session !== undefined) this.#held.add(after.session, key);
  }
}

/** Moves surrogates above all other code units. JavaScript then orders the results as it would order the keys' UTF-8 bytes. */
function inUtf8Order(key: string): string {
  if (!/[\u{d800}-\u{10ffff}]/u.test(key)) return key;
  const moved = (unit: number): number => (unit < 0xd800 ? unit : unit + (unit < 0xe000 ? 0x2000 : -0x800));
  return Array.from({ length: key.length }, (_, i) => String.fromCharCode(moved(key.charCodeAt(i)))).join('');
}
