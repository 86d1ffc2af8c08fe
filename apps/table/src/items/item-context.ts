import type { CallContext } from '../context.ts';
import type { Writer } from '../storage/writer.ts';
import type { Table } from '../tables/definition.ts';

/** What the calls for items work with. */
export interface ItemContext extends CallContext {
  readonly writer: Pick<Writer, 'write'>;
  readonly maxBatchBytes?: number | undefined;
}

/** Runs a call on one table. */
export function usingTable<Result>(
  { catalog }: CallContext,
  name: string,
  run: (table: Table) => Promise<Result>,
): Promise<Result> {
  return catalog.using([name], (tables) => run(tables[0] as Table));
}

export function consistencyOf({ ConsistentRead }: { readonly ConsistentRead?: boolean | undefined }): {
  consistency: 'local' | 'linearizable';
} {
  return { consistency: ConsistentRead === true ? 'linearizable' : 'local' };
}
