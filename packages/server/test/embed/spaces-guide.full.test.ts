import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isRefused } from '@quorate/shards';
import { expect, expectTypeOf, onTestFinished, test } from 'vitest';
import { openNode } from '../../src/index.ts';
import { freePorts } from '../fixtures/member.ts';

const account = {
  apply: (balance: number | undefined, amount: number) => {
    const record = (balance ?? 0) + amount;
    return record < 0 ? { refuse: 'overdrawn' } : { record, reply: record };
  },
};
const marker = { apply: (_: true | undefined, keep: boolean) => (keep ? { record: true } : { delete: true }) };

async function program(name: string, members: Record<string, string>, directory: string) {
  const node = await openNode({ name, members, directory, records: { account, marker } });
  const accounts = await node.createSpace('accounts', { records: 'account' });

  await accounts.execute('ann', 10);
  const [left] = await node.transact([accounts.step('ann', -5), accounts.step('bob', 5)]);
  const [ann, bob] = await node.readTogether([accounts.key('ann'), accounts.key('bob')]);
  for await (const { key, record } of accounts.scan({ prefix: 'a' })) console.log(key, record);

  expectTypeOf(left).toEqualTypeOf<number>();
  expectTypeOf(ann.record).toEqualTypeOf<number | undefined>();
  expect([left, ann.record, bob.record]).toEqual([5, 5, 5]);
  return { node, accounts };
}

test("the guide's programs run, and a partition is neither backed up nor restored", { timeout: 60_000 }, async () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-spaces-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const [port] = await freePorts(1);
  const { node, accounts } = await program('n1', { n1: `tcp://127.0.0.1:${port}` }, join(folder, 'n1'));
  onTestFinished(() => node.close());

  const { record = 0, version } = await accounts.read('ann');
  await node.transact([accounts.step('ann', -record, { ifVersion: version }), accounts.step('bob', record)]);
  await expect(accounts.execute('ann', 1, { ifVersion: version })).rejects.toMatchObject({ refusals: [{ cause: 'version' }] });

  const tokens = await node.createSpace('tokens', { records: 'marker' });
  async function payOnce(token: string): Promise<void> {
    try {
      await node.transact([tokens.step(token, true, { ifVersion: 0 }), accounts.step('bob', -10), accounts.step('ann', 10)]);
    } catch (error) {
      const isRepetition = isRefused(error) && error.refusals[0].step === 0;
      if (!isRepetition) throw error;
    }
  }
  for (const token of ['first', 'first']) await payOnce(token);
  await expect(payOnce('second')).rejects.toThrow(/overdrawn/u);
  expect((await accounts.read('ann')).record).toBe(10);

  const snapshot = await node.snapshot([accounts, tokens]);
  const [balances, payments] = snapshot.spaces;
  let total = 0;
  for await (const { record } of balances.scan()) total += record;
  const { record: isPaid } = await payments.read('first');
  await snapshot.close();
  expect([total, isPaid]).toEqual([10, true]);

  const file = join(folder, 'partition.backup');
  await expect(node.backupGroup('partition/1', file)).rejects.toThrow(/break transactions/u);
  await expect(node.restoreGroup('copy', file, { machine: 'records/account' })).rejects.toMatchObject({ code: 'E_USAGE' });
});
