import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';
import { freePorts } from '../fixtures/member.ts';

const built = (name: string): string => JSON.stringify(new URL(`../../../${name}/dist/index.js`, import.meta.url));

/** Runs a program in an empty folder, and returns the lines that it prints. */
async function run(body: string, flagsFor = (_folder: string): string[] => []): Promise<string[]> {
  const cwd = mkdtempSync(join(tmpdir(), 'guest-'));
  onTestFinished(() => rmSync(cwd, { recursive: true, force: true }));
  const [port] = await freePorts(1);
  const head = `const state = { name: 'notes', initial: {}, apply() {} };
    const options = { name: 'n1', members: { n1: 'tcp://127.0.0.1:${port}' }, storage: 'memory', state };
    const open = async (more) => (await import(${built('server')})).openMember({ ...options, ...more });
    const attempt = (more) => open(more).then((member) => member.close(), (error) => error.message).then((text = 'ok') => console.log(text));`;
  writeFileSync(join(cwd, 'program.mjs'), head + body);
  const { stdout } = await promisify(execFile)(process.execPath, [...flagsFor(cwd), 'program.mjs'], { cwd });
  return stdout.trim().split('\n');
}

test('a member in a worker takes the limit of the old generation, and ZeroMQ warns there once unless it is allowed', async () => {
  const lines = await run(`import { isMainThread, Worker } from 'node:worker_threads';
    if (isMainThread) new Worker('./program.mjs', { resourceLimits: { maxOldGenerationSizeMb: 64, maxYoungGenerationSizeMb: 192 } });
    else {
      const member = await open();
      console.log(/^quorate_heap_limit_bytes (.*)/m.exec(member.metrics())[1]);
      await member.close();
      process.on('warning', ({ name, message }) => console.log(name, message));
      const { zeromqTransport } = await import(${built('transport-zeromq')});
      await attempt({ transport: zeromqTransport({ listen: [options.members.n1], allowWorker: true }) });
      await attempt({ transport: 'zeromq' });
      await attempt({ transport: 'zeromq' });
    }`);
  expect(lines).toEqual([String(64 * 2 ** 20), 'ok', expect.stringMatching(/^QuorateWarning .*allowWorker/u), 'ok', 'ok']);
});

test('a member in a worker has two threads for its journal, which let the process end', async () => {
  const lines = await run(`import { isMainThread, Worker } from 'node:worker_threads';
    if (isMainThread) new Worker('./program.mjs');
    else {
      for (const event of ['worker', 'warning']) process.on(event, ({ message = event }) => console.log(message));
      const { fileStorage, nodeDisk } = await import(${built('storage-file')});
      const disk = nodeDisk({ syncLimits: { stallMs: 0, fastMs: 0 }, report: console.log });
      const member = await open({ storage: fileStorage({ directory: 'n1', disk, segmentBytes: 65_536 }) });
      for (let i = 0; i < 4; i++) await member.execute('x'.repeat(40_000));
      await member.close();
      console.log('closed');
    }`);
  expect(lines).toEqual(['worker', 'worker', 'closed']);
});

test('a young generation that is larger than the old one does not let a mutation exhaust the heap', async () => {
  const lines = await run(
    `const { defineState } = await import(${built('server')});
    const mutations = {
      fill: (s) => s.points.push(...Array.from({ length: 2500 }, (_, i) => [i, 7])),
      expand: (s) => s.points.map(([x]) => Array.from({ length: 40 }, () => ({ x }))).length,
    };
    const member = await open({ state: defineState({ name: 'series', initial: { points: [] }, mutations }) });
    for (let i = 0; i < 20; i++) await member.execute({ type: 'fill' }, { timeoutMs: 60_000 });
    console.log(await member.execute({ type: 'expand' }, { timeoutMs: 60_000 }).catch(({ code }) => code));
    await member.close();`,
    () => ['--max-old-space-size=64', '--min-semi-space-size=128', '--max-semi-space-size=128'],
  );
  expect(lines).toEqual(['E_TOO_LARGE']);
});

test("the journal's thread reserves little address space", { skip: process.platform !== 'linux' }, async () => {
  const [grownMib] = await run(`import fs from 'node:fs';
    const { JournalThread } = await import(${built('storage-file').replace('index.js', 'node/journal-thread.js')});
    const mappedMib = () => /VmSize:\\s+(\\d+)/.exec(fs.readFileSync('/proc/self/status', 'utf8'))[1] / 1024;
    const start = () => new Promise((done) => new JournalThread(undefined, console.log).run({ name: 'fstat', args: [1] }, done));
    // The first worker also makes V8's background threads reserve memory.
    await start();
    const before = mappedMib();
    await start();
    console.log(mappedMib() - before);`);
  expect(Number(grownMib)).toBeLessThan(400);
});

test('a sandbox that hides TextDecoder gets advice', async () => {
  const lines = await run(`delete globalThis.TextDecoder;
    await import(${built('client')}).catch(({ message }) => console.log(message));`);
  expect(lines).toEqual([expect.stringContaining('@jest-environment node')]);
});

test('forceCollections: false leaves the flags of V8 alone', async () => {
  const lines = await run(`import v8 from 'node:v8';
    v8.setFlagsFromString = (flag) => console.log(flag);
    for (const forceCollections of [false, true]) {
      const member = await open({ forceCollections });
      for (let i = 0; i < 6; i++) await member.execute('x'.repeat(500_000));
      await member.close();
      console.log('closed');
    }`);
  expect(lines).toEqual(['closed', '--expose-gc', '--no-expose-gc', 'closed']);
});

test("what Node's permission model denies is reported as that", async () => {
  const known = (...flags: string[]): string[] =>
    flags.filter((flag) => process.allowedNodeEnvironmentFlags.has(flag)).slice(0, 1);
  const [isSyncDenied, ...lines] = await run(
    `import fs from 'node:fs';
    console.log(await new Promise((resolve) => fs.fsync(1, (error) => resolve(String(error?.code === 'ERR_ACCESS_DENIED')))));
    await attempt({ storage: 'file', directory: process.cwd() + '/allowed' });
    await attempt({ storage: 'file', directory: 'denied' });
    await attempt({ transport: 'zeromq' });
    const member = await open();
    await member.backup('backup').catch((error) => console.log(error.message));
    await member.close();`,
    (folder) => [
      ...known('--permission', '--experimental-permission'),
      ...known('--allow-net'),
      '--allow-fs-read=*',
      `--allow-fs-write=${folder}/allowed*`,
    ],
  );
  const denied = /^E_DISK_ACCESS: .*without --permission/u;
  // Older releases of Node allow syncs.
  if (isSyncDenied === 'true') expect(lines[0]).toMatch(denied);
  expect(lines[1]).toMatch(denied);
  expect(lines[2]).toMatch(/^E_TRANSPORT: .*without --permission/u);
  expect(lines[3]).toMatch(/^E_BACKUP_FILE: .*--allow-fs-write/u);
});

test.runIf(process.allowedNodeEnvironmentFlags.has('--allow-net'))(
  'without --allow-net, every use of the network names it',
  async () => {
    const lines = await run(
      `const { connect, openNode } = await import(${built('server')});
    const report = (error) => console.log(error.message);
    await attempt();
    await openNode({ name: 'n1', members: options.members, storage: 'memory', machines: { state } }).catch(report);
    await Promise.all([options.members.n1, options.members.n1.replace('127.0.0.1', 'localhost')].map(async (url) => {
      const client = connect(url);
      await client.execute(1, { timeoutMs: 3000 }).catch(report);
      await client.close();
    }));`,
      () => ['--permission', '--allow-fs-read=*'],
    );
    expect(lines).toEqual(Array.from({ length: 4 }, () => expect.stringContaining('Run Node with --allow-net')));
  },
);
