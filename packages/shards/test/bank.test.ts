import { expect, test } from 'vitest';
import { all, isSettled, keyAt, protocols, startBank } from './support/cluster.ts';

test.each(protocols)(
  '%s: transfers through all nodes keep the sum while the space splits, and no call fails',
  async (_name, core) => {
    const { cluster, accounts, at } = await startBank(4, { core });
    const spaces = [await at('n1'), await at('n2'), await at('n3')];
    const sums = new Set<number>();
    const keys = Array.from({ length: 16 }, (_, i) => keyAt(i));
    const transfer = async (caller: number) => {
      const [node, space] = [cluster.node(`n${(caller % 3) + 1}`), spaces[caller % 3]];
      for (let i = 0; i < 12; i++) {
        await node.transact([space.step(keyAt((caller + i) % 4), -1), space.step(keyAt(4 + ((caller * 5 + i) % 12)), 1)]);
        const found = await node.readTogether(keys.map((key) => space.key(key)));
        sums.add(found.reduce((sum: number, { record = 0 }) => sum + record, 0));
      }
    };
    await cluster.run(Promise.all([0, 1, 2, 3].map(transfer)));
    expect([...sums]).toEqual([400]);
    await cluster.until(() => isSettled(cluster));
    expect((await cluster.run(accounts.partitions())).length).toBeGreaterThanOrEqual(4);
    const entries = await cluster.run(all(accounts.scan()));
    expect(entries.map(({ key, record }) => [key, record])).toEqual(keys.map((key, i) => [key, i < 4 ? 88 : 4]));
  },
);
