import { ConsensusError } from '@quorate/interface';
import { callTimeoutOf } from '../context.ts';
import type { TableNode } from '../context.ts';
import type { Table } from '../tables/definition.ts';
import { definitionOf } from '../tables/stored-definition.ts';

/** True if the error says that a table does not exist, or no longer. */
export function isMissingTable(error: unknown): boolean {
  return error instanceof ConsensusError && error.code === 'E_NO_SPACE';
}

/** Opens tables by name, and keeps the handles of their spaces. */
export class Catalog {
  readonly callTimeoutMs: number;
  readonly #node: TableNode;
  readonly #spaces = new Map<string, Table['space']>();

  constructor(node: TableNode, electionTimeoutMs?: number) {
    this.callTimeoutMs = callTimeoutOf(electionTimeoutMs);
    this.#node = node;
  }

  /** Rejects with `E_NO_SPACE`. With `local` it needs no quorum if this node knows the table, which may have been deleted since. */
  async open(name: string, consistency: 'local' | 'linearizable'): Promise<Table> {
    const known = consistency === 'local' ? this.#known(name) : undefined;
    if (known !== undefined) return known;
    const space = await this.#node.openSpace(name, { records: 'item', consistency, timeoutMs: this.callTimeoutMs });
    this.#spaces.set(name, space);
    return tableOf(space);
  }

  /** Runs a call on tables as this node knows them. If one turns out to be deleted, a new one may have its name, so it asks the directory. */
  async using<Result>(names: readonly string[], run: (tables: readonly Table[]) => Promise<Result>): Promise<Result> {
    const known = names.map((name) => this.#known(name));
    const tables = known.every((table) => table !== undefined) ? known : await this.#openAll(names, 'local');
    try {
      return await run(tables);
    } catch (error) {
      if (!isMissingTable(error)) throw error;
      return run(await this.#openAll(names, 'linearizable'));
    }
  }

  /** Returns a table with its current definition, and never a later table of its name. It needs a quorum of the directory. */
  async refresh({ name, space }: Table): Promise<Table> {
    await this.open(name, 'linearizable');
    return tableOf(space);
  }

  forget(name: string): void {
    this.#spaces.delete(name);
  }

  /** Opens all tables, and forgets those that were deleted. It needs a quorum of the directory. */
  async held(): Promise<Table[]> {
    const spaces = await this.#node.listSpaces({ timeoutMs: this.callTimeoutMs });
    const names = new Set(spaces.filter(({ isDropping }) => !isDropping).map(({ name }) => name));
    for (const name of this.#spaces.keys()) if (!names.has(name)) this.forget(name);
    const tables: Table[] = [];
    for (const name of names)
      try {
        tables.push(await this.open(name, 'local'));
      } catch (error) {
        if (!isMissingTable(error)) throw error;
      }
    return tables;
  }

  async #openAll(names: readonly string[], consistency: 'local' | 'linearizable'): Promise<Table[]> {
    const tables = await Promise.all([...new Set(names)].map((name) => this.open(name, consistency)));
    return names.map((name) => tables.find((table) => table.name === name) as Table);
  }

  #known(name: string): Table | undefined {
    const space = this.#spaces.get(name);
    try {
      if (space !== undefined && !space.info().isDropping) return tableOf(space);
    } catch (error) {
      if (!isMissingTable(error)) throw error;
    }
    this.forget(name);
    return undefined;
  }
}

function tableOf(space: Table['space']): Table {
  return { name: space.name, space, definition: definitionOf(space.info().settings) };
}
