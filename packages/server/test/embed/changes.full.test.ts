import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, expectTypeOf, onTestFinished, test } from 'vitest';
import { connect, defineState, inspectBackup, openMember, restoreBackup } from '../../src/index.ts';
import type { Output } from '../../src/index.ts';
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
  expectTypeOf(client.watch((state) => state.jobs)).toEqualTypeOf<AsyncIterableIterator<string[]>>();

  for (const job of ['a', 'a']) await client.execute({ type: 'push', job });
  await expect.poll(() => lines, { timeout: 20_000 }).toContain('2 jobs are done');
  await expect.poll(() => lines.filter((line) => /^entry \d+ pushed a$/u.test(line)), { timeout: 20_000 }).toHaveLength(2);
  stop.abort();
  await Promise.all([watching, listening, member.close(), leading]);
  expect(lines.filter((line) => /^sent a with \d+$/u.test(line))).toHaveLength(2);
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
