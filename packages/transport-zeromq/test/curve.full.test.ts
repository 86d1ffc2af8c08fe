import { execFileSync } from 'node:child_process';
import { generateKeyPairSync } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { connect, createServer, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { CertificateCredentials } from '@quorate/interface';
import { liveEnds, recorder, stillWorks, until } from '@quorate/link-testing';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { zeromqTransport } from '../src/index.ts';

const root = mkdtempSync(join(tmpdir(), 'quorate-curve-'));
afterAll(() => rmSync(root, { recursive: true }));
const { start } = liveEnds(zeromqTransport);

function newKey() {
  const { publicKey, privateKey } = generateKeyPairSync('x25519', {
    publicKeyEncoding: { type: 'spki', format: 'der' },
    privateKeyEncoding: { type: 'pkcs8', format: 'pem' },
  });
  return { listed: publicKey.toString('base64'), pem: privateKey };
}
const [a, b, c] = [newKey(), newKey(), newKey()];

function files(pem: string, trusted: string) {
  const folder = mkdtempSync(join(root, 'end-'));
  const curve = { keyFile: join(folder, 'own.key'), trustedKeysFile: join(folder, 'members.keys') };
  writeFileSync(curve.keyFile, pem);
  writeFileSync(curve.trustedKeysFile, trusted);
  return curve;
}

/** Starts an end, which dials member 1 at `url`. `presented` has the credentials that came with each hello. */
async function member(id: number, curve?: ReturnType<typeof files>, url?: string) {
  const seen = recorder(id);
  const presented = new Map<string, CertificateCredentials>();
  const admit = (hello: Uint8Array, credentials?: object) => {
    presented.set(Buffer.from(hello).toString(), credentials as CertificateCredentials);
    return seen.admit(hello, credentials);
  };
  const end = await start({ ...seen, admit }, { reconnectMaxMs: 50 }, (options) => zeromqTransport({ ...options, curve }));
  if (url !== undefined) end.transport.setPeers([{ id: 1, urls: [url] }]);
  return { ...end, presented, logs: (text: string) => until(() => seen.troubles.some((line) => line.includes(text))) };
}

test('tells both ends whose key each connection has', async () => {
  const one = await member(
    1,
    files(a.pem, `\uFEFF# members\r\nn2 ${b.listed} tcp://Two:1/,tcp://[0::1]:2\r\n\r\nn3\t${c.listed}`),
  );
  const list = `n1 ${a.listed} ${one.url}`;
  const [two] = await Promise.all([member(2, files(b.pem, list), one.url), member(3, files(c.pem, list), one.url)]);
  await until(() => one.seen.links.size === 2);
  const urls = ['tcp://two:1', 'tcp://two:2', 'tcp://[::1]:2', 'no URL', one.url];
  const presented = [two.presented.get('1 1'), one.presented.get('2 1'), one.presented.get('3 1')];
  expect(presented.map((key) => [key?.commonName, urls.filter((url) => key?.covers(url))])).toEqual([
    ['n1', [one.url]],
    ['n2', ['tcp://two:1', 'tcp://[::1]:2']],
    ['n3', []],
  ]);
});

test.each([true, false])('hides frames from the network with keys only (%s)', async (hasKeys) => {
  const one = await member(1, hasKeys ? files(a.pem, `n2 ${b.listed}`) : undefined);
  const passed: Buffer[] = [];
  const proxy = createServer((near) => {
    const far = connect(Number(new URL(one.url).port), '127.0.0.1').on('error', () => near.destroy());
    near.on('data', (bytes: Buffer) => passed.push(bytes)).on('error', () => far.destroy());
    near.pipe(far).pipe(near);
  }).listen(0, '127.0.0.1');
  onTestFinished(() => void proxy.close());
  await once(proxy, 'listening');
  const url = `tcp://127.0.0.1:${(proxy.address() as AddressInfo).port}`;
  const two = await member(2, hasKeys ? files(b.pem, `n1 ${a.listed} ${url}`) : undefined, url);
  await until(() => one.seen.links.has(2));
  two.transport.send(two.seen.links.get(1) ?? 0, 'bulk', [Buffer.alloc(4_194_304, 'a secret')]);
  two.transport.flush();
  await until(() => one.seen.frames[0]?.length === 4_194_304);
  expect(Buffer.concat(passed).includes('a secret')).toBe(!hasKeys);
});

test('lets a key in only while it is listed', async () => {
  const curve = files(a.pem, `n3 ${c.listed}`);
  const one = await member(1, curve);
  const other = files(b.pem, `n1 ${a.listed} ${one.url}`);
  const two = await member(2, other, one.url);
  await one.logs(`E_CURVE_HANDSHAKE: the key ${b.listed} is not in ${curve.trustedKeysFile}. Add it`);
  await two.logs("does not trust this end's key. Add it to the trusted keys there");
  expect(one.presented.size).toBe(0);
  writeFileSync(curve.trustedKeysFile, `n2 ${b.listed}`);
  await until(() => one.seen.links.has(2));
  writeFileSync(curve.trustedKeysFile, `n3 ${c.listed}`);
  await (await member(4, other, one.url)).logs('does not trust');
  await stillWorks(one, two);
});

test('uses a renewed key, and finds it beside the old one', async () => {
  const curve = files(a.pem, `n2 ${b.listed}`);
  const one = await member(1, curve);
  writeFileSync(curve.keyFile, c.pem);
  const two = await member(2, files(b.pem, `old ${a.listed} ${one.url}\nnew ${c.listed} ${one.url}`), one.url);
  await until(() => one.seen.links.has(2));
  expect(two.presented.get('1 1')?.commonName).toBe('new');
  await two.logs('does not hold the key that is listed for old');
});

test('keeps its own key while that file cannot be used, but trusts nobody while the list cannot', async () => {
  const curve = files(a.pem, `n2 ${b.listed}`);
  const one = await member(1, curve);
  rmSync(curve.keyFile);
  writeFileSync(curve.trustedKeysFile, 'n2 MCow');
  await (await member(2, files(b.pem, `n1 ${a.listed} ${one.url}`), one.url)).logs('does not trust');
  expect(one.seen.links.has(2)).toBe(false);
  writeFileSync(curve.trustedKeysFile, `n2 ${b.listed}`);
  await until(() => one.seen.links.has(2));
  expect(one.seen.troubles[0]).toMatch(/^E_CURVE: .*own.key cannot be used.*previously loaded keys/u);
  writeFileSync(curve.keyFile, a.pem);
  writeFileSync(curve.trustedKeysFile, `n2 ${b.listed}\nn3 ${c.listed}`);
  await member(3, files(c.pem, `n1 ${a.listed} ${one.url}`), one.url);
  await until(() => one.seen.links.has(3));
});

test('never falls back to a connection without CURVE', async () => {
  const [secure, plain] = [await member(1, files(a.pem, `n2 ${b.listed}`)), await member(1)];
  await (await member(2, undefined, secure.url)).logs('requires CURVE');
  await (await member(2, files(b.pem, `n1 ${a.listed} ${plain.url}`), plain.url)).logs('does not use CURVE');
  await (await member(2, files(b.pem, `n1 ${a.listed}`), plain.url)).logs(`has no key for ${plain.url}`);
  expect([secure.presented.size, plain.presented.size]).toEqual([0, 0]);
});

test.each([
  ['ZMTP 1', [1, 0, 2, 0, 65]],
  ['ZMTP 2', [0xff, 0, 0, 0, 0, 0, 0, 0, 1, 0x7f, 1, 5, 0, 0, 0, 1, 65]],
])('takes no message in %s, which knows no keys', async (_name, bytes) => {
  const one = await member(1, files(a.pem, `n2 ${b.listed}`));
  const socket = connect(Number(new URL(one.url).port), '127.0.0.1').resume();
  socket.write(Uint8Array.from(bytes));
  await once(socket, 'close');
  expect(one.seen.troubles).toEqual([expect.stringMatching(/^E_CURVE_HANDSHAKE/u)]);
});

test.each([
  ['not a private X25519 key', generateKeyPairSync('ed25519').privateKey.export({ type: 'pkcs8', format: 'pem' }), ''],
  ['lists no key', a.pem, '# nobody'],
  ['line 1 has no public X25519 key', a.pem, `n1 ${a.pem.split('\n')[1]}`],
  ['line 2 repeats a key', a.pem, `n1 ${a.listed}\nn2 ${a.listed}`],
  ['line 1 has a URL that is not', a.pem, `n1 ${a.listed} host:1`],
])('refuses files with the words "%s"', (words, pem, trusted) => {
  expect(() => zeromqTransport({ curve: files(pem, trusted) })).toThrow(words);
});

test('takes files that are made as the refusals say', () => {
  const curve = files('', '');
  const open = () => zeromqTransport({ curve });
  const command = 'genpkey -algorithm x25519 -out';
  expect(open).toThrow(`Create it with: openssl ${command} FILE`);
  execFileSync('openssl', [...command.split(' '), curve.keyFile]);
  expect(open).toThrow('It must have one line "NAME PUBLIC-KEY URL" for each member');
  writeFileSync(curve.trustedKeysFile, `n1 ${a.listed} tcp://127.0.0.1:1`);
  expect(open).not.toThrow();
});

test.each(['missing', 'wrong'])('links once the %s key of the dialled member is listed rightly', async (fault) => {
  const one = await member(1, files(a.pem, `n2 ${b.listed}`));
  const curve = files(b.pem, fault === 'missing' ? `n3 ${c.listed}` : `n1 ${c.listed} ${one.url}`);
  const two = await member(2, curve, one.url);
  await two.logs(fault === 'missing' ? 'Add the line of that member' : 'Compare its key file with the trusted keys');
  if (fault === 'wrong') await one.logs("List this member's key at all members");
  writeFileSync(curve.trustedKeysFile, `n1 ${a.listed} ${one.url}`);
  await until(() => two.seen.links.has(1));
  expect(two.presented.get('1 1')?.commonName).toBe('n1');
});

test.each(['all', 'none'])('E_PROTO_MAGIC: members link once %s of them have keys', async (who) => {
  const keysFor = (url: string) => files(b.pem, `n1 ${a.listed} ${url}`);
  let one = await member(1);
  let two = await member(2, keysFor(one.url), one.url);
  await one.logs('give keys to all members or to none');
  expect(one.seen.troubles[0]).toMatch(/^E_PROTO_MAGIC/u);
  await new Promise<void>((resolve) => two.transport.close(resolve));
  if (who === 'all') one = await member(1, files(a.pem, `n2 ${b.listed}`));
  two = await member(2, who === 'all' ? keysFor(one.url) : undefined, one.url);
  await until(() => one.seen.links.has(2) && two.seen.links.has(1));
  await stillWorks(one, two);
});
