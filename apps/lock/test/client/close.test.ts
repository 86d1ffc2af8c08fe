import { getEventListeners } from 'node:events';
import { expect, test } from 'vitest';
import type { AcquireOptions, LockGrant, LockServiceClient } from '../../src/client/index.ts';
import { ClientWorld, codeOf, pause } from '../fixtures/client-world.ts';

const world = new ClientWorld();
const ttlMs = 600;
const tryFor = (name: string, options: AcquireOptions = {}): Promise<unknown> =>
  codeOf(world.client().withLock(name, { ...options, tryOnly: true }, () => undefined));

/** Starts a task that ignores its signal, and ends when the test says so. */
async function startTask(client: LockServiceClient, names: string | string[], options: AcquireOptions = {}) {
  const [begun, end] = [Promise.withResolvers<LockGrant>(), Promise.withResolvers<string>()];
  const result = client.withLock(names, options, (grant) => (begun.resolve(grant), end.promise));
  return { ...(await begun.promise), finish: () => (end.resolve('done'), result) };
}

const permit = { mode: 'permit', permits: 1 } as const;

test.each<[string, string[], AcquireOptions, AcquireOptions]>([
  ['a lock', ['a'], {}, {}],
  ['several locks', ['a', 'b'], {}, {}],
  ['a shared lock', ['a'], { mode: 'shared' }, {}],
  ['a permit', ['a'], permit, permit],
])('close aborts a task that holds %s, and frees nothing before its end', async (_, names, options, rival) => {
  const client = world.client({ ttlMs });
  const task = await startTask(client, names, options);
  await client[Symbol.asyncDispose]();
  expect(task.signal.reason).toMatchObject({ code: 'E_CLOSED' });
  await pause(3 * ttlMs);
  for (const name of names) expect(await tryFor(name, rival)).toBe('E_LOCK_HELD');
  expect(await task.finish()).toBe('done');
  expect(world.sent.at(-1)?.path).toMatch(/^\/v1\/sessions\/\d+$/u);
  for (const name of names) expect(await tryFor(name, rival)).toBe('ok');
});

test('the session lasts until the last task has ended, and with it the locks that a task may have acquired', async () => {
  const client = world.client();
  const readers = [await startTask(client, 'read', { mode: 'shared' }), await startTask(client, 'read', { mode: 'shared' })];
  const last = await startTask(client, 'last');
  const [lock, released, leadership] = [
    await client.acquire('lock'),
    await client.acquire('released'),
    await client.campaign('e'),
  ];
  const waiting = codeOf(client.withLock('last', {}, () => expect.unreachable()));
  await client.close();
  expect([lock.signal.aborted, leadership.signal.aborted, lock.remainingMs()]).toEqual([true, true, 0]);
  const refused = [waiting, codeOf(client.acquire('new')), codeOf(leadership.proclaim('late'))];
  expect(await Promise.all(refused)).toEqual(['E_CLOSED', 'E_CLOSED', 'E_CLOSED']);

  expect([await readers[0]?.finish(), await tryFor('read')]).toEqual(['done', 'E_LOCK_HELD']);
  expect([await readers[1]?.finish(), await tryFor('read')]).toEqual(['done', 'ok']);
  expect([await released.release(), await tryFor('released'), await tryFor('lock')]).toEqual([true, 'ok', 'E_LOCK_HELD']);
  await last.finish();
  expect(await tryFor('lock')).toBe('ok');
});

test('a nested task may itself close the client', async () => {
  const client = world.client();
  const seen = await client.withLock('outer', {}, async ({ signal }) => {
    const inner = await client.withLock('inner', {}, () => client.close().then(() => tryFor('inner')));
    return [inner, signal.aborted, await tryFor('inner'), await tryFor('outer')];
  });
  expect([...seen, await tryFor('outer')]).toEqual(['E_LOCK_HELD', true, 'ok', 'E_LOCK_HELD', 'ok']);
});

test("neither the caller's signal nor its timeout frees a lock under a running task", async () => {
  const caller = new AbortController();
  const task = await startTask(world.client(), 'a', { signal: caller.signal, timeoutMs: 300 });
  caller.abort();
  await pause(600);
  expect([await tryFor('a'), await task.finish()]).toEqual(['E_LOCK_HELD', 'done']);
});

test("a call that has ended leaves no listener on the caller's signal", async () => {
  const client = world.client();
  const caller = new AbortController();
  const { signal } = caller;
  await client.acquire('held', { signal });
  await client.acquireNodeLock('/node', { signal });
  await client.campaign('e', { signal });
  await client.withLock(['a', 'b'], { signal }, () => undefined);
  expect(await codeOf(client.acquire('held', { signal, timeoutMs: 50 }))).toBe('E_TIMEOUT');
  for await (const _ of client.observe('e', { signal })) break;
  expect(getEventListeners(signal, 'abort')).toEqual([]);

  const waiting = codeOf(client.acquire('held', { signal }));
  caller.abort();
  expect([await waiting, getEventListeners(signal, 'abort')]).toEqual(['E_ABORTED', []]);
});
