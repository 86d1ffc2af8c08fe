import { execFile, execSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { connectZooKeeper } from '@quorate/lock';
import type { ZooKeeperLink } from '@quorate/lock';
import { createFlags, errorCodes, permissions } from '@quorate/lock/zookeeper';
import type { Operation } from '@quorate/lock/zookeeper';
import { freePorts, startMember, startZooKeeper } from '@quorate/processes';
import type { ClusterPlan, Ensemble, MemberPlan } from '@quorate/processes';
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { storyProtocols } from '../../support/story-protocols.ts';

const jars = process.env['QUORATE_TEST_ZOOKEEPER'] ?? '';
const program = fileURLToPath(new URL('../../../apps/lock/bin/quorate-lock.mjs', import.meta.url));
const bytes = (text: string) => new TextEncoder().encode(text);
const readable = { permissions: permissions.read, scheme: 'world', id: 'anyone' };
const owned = { permissions: permissions.all, scheme: 'digest', id: 'u:Jq7wMyA/w2Vd5WIDAKdu4OIIFEQ=' };
const usagePath = '/zookeeper/quota/limited/zookeeper_stats';

let folder = '';
let superDigest = '';
let source: Ensemble;

describe('migration from ZooKeeper', { timeout: 240_000 }, () => {
  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'quorate-migration-'));
    writeFileSync(join(folder, 'password'), 'secret\n');
    superDigest = `root:${execSync('printf %s root:secret | openssl sha1 -binary | base64').toString().trim()}`;
    const javaFlags = [
      ...'-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xshare:auto -Dzookeeper.extendedTypesEnabled=true'.split(' '),
      `-Dzookeeper.DigestAuthenticationProvider.superDigest=${superDigest}`,
    ];
    source = await startZooKeeper({ jars, size: 3, javaFlags });
    const link = await superSession(source.ports[0]);
    await populate(link);
    await link.close();
  }, 240_000);
  afterAll(async () => {
    await source.close();
    rmSync(folder, { recursive: true, force: true });
  });

  test('names the znodes that only the superuser can copy', async () => {
    await expect(run('migrate', join(folder, 'denied'), '--now', `--endpoints=${source.connectString}`)).rejects.toMatchObject({
      code: 78,
      stderr: expect.stringMatching(/^E_SOURCE_DENIED: .* of \/masked, \/secret, \/true-x\..*superDigest=USER:HASH/u),
    });
  });

  test('makes a point-in-time copy of a tree while a writer continues', async () => {
    const writer = await startWriter(source.ports[0]);
    const plan = await newPlan('raft', 1);
    const [member] = plan.members;
    const flags = ['--now', `--endpoints=${source.connectString}/work`, ...asSuperuser(), '--', ...restoreFlags(plan, member)];
    await run('migrate', join(folder, 'moment'), ...flags);
    await writer.stop();
    await serve(plan);
    const tree = await readTree(await testSession(member?.zooKeeperPort));
    const count = tree.get('/work/a')?.stat?.version ?? 0;
    expect(count).toBeGreaterThanOrEqual(20);
    expect(tree.get('/work/b')?.stat?.version).toBe(count);
    expect(tree.get('/work/queue')?.stat?.cversion).toBe(2 * count - 3);
    expect(tree.get('/work/queue')?.names.map(Number)).toEqual([count - 3, count - 2, count - 1]);
    expect(tree.get('/')?.names).toEqual(['work', 'zookeeper']);
  });

  test.each(storyProtocols('zab'))("%s: three members continue from ZooKeeper's last state", async (protocol) => {
    const plan = await newPlan(protocol, 3);
    const leader = await source.leaderPlace();
    const old = await testSession(source.ports[leader]);
    await must(old, { op: 'create', path: '/limited/e-', data: bytes('gone'), flags: createFlags.ephemeralSequential });
    await migrateUnderWrites(plan, leader);
    const expected = await readTree(old);
    for (const member of plan.members.slice(1)) await run('restore', join(folder, protocol), ...restoreFlags(plan, member));
    await serve(plan);

    const { lastZxid } = old.conversation;
    for (const { zooKeeperPort: port = 0 } of plan.members) {
      const resumed = await connectZooKeeper({ port, lastZxid, session: old.welcome });
      expect(resumed.welcome.timeoutMs).toBe(0);
      const link = await testSession(port, lastZxid);
      expectSameTree(await readTree(link), expected, lastZxid);
    }
    const link = await testSession(plan.members[0]?.zooKeeperPort, lastZxid);
    for (const path of ['/work/queue/', '/limited/']) {
      const next = { op: 'create2', path, flags: createFlags.ephemeralSequential } as const;
      const [ours, theirs] = [await must(link, next), await must(old, next)];
      expect(ours.path).toBe(theirs.path);
      expect(ours.stat?.czxid).toBeGreaterThan(theirs.zxid);
    }
    expect((await link.call({ op: 'create', path: '/limited/too-many' })).error).toBe(errorCodes.quotaExceeded);
    await expectOwnerOnly(plan.members[0]?.zooKeeperPort);
  });
});

async function must(link: ZooKeeperLink, operation: Operation) {
  const result = await link.call(operation);
  if (result.error !== errorCodes.ok) throw new Error(`error ${result.error} for ${JSON.stringify(operation).slice(0, 200)}`);
  return result;
}

async function superSession(port = 0, lastZxid = 0): Promise<ZooKeeperLink> {
  const link = await connectZooKeeper({ port, lastZxid });
  await must(link, { op: 'auth', scheme: 'digest', credentials: bytes('root:secret') });
  return link;
}

async function testSession(port?: number, lastZxid?: number): Promise<ZooKeeperLink> {
  const link = await superSession(port, lastZxid);
  onTestFinished(() => link.close());
  return link;
}

async function populate(link: ZooKeeperLink): Promise<void> {
  const create = (path: string, more = {}) => must(link, { op: 'create', path, ...more });
  const plain = ['/null', '/work', '/work/a', '/work/b', '/work/queue', '/wide', '/limited', '/zookeeper/quota/limited'];
  for (const path of plain) await create(path);
  await Promise.all(Array.from({ length: 300 }, (_, n) => create(`/wide/ü${n}`, { data: bytes('x'.repeat(n)) })));
  await create('/large', { data: Uint8Array.from({ length: 1_000_000 }, (_, n) => n % 251) });
  await create('/secret', { data: bytes('mine'), acl: [owned, { permissions: 3, scheme: 'ip', id: '10.0.0.0/8' }] });
  await create('/secret/below');
  await create('/masked', { acl: [owned, readable] });
  await create('/true-x', { acl: [{ ...owned, id: 'u:x' }, readable] });
  await create('/zookeeper/quota/limited/zookeeper_limits', { data: bytes('count=-1,bytes=-1=;countHardLimit=2') });
  await create(usagePath, { data: bytes('count=0,bytes=0') });
  await must(link, { op: 'createContainer', path: '/container' });
  await create('/container/child');
  await must(link, { op: 'createTtl', path: '/ttl', ttlMs: 86_400_000 });
}

/** Writes until it is stopped. Each write changes two znodes, and a queue that keeps three items. */
async function startWriter(port?: number) {
  const link = await testSession(port);
  await must(link, { op: 'sync', path: '/' });
  let count = (await must(link, { op: 'exists', path: '/work/a' })).stat?.version ?? 0;
  const write = async (): Promise<void> => {
    const changes = ['/work/a', '/work/b'].map((path) => ({ op: 'setData', path, data: bytes(String(count)) }) as const);
    const item = { op: 'create', path: '/work/queue/', flags: createFlags.sequential } as const;
    const taken = count < 3 ? [] : [{ op: 'delete', path: `/work/queue/${await oldestItem(link)}` } as const];
    const { results = [] } = await must(link, { op: 'multi', operations: [...changes, item, ...taken] });
    expect(results.filter(({ error }) => error !== errorCodes.ok)).toEqual([]);
    count += 1;
  };
  for (let first = 0; first < 20; first++) await write();
  const state = { isStopped: false };
  const running = (async () => {
    while (!state.isStopped) await write();
  })();
  const stop = (): Promise<void> => {
    state.isStopped = true;
    return running;
  };
  onTestFinished(stop);
  return { link, stop };
}

async function oldestItem(link: ZooKeeperLink): Promise<string | undefined> {
  return (await must(link, { op: 'getChildren', path: '/work/queue' })).names?.toSorted()[0];
}

/** Migrates from a ZooKeeper follower, which is killed once. The last change before the cut-over fires no watch event. */
async function migrateUnderWrites(plan: ClusterPlan, leader: number): Promise<void> {
  const writer = await startWriter(source.ports[leader]);
  const positions = [1, 2].map((step) => (leader + step) % 3);
  const endpoints = `--endpoints=${positions.map((position) => `127.0.0.1:${source.ports[position]}`).join(',')}`;
  const words = [join(folder, plan.protocol), endpoints, '--quiet-time=200', '--drop-ephemerals', ...asSuperuser()];
  const child = spawn(process.execPath, [program, 'migrate', ...words, '--', ...restoreFlags(plan, plan.members[0])]);
  onTestFinished(() => void child.kill('SIGKILL'));
  const ended = once(child, 'close');
  let printed = '';
  for (const output of [child.stdout, child.stderr]) output.on('data', (text) => (printed += String(text)));
  const until = (text: RegExp) => vi.waitFor(() => expect(printed).toMatch(text), 90_000);
  await until(/Following/u);
  if (plan.protocol === 'zab') {
    await source.kill(positions[0] ?? 0);
    await until(/Starting over\.\nFollowing/u);
  }
  await writer.stop();
  await must(writer.link, { op: 'setAcl', path: '/wide/ü7', acl: [readable, { ...owned, id: `${plan.protocol}:hash` }] });
  child.stdin.write('\n');
  expect(await ended, printed).toEqual([0, null]);
}

function asSuperuser(): string[] {
  return ['--user=root', `--password-file=${join(folder, 'password')}`];
}

function run(...words: string[]) {
  return promisify(execFile)(process.execPath, [program, ...words]);
}

async function newPlan(protocol: string, size: number): Promise<ClusterPlan> {
  const ports = await freePorts(3 * size);
  const members = Array.from({ length: size }, (_, position) => {
    const [clientPort = 0, peerPort = 0, zooKeeperPort] = ports.slice(3 * position);
    const directory = join(folder, `${protocol}-${position + 1}-of-${size}`);
    return { name: `n${position + 1}`, clientPort, peerPort, zooKeeperPort, nativePort: undefined, directory };
  });
  return { program, members, protocol, transport: 'tcp', storage: 'file', extraFlags: [`--super-digest=${superDigest}`] };
}

function restoreFlags({ members, protocol }: ClusterPlan, member: MemberPlan | undefined): string[] {
  return [
    `--name=${member?.name}`,
    `--data-dir=${member?.directory}`,
    `--protocol=${protocol}`,
    `--listen-peer-urls=tcp://127.0.0.1:${member?.peerPort}`,
    `--initial-cluster=${members.map(({ name, peerPort }) => `${name}=tcp://127.0.0.1:${peerPort}`).join(',')}`,
  ];
}

async function serve(plan: ClusterPlan): Promise<void> {
  const members = plan.members.map((member) => startMember(plan, member));
  onTestFinished(async () => {
    for (const member of members) member.kill('SIGKILL');
    await Promise.all(members.map(({ ended }) => ended));
  });
  await Promise.all(members.map((member) => member.untilHealthy(90_000)));
}

type Tree = Awaited<ReturnType<typeof readTree>>;

async function readNode(link: ZooKeeperLink, path: string) {
  const [{ data, stat }, { acl }, { names = [] }] = await Promise.all([
    must(link, { op: 'getData', path }),
    must(link, { op: 'getAcl', path }),
    must(link, { op: 'getChildren', path }),
  ]);
  return { data: data && Buffer.from(data).toString('latin1'), stat, acl, names: names.toSorted() };
}

async function readTree(link: ZooKeeperLink) {
  const tree = new Map<string, Awaited<ReturnType<typeof readNode>>>();
  const visit = async (path: string): Promise<void> => {
    const node = await readNode(link, path);
    tree.set(path, node);
    await Promise.all(node.names.map((name) => visit(path === '/' ? `/${name}` : `${path}/${name}`)));
  };
  await must(link, { op: 'sync', path: '/' });
  await visit('/');
  return tree;
}

/** Expects equal trees, except for the list of members, and one ephemeral znode with the fields that its deletion changes. */
function expectSameTree(ours: Tree, theirs: Tree, lastZxid: number): void {
  const expected = new Map<string, unknown>(theirs);
  const { stat, names = [], ...limited } = theirs.get('/limited') ?? {};
  expect(names).toHaveLength(1);
  expected.delete(`/limited/${names[0]}`);
  const pzxid = expect.toSatisfy((zxid: number) => zxid > lastZxid);
  expected.set('/limited', {
    ...limited,
    names: [],
    stat: { ...stat, numChildren: 0, cversion: (stat?.cversion ?? 0) + 1, pzxid },
  });
  expect(theirs.get(usagePath)?.data).toBe('count=2,bytes=4');
  expected.set(usagePath, { ...theirs.get(usagePath), data: 'count=1,bytes=0' });
  const config = {
    acl: theirs.get('/zookeeper/config')?.acl,
    data: expect.not.stringContaining(theirs.get('/zookeeper/config')?.data?.split('\n')[0] ?? ''),
  };
  expected.set('/zookeeper/config', expect.objectContaining(config));
  expect([...ours.keys()].toSorted()).toEqual([...expected.keys()].toSorted());
  for (const [path, node] of ours) expect(node, path).toEqual(expected.get(path));
}

async function expectOwnerOnly(port = 0): Promise<void> {
  const link = await connectZooKeeper({ port });
  onTestFinished(() => link.close());
  expect((await link.call({ op: 'getData', path: '/secret' })).error).toBe(errorCodes.noAuth);
  await must(link, { op: 'auth', scheme: 'digest', credentials: bytes('u:p') });
  expect((await must(link, { op: 'getData', path: '/secret' })).data).toEqual(bytes('mine'));
}
