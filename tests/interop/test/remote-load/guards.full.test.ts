import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePorts } from '@quorate/processes';
import { defineState, openMember } from '@quorate/server';
import { expect, onTestFinished, test } from 'vitest';
import { scratch } from '../deploy/deploy-files.ts';
import { load, store } from './clusters.ts';

test('a load ends before it fills the store, however often it is run', async () => {
  const { cluster, connection, keys } = await store('--quota-backend-bytes=8000000');
  for (const valueBytes of [10_000, 100_000]) {
    const { output } = await load(cluster.endpoints, '--seconds=100', `--value-bytes=${valueBytes}`).ended;
    expect(output).toContain('The load ended early');
    expect(output).not.toContain('failure');
  }
  expect(await Promise.all([load(cluster.endpoints, '--workload=read').ended, load(cluster.nativeEndpoints).ended])).toEqual([
    { code: 64, output: expect.stringMatching(/^E_FLAG_RANGE: the initial keys take/u) as string },
    { code: 64, output: expect.stringMatching(/^E_FLAG_MISSING: .* --max-write-mib/u) as string },
  ]);
  expect(await keys()).toBe(0);
  await expect(connection.put('mine', 'x'.repeat(1_000_000), 5000)).resolves.toBeGreaterThan(0);
});

test('an interrupted load deletes its keys', async () => {
  const { cluster, keys } = await store();
  const { child, ended } = load(cluster.endpoints, '--seconds=100', '--rate=200');
  await expect.poll(keys, { timeout: 30_000 }).toBeGreaterThan(5);
  child.kill('SIGTERM');
  expect(await ended).toEqual({ code: 130, output: expect.stringContaining('The load was interrupted.') as string });
  expect(await keys()).toBe(0);
});

test("an embedded member gets the commands of a config, and none of the store's", async () => {
  const [peer, clientUrl = ''] = (await freePorts(2)).map((port) => `tcp://127.0.0.1:${port}`);
  const config = join(scratch(), 'bench.mjs');
  const state = { name: 'counter', initial: { total: 0 }, apply: (now: { total: number }, add: number) => (now.total += add) };
  writeFileSync(
    config,
    `export default { workloads: { add: { state: { name: 'counter', initial: {}, apply() {} }, command: () => 1 } } };`,
  );
  const member = await openMember({ name: 'n1', members: { n1: peer ?? '' }, clientUrl, directory: scratch(), state });
  onTestFinished(() => member.close());
  const [own, unnamed, ofStore] = await Promise.all(
    [['--workload=add', `--config=${config}`], [`--config=${config}`], ['--max-write-mib=1']].map(
      (flags) => load([clientUrl], '--seconds=1', '--rate=100', '--json=-', ...flags).ended,
    ),
  );
  expect([own?.code, unnamed?.code, ofStore?.code]).toEqual([0, 64, 69]);
  expect(unnamed?.output).toContain('Set --workload to add');
  const succeeded = Number(/"totals":\{"seconds":1,"succeeded":(\d+),"failed":0/u.exec(own?.output ?? '')?.[1]);
  expect(await member.read(({ total }) => total)).toBeGreaterThan(succeeded);
});

test('an embedded member runs the queries of a config, and the report counts the refusals by type', async () => {
  const [peer = '', clientUrl = ''] = (await freePorts(2)).map((port) => `tcp://127.0.0.1:${port}`);
  const config = join(scratch(), 'bench.mjs');
  writeFileSync(
    config,
    `const state = { name: 'shop', initial: {}, apply() {}, queries: { items() {} } };
    export default { workloads: { shop: { state, command: () => ({ type: 'sell' }), read: () => ({ type: 'items' }) } } };`,
  );
  let [sales, queries] = [0, 0];
  const sell = (): void => {
    if (++sales > 1) throw new Error('sold out');
  };
  const state = defineState({ name: 'shop', initial: {}, mutations: { sell }, queries: { items: () => ++queries } });
  const member = await openMember({ name: 'n1', members: { n1: peer }, clientUrl, directory: scratch(), state });
  onTestFinished(() => member.close());
  const { code, output } = await load([clientUrl], '--seconds=1', '--rate=100', '--workload=shop', `--config=${config}`).ended;
  expect(code).toBe(0);
  expect(output).toMatch(/^Calls +sell: .* (?:100|9\d)\s% refused\n +read items: .* 0\s% refused$/mu);
  expect(queries).toBeGreaterThan(0);
});
