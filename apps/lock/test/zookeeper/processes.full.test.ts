import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runService } from '@quorate/server';
import { expect, onTestFinished, test } from 'vitest';
import { connectZooKeeper, lockService } from '../../src/index.ts';
import { errorCodes } from '../../src/jute/codes.ts';
import { freePorts, program, startLockCluster } from '../fixtures/lock-cluster.ts';
import { bytes, textOf } from './manual-member.ts';

const polling = { timeout: 30_000 };
const superDigest = 'u:Jq7wMyA/w2Vd5WIDAKdu4OIIFEQ=';

async function started(size, flags) {
  const cluster = await startLockCluster(size, flags);
  onTestFinished(() => cluster.close());
  return cluster;
}

test('a connection with writes in flight outlasts the leader, and each write takes effect once and in order', async () => {
  const cluster = await started(3, ['--protocol=multi-paxos']);
  const leader = await cluster.leader();
  const link = await connectZooKeeper({ port: cluster.zooKeeperPorts[(leader + 1) % 3] });
  await link.call({ op: 'create', path: '/a' });
  const answers = [];
  let next = 0;
  const write = async () => {
    while (next < 3000) {
      if (next === 1000) cluster.members[leader].kill('SIGKILL');
      answers.push((await link.call({ op: 'setData', path: '/a', version: next++ })).error);
    }
  };
  await Promise.all(Array.from({ length: 50 }, write));
  expect(new Set(answers)).toEqual(new Set([errorCodes.ok]));
  await link.close();
});

test('reconfig adds a member and removes it, for a client that may', async () => {
  const cluster = await started(1, ['--reconfig-enabled', `--super-digest=${superDigest}`]);
  const events = [];
  const link = await connectZooKeeper({ port: cluster.zooKeeperPorts[0], notified: (event) => events.push(event.path) });
  const [port] = await freePorts(1);
  const joining = `server.2=127.0.0.1:${port}:0:observer`;
  const errorOf = async (fields) => (await link.call({ op: 'reconfig', ...fields })).error;
  await link.call({ op: 'getData', path: '/zookeeper/config', watch: true });
  expect(await errorOf({ joining })).toBe(errorCodes.noAuth);
  expect(await errorOf({ joining: 'no member' })).toBe(errorCodes.badArguments);
  await link.call({ op: 'auth', scheme: 'digest', credentials: bytes('u:p') });
  expect(await errorOf({ joining, version: 77 })).toBe(errorCodes.badVersion);
  for (const wrong of [{}, { joining: 'server.2=nowhere' }, { leaving: '1' }])
    expect(await errorOf(wrong)).toBe(errorCodes.badArguments);
  expect(textOf((await link.call({ op: 'reconfig', joining })).data).split('\n')).toContain(joining);
  expect(events).toEqual(['/zookeeper/config']);
  await link.call({ op: 'reconfig', leaving: '2' });
  expect(textOf((await link.call({ op: 'getData', path: '/zookeeper/config' })).data)).toMatch(
    /^server\.1=127\.0\.0\.1:\d+:0:participant\nversion=\w+$/u,
  );
  await link.close();
});

test('a request beyond --jute-maxbuffer ends its connection; one within it may be larger than --max-request-bytes', async () => {
  const cluster = await started(1, ['--jute-maxbuffer=4000000']);
  const link = await connectZooKeeper({ port: cluster.zooKeeperPorts[0] });
  const create = (size) => link.call({ op: 'create2', path: `/${size}`, data: new Uint8Array(size) });
  expect((await create(3_900_000)).stat.dataLength).toBe(3_900_000);
  expect((await create(4_000_000)).error).toBe(-4);
  await expect.poll(() => cluster.members[0].words(), polling).toMatch(/E_TOO_LARGE: .* raise --jute-maxbuffer/u);
});

test('a taken port stops a member that was told to use it, and a taken or reserved default port does not', async () => {
  const [zooKeeper, api, peer] = await freePorts(3);
  const taken = createServer().listen(zooKeeper, '127.0.0.1');
  onTestFinished(() => taken.close());
  await once(taken, 'listening');
  const url = `zk://127.0.0.1:${zooKeeper}`;
  const script = `
    const { lockService } = await import(${JSON.stringify(new URL('../../dist/index.js', import.meta.url).href)});
    const { runService } = await import('@quorate/server');
    const service = lockService();
    const defaults = { ...service.defaults, listenClientUrls: '${url}' };
    process.exit(await runService({ ...service, defaults }, { argv: process.argv.slice(1) }));`;
  const flags = ['--storage=memory', `--listen-api-urls=http://127.0.0.1:${api}`, `--listen-peer-urls=tcp://127.0.0.1:${peer}`];
  const run = (...args) => {
    const child = spawn(process.execPath, args, { cwd: new URL('.', import.meta.url) });
    onTestFinished(() => child.kill('SIGKILL'));
    const seen = { child, words: '', ended: once(child, 'close') };
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (text) => (seen.words += text));
    return seen;
  };
  const told = run(program, ...flags, `--listen-client-urls=${url}`);
  expect([(await told.ended)[0], told.words]).toEqual([78, expect.stringContaining('E_ADDRESS_IN_USE')]);
  const usual = run('--input-type=module', '-e', script, '--', ...flags);
  await expect.poll(() => usual.words, polling).toContain('is ready: raft, API');
  expect(usual.words).toContain(`${url} is already in use, so this member does not serve ZooKeeper's clients`);
  usual.child.kill('SIGKILL');
  await usual.ended;
  const asReserved = `
    const { Server } = await import('node:net');
    const { emit } = Server.prototype;
    Server.prototype.emit = function (name, ...values) {
      if (name === 'error') values[0].code = 'EACCES';
      return emit.call(this, name, ...values);
    };`;
  const reserved = run('--input-type=module', '-e', asReserved + script, '--', ...flags);
  await expect.poll(() => reserved.words, polling).toContain('is ready: raft, API');
  expect(reserved.words).toContain(`${url} is reserved by the system`);
});

test('flags that cannot work are refused together, and their advice starts a member', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-sasl-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const users = join(folder, 'users.json');
  const refusal = async (...argv) => {
    let words = '';
    expect(await runService(lockService(), { argv, env: {}, stderr: (text) => (words += text) })).toBe(78);
    return words;
  };
  expect(
    await refusal('--min-session-timeout=50000', '--super-digest=u:p', '--four-letter-words=rouk', '--require-sasl'),
  ).toMatch(/--max-session-timeout.*openssl sha1.*rouk.*Add --sasl-users-file/su);
  expect(await refusal('--listen-client-urls=http://127.0.0.1:2281')).toContain('For the HTTP API, use --listen-api-urls.');
  expect(await refusal(`--sasl-users-file=${users}`)).toContain('{"kafka": "password"}');
  writeFileSync(users, '{"kafka": "password"}');
  const mended = ['--min-session-timeout=50000', '--max-session-timeout=60000', '--require-sasl', `--sasl-users-file=${users}`];
  const link = await connectZooKeeper({ port: (await started(1, mended)).zooKeeperPorts[0] });
  expect([link.welcome.timeoutMs, (await link.call({ op: 'exists', path: '/' })).error]).toEqual([
    50_000,
    errorCodes.saslRequired,
  ]);
});
