import { generateKeyPairSync } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { Server, type ListenOptions } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { protobufCodec } from '@quorate/codec-protobuf';
import { createAuthority, freePorts } from '@quorate/processes';
import { raft } from '@quorate/raft';
import { clientLinkBounds } from '@quorate/replica';
import { connect, openMember } from '@quorate/server';
import { tcpTransport } from '@quorate/transport-tcp';
import { afterAll, expect, onTestFinished, test, vi } from 'vitest';

// Each test makes a call that fails with E_USAGE, follows the advice in the message, and then succeeds.

const folder = mkdtempSync(join(tmpdir(), 'quorate-usage-'));
afterAll(() => rmSync(folder, { recursive: true }));
const [n1 = '', otherUrl = ''] = (await freePorts(2)).map((port) => `tcp://127.0.0.1:${port}`);
const tls = createAuthority(folder, 'all')('n1');
const peerCurve = { keyFile: join(folder, 'curve.key'), trustedKeysFile: join(folder, 'members.keys') };
const { privateKey, publicKey } = generateKeyPairSync('x25519');
writeFileSync(peerCurve.keyFile, privateKey.export({ type: 'pkcs8', format: 'pem' }));
writeFileSync(peerCurve.trustedKeysFile, `n1 ${publicKey.export({ type: 'spki', format: 'der' }).toString('base64')} ${n1}`);
const core = raft({ electionTimeoutMs: 50, heartbeatMs: 10 });
const state = { name: 'counter', initial: { total: 0 }, apply: (counter: { total: number }) => (counter.total += 1) };
const listening = (...listen: string[]) => tcpTransport({ listen });
const totalOf = ({ total }: { total: number }) => total;
const usage = (advice: string) => new RegExp(`^E_USAGE: .*${advice}`, 'u');

async function open(other: object = {}) {
  const member = await openMember({
    name: 'n1',
    members: { n1 },
    directory: mkdtempSync(join(folder, 'data-')),
    state,
    core,
    ...other,
  });
  onTestFinished(() => member.close());
  return member;
}

// Each row has the advice, the invalid options, and the change that corrects them.
test.each<[string, object, object]>([
  ['snapshotCount is -1 .+an integer from 1', { snapshotCount: -1 }, { snapshotCount: 100 }],
  ['Add it', { name: 'n2' }, { members: { n2: n1 } }],
  ['correct the option "name"', { name: 'n2' }, { name: 'n1' }],
  [
    'Pass one as the option "codec"',
    { core: { ...core, protocol: 'own' } },
    { codec: { ...protobufCodec('raft'), protocol: 'own' } },
  ],
  ['remove one', { peerTls: tls, transport: listening(n1) }, { transport: undefined }],
  ['remove one', { clientUrl: otherUrl, clientTransport: listening(otherUrl) }, { clientUrl: undefined }],
  [
    'remove the options "transport" and "peerTls"',
    { peerCurve, peerTls: tls, transport: listening(n1) },
    { peerTls: undefined, transport: undefined },
  ],
  ['requires the option "clientUrl"', { clientTls: tls }, { clientUrl: otherUrl }],
  [
    'with the paths certFile, keyFile',
    { clientUrl: otherUrl, clientTls: { trustedCaFile: tls.trustedCaFile } },
    { clientTls: tls },
  ],
  // A single member dials nobody, and its transport listens on loopback.
  ['pass \\{ insecure: true \\}', { members: { n1: 'tcp://192.0.2.1:2380' }, transport: listening(n1) }, { insecure: true }],
])('openMember: %s', async (advice, wrong, change) => {
  await expect(open(wrong)).rejects.toThrow(usage(advice));
  expect(await (await open({ ...wrong, ...change })).execute('add')).toBe(1);
});

const beyond = (url: string) => url.replace('127.0.0.1', '192.0.2.1');

test.each<[string, object, object]>([
  ['configure peerTls', { members: { n1: beyond(n1) } }, { peerTls: tls }],
  [
    'configure a transport that has TLS with trustedCaFile',
    { members: { n1: beyond(n1) }, transport: listening(n1) },
    { transport: tcpTransport({ listen: [n1], tls }) },
  ],
  ['configure clientTls with trustedCaFile', { clientUrl: beyond(otherUrl) }, { clientTls: tls }],
])('beyond loopback: %s', async (advice, wrong, change) => {
  // Every port is opened on loopback instead, and a single member dials nobody.
  const realListen = Reflect.get(Server.prototype, 'listen');
  const listen = vi.spyOn(Server.prototype, 'listen').mockImplementation(function (
    this: Server,
    where: ListenOptions,
    ...rest: unknown[]
  ) {
    return Reflect.apply(realListen, this, [
      where.port === undefined ? where : { ...where, host: '127.0.0.1' },
      ...rest,
    ]) as Server;
  });
  onTestFinished(() => listen.mockRestore());
  await expect(open(wrong)).rejects.toThrow(usage(advice));
  expect(await (await open({ ...wrong, ...change })).execute('add')).toBe(1);
});

test('a joining member with a custom transport passes a second one', async () => {
  await (await open()).addMember({ name: 'n2', peerUrls: [otherUrl], learner: true });
  const joiner = { name: 'n2', members: { n1, n2: otherUrl }, transport: listening(otherUrl) };
  await expect(open({ ...joiner, existing: true })).rejects.toThrow(usage('pass a second one as the option "existing"'));
  expect(await (await open({ ...joiner, existing: listening() })).execute('add')).toBe(1);
});

test('both transports get their TLS, and a closed client is replaced', async () => {
  const listen = [otherUrl];
  expect(() => tcpTransport({ listen, tls: { trustedCaFile: tls.trustedCaFile } })).toThrow(usage('Set certFile and keyFile'));
  await open({ clientTransport: tcpTransport({ listen, tls, ...clientLinkBounds(undefined) }) });
  expect(() => connect(otherUrl, { tls, transport: listening() })).toThrow(usage('Configure TLS on the transport'));
  for (const total of [1, 2]) {
    const client = connect(otherUrl, { transport: tcpTransport({ listen: [], tls }) });
    expect(await client.execute('add').finally(() => client.close())).toBe(total);
    await expect(client.execute('add')).rejects.toThrow(/^E_STOPPED: .*Create another one/u);
  }
});

test('a command leaves out what is undefined, and a read after an index is a session read', async () => {
  const member = await open();
  await expect(member.execute([1, undefined])).rejects.toThrow('Omit undefined values');
  await member.execute([1]);
  await expect(member.read(totalOf, { after: 1 })).rejects.toThrow('Add consistency: "session"');
  expect(await member.read(totalOf, { after: 1, consistency: 'session' })).toBe(1);
});
