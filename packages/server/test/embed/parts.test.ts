import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { protobufCodec } from '@quorate/codec-protobuf';
import type { MessageCodec, Transport } from '@quorate/interface';
import * as portable from '@quorate/member';
import { raft } from '@quorate/raft';
import { fileSharedStorage, fileStorage } from '@quorate/storage-file';
import { memoryStorage } from '@quorate/storage-memory';
import { tcpTransport } from '@quorate/transport-tcp';
import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import { ConsensusError, nodeHost, openMember, openNode, restoreBackup } from '../../src/index.ts';
import type { Parts, StateMemberOptions, WithParts } from '../../src/index.ts';
import { freePorts } from '../fixtures/member.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-embedded-parts-'));
afterAll(() => rmSync(folder, { recursive: true }));
let count = 0;
const newPath = (): string => join(folder, String(++count));

const state = { name: 'counter', initial: { total: 0 }, apply: (now: { total: number }, add: number) => (now.total += add) };
type Options = WithParts<StateMemberOptions<{ total: number }, number, number>>;
const call = { timeoutMs: 30_000 };
const freeUrls = async (scheme: string, urls: number): Promise<string[]> =>
  (await freePorts(urls)).map((port) => `${scheme}://127.0.0.1:${port}`);
const alone = async (scheme = 'tcp') => ({ name: 'n1', members: { n1: (await freeUrls(scheme, 1)).join() }, state });

async function open(options: Options) {
  const member = await openMember(options);
  onTestFinished(() => member.close());
  return member;
}

/** A transport that understands only `demo://` URLs. */
function demoTransport(url: string): Transport {
  const asTcp = (one: string): string => one.replace(/^\w+:/u, (scheme) => (scheme === 'demo:' ? 'tcp:' : 'wrong:'));
  const transport = tcpTransport({ listen: [asTcp(url)] });
  const setPeers = transport.setPeers.bind(transport);
  transport.setPeers = (peers) => setPeers(peers.map((peer) => ({ ...peer, urls: peer.urls.map(asTcp) })));
  return transport;
}

const parts: Parts = {
  core: () => Promise.resolve(raft({ electionTimeoutMs: 300, heartbeatMs: 30 })),
  codec: () => protobufCodec('raft') as MessageCodec<unknown>,
  scheme: 'demo',
  transport: ({ url }) => Promise.resolve(demoTransport(url)),
  storage: ({ directory }) => fileStorage({ directory: join(directory, 'own'), segmentBytes: 65_536 }),
  durable: true,
  pure: false,
};

test.each(['raft', 'multi-paxos', 'zab'] as const)(
  '%s is chosen by its name, and memory is empty at each start',
  async (core) => {
    const options = { ...(await alone()), core, transport: 'tcp', storage: 'memory' } as const;
    for (const add of [2, 3]) {
      const member = await open(options);
      expect(await member.execute(add, call)).toBe(add);
      expect(member.status().identity?.protocol).toBe(core);
      await member.close();
    }
  },
);

test('members with a module of parts join and are added at URLs with its scheme, and record them as tcp', async () => {
  const [n1 = '', n2 = '', n3 = ''] = await freeUrls('demo', 3);
  const common = () => ({ ...parts, state, directory: newPath(), selfRepair: { wiped: true } });
  const first = await open({ ...common(), name: 'n1', members: { n1 }, allowJoin: true });
  expect(await first.execute(1, call)).toBe(1);
  const config = await first.addMember({ name: 'n2', peerUrls: [n2], learner: true }, call);
  expect(config.members.flatMap(({ peerUrls }) => peerUrls).toSorted()).toEqual(
    [n1, n2].map((url) => url.replace('demo', 'tcp')).toSorted(),
  );
  const added = await open({ ...common(), name: 'n2', members: { n1, n2 }, existing: true });
  expect(await added.execute(1, call)).toBe(2);
  const joined = await open({ ...common(), name: 'n3', members: { n3 }, join: n1, joinAsLearner: true });
  expect(await joined.execute(1, call)).toBe(3);
});

test('without a scheme, a function gets URLs as they are written, also for joining', async () => {
  const [n1 = '', n2 = ''] = await freeUrls('demo', 2);
  const { scheme: _, ...common } = { ...parts, state };
  await open({ ...common, directory: newPath(), name: 'n1', members: { n1 }, allowJoin: true });
  const joined = await open({ ...common, directory: newPath(), name: 'n2', members: { n2 }, join: n1, joinAsLearner: true });
  expect(await joined.execute(1, call)).toBe(1);
});

test('a function gets listenUrl, and only one that authenticates may be reached beyond loopback', async () => {
  const [listenUrl = ''] = await freeUrls('demo', 1);
  const transport = vi.fn<(context: { url: string }) => Transport>(({ url }) => demoTransport(url));
  const options = {
    name: 'n1',
    members: { n1: 'demo://n1.invalid:1' },
    state,
    directory: newPath(),
    ...parts,
    transport,
    listenUrl,
  };
  await expect(open(options)).rejects.toThrow(/^E_USAGE: demo:\/\/n1.invalid:1 of n1 is not a loopback address/u);
  await (await open({ ...options, insecure: true })).close();
  const exposure = { listen: [], isAuthenticated: true };
  await open({ ...options, transport: ({ url }) => Object.assign(demoTransport(url), { exposure }) });
  const timers = { electionTimeoutMs: 1000, heartbeatMs: 100 };
  expect(transport.mock.lastCall?.[0]).toMatchObject({
    name: 'n1',
    members: ['n1'],
    timers,
    url: listenUrl,
    directory: options.directory,
  });
});

test('a backup is restored with the module, and no directory is opened with another kind of storage', async () => {
  const plain = { ...(await alone()), directory: newPath() };
  const source = await open(plain);
  await source.execute(5, call);
  const backup = newPath();
  await source.backup(backup);
  await source.close();
  await expect(open({ ...plain, ...parts })).rejects.toThrow(/^E_DATA_DIR: .* holds a member in the built-in storage/u);
  await expect(restoreBackup(backup, { ...(await alone()), storage: 'memory' })).rejects.toThrow(/^E_USAGE: the storage memory/u);

  const [restored, started] = [
    { ...plain, directory: newPath() },
    { ...plain, directory: newPath() },
  ];
  await restoreBackup(backup, { ...restored, ...parts });
  await (await open({ ...started, ...parts })).close();
  for (const options of [restored, started])
    await expect(open(options)).rejects.toThrow(/^E_PARTS: .* Pass the option "storage" that wrote it/u);
  expect(await (await open({ ...restored, ...parts })).execute(1, call)).toBe(6);
});

test('a node takes the same parts, with a shared storage', async () => {
  const { name, members } = await alone('demo');
  const options = { name, members, machines: { counter: state }, directory: newPath(), ...parts };
  await expect(openNode(options)).rejects.toThrow(/^E_USAGE: the option "storage" has no shared journal/u);
  const node = await openNode({
    ...options,
    core: 'raft',
    electionTimeoutMs: 300,
    storage: ({ directory }) => fileSharedStorage({ directory: join(directory, 'own') }),
  });
  onTestFinished(() => node.close());
  expect(await (await node.createGroup('one', { machine: 'counter', ...call })).execute(2, call)).toBe(2);
  expect(existsSync(join(options.directory, 'parts.txt'))).toBe(true);
});

test.each<[Partial<Options>, string]>([
  [{ storage: 'memory', directory: 'unused' }, 'ignored: the option "directory"'],
  [{ storage: 'memory', scrubIntervalMs: 1 }, 'ignored: the option "scrubIntervalMs"'],
  [{ storage: memoryStorage(), durable: false }, 'the storage is not durable'],
])('%j warns once', async (more, text) => {
  const emitted = vi.spyOn(process, 'emitWarning').mockImplementation(() => undefined);
  onTestFinished(() => emitted.mockRestore());
  await open({ ...(await alone()), ...more });
  expect(emitted.mock.calls.map(([warning]) => warning)).toEqual([expect.stringContaining(text)]);
});

const peerTls = { certFile: 'a', keyFile: 'b', trustedCaFile: 'c' };
const peerCurve = { keyFile: 'a', trustedKeysFile: 'b' };
const transport: Parts['transport'] = () => tcpTransport();
const file = newPath();
writeFileSync(file, '');

test.each<[string, Partial<Options>]>([
  ['core is "paxos" (allowed: one of raft, multi-paxos, zab', { core: 'paxos' as never }],
  ['transport is "udp"', { transport: 'udp' as never }],
  ['storage is 1', { storage: 1 as never }],
  ['pure is "yes"', { pure: 'yes' as never }],
  ['the result of the function transport is missing', { transport: (() => undefined) as never }],
  ['the result of the function codec is an empty object', { codec: (() => ({})) as never }],
  ['creating the storage failed (Error: full)', { storage: () => Promise.reject(new Error('full')) }],
  ['creating the directory', { transport, directory: join(file, 'below') }],
  ['zeromq has no TLS', { transport: 'zeromq', peerTls }],
  ['or configure peerCurve', { transport: 'zeromq', members: { n1: 'tcp://n1.invalid:1' } }],
  ['"peerCurve" selects the ZeroMQ transport', { transport: 'tcp', peerCurve }],
  ['"peerTls" and "transport" cannot be used together', { transport, peerTls }],
  ['"scheme" applies only if', { scheme: 'demo' }],
  ['unsupported scheme ws. Use demo or tcp', { transport, scheme: 'demo', members: { n1: 'ws://127.0.0.1:1' } }],
  ['also creates the second transport', { transport, scheme: 'demo', existing: tcpTransport() }],
  ['"durable" is true, but', { storage: 'memory', durable: true, transport }],
])('is refused: %s', async (text, more) => {
  const refused = openMember({ name: 'n1', members: { n1: 'tcp://127.0.0.1:1' }, state, directory: newPath(), ...more });
  await expect(refused).rejects.toThrow(text);
  await expect(refused).rejects.toBeInstanceOf(ConsensusError);
  await expect(refused).rejects.toMatchObject({ code: 'E_USAGE' });
});

test('@quorate/member says where names and functions are understood', async () => {
  const options = { ...(await alone()), host: nodeHost(), core: 'zab', transport, storage: memoryStorage() };
  await expect(portable.openMember(options as never)).rejects.toThrow(
    /core is "zab" .*@quorate\/server.*transport is a function/u,
  );
});
