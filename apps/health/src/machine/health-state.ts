import { Budget } from './budget.ts';
import { Catalog } from './catalog/catalog.ts';
import { Keys } from './keys/keys.ts';
import { Timeline } from './recovery/timeline.ts';
import type { Group } from './redis/group.ts';
import { Sessions } from './sessions/sessions.ts';
import { Table, type TableOptions } from './table.ts';

/** The whole replicated state. A restore builds a new one, so do not keep a reference across turns. */
export class HealthState {
  readonly budget: Budget = new Budget();
  /** The tables by the names under which snapshots store them. */
  readonly tables: Map<string, Table<object>> = new Map();
  readonly timeline: Timeline = new Timeline(this);
  readonly keys: Keys = new Keys(this);
  readonly sessions: Sessions = new Sessions(this);
  readonly catalog: Catalog = new Catalog(this);
  /** The Redis groups by name. The table's `index` is the last revision of any group. */
  readonly redis: Table<Group> = this.table('redis-groups', { idOf: (group) => group.name });
  /** The groups that were removed last, which a `sentinel.conf` must not bring back. */
  readonly removedGroups: Table<{ readonly name: string }> = this.table('removed-redis-groups', { idOf: ({ name }) => name });

  /** Creates a table that snapshots include. Its name is part of the stored format. */
  table<R extends object>(name: string, options: TableOptions<R>): Table<R> {
    const table = new Table(this.budget, options);
    this.tables.set(name, table as unknown as Table<object>);
    return table;
  }
}
