import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileStorage, nodeDisk } from '@quorate/storage-file';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { protocolNames, transportNames } from '../../src/bootstrap/load-parts.ts';
import { clusterIdOf, genesisOf, rememberGenesis, resolveIdentity, withOpenStorage } from '@quorate/member/internal';
import { nodeHost } from '@quorate/host/node';
import { resolveStart } from '../../src/flags/resolve-start.ts';
import { memberFlagTable } from '../../src/flags/member-flag-table.ts';
import { parseFlags } from '../../src/cli/parse-flags.ts';
import type { ResolvedFlags } from '../../src/flags/resolve-flags.ts';
import { registerService } from '../fixtures/register-service.ts';

const table = memberFlagTable(registerService.defaults, { protocols: protocolNames, transports: transportNames });
let directory = '';
let made = 0;

beforeAll(() => (directory = mkdtempSync(join(tmpdir(), 'quorate-start-'))));
afterAll(() => rmSync(directory, { recursive: true, force: true }));

const storageAt = (path: string) => fileStorage({ directory: path, disk: nodeDisk(), host: nodeHost() });

function start(argv: readonly string[], { env = {} }: { env?: Record<string, string> } = {}): ResolvedFlags {
  return resolveStart(parseFlags(table, { argv, env }), { table, extra: [], clientSchemes: ['http'] });
}

/**
 * Creates the directory of a member that was started with these flags. If `remembers` is false, it lacks the genesis, as in older
 * versions.
 */
async function directoryOf(argv: readonly string[], remembers = true): Promise<string> {
  const dataDir = mkdtempSync(join(directory, `d${++made}-`));
  const { flags, problems } = start(argv);
  expect(problems).toEqual([]);
  const { initialClusterToken: token, initialCluster: cluster } = flags;
  const genesis = genesisOf(token, cluster);
  const identity = {
    clusterId: clusterIdOf(token, cluster),
    name: flags.name,
    member: genesis.members.find(({ name }) => name === flags.name)?.id ?? 0,
    protocol: 'raft',
    formatVersion: 1,
    newDiskId: 'disk',
  };
  const storage = storageAt(dataDir);
  await withOpenStorage(storage, identity, async () => (remembers ? rememberGenesis(storage, genesis) : undefined));
  return dataDir;
}

async function identityOf(argv: readonly string[]) {
  const { flags, problems } = start(argv);
  expect(problems).toEqual([]);
  const { name, initialAdvertisePeerUrls: peerUrls, initialClusterToken: token, initialCluster: cluster } = flags;
  const identity = await resolveIdentity({
    name,
    peerUrls,
    token,
    cluster,
    storage: storageAt(flags.dataDir),
    host: nodeHost(),
    report: () => undefined,
  });
  if ('failure' in identity) throw new Error(identity.text);
  return identity;
}

const at = (port: number): string => `--listen-peer-urls=tcp://127.0.0.1:${port}`;
const three = '--initial-cluster=n1=tcp://127.0.0.1:1001,n2=tcp://127.0.0.1:1002,n3=tcp://127.0.0.1:1003';

test('a member keeps its ids and its genesis with another name, port, token or cluster', async () => {
  const first = ['--name=n2', at(1002), three];
  const dataDir = `--data-dir=${await directoryOf(first)}`;
  const { self, clusterId, genesis } = await identityOf(first);
  for (const argv of [
    ['--name=n2', at(1002)],
    ['--name=n2', at(1009), three],
    ['--name=n9', at(1002), three],
    [...first, '--initial-cluster-token=x'],
  ])
    expect(await identityOf([dataDir, ...argv])).toMatchObject({ self, clusterId, genesis });
  const { addresses } = await identityOf([dataDir, '--name=n2', at(1002), three.replace('1003', '1009')]);
  expect([...addresses]).toEqual([
    ['n1', []],
    ['n2', []],
    ['n3', ['tcp://127.0.0.1:1009']],
  ]);
});

test('without an intact genesis file, a member does not take its voters from changed flags', async () => {
  const first = ['--name=n2', at(1002), three];
  const dataDir = await directoryOf(first);
  const file = join(dataDir, 'genesis.json');
  for (const text of ['', '{', readFileSync(file, 'utf8').replace('1001', '1007')]) {
    writeFileSync(file, text);
    expect((await identityOf([`--data-dir=${dataDir}`, ...first])).genesis).toEqual((await identityOf(first)).genesis);
    expect((await identityOf([`--data-dir=${dataDir}`, '--name=n2', at(1009)])).genesis.voters).toEqual([]);
  }
});

test('data that was made with quotes as part of a value is found again', async () => {
  const literal = await directoryOf(['--name=n1', at(1001), '--initial-cluster-token="mine"'], false);
  const later = start(['--name=n1', at(1001), `--data-dir=${literal}`], { env: { QUORATE_INITIAL_CLUSTER_TOKEN: '"mine"' } });
  expect(later.flags.initialClusterToken).toBe('"mine"');
  const fresh = start(['--name=n1', at(1001), `--data-dir=${join(directory, 'new')}`], {
    env: { QUORATE_INITIAL_CLUSTER_TOKEN: '"mine"' },
  });
  expect(fresh.flags.initialClusterToken).toBe('mine');
});

test('a comment in a variable stops a first start, and only warns if a directory was made with it', async () => {
  const token = 'abc # the token';
  const env = { QUORATE_INITIAL_CLUSTER_TOKEN: token };
  expect(start(['--data-dir', join(directory, 'new')], { env }).problems).toMatchObject([{ code: 'E_FLAG_VALUE' }]);
  expect(start(['--data-dir', await directoryOf(['--initial-cluster-token', token])], { env })).toMatchObject({
    flags: { initialClusterToken: token },
    problems: [],
    warnings: ['QUORATE_INITIAL_CLUSTER_TOKEN contains a comment (#)'],
  });
});
