import type { Budget } from './budget.ts';

/** How a table identifies, measures and indexes its records. */
export interface TableOptions<R> {
  readonly idOf: (record: R) => string;
  /** The size that counts against the budget. Default: the length of the record's JSON. */
  readonly bytesOf?: (record: R) => number;
  /** Called after each change, also during a restore, so that the owner can maintain secondary indexes. */
  readonly onChange?: (before: R | undefined, after: R | undefined) => void;
}

/**
 * Records by id. A record is plain JSON data, and is replaced but never modified, so a snapshot is a list of references. The order
 * of iteration is the same on all members, also after a restore.
 */
export class Table<R extends object> {
  /** The ordinal of the last command that changed the table in a way that blocking queries must see. Its owner sets it. */
  index = 0;
  readonly bytesOf: (record: R) => number;
  readonly #records = new Map<string, R>();
  /** For each id that the current command has changed, the record that it had before. */
  readonly #earlier = new Map<string, R | undefined>();
  #earlierIndex = 0;
  readonly #budget: Budget;
  readonly #options: TableOptions<R>;

  constructor(budget: Budget, options: TableOptions<R>) {
    this.#budget = budget;
    this.#options = options;
    this.bytesOf = options.bytesOf ?? ((record) => JSON.stringify(record).length);
  }

  get size(): number {
    return this.#records.size;
  }

  get(id: string): R | undefined {
    return this.#records.get(id);
  }

  values(): IterableIterator<R> {
    return this.#records.values();
  }

  /** True if the budget allows {@link Table.set} with this record. */
  fits(record: R): boolean {
    const before = this.#records.get(this.#options.idOf(record));
    return this.#budget.allows(before ? 0 : 1, this.bytesOf(record) - (before ? this.bytesOf(before) : 0));
  }

  /** Adds or replaces a record. It does not enforce the budget, because the end of a session or a failover must never be refused. */
  set(record: R): void {
    const id = this.#options.idOf(record);
    const before = this.#records.get(id);
    this.#records.set(id, record);
    this.#changed(id, before, record);
  }

  delete(id: string): void {
    const before = this.#records.get(id);
    if (this.#records.delete(id)) this.#changed(id, before, undefined);
  }

  /** Must be called at the end of each command and restore. */
  settle(): void {
    this.#earlierIndex = this.index;
    if (this.#earlier.size > 0) this.#earlier.clear();
  }

  /** Returns the table without the changes of a command that is still being applied, because a backup may begin between its slices. */
  settled(): { readonly index: number; readonly records: readonly R[] } {
    const records = this.#earlier.size === 0 ? this.#records : new Map([...this.#records, ...this.#earlier]);
    return { index: this.#earlierIndex, records: [...records.values()].filter((record) => record !== undefined) };
  }

  #changed(id: string, before: R | undefined, after: R | undefined): void {
    if (!this.#earlier.has(id)) this.#earlier.set(id, before);
    this.#budget.records += (after ? 1 : 0) - (before ? 1 : 0);
    this.#budget.bytes += (after ? this.bytesOf(after) : 0) - (before ? this.bytesOf(before) : 0);
    this.#options.onChange?.(before, after);
  }
}
