import { ConsensusError } from '@quorate/interface';
import type { CallContext } from '../context.ts';
import { invalid } from '../errors.ts';
import { raiseFence } from '../storage/fence.ts';
import type { Table } from '../tables/definition.ts';
import { inUse } from '../tables/table-spaces.ts';
import { pause } from '../waits.ts';

const retryMs = 250;

/** Rejects unless every node can write to a table whose indexes have changed, and every partition of this table can apply such writes. */
export async function checkSupport({ node, host, catalog }: CallContext, table: Table): Promise<void> {
  const nodes = await node.listNodes({ timeoutMs: catalog.callTimeoutMs });
  const older = nodes.filter(({ machines }) => !machines.includes('records/fenced-item')).map(({ name }) => name);
  if (older.length > 0)
    throw invalid(
      `Indexes can be added or removed only once all nodes support it. Start these with this release, or remove them: ${older.join(', ')}`,
    );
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
