import { describe, expect, it } from 'vitest';
import { all, keyAt, startBank } from './support/cluster.ts';
import { metric, startTransfers, totalOf } from './support/transfers.ts';

describe('a snapshot', () => {
  it('keeps the records and settings of its moment, reads like a space, and frees its pins', async () => {
    const { cluster, node, accounts, at } = await startBank(10);
    const notes = await cluster.run(node.createSpace('notes', { records: 'scripted', settings: 1 }));
    const scans = [{}, { reverse: true, limit: 7 }, { start: keyAt(2), end: keyAt(8) }, { prefix: keyAt(9) }];
    const readAll = (space) =>
      cluster.run(Promise.all([space.read(keyAt(3)), space.read('absent'), ...scans.map((options) => all(space.scan(options)))]));
    const before = await readAll(accounts);
    const snapshot = await cluster.run(node.snapshot([notes, accounts, notes]));
    expect(metric(node, 'write_pauses_total')).toBe(0);
    await cluster.run(node.transact([accounts.step(keyAt(3), 1), accounts.step('absent', 1), notes.step('a', { record: 1 })]));
    await cluster.run(notes.update({ settings: 2 }));
    expect(await readAll(snapshot.spaces[1])).toEqual(before);
    expect(snapshot.spaces.map(({ name }) => name)).toEqual(['notes', 'accounts', 'notes']);
    expect(snapshot.spaces[0].info().settings).toBe(1);
    expect(await cluster.run(all(snapshot.spaces[0].scan()))).toEqual([]);
    await cluster.until(() => metric(node, 'pinned_bytes') > 0);
    expect(metric(node, 'pinned_bytes')).toBe(288 + 'k003'.length + '100'.length);

    await snapshot[Symbol.asyncDispose ?? Symbol.for('Symbol.asyncDispose')]();
    await expect(cluster.run(snapshot.spaces[1].read('a'))).rejects.toMatchObject({ code: 'E_USAGE' });
    await cluster.until(
      () => metric(node, 'pins') + metric(node, 'pinned_bytes') + metric(node, 'open_space_snapshots') === 0,
      500,
    );

    const misuses = [
      [accounts],
      [['accounts']],
      [[await at('n2')]],
      [[accounts], { idleTimeoutMs: 0 }],
      [[accounts], { idle: 1 }],
    ];
    for (const given of misuses) await expect(node.snapshot(...given)).rejects.toMatchObject({ code: 'E_USAGE' });
    await cluster.run(node.dropSpace('notes'));
    await expect(cluster.run(node.snapshot([accounts, notes]))).rejects.toMatchObject({ code: 'E_NO_SPACE' });
  });

  it('adds up during transfers, which it pauses without failing them', async () => {
    const bank = await startBank(10);
    const { cluster, node, accounts } = bank;
    const stop = await startTransfers(bank, { accounts: 10, callers: 3 });
    const snapshot = await cluster.run(node.snapshot([accounts]));
    await stop();
    expect(await cluster.run(totalOf(snapshot.spaces[0]))).toBe(1000);
    expect(metric(cluster.node('n2'), 'write_pauses_total')).toBe(1);
  });
});
