import { at, invariant } from '@quorate/interface';

/** A callback with the time at which it is due. */
export interface Deadline {
  readonly deadlineMs: number;
  /** When the deadline was set. One that had passed by then is late only from this time. */
  readonly setMs: number;
  /** Callbacks with equal deadlines run in the order in which they were added. */
  readonly order: number;
  readonly run: () => void;
  /** The position in the heap, or -1 if the deadline is not in it. */
  position: number;
  cancelled: boolean;
}

/** A binary heap of deadlines, earliest first, from which any deadline can be removed. */
export class DeadlineHeap {
  readonly #items: Deadline[] = [];

  get size(): number {
    return this.#items.length;
  }

  first(): Deadline | undefined {
    return this.#items[0];
  }

  add(item: Deadline): void {
    this.#items.push(item);
    this.#up(item, this.#items.length - 1);
  }

  remove(item: Deadline): void {
    const position = item.position;
    if (position < 0) return;
    invariant(this.#items[position] === item, 'a deadline is not at its recorded position in the heap');
    item.position = -1;
    const last = this.#items.pop();
    invariant(last !== undefined, 'the heap is empty');
    if (last === item) return;
    this.#up(last, position);
    this.#down(last, last.position);
  }

  #up(item: Deadline, from: number): void {
    let position = from;
    while (position > 0) {
      const parent = (position - 1) >>> 1;
      const above = at(this.#items, parent);
      if (isBefore(above, item)) break;
      this.#put(above, position);
      position = parent;
    }
    this.#put(item, position);
  }

  #down(item: Deadline, from: number): void {
    let position = from;
    for (;;) {
      let child = 2 * position + 1;
      if (child >= this.#items.length) break;
      if (child + 1 < this.#items.length && isBefore(at(this.#items, child + 1), at(this.#items, child))) child++;
      const below = at(this.#items, child);
      if (isBefore(item, below)) break;
      this.#put(below, position);
      position = child;
    }
    this.#put(item, position);
  }

  #put(item: Deadline, position: number): void {
    this.#items[position] = item;
    item.position = position;
  }
}

function isBefore(a: Deadline, b: Deadline): boolean {
  return a.deadlineMs < b.deadlineMs || (a.deadlineMs === b.deadlineMs && a.order < b.order);
}
