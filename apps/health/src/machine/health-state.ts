import { Budget } from './budget.ts';
import { Catalog } from './catalog/catalog.ts';
import { Table, type TableOptions } from './table.ts';

/** The whole replicated state. A restore builds a new one, so do not keep a reference across turns. */
export class HealthState {
  readonly budget: Budget = new Budget();
  /** The tables by the names under which snapshots store them. */
  readonly tables: Map<string, Table<object>> = new Map();
  readonly catalog: Catalog = new Catalog(this);

  /** Creates a table that snapshots include. Its name is part of the stored format. */
  table<R extends object>(name: string, options: TableOptions<R>): Table<R> {
    const table = new Table(this.budget, options);
    this.tables.set(name, table as unknown as Table<object>);
    return table;
  }
}
