import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, expectTypeOf, onTestFinished, test } from 'vitest';
import { connect, defineState, inspectBackup, openMember, restoreBackup } from '../../src/index.ts';
import type { Output, Subscription } from '../../src/index.ts';
import { freePorts } from '../fixtures/member.ts';

const queue = defineState({
  name: 'queue',
  initial: { jobs: [] as string[], done: 0 },
  mutations: {
    push(state, { job }: { job: string }, _stamp, out: Output<{ pushed: string }>) {
      state.jobs.push(job);
      out.emit({ pushed: job });
    },
    finish(state) {
      if (state.jobs.shift() !== undefined) state.done += 1;
    },
  },
});

async function setUp() {
  const folder = mkdtempSync(join(tmpdir(), 'changes-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const [peerUrl = '', clientUrl = ''] = (await freePorts(2)).map((port) => `tcp://127.0.0.1:${port}`);
  const options = { name: 'n1', members: { n1: peerUrl }, clientUrl, directory: join(folder, 'data'), state: queue };
  return { folder, options };
}

test('the examples of the guide work over TCP and files', async () => {
  const { options } = await setUp();
  const member = await openMember(options);
  const client = connect(options.clientUrl, { state: queue });
  onTestFinished(async () => void (await Promise.all([client.close(), member.close()])));
  const stop = new AbortController();
  const { signal } = stop;
  const lines: string[] = [];
  const log = (line: string): void => void lines.push(line);
  const send = (job: string, how: { token: number; signal: AbortSignal }) =>
    Promise.resolve(log(`sent ${job} with ${how.token}`));

  const watching = (async () => {
    for await (const done of client.watch((state) => state.done, { signal })) {
      log(`${done} jobs are done`);
    }
  })();
  const listening = (async () => {
    for await (const { index, event } of client.events({ signal })) {
      log(`entry ${index} pushed ${event.pushed}`);
    }
  })();
  const leading = (async () => {
    await member.whileLeader(async ({ signal, token, execute }) => {
      for await (const { job } of member.watch(({ jobs, done }) => ({ job: jobs[0], done }), { signal })) {
        if (job === undefined) continue;
        await send(job, { token, signal });
        await execute({ type: 'finish' });
      }
    });
  })();
  expectTypeOf(client.watch((state) => state.jobs)).toEqualTypeOf<Subscription<string[]>>();

  for (const job of ['a', 'a']) await client.execute({ type: 'push', job });
  await expect.poll(() => lines, { timeout: 20_000 }).toContain('2 jobs are done');
  await expect.poll(() => lines.filter((line) => /^entry \d+ pushed a$/u.test(line)), { timeout: 20_000 }).toHaveLength(2);
  stop.abort();
  await Promise.all([watching, listening, member.close(), leading]);
  expect(lines.filter((line) => /^sent a with \d+$/u.test(line))).toHaveLength(2);
});

test('a member resumes where a client has stopped, but not after a restore', async () => {
  const { folder, options } = await setUp();
  await using member = await openMember(options);
  await using client = connect(options.clientUrl, { state: queue });
  const stops = [new AbortController(), new AbortController()] as const;
  const [{ signal: first }, { signal }] = stops;
  const lines: string[] = [];
  const log = (line: string): void => {
    if (lines.push(line) > 1) stops[lines.length - 2]?.abort();
    if (lines.length === 1) for (const job of ['a', 'b']) void member.execute({ type: 'push', job });
  };
  let after: string | undefined;
  for await (const item of client.follow((state) => state.jobs, { signal: first })) {
    log(item.event === undefined ? `${item.value.length} jobs wait` : `${item.event.pushed} was pushed`);
    after = item.position;
  }
  for await (const { event } of member.events({ after, signal })) log(`${event.pushed} was pushed`);
  expect(lines).toEqual(['0 jobs wait', 'a was pushed', 'b was pushed']);

  await member.backup(join(folder, 'backup'));
  await member.close();
  const restored = { ...options, directory: join(folder, 'restored') };
  await restoreBackup(join(folder, 'backup'), restored);
  await using next = await openMember(restored);
  for (let i = 0; i < 10; i++) await next.execute({ type: 'push', job: 'c' });
  await expect(next.events({ after }).next()).rejects.toMatchObject({ code: 'E_COMPACTED' });
});

test('a timer in a backup runs in the restored cluster', async () => {
  const sale = defineState({
    name: 'sale',
    initial: { isOpen: false, opensMs: null as number | null },
    mutations: {
      plan: (state, { atMs }: { atMs: number }) => void (state.opensMs = atMs),
      open: (state) => void Object.assign(state, { isOpen: true, opensMs: null }),
    },
    timers: { open: (state) => state.opensMs },
  });
  const { folder, options } = await setUp();
  await using old = await openMember({ ...options, state: { ...sale, timers: {} } });
  await old.execute({ type: 'plan', atMs: Date.now() });
  await old.backup(join(folder, 'backup'));
  await old.close();
  const restored = { ...options, state: sale, directory: join(folder, 'restored') };
  await restoreBackup(join(folder, 'backup'), restored);
  await using member = await openMember(restored);
  await expect.poll(() => member.read((state) => state.isOpen), { timeout: 20_000 }).toBe(true);
});

test('after a restore with another key order, history is not delivered and the token continues from the backup', async () => {
  const { folder, options } = await setUp();
  const tokenOf = (member: { whileLeader(task: (given: { token: number }) => void): Promise<void> }): Promise<number> =>
    new Promise((resolve) => void member.whileLeader(({ token }) => resolve(token)));
  const path = join(folder, 'backup');
  const old = await openMember(options);
  const before = await tokenOf(old);
  await old.execute({ type: 'push', job: 'a' });
  await old.backup(path);
  await old.close();

  const edited = {
    ...options,
    directory: join(folder, 'restored'),
    state: { ...queue, initial: { done: 0, jobs: [] as string[] } },
  };
  expect((await inspectBackup(path, { state: edited.state })).state.jobs).toEqual(['a']);
  await restoreBackup(path, edited);
  const member = await openMember(edited);
  onTestFinished(() => member.close());
  const events = member.events();
  expect((await member.watch((state) => state.jobs).next()).value).toEqual(['a']);
  expect(await tokenOf(member)).toBeGreaterThan(before);
  await member.execute({ type: 'push', job: 'b' });
  expect((await events.next()).value).toMatchObject({ event: { pushed: 'b' } });
});
