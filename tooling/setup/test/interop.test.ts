import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { expect, test, vi } from 'vitest';
import { readPlan } from '../interop/plan.mjs';
import { countResults, withTable } from '../interop/results.mjs';
import { runClient } from '../interop/run-client.mjs';

const planned = (line: string) =>
  readPlan(line.split(' ')).runs.map(({ client, protocols }) => `${client.name} ${protocols.join(',')}`);

function reportOf(states: Readonly<Record<string, string>>, success = true): object {
  const assertionResults = Object.entries(states).map(([protocol, status]) => ({ ancestorTitles: [protocol], status }));
  return { success, testResults: [{ assertionResults }] };
}

test('flags choose clients and protocols, and never nothing', () => {
  expect(planned('--quick --clients etcdctl,go,patroni')).toEqual(['etcdctl raft,multi-paxos,zab', 'go raft']);
  expect(() => planned('--quick --clients patroni --protocols zab')).toThrow('nothing to run');
  expect(planned('--clients patroni --protocols zab')).toEqual(['patroni zab']);
  expect(() => planned('--protocols paxos')).toThrow('no protocol called "paxos"');
  expect(() => planned('--update-table --quick')).toThrow('needs all results');
  expect(planned('--update-table')).toContain('kubernetes raft,multi-paxos,zab');
});

test.each([
  ['passed tests', reportOf({ raft: 'passed', zab: 'passed' }), 2, 0],
  ['a skipped test', reportOf({ raft: 'passed', zab: 'skipped' }), 1, 1],
  ['a protocol without tests', reportOf({ raft: 'passed' }), 1, 1],
  ['an error outside the tests', reportOf({ raft: 'passed', zab: 'passed' }, false), 2, 1],
])('counts %s', (_, report, passed, failed) => {
  expect(countResults(report, ['raft', 'zab'])).toMatchObject({ passed, failed });
});

test('a client that is not installed fails on each protocol', async ({ onTestFinished }) => {
  const write = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  onTestFinished(() => write.mockRestore());
  const results = await Promise.all(readPlan(['--clients=go']).runs.map((run) => runClient(run, undefined)));
  expect(results).toMatchObject([{ passed: 0, failed: 3 }]);
});

test('a variable names a program of your own, which must exist', () => {
  const args = [fileURLToPath(new URL('../test-interop.mjs', import.meta.url)), '--install-only', '--clients=kubernetes'];
  const install = (path: string) =>
    spawnSync(process.execPath, args, { env: { PATH: '', QUORATE_TEST_KUBE_APISERVER: path } }).status;
  expect([install('absent'), install(process.execPath)]).toEqual([1, 0]);
});

test('the table shows failures, and leaves the rest of the page alone', () => {
  const cells = [0, 1, 2].map((failed) => ({ passed: 2 - failed, failed }));
  expect(withTable('| Client | old |\n| - | - |\n\n| Other |', [{ title: 'one', version: '1.2.3', cells }]).split('\n')).toEqual([
    '| Client | Version | `raft` | `multi-paxos` | `zab`  |',
    '| ------ | ------- | ------ | ------------- | ------ |',
    '| one    | 1.2.3   | 2 of 2 | 1 of 2        | 0 of 2 |',
    '',
    '| Other |',
  ]);
});
