import type { Host } from '@quorate/interface';
import { recordName } from './plan-batch.ts';
import { isIndexed } from './plans.ts';
import type { Write } from './plans.ts';

const maxItems = 1024;
/** After this time a node tries an item itself again, and so learns whether others still write it. */
const memoryMs = 10_000;

/** The items of tables with indexes for which calls have competed lately, at this node or with another. */
export class HotItems {
  readonly #host: Host;
  /** In the order of these times. */
  readonly #untilMs = new Map<string, number>();

  constructor(host: Host) {
    this.#host = host;
  }

  add(writes: readonly Write[]): void {
    for (const name of writes.filter(isIndexed).map(recordName)) {
      this.#untilMs.delete(name);
      this.#untilMs.set(name, this.#host.monotonicMs() + memoryMs);
      if (this.#untilMs.size > maxItems) this.#untilMs.delete(this.#untilMs.keys().next().value as string);
    }
  }

  /** Returns the writes whose items are hot. */
  among(writes: readonly Write[]): Write[] {
    const now = this.#host.monotonicMs();
    for (const [name, untilMs] of this.#untilMs) {
      if (untilMs > now) break;
      this.#untilMs.delete(name);
    }
    return this.#untilMs.size === 0 ? [] : writes.filter((write) => this.#untilMs.has(recordName(write)));
  }
}
