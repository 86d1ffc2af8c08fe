import { at } from '@quorate/interface';
import type { KeyHistory } from './key-history.ts';
import { KeyProbe } from './key-probe.ts';

// Each part of the table grows separately, so that no single command has to move all keys.
const parts = 256;
const firstSlots = 8;

/**
 * A hash table of the keys, in addition to the sorted tree. Most reads and writes name a single key, and finding it in the tree costs cache
 * misses on every level. Open addressing, linear probing.
 */
export class KeyTable {
  private readonly parts: (TablePart | undefined)[] = Array.from({ length: parts }, () => undefined);
  private readonly sought = new KeyProbe();

  /** The result is valid until the next call. */
  probe(key: Uint8Array): KeyProbe {
    return this.sought.load(key);
  }

  find(probe: KeyProbe): KeyHistory | undefined {
    return this.parts[probe.hash & (parts - 1)]?.find(probe);
  }

  /** Adds a key, which must not be in the table. */
  add(history: KeyHistory): void {
    const { hash } = history;
    const part = (this.parts[hash & (parts - 1)] ??= new TablePart());
    part.add(history, hash);
  }

  /** Removes a key, which must be in the table. */
  remove(history: KeyHistory): void {
    const { hash } = history;
    at(this.parts as readonly TablePart[], hash & (parts - 1)).remove(history, hash);
  }
}

class TablePart {
  private hashes = new Int32Array(firstSlots);
  private slots: (KeyHistory | undefined)[] = emptySlots(firstSlots);
  private count = 0;

  find(probe: KeyProbe): KeyHistory | undefined {
    const { hash } = probe;
    const { hashes, slots } = this;
    const mask = slots.length - 1;
    for (let slot = home(hash, mask); ; slot = (slot + 1) & mask) {
      const history = slots[slot];
      if (history === undefined) return undefined;
      if (hashes[slot] === hash && history.hasKey(probe)) return history;
    }
  }

  add(history: KeyHistory, hash: number): void {
    if (this.count * 4 >= this.slots.length * 3) this.grow();
    this.place(history, hash);
    this.count++;
  }

  remove(history: KeyHistory, hash: number): void {
    const { hashes, slots } = this;
    const mask = slots.length - 1;
    let gap = home(hash, mask);
    while (slots[gap] !== history) gap = (gap + 1) & mask;
    // Entries after the gap that belong further forward move back, so that no search stops too early (Knuth, vol. 3, §6.4, algorithm R).
    for (let slot = (gap + 1) & mask; slots[slot] !== undefined; slot = (slot + 1) & mask) {
      const wanted = home(hashes[slot] as number, mask);
      if (((slot - wanted) & mask) < ((slot - gap) & mask)) continue;
      slots[gap] = slots[slot];
      hashes[gap] = hashes[slot] as number;
      gap = slot;
    }
    slots[gap] = undefined;
    this.count--;
  }

  private grow(): void {
    const { hashes, slots } = this;
    this.hashes = new Int32Array(slots.length * 2);
    this.slots = emptySlots(slots.length * 2);
    for (let slot = 0; slot < slots.length; slot++) {
      const history = slots[slot];
      if (history !== undefined) this.place(history, hashes[slot] as number);
    }
  }

  private place(history: KeyHistory, hash: number): void {
    const mask = this.slots.length - 1;
    let slot = home(hash, mask);
    while (this.slots[slot] !== undefined) slot = (slot + 1) & mask;
    this.slots[slot] = history;
    this.hashes[slot] = hash;
  }
}

function emptySlots(length: number): (KeyHistory | undefined)[] {
  // `Array.from` would call a function for each slot.
  const slots: (KeyHistory | undefined)[] = [];
  slots.length = length;
  return slots.fill(undefined);
}

// The low bits of the hash select the part.
function home(hash: number, mask: number): number {
  return (hash >>> 8) & mask;
}
