import { describe, expect, test } from 'vitest';
import { protocols } from '../support/cluster.ts';
import { DiskCluster } from './disk-cluster.ts';
import type { DiskClusterOptions } from './disk-cluster.ts';

async function started(
  kind: DiskClusterOptions['kind'],
  core: DiskClusterOptions['core'],
  options: object,
): Promise<DiskCluster> {
  const cluster = new DiskCluster({ kind, core, options: () => options });
  await cluster.run(cluster.start());
  await cluster.run(cluster.write(1, 'early'));
  await cluster.run(cluster.write(1));
  await cluster.advance(500);
  return cluster;
}

async function expectCleanRestart(cluster: DiskCluster): Promise<void> {
  const found = cluster.logged(2, 'damage');
  await cluster.run(cluster.open(cluster.reboot(2)));
  await cluster.run(cluster.becomeWhole(2));
  await cluster.advance(1500);
  expect([cluster.failures, cluster.wrongAnswers, cluster.logged(2, 'damage')]).toEqual([[], [], found]);
}

describe.each(protocols)('under %s', (_name, core) => {
  test.each(['member', 'node'] as const)('an idle %s repairs an entry, the new snapshot and its small files', async (kind) => {
    const cluster = await started(kind, core, { scrubIntervalMs: 500 });
    const damages = [
      ['.seg', 'early a'],
      ['.snapshot', 'early a'],
      ['identity', 'n2'],
      ['lives', 'since'],
      ['genesis.json', 'n2'],
    ] as const;
    for (const [i, [ending, text]] of damages.entries()) {
      await cluster.run(cluster.flipText(2, ending, text));
      await cluster.until(() => cluster.logged(2, 'repaired the damage').length > i, 10_000);
      expect(cluster.logged(2, 'found damage')[i]).toContain(ending);
    }
    const metrics = cluster.program(2).node?.metrics();
    if (kind === 'node') expect(metrics).toMatch(/damage_found_total 5\n[^]*damage_repaired_total 5\n/u);
    await expectCleanRestart(cluster);
  });

  test('a node starts with a damaged entry, and gets that one replica again although no spare node exists', async () => {
    const cluster = await started('node', core, { scrubIntervalMs: 0 });
    await cluster.run(cluster.flipText(cluster.reboot(2), '.seg', 'early b'));
    await cluster.run(cluster.open(2));
    await cluster.run(cluster.becomeWhole(2));
    const failed = cluster.events.flatMap((event) =>
      event.type === 'log' && event.text.includes('has failed') ? [event.group] : [],
    );
    expect(failed).toEqual(['b']);
    await expectCleanRestart(cluster);
  });
});

const [[, raft]] = protocols as [(typeof protocols)[number]];

test('passes of the scrub leave quiescent groups asleep', async () => {
  const cluster = await started('node', raft, { scrubIntervalMs: 500 });
  const metric = (name: string): number =>
    Number(new RegExp(`^quorate_node_${name} (\\d+)`, 'mu').exec(cluster.program(2).node?.metrics() ?? '')?.[1]);
  await cluster.advance(15_000);
  const passes = metric('scrub_passes_total');
  const [sent, syncs] = ['sent_bytes_total', 'journal_syncs_total'].map(metric);
  await cluster.until(() => metric('scrub_passes_total') >= passes + 2);
  expect(['quiescent_replicas', 'sent_bytes_total', 'journal_syncs_total'].map(metric)).toEqual([3, sent, syncs]);
});

test('a member that cannot write a snapshot stops with the damage, but not while it has the only copy', async () => {
  const cluster = await started('member', raft, { scrubIntervalMs: 500 });
  cluster.refusesSnapshots = true;
  for (const id of [1, 3]) cluster.reboot(id);
  await cluster.advance(3000);
  await cluster.run(cluster.flipText(2, '.seg', 'early'));
  await cluster.until(() => cluster.logged(2, 'was abandoned').length > 4);
  expect(cluster.failures).toEqual([]);
  await cluster.run(cluster.open(1));
  await cluster.until(() => cluster.failures.length > 0);
  expect(cluster.failures).toMatchObject([{ id: 2, code: 'E_JOURNAL_CORRUPT', exit: 65 }]);
});
