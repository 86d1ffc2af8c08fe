import type { GroupHealth, GroupInfo } from '@quorate/groups';
import { ConsensusError } from '@quorate/interface';
import { clusterStatus } from '@quorate/server/service';
import type { ServerContext } from '../server-context.ts';
import { listMembers } from './members.ts';
import { RouteError } from './route-errors.ts';

const worstFirst: readonly GroupHealth[] = ['no-quorum', 'under-replicated', 'at-risk', 'ok'];
const maxListedTables = 200;

/** Describes a table's partitions in the order of their keys. The keys are left out, because the answer needs no signature. */
export async function listPartitions({ node }: ServerContext, table: string): Promise<object> {
  if (table === '' || table.length > 255)
    throw new RouteError(400, 'E_REQUEST_FORM', "add a table's name, as in /v1/partitions?table=NAME.");
  const space = await node
    .openSpace(table, { records: 'item', consistency: 'local', timeoutMs: 5000 })
    .catch((error: unknown) => {
      const isMissing = error instanceof ConsensusError && error.code === 'E_NO_SPACE';
      throw isMissing
        ? new RouteError(404, error.code, `there is no table ${JSON.stringify(table)}. Call ListTables to see which exist.`)
        : error;
    });
  const partitions = (await space.partitions()).map(({ id, bytes = null, leader = null, replicas, health, reason }) => {
    const voters = replicas.filter(({ change }) => change !== 'joining').flatMap((replica) => replica.node ?? []);
    return { id, bytes, leader, voters: voters.toSorted(), replicas, health, reason };
  });
  return { partitions };
}

/**
 * Ends a `DeleteTable` that waits for a partition which is lost for good. Transactions that were under way in the table may then be applied only
 * in part in other tables.
 */
export async function dropPartitions({ node }: Pick<ServerContext, 'node'>, table: string): Promise<object> {
  const options = { timeoutMs: 5000 };
  const ifUnchanged = (await node.listSpaces(options)).find(({ name, isDropping }) => name === table && isDropping);
  if (ifUnchanged === undefined)
    throw new RouteError(404, 'E_NO_SPACE', `no table ${JSON.stringify(table)} is being deleted. Call DeleteTable first.`);
  await node.dropSpace(table, { ...options, force: true, ifUnchanged });
  return { partitions: [] };
}

/** Gathers what the status page shows, except for the partitions. Of many tables it lists those in the worst health. */
export async function gatherStatus(context: ServerContext): Promise<object> {
  const { node, replica, host, health } = context;
  const [{ members: nodes }, groups] = await Promise.all([listMembers(context), node.listGroups()]);
  const byTable = new Map<string, GroupInfo[]>();
  for (const group of groups) {
    const name = group.space ?? '';
    if (byTable.get(name)?.push(group) === undefined) byTable.set(name, [group]);
  }
  const rankOf = (partitions: readonly GroupInfo[]): number =>
    worstFirst.findIndex((one) => partitions.some((group) => group.health === one));
  const tables = [...byTable]
    .map(([name, partitions]) => ({ name, partitions, rank: rankOf(partitions) }))
    .sort((a, b) => a.rank - b.rank || (a.name < b.name ? -1 : 1))
    .slice(0, maxListedTables)
    .map(({ name, partitions, rank }) => ({
      name,
      partitions: partitions.length,
      placement: partitions[0]?.placement,
      health: worstFirst[rank],
    }));
  const { members: _members, ...cluster } = clusterStatus(replica.status(), host.monotonicMs());
  const partitions = Object.fromEntries(worstFirst.map((one) => [one, groups.filter((group) => group.health === one).length]));
  return {
    ...cluster,
    health: health(),
    nodes,
    tableCount: byTable.size,
    tables,
    partitions,
  };
}
