import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test, vi } from 'vitest';
import { clients, readPlan, services } from '../plan.mjs';
import { countResults, resultPage, withTable } from '../results.mjs';
import { runClient, testEnvironment, testFiles } from '../run-client.mjs';

const planned = (line: string) =>
  readPlan(line.split(' ')).runs.map(({ client, protocols }) => `${client.name} ${protocols.join(',')}`);

function reportOf(states: Readonly<Record<string, string>>, success = true): object {
  const assertionResults = Object.entries(states).map(([protocol, status]) => ({ ancestorTitles: [protocol], status }));
  return { success, testResults: [{ assertionResults }] };
}

test('flags choose clients and protocols, and never nothing', () => {
  expect(planned('--quick --clients etcdctl,go,patroni')).toEqual(['etcdctl raft,multi-paxos,zab', 'go raft']);
  expect(() => planned('--quick --clients patroni --protocols zab')).toThrow('nothing to run');
  expect(planned('--without-quick --clients etcdctl,go,patroni')).toEqual(['go multi-paxos,zab', 'patroni raft,multi-paxos,zab']);
  expect(planned('--clients patroni --protocols zab')).toEqual(['patroni zab']);
  expect(() => planned('--protocols paxos')).toThrow('no protocol called "paxos"');
  expect(() => planned('--update-table --quick')).toThrow('needs all results');
  expect(planned('--update-table')).toContain('kubernetes raft,multi-paxos,zab');
});

test('--service chooses the clients and the table of one service', () => {
  expect(planned('--service kv')).toContain('go raft,multi-paxos,zab');
  expect(() => planned('--service lock --clients go')).toThrow('no client of lock called "go"');
  expect(planned('--engine rocksdb --quick')).toEqual(['aws-sdk-rocksdb multi-paxos']);
  expect(planned('--engine memory').join()).not.toContain('rocksdb');
  expect(() => planned('--service queue')).toThrow('no service called "queue"');
  expect(readPlan(['--service', 'kv', '--update-table']).tables).toEqual(['kv']);
  expect(readPlan(['--update-table']).tables).toEqual(['kv', 'lock', 'health', 'table']);
  expect(readPlan(['--service', 'kv']).tables).toEqual([]);
  expect(() => planned('--service kv --update-table --protocols zab')).toThrow('needs all results');
});

test('--http2-server reaches the members of the store, and no others', () => {
  const servers = (line: string) =>
    readPlan(line.split(' ')).runs.map((run) => (testEnvironment(run, {}) as NodeJS.ProcessEnv)['QUORATE_HTTP2_SERVER']);
  expect(servers('--clients go,kazoo,oracle --http2-server node')).toEqual(['node', undefined, 'node']);
  expect(servers('--clients go')).toEqual([undefined]);
  expect(() => servers('--http2-server nginx')).toThrow('no HTTP/2 server called "nginx"');
});

test("a user's AWS credentials and endpoints do not reach the clients", ({ onTestFinished }) => {
  onTestFinished(() => void vi.unstubAllEnvs());
  const names = ['AWS_PROFILE', 'AWS_ENDPOINT_URL', 'AWS_SESSION_TOKEN', 'BOTO_CONFIG', 'PYNAMODB_CONFIG'];
  for (const name of names) vi.stubEnv(name, 'of the user');
  const inherited = readPlan(['--service=table']).runs.flatMap((run) => Object.keys(testEnvironment(run, {}) as object));
  expect(inherited).toContain('INTEROP_PLAN');
  expect(inherited.filter((name) => names.includes(name))).toEqual([]);
});

test('each file of tests is run by exactly one client, and those of the table service once more on RocksDB', () => {
  const files = readdirSync(new URL('../../../tests/interop/test/clients', import.meta.url), {
    recursive: true,
    encoding: 'utf8',
  })
    .filter((file) => file.endsWith('.interop.ts'))
    .map((file) => `test/clients/${file.replaceAll('\\', '/')}`);
  const filters = clients
    .filter((client) => client.tests === undefined && client.engine === undefined)
    .flatMap((client) => testFiles(client));
  expect(filters.flatMap((filter) => files.filter((file) => file.includes(filter))).toSorted()).toEqual(files.toSorted());
  const onRocksdb = clients.filter(({ engine }) => engine === 'rocksdb').flatMap((client) => testFiles(client));
  expect(onRocksdb.toSorted()).toEqual(files.filter((file) => file.includes('/dynamodb/')).toSorted());
});

test.each([
  ['passed tests', reportOf({ raft: 'passed', zab: 'passed' }), 2, 0],
  ['a skipped test', reportOf({ raft: 'passed', zab: 'skipped' }), 1, 1],
  ['a protocol without tests', reportOf({ raft: 'passed' }), 1, 1],
  ['an error outside the tests', reportOf({ raft: 'passed', zab: 'passed' }, false), 2, 1],
])('counts %s', (_, report, passed, failed) => {
  expect(countResults(report, ['raft', 'zab'])).toMatchObject({ passed, failed });
});

test('collects the figures that tests have noted, with their protocol', () => {
  const assertionResults = [{ figure: 'it took 1.0 s' }, {}].map((meta) => ({ ancestorTitles: ['zab'], status: 'passed', meta }));
  expect(countResults({ success: true, testResults: [{ assertionResults }] }, ['zab']).figures).toEqual(['zab: it took 1.0 s']);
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
  const good = { title: 'two', version: '4', cells: [cells[0], cells[0], cells[0]] };
  const page = '| Client of etcd | old |\n\n| Client of ZooKeeper | old |\n| - | - |\n\n| Other |';
  expect(withTable(page, 'lock', [{ title: 'one', version: '1.2.3', cells }, good]).split('\n')).toEqual([
    '| Client of etcd | old |',
    '',
    '| Client of ZooKeeper | Version | Tests passed on each protocol               |',
    '| ------------------- | ------- | ------------------------------------------- |',
    '| one                 | 1.2.3   | raft 2 of 2, multi-paxos 1 of 2, zab 0 of 2 |',
    '| two                 | 4       | all 2                                       |',
    '',
    '| Other |',
  ]);
});

test.each(services)('the manual has a table for %s', (service) => {
  const page = readFileSync(new URL(`../../../${resultPage(service)}`, import.meta.url), 'utf8');
  const cells = [1, 2, 3].map((passed) => ({ passed, failed: 0 }));
  expect(withTable(page, service, [{ title: 'a new row', cells }])).toContain('| a new row');
});
