import { ConsensusError } from '@quorate/interface';
import type { CallContext } from '../context.ts';
import { raiseFence } from '../storage/fence.ts';
import type { Table } from '../tables/definition.ts';
import { inUse } from '../tables/table-spaces.ts';
import { pause } from '../waits.ts';

const retryMs = 250;

/** Rejects unless every partition of this table can apply the writes to a table whose indexes have changed. */
export async function checkSupport({ host, catalog }: CallContext, table: Table): Promise<void> {
  const deadlineMs = host.monotonicMs() + catalog.callTimeoutMs;
  // A partition never returns to an older version, and its keys never move to one, so the first change settles this for good.
  for (let current = table; current.definition.generation === undefined; current = await catalog.refresh(table))
    try {
      return await raiseFence(current);
    } catch (error) {
      if (!(error instanceof ConsensusError)) throw error;
      if (error.code !== 'E_STATE_MACHINE' && error.code !== 'E_REFUSED') throw error;
      if (host.monotonicMs() >= deadlineMs)
        throw inUse(`A partition of ${table.name} has not switched to this release yet. Start all its nodes, and try again.`);
      await pause(host, retryMs);
    }
}
