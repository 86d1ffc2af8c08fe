import { generateKeyPairSync } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createAuthority, freePorts } from '@quorate/processes';
import { openMember } from '@quorate/server';
import type { StateMemberOptions } from '@quorate/server';
import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import { counter, protocols } from '../fixtures/virtual-members.ts';

type Options = Partial<StateMemberOptions<{ total: number }, number, number>>;

const folder = mkdtempSync(join(tmpdir(), 'quorate-join-'));
afterAll(() => rmSync(folder, { recursive: true }));
const peers = createAuthority(folder, 'peers');
const clients = createAuthority(folder, 'clients');
const timeoutMs = 30_000;
const newDirectory = (): string => join(mkdtempSync(join(folder, 'member-')), 'data');
const freeUrls = async (count: number): Promise<string[]> => (await freePorts(count)).map((port) => `tcp://127.0.0.1:${port}`);

async function open(name: string, url: string, options: Options) {
  const member = await openMember({ name, members: { [name]: url }, state: counter, directory: newDirectory(), ...options });
  onTestFinished(() => member.close());
  return member;
}

/** Forwards connections from one port to another, as a container's published port does. */
async function forward(from: number, to: number): Promise<void> {
  const server = createServer((socket) => {
    const inner = connect(to, '127.0.0.1');
    socket
      .on('error', () => inner.destroy())
      .pipe(inner.on('error', () => socket.destroy()))
      .pipe(socket);
  });
  await once(server.listen(from, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
}

test.each(protocols)(
  '%s: the manual’s members join over TLS, and leadership moves',
  { timeout: 60_000 },
  async (_name, protocol) => {
    const [url1 = '', url2 = ''] = await freeUrls(2);
    const token = 'counters';
    const core = protocol({ heartbeatMs: 50, electionTimeoutMs: 500 });
    const directories = { n1: newDirectory(), n2: newDirectory() };
    const optionsOf = (name: 'n1' | 'n2') => ({ name, state: counter, core, directory: directories[name], peerTls: peers(name) });

    await using n1 = await openMember({ ...optionsOf('n1'), members: { n1: url1 }, token, allowJoin: true });
    await using n2 = await openMember({ ...optionsOf('n2'), members: { n2: url2 }, token, join: url1 });
    const total = await n2.read((state) => state.total, { timeoutMs }); // Waits until n2 is a voter.

    expect(total).toBe(0);
    expect((await n2.listMembers()).voters).toHaveLength(2);

    const leader = await n2.transferLeadership('n2', { timeoutMs });

    expect([leader, n2.status().settled]).toEqual(['n2', true]);
    expect(await n1.execute(1, { timeoutMs })).toBe(1);
    await n1.close();
    await n2.close();

    await using first = await openMember({ ...optionsOf('n1'), members: { n1: url1 }, preferredLeader: 'n1' });

    await using second = await openMember({
      ...optionsOf('n2'),
      members: { n2: url2 },
      token,
      join: url1,
      preferredLeader: 'n1',
    });
    await first.transferLeadership('n2', { timeoutMs });
    await vi.waitFor(() => expect(first.status().settled).toBe(true), { timeout: timeoutMs });
    expect(await second.execute(1, { timeoutMs })).toBe(2);
  },
);

test.each(protocols)(
  '%s: a member listens at another address than the one in its certificate',
  { timeout: 60_000 },
  async (_name, protocol) => {
    const [published = 0, inner = 0, other = 0] = await freePorts(3);
    await forward(published, inner);
    const core = protocol();
    const peerTls = peers('n1', 'DNS:localhost');
    const options = { name: 'n1', state: counter, core, directory: newDirectory(), allowJoin: true };

    await using member = await openMember({
      ...options,
      members: { n1: `tcp://localhost:${published}` }, // The others dial this URL.
      listenUrl: `tcp://127.0.0.1:${inner}`,
      peerTls,
    });

    const joined = await open('n2', `tcp://127.0.0.1:${other}`, {
      core,
      join: `tcp://localhost:${published}`,
      peerTls: peers('n2'),
    });
    expect(await joined.read(({ total }) => total, { timeoutMs })).toBe(0);
    expect((await member.listMembers()).members.map(({ peerUrls }) => peerUrls.join())).toContain(`tcp://localhost:${published}`);
  },
);

test('unsafe options are refused before there is a directory', async () => {
  const [url = '', clientUrl = ''] = await freeUrls(2);
  const directory = newDirectory();
  const attempt = (options: Options) => open('n1', url, { directory, ...options });
  await expect(attempt({ listenUrl: url.replace('127.0.0.1', '0.0.0.0') })).rejects.toThrow(
    /^E_USAGE: .*"listenUrl" is not a loopback address.*peerTls/u,
  );
  await expect(attempt({ listenUrl: 'tcp://' })).rejects.toThrow(/^E_USAGE: the URL of the option "listenUrl"/u);
  const shared = { allowJoin: true, peerTls: peers('n1'), clientUrl, clientTls: peers('server') };
  await expect(attempt(shared)).rejects.toThrow(/^E_USAGE: .*any client could become a member/u);
  expect(existsSync(directory)).toBe(false);
  await open('n1', url, { ...shared, peerTls: { ...shared.peerTls, allowedCommonNames: ['n1'] } });
});

test('only an allowed peer certificate for the joiner’s own host lets it join', { timeout: 60_000 }, async () => {
  const [url1 = '', url2 = '', clientUrl = ''] = await freeUrls(3);
  const peerTls = { ...peers('n1'), allowedCommonNames: ['n1', 'n2'] };
  const log: string[] = [];
  const onEvent: Options['onEvent'] = (event) => void (event.type === 'log' && log.push(event.text));
  const first = await open('n1', url1, { allowJoin: true, peerTls, clientUrl, clientTls: clients('server'), onEvent });
  await first.execute(1, { timeoutMs });
  const { trustedCaFile } = peerTls;
  const attempt = (options: Options) => open('n2', url2, { join: url1, joinTimeoutMs: timeoutMs, ...options });

  await expect(attempt({ join: clientUrl, peerTls: clients('app') })).rejects.toThrow(/^E_PROTOCOL: .*for native clients/u);
  await expect(attempt({ peerTls: peers('n1') })).rejects.toThrow(/^E_TLS_IDENTITY: .*belongs to another member/u);
  await expect(attempt({ peerTls: peers('n2', 'DNS:elsewhere.invalid') })).rejects.toThrow(
    /^E_TLS_IDENTITY: .*not valid for the host/u,
  );
  for (const options of [{}, { peerTls: { ...clients('n2'), trustedCaFile } }, { peerTls: peers('app') }])
    await expect(attempt({ ...options, joinTimeoutMs: 1000 })).rejects.toThrow(/^E_CLUSTER_STATE: /u);
  expect(log.join('\n')).toMatch(/E_TLS/u);
  expect((await first.listMembers()).members).toHaveLength(1);
  expect(await (await open('n2', url2, { join: url1, peerTls: peers('n2') })).read(({ total }) => total, { timeoutMs })).toBe(1);
});

test('with CURVE, a member joins only at the URL that is listed with its key', { timeout: 60_000 }, async () => {
  const [url1 = '', url2 = '', listenUrl = ''] = await freeUrls(3);
  const trustedKeysFile = join(folder, 'members.keys');
  const enrol = (name: string, url: string) => {
    const { privateKey, publicKey } = generateKeyPairSync('x25519');
    const keyFile = join(folder, `curve-${name}.key`);
    writeFileSync(keyFile, privateKey.export({ format: 'pem', type: 'pkcs8' }));
    writeFileSync(trustedKeysFile, `${name} ${publicKey.export({ format: 'der', type: 'spki' }).toString('base64')} ${url}\n`, {
      flag: 'a',
    });
    return { keyFile, trustedKeysFile };
  };
  const first = await open('n1', url1, { allowJoin: true, peerCurve: enrol('n1', url1) });
  const options = { join: url1, peerCurve: enrol('n2', url2) };
  await expect(open('n2', listenUrl, options)).rejects.toThrow(/^E_TLS_IDENTITY/u);
  await forward(Number(new URL(url2).port), Number(new URL(listenUrl).port));
  const second = await open('n2', url2, { ...options, listenUrl });
  expect(await second.read(({ total }) => total, { timeoutMs })).toBe(0);
  expect((await first.listMembers()).voters).toHaveLength(2);
});
