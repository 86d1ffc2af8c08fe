import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { connect } from 'node:tls';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { callRedis, createAuthority, freePorts } from '@quorate/processes';
import { afterAll, expect, onTestFinished, test } from 'vitest';

const program = fileURLToPath(new URL('../../bin/quorate-health.mjs', import.meta.url));
const directory = mkdtempSync(join(tmpdir(), 'quorate-sentinel-'));
const patiently = { timeout: 30_000 };
afterAll(() => rmSync(directory, { recursive: true }));

/** Starts a single member with this `sentinel.conf`. It is killed with the test. */
async function start(name: string, lines: readonly string[], ...flags: string[]) {
  const [peerPort] = await freePorts(1);
  writeFileSync(join(directory, `${name}.conf`), lines.join('\n'));
  const common = [`--data-dir=${name}`, `--sentinel-config=${name}.conf`, `--listen-peer-urls=tcp://127.0.0.1:${peerPort}`];
  const child = execFile(process.execPath, [program, ...common, ...flags], { cwd: directory });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream?.on('data', (chunk) => (output += String(chunk)));
  const ended = once(child, 'close').then(([code]) => ({ code: code as number, output }));
  onTestFinished(async () => void (child.kill('SIGKILL'), await ended));
  return { child, ended };
}

test('a member serves the groups and the password of its file with and without TLS, and never writes the file', async () => {
  const [plain = 0, secure = 0, unused] = await freePorts(3);
  const { certFile, keyFile, trustedCaFile } = createAuthority(directory, 'ca')('member');
  const lines = [
    'port 1',
    'requirepass hunter2',
    `sentinel monitor cache 127.0.0.1 ${unused} 1`,
    'sentinel auth-pass cache hunter3',
  ];
  const urls = `--listen-client-urls=redis://127.0.0.1:${plain},rediss://127.0.0.1:${secure}`;
  const { child, ended } = await start('good', lines, urls, `--cert-file=${certFile}`, `--key-file=${keyFile}`);
  const address = ['SENTINEL', 'GET-MASTER-ADDR-BY-NAME', 'cache'];
  await expect
    .poll(() => callRedis({ port: plain, password: 'hunter2' }, address), patiently)
    .toEqual(['127.0.0.1', String(unused)]);
  await expect(callRedis({ port: plain }, address)).rejects.toThrow(/^NOAUTH/u);

  const socket = connect({ host: '127.0.0.1', port: secure, ca: readFileSync(trustedCaFile) });
  socket.end('PING\r\nAUTH hunter2\r\nSENTINEL SET cache quorum 2\r\nPING\r\n');
  expect(await text(socket)).toMatch(/^-NOAUTH .*\r\n\+OK\r\n\+OK\r\n\+PONG\r\n$/u);

  child.kill('SIGTERM');
  const { code, output } = await ended;
  expect(code).toBe(0);
  expect(output).toContain('line 1 of --sentinel-config good.conf is ignored');
  expect(output).not.toContain('hunter');
  expect(readFileSync(join(directory, 'good.conf'), 'utf8')).toBe(lines.join('\n'));
}, 60_000);

test('backups, members and the status need the password of the file, and Consul routes do not', async () => {
  const [port] = await freePorts(1);
  const url = `http://127.0.0.1:${port}`;
  await start('guarded', ['requirepass "two: words"'], `--listen-client-urls=${url}`);
  const statusOf = async (path: string): Promise<number> => (await fetch(`${url}/${path}`)).status;
  await expect.poll(() => statusOf('readyz'), patiently).toBe(200);
  const paths = ['v1/backup', 'v1/backup/', 'v1/members', 'status.json', 'v1/kv/?keys'];
  expect(await Promise.all(paths.map(statusOf))).toEqual([403, 403, 403, 403, 200]);
  writeFileSync(join(directory, 'password'), 'two: words\n');
  const backup = [program, 'backup', 'saved', `--endpoints=${url}`, '--password-file=password'];
  expect((await promisify(execFile)(process.execPath, backup, { cwd: directory })).stdout).toContain('Saved a backup');
}, 60_000);

test('a bad file stops the start before anything is created', async () => {
  const { ended } = await start('bad', ['# scripts', 'sentinel notification-script cache /bin/true']);
  expect(await ended).toEqual({
    code: 78,
    output: expect.stringContaining('E_SENTINEL_CONFIG: line 2 of --sentinel-config bad.conf'),
  });
  expect(existsSync(join(directory, 'bad'))).toBe(false);
}, 60_000);

test('a busy port stops the start', async () => {
  const [port] = await freePorts(1);
  const other = createServer().listen(port, '127.0.0.1');
  onTestFinished(() => void other.close());
  await once(other, 'listening');
  const { ended } = await start('busy', ['requirepass hunter2'], `--listen-client-urls=redis://127.0.0.1:${port}`);
  expect(await ended).toEqual({ code: 78, output: expect.stringMatching(`E_ADDRESS_IN_USE: .*:${port}`) });
}, 60_000);
