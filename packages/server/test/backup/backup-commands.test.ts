import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { decodeText, encodeText } from '@quorate/interface';
import { raft } from '@quorate/raft';
import { fileStorage, nodeDisk } from '@quorate/storage-file';
import { expect, onTestFinished, test } from 'vitest';
import { nodeHost, openMember, runService } from '../../src/index.ts';
import type { ServiceDefinition } from '../../src/service/index.ts';
import { freePorts } from '../fixtures/member.ts';
import { register, registerService } from '../fixtures/register-service.ts';

/** The exit code and the output of a service that has no code for backups. */
async function run(argv: readonly string[], service: ServiceDefinition = registerService): Promise<string> {
  let printed = '';
  const print = (text: string): void => void (printed += text);
  return `${await runService(service, { argv, env: {}, stdout: print, stderr: print })} ${printed}`;
}

async function setUp() {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-commands-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const [port = 0] = await freePorts(1);
  const url = `tcp://127.0.0.1:${port}`;
  const file = (name: string): string => join(folder, name);
  const core = raft({ heartbeatMs: 10, electionTimeoutMs: 50 });
  const options = (name: string) => ({ name: 'n1', members: { n1: url }, core, directory: file(name), stateMachine: register() });
  const flags = (name: string): string[] => ['--name=n1', `--data-dir=${file(name)}`, `--listen-peer-urls=${url}`];
  const member = await openMember(options('old'));
  await member.execute(encodeText('one'), { id: 'first' });
  await member.backup(file('online'));
  await member.close();
  const create = (path: string): void => {
    mkdirSync(dirname(file(path)), { recursive: true });
    writeFileSync(file(path), '1\n');
  };
  return { file, options, flags, create, port };
}

test('any service backs up a directory, verifies, inspects and restores', async () => {
  const { file, options, flags, create } = await setUp();
  expect(await run(['--help'])).toMatch(/backup FILE.*\n.*restore FILE.*\n.*inspect PATH.*\n.*verify PATH/u);
  expect(await run(['backup', file('copy')])).toMatch(/^64 E_FLAG_MISSING/u);
  expect(await run(['backup', file('copy'), `--data-dir=${file('old')}`])).toMatch(/^0 Saved a backup/u);
  expect(await run(['verify', file('copy')])).toMatch(/^0 .* is a sound backup/u);
  expect(await run(['verify', file('old')])).toMatch(/^0 .* is a sound data directory/u);
  expect(await run(['inspect', file('copy'), '--json'])).toContain('"stateMachine":"register"');
  expect(await run(['verify', file('copy')], { ...registerService, name: 'other' })).toMatch(
    /^65 E_BACKUP_FOREIGN: .*quorate-register/u,
  );
  for (const path of ['new/myid', 'new/zoo.cfg', 'new/lost+found/1', 'new/.DS_Store', 'new/Desktop.ini']) create(path);
  expect(await run(['restore', file('copy'), ...flags('new')])).toMatch(/^0 Restored .*n1 of cluster/u);
  const member = await openMember(options('new'));
  onTestFinished(() => member.close());
  // The backup has the id, so the command is not applied again.
  await member.execute(encodeText('one'), { id: 'first' });
  expect(decodeText(await member.read(new Uint8Array(0)))).toBe('["one"]');
});

test('inspect shows the number of commands beside the facts that a service names', async () => {
  const { file } = await setUp();
  const service = { ...registerService, backup: { describe: () => ({ values: 1 }) } };
  expect(await run(['inspect', file('online'), '--json'], service)).toMatch(/"commands":[1-9],"values":1/u);
});

test('a download that is cut off leaves no file', async () => {
  const { file } = await setUp();
  const downloading = (bytes: Uint8Array): ServiceDefinition => {
    async function* chunks(): AsyncGenerator<Uint8Array> {
      yield await Promise.resolve(bytes);
    }
    return { ...registerService, backup: { download: { flags: [], open: () => Promise.resolve(chunks()) } } };
  };
  const whole = readFileSync(file('online'));
  expect(await run(['backup', file('copy')], downloading(whole.subarray(0, 1024)))).toMatch(/^65 E_BACKUP_DAMAGED/u);
  expect(readdirSync(file('.')).toSorted()).toEqual(['old', 'online']);
  expect(await run(['backup', file('copy')], downloading(whole))).toMatch(/^0 Saved/u);
  expect(readFileSync(file('copy'))).toEqual(whole);
});

test.each([
  ['member/wal/0.wal', 'data', 'quorate-kv migrate'],
  ['member/snap/db', 'data/member', 'quorate-kv migrate'],
  ['version-2/log.100000001', 'data', 'quorate-lock migrate'],
  ['version-2/snapshot.0', 'data/version-2', 'quorate-lock migrate'],
])('with %s, the directory %s is refused everywhere and stays as it was', async (path, name, advice) => {
  const { file, options, flags, create } = await setUp();
  create(`data/${path}`);
  const before = readdirSync(file('data'), { recursive: true });
  const refusal = new RegExp(`E_DATA_FOREIGN: .*${advice}`, 'u');
  for (const argv of [
    flags(name),
    ['verify', file(name)],
    ['restore', file('online'), ...flags(name)],
    ['restore', file(name), ...flags('new')],
  ])
    expect(await run(argv)).toMatch(refusal);
  await expect(openMember(options(name))).rejects.toThrow(refusal);
  const { directory, ...others } = options(name);
  const storage = fileStorage({ directory, disk: nodeDisk(), host: nodeHost() });
  await expect(openMember({ ...others, storage })).rejects.toThrow(refusal);
  expect(readdirSync(file('data'), { recursive: true })).toEqual(before);
});

test('a member that already ran beside foreign data goes on, with a warning', async () => {
  const { options, create } = await setUp();
  create('old/member/snap/db');
  const logged: string[] = [];
  const member = await openMember({
    ...options('old'),
    onEvent: (event) => void (event.type === 'log' && logged.push(event.text)),
  });
  await member.close();
  expect(logged.join()).toContain('also holds data of etcd');
});

test('--force-new-cluster changes nothing if the start cannot succeed', async () => {
  const { file, flags, create } = await setUp();
  const identity = readFileSync(file('old/identity'), 'utf8');
  const [taken = 0, free = 0] = await freePorts(2);
  const server = createServer().listen(taken, '127.0.0.1');
  onTestFinished(() => void server.close());
  create('bad.pem');
  const pem = file('bad.pem');
  const cases = [
    ['E_ADDRESS_IN_USE', `--listen-client-urls=http://127.0.0.1:${taken}`],
    [
      'E_TLS',
      `--listen-client-urls=http://127.0.0.1:${free}`,
      `--peer-cert-file=${pem}`,
      `--peer-key-file=${pem}`,
      `--peer-trusted-ca-file=${pem}`,
    ],
  ];
  for (const [code = '', ...more] of cases) {
    expect(await run([...flags('old'), '--force-new-cluster', ...more])).toContain(code);
    expect(readFileSync(file('old/identity'), 'utf8')).toBe(identity);
  }
});

test('a subcommand names a variable that it does not read', async () => {
  const lines: string[] = [];
  const env = { QUORATE_DATA_DIR: 'data' };
  await runService(registerService, { argv: ['backup', tmpdir()], env, stderr: (line) => void lines.push(line) });
  expect(lines[0]).toBe('ignored: QUORATE_DATA_DIR, because this subcommand reads only the flag --data-dir\n');
});
