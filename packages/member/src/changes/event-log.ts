import type { Index } from '@quorate/interface';

/** The events of one command. */
export interface EventBatch {
  readonly index: Index;
  readonly events: readonly object[];
  /** An estimate of the memory that the events take. */
  readonly bytes: number;
}

/** The memory for recent events, which all consumers of a member share. The newest batch is kept even if it is larger. */
const maxBytes = 16 * 1024 * 1024;

/** The most recent events of a member. Consumers keep only a position in it, so a slow one costs no further memory. */
export class EventLog {
  /** The log is complete above this index. A consumer whose position is lower has missed events. */
  floor: Index = 0;
  #batches: (EventBatch | undefined)[] = [];
  /** The position of the oldest batch. */
  #head = 0;
  #bytes = 0;

  add(batch: EventBatch): void {
    const batches = this.#batches;
    batches.push(batch);
    this.#bytes += batch.bytes;
    while (this.#bytes > maxBytes && this.#head < batches.length - 1) {
      const oldest = batches[this.#head] as EventBatch;
      batches[this.#head++] = undefined;
      this.#bytes -= oldest.bytes;
      this.floor = oldest.index;
    }
    if (this.#head > batches.length / 2) {
      this.#batches = batches.slice(this.#head);
      this.#head = 0;
    }
  }

  /** Drops all events, because those up to `floor` are unknown or no longer needed. */
  clear(floor: Index): void {
    this.floor = floor;
    this.#batches = [];
    this.#head = 0;
    this.#bytes = 0;
  }

  /** Returns the first batch above an index, if there is one. */
  after(index: Index): EventBatch | undefined {
    let low = this.#head;
    let high = this.#batches.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.#batches[middle] as EventBatch).index > index) high = middle;
      else low = middle + 1;
    }
    return this.#batches[low];
  }
}
