import type { Written } from '../storage/plans.ts';
import type { IndexDefinition, Table } from '../tables/definition.ts';

interface CapacityRequest {
  readonly ReturnConsumedCapacity?: string | undefined;
}

/** Adds up the capacity units that DynamoDB would charge for a call. They limit nothing here. */
export class Capacity {
  readonly #detail: string;
  readonly #transaction: 'Read' | 'Write' | undefined;
  /** By table, and then by index. The key undefined is the table itself. */
  readonly #units = new Map<string, Map<IndexDefinition | undefined, number>>();

  constructor({ ReturnConsumedCapacity = 'NONE' }: CapacityRequest, transaction?: 'Read' | 'Write') {
    this.#detail = ReturnConsumedCapacity;
    this.#transaction = transaction;
  }

  get isWanted(): boolean {
    return this.#detail !== 'NONE';
  }

  read(table: Table, bytes: number, isConsistent: boolean, index?: IndexDefinition): this {
    const factor = this.#transaction !== undefined ? 2 : isConsistent ? 1 : 0.5;
    return this.#add(table, index, factor * unitsOf(bytes, 4096));
  }

  write(table: Table, { oldSize, newSize, entries }: Written): this {
    for (const { index, size } of entries) this.#add(table, index, unitsOf(size, 1024));
    return this.#add(table, undefined, (this.#transaction === undefined ? 1 : 2) * unitsOf(Math.max(oldSize, newSize), 1024));
  }

  /** Returns the field of a response for one table. */
  ofTable(): object | undefined {
    return this.isWanted ? { ConsumedCapacity: this.#list()[0] } : undefined;
  }

  /** Returns the field of a response for several tables. */
  ofTables(): object | undefined {
    return this.isWanted ? { ConsumedCapacity: this.#list() } : undefined;
  }

  #add({ name }: Table, index: IndexDefinition | undefined, units: number): this {
    if (!this.isWanted) return this;
    const ofTable = this.#units.get(name) ?? new Map<IndexDefinition | undefined, number>();
    this.#units.set(name, ofTable.set(index, (ofTable.get(index) ?? 0) + units));
    return this;
  }

  #list(): object[] {
    const figures = (units: number): object => ({
      CapacityUnits: units,
      ...(this.#transaction && { [`${this.#transaction}CapacityUnits`]: units }),
    });
    return [...this.#units].map(([TableName, units]) => {
      const total = { TableName, ...figures([...units.values()].reduce((sum, one) => sum + one)) };
      if (this.#detail !== 'INDEXES') return total;
      const ofIndexes = (isGlobal: boolean): object | undefined => {
        const found = [...units].flatMap(([index, one]) =>
          index?.isGlobal === isGlobal ? [[index.name, figures(one)] as const] : [],
        );
        return found.length === 0 ? undefined : Object.fromEntries(found);
      };
      const Table = figures(units.get(undefined) ?? 0);
      return { ...total, Table, GlobalSecondaryIndexes: ofIndexes(true), LocalSecondaryIndexes: ofIndexes(false) };
    });
  }
}

function unitsOf(bytes: number, unitBytes: number): number {
  return Math.max(1, Math.ceil(bytes / unitBytes));
}
