import { setTimeout as pause } from 'node:timers/promises';
import { ConsensusError } from '@quorate/interface';
import { openNode } from '@quorate/server';
import type { NodeOptions } from '@quorate/server';
import type { Step } from '@quorate/shards';
import type { Hosted, HostPlan, SpacePlan } from '../groups/host-requests.ts';
import { keyOf, records } from './accounts.ts';
import type { Accounts } from './accounts.ts';

/** What an account counts towards the size of its partition besides its note, roughly. */
const accountBytes = 230;
const batchBytes = 2 ** 20;
const patiently = { timeoutMs: 120_000 };

/** Opens a node with one space, in which a write goes to an account, and a transfer to that and one in another partition. */
export async function hostSpace(
  options: Pick<NodeOptions<never>, 'name' | 'machine' | 'members' | 'core' | 'host' | 'storage'>,
  { groups: partitions, position, commandBytes }: HostPlan,
  { accounts: count, nodes }: SpacePlan,
): Promise<Hosted> {
  // Splits leave partitions between half full and full, so their number is within a third of the planned one.
  const partitionBytes = Math.ceil((1.5 * count * (accountBytes + commandBytes)) / partitions);
  const node = await openNode({ ...options, records, partitionBytes, splitCommandsPerSecond: Number.MAX_SAFE_INTEGER });
  const change = { amount: 0, note: 'x'.repeat(commandBytes) };
  let accounts: Accounts;
  const whenSplit = async (leastRecords: number): Promise<number> => {
    for (; ; await pause(100)) {
      const all = await accounts.partitions();
      const isSplit = all.every((one) => !one.isFilling && one.health === 'ok' && (one.bytes ?? Infinity) <= partitionBytes);
      if (isSplit && all.reduce((sum, one) => sum + (one.records ?? 0), 0) >= leastRecords) return all.length;
    }
  };
  return {
    async create() {
      accounts = await node.createSpace('accounts', { records: 'account', ...patiently });
      // Each batch is spread over all keys, so that early splits choose the same bounds as late ones would, with less to copy.
      const batches = Math.ceil((count * (accountBytes + commandBytes)) / batchBytes);
      for (let batch = position; batch < batches; batch += nodes) {
        const steps: Step[] = [];
        for (let number = batch; number < count; number += batches) steps.push(accounts.step(keyOf(number), change));
        await withBackoff(() => node.transact(steps, patiently));
        await whenSplit(0);
      }
      return whenSplit(count);
    },
    write(from, isTransfer = false) {
      if (!isTransfer) return accounts.execute(keyOf(from), change);
      const to = (from + Math.floor(count / 2)) % count;
      return node.transact([accounts.step(keyOf(from), { amount: -1 }), accounts.step(keyOf(to), { amount: 1 })]);
    },
  };
}

async function withBackoff(call: () => Promise<unknown>): Promise<unknown> {
  for (; ; await pause(100))
    try {
      return await call();
    } catch (error) {
      if (!(error instanceof ConsensusError && error.code === 'E_OVERLOADED')) throw error;
    }
}
