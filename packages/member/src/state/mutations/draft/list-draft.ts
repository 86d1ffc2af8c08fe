import { absent, fasterScan, type Items, itemsKey } from '../../list-scans.ts';
import { indexOf, type Sequence } from '../patches/long-list.ts';
import type { Run } from '../patches/writes.ts';
import { Draft, draftBehind, draftBytes } from './draft.ts';
import type { DraftHandler } from './draft-handler.ts';

/** The built-in versions of these methods would write every later item. */
const methods: Readonly<Record<string | symbol, unknown>> = {
  __proto__: Array.prototype,
  shift(this: unknown[]): unknown {
    return this.splice(0, 1)[0];
  },
  unshift(this: unknown[], ...items: unknown[]): number {
    this.splice(0, 0, ...items);
    return this.length;
  },
  splice(this: unknown[], ...given: unknown[]): unknown[] {
    const [start, count] = [Math.trunc(Number(given[0])) || 0, given.length === 1 ? Infinity : Math.trunc(Number(given[1])) || 0];
    const from = start < 0 ? Math.max(this.length + start, 0) : Math.min(start, this.length);
    const removed = this.slice(from, from + Math.max(count, 0));
    (draftBehind(this) as ListDraft).replace(from, removed.length, given.slice(2));
    return removed;
  },
};

/** The draft of a list, as a piece table. Each item has a slot: its index in the original, or a higher number if the item is new. */
export class ListDraft extends Draft<number> implements Items {
  readonly old: Sequence = this.call.view.items(this.original as unknown[]);
  /** Undefined while each item is in the slot of its index, because most lists are only read. */
  #pieces: Run[] | undefined;
  #children: (DraftHandler | undefined)[] | undefined;
  #length = this.old.length;
  #nextSlot = this.old.length + 1;
  /** The piece that was used last, and the index of its first item. With it, a loop over many pieces takes linear time. */
  #piece = 0;
  #start = 0;

  /** The slots of the items, in their order. No piece has both old and new slots. */
  get pieces(): Run[] {
    return (this.#pieces ??= this.old.length === 0 ? [] : [[0, this.old.length]]);
  }

  size(): number {
    this.check();
    return this.#length;
  }

  item(index: number): unknown {
    if (index >= this.size()) return absent;
    const slot = this.#slotAt(index);
    return this.valueIn(slot, this.old.at(slot));
  }

  /** Replaces `count` items with `length` new items, of which those beyond `items` are holes. */
  replace(start: number, count: number, items: readonly unknown[], length: number = items.length): void {
    this.checkUnfrozen();
    const [first, end] = [this.#split(start), this.#split(start + count)];
    const before = this.pieces[first - 1];
    const isExtended = before !== undefined && before[0] + before[1] === this.#nextSlot;
    if (isExtended) before[1] += length;
    if (isExtended || length === 0) this.pieces.splice(first, end - first);
    else this.pieces.splice(first, end - first, [this.#nextSlot, length]);
    [this.#piece, this.#start] = [first, isExtended ? start + length : start];
    items.forEach((item, i) => this.store(this.#nextSlot + i, item));
    this.#nextSlot += length;
    this.#length += length - count;
    this.markChanged();
  }

  protected laterChild(slot: number, old: object): DraftHandler {
    return ((this.#children ??= [])[slot] ??= this.childOf(slot, old));
  }

  protected read(key: string): unknown {
    if (key === 'length') return this.#length;
    const index = indexOf(key);
    return index === undefined ? absent : this.item(index);
  }

  protected write(key: string, value: unknown): void {
    const index = indexOf(key === 'length' ? String(value) : key);
    if (index === undefined)
      throw new TypeError(`a list of the state cannot have the ${key === 'length' ? `length ${String(value)}` : `key ${key}`}`);
    const length = key === 'length' ? index : Math.max(index + 1, this.#length);
    const kept = Math.min(length, this.#length);
    if (length !== this.#length) this.replace(kept, this.#length - kept, [], length - kept);
    if (key !== 'length') this.store(this.#slotAt(index), value);
  }

  protected listKeys(): readonly string[] {
    this.call.meter.borrow(draftBytes.key * this.#length);
    return [...Array.from({ length: this.#length }, (_, i) => String(i)).filter((key) => this.read(key) !== absent), 'length'];
  }

  protected inherited(key: string | symbol): unknown {
    return key === itemsKey ? this : fasterScan(methods[key]);
  }

  #slotAt(index: number): number {
    const pieces = this.#pieces;
    if (pieces === undefined) return index;
    while (index < this.#start) this.#start -= (pieces[--this.#piece] as Run)[1];
    while (index >= this.#start + (pieces[this.#piece] as Run)[1]) this.#start += (pieces[this.#piece++] as Run)[1];
    return (pieces[this.#piece] as Run)[0] + index - this.#start;
  }

  /** Makes a piece begin at an index, and returns the number of that piece. */
  #split(index: number): number {
    if (index === this.#length) return this.pieces.length;
    const slot = this.#slotAt(index);
    const [piece, offset] = [this.pieces[this.#piece] as Run, index - this.#start];
    if (offset === 0) return this.#piece;
    this.pieces.splice(this.#piece + 1, 0, [slot, piece[1] - offset]);
    piece[1] = offset;
    return this.#piece + 1;
  }
}
