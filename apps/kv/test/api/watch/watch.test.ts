import { expect, test } from 'vitest';
import { http2Servers } from '../../fixtures/test-server.ts';
import { bytes, realMember, soon, text, watching } from '../../fixtures/real-member.ts';

const lines = ({ events }) =>
  events.map(
    ({ type, kv, prevKv }) =>
      `${kv.modRevision} ${type === 0 ? 'put' : 'del'} ${text(kv.key)}${prevKv ? ` was ${text(prevKv.value)}` : ''}`,
  );
const prefix = { rangeEnd: bytes('l') };

test('a watcher gets old events and then new ones, with previous values and filters', async () => {
  const { put, watch, call } = await realMember();
  for (const [key, value] of [
    ['k1', 'a'],
    ['other', 'b'],
    ['k1', 'c'],
  ])
    await put(key, value);
  const all = watch('k', { ...prefix, startRevision: 1, prevKv: true });
  const deletions = watch('k1', { startRevision: 1, filters: [0], watchId: 7 });
  expect([await all.next(), await deletions.next()]).toMatchObject([
    { created: true, watchId: 0 },
    { created: true, watchId: 7 },
  ]);
  expect(lines(await all.next())).toEqual(['2 put k1', '4 put k1 was a']);
  all.raw.end();
  await call('KV/DeleteRange', { key: bytes('k1') });
  expect([lines(await all.next()), lines(await deletions.next())]).toEqual([['5 del k1 was c'], ['5 del k1']]);
  await put('other');
  expect(await deletions.send({ progressRequest: {} }).next()).toMatchObject({ watchId: -1, header: { revision: 6 } });
  expect(await deletions.send({ cancelRequest: { watchId: 7 } }).next()).toMatchObject({ watchId: 7, canceled: true });
});

test('the compaction revision can be watched, including its deletions and after a snapshot; older ones cannot', async () => {
  const { put, watch, call, machine } = await realMember();
  const key = 'k'.repeat(100);
  await put(key);
  await call('KV/DeleteRange', { key: bytes(key) });
  await call('KV/Compact', { revision: 3, physical: true });
  for (let round = 0; round < 2; round++) {
    const [old, edge] = [2, 3].map((startRevision) => watch(key, { startRevision, prevKv: true }));
    expect([await old.next(), await old.next()]).toMatchObject([{ created: true }, { canceled: true, compactRevision: 3 }]);
    await edge.next();
    expect(lines(await edge.next())).toEqual([`3 del ${key}`]);
    const sink = machine.restore();
    sink.write(machine.snapshot().next(65_536));
    sink.finish();
  }
});

test('a large revision arrives in one response, or in fragments on request', { tags: 'large' }, async () => {
  const { put, watch, call } = await realMember();
  for (const key of ['k1', 'k2', 'k3']) await put(key, 'x'.repeat(700_000));
  await call('KV/DeleteRange', { key: bytes('k'), ...prefix });
  const [whole, parts] = [false, true].map((fragment) => watch('k', { ...prefix, startRevision: 5, prevKv: true, fragment }));
  await Promise.all([whole.next(), parts.next()]);
  expect(
    [await whole.next(), await parts.next(), await parts.next()].map(({ events, fragment }) => [events.length, fragment]),
  ).toEqual([
    [3, false],
    [2, true],
    [1, false],
  ]);
});

test.each(http2Servers)(
  'a slow watcher is cancelled, delays nobody, and can resume at the revision in its reason (%s server)',
  async (http2Server) => {
    const { put, watch } = await realMember({ slowWatcherMs: 100, progressMs: 100 }, { http2Server });
    const slow = watch('k');
    await slow.next();
    slow.raw.pause();
    for (let i = 0; i < 20; i++) await put('k', 'x'.repeat(200_000));
    // Progress notifications are driven by the same timer that detects slow watchers.
    const quiet = watch('other', { progressNotify: true });
    for (let i = 0; i < 4; i++) expect((await quiet.next()).header.revision).toBe(21);
    slow.raw.resume();
    await expect.poll(() => slow.messages.at(-1)?.cancelReason, soon).toMatch(/^E_SLOW_WATCHER: .* Watch again from revision/u);
    // On a busy machine, the next watcher may read nothing for 100 ms too.
    const streams = [slow];
    const resumed = () => {
      const from = /(\d+)\.$/u.exec(streams.at(-1).messages.at(-1)?.cancelReason ?? '')?.[1];
      if (from !== undefined) streams.push(watch('k', { startRevision: Number(from) }));
      return streams.flatMap(({ messages }) => messages.flatMap(lines));
    };
    await expect.poll(resumed, soon).toEqual(Array.from({ length: 20 }, (_, i) => `${i + 2} put k`));
  },
);

test('invalid and excess watchers are rejected with a reason, and cancelling one frees its slot', async () => {
  const { watch } = await realMember({ maxWatchers: 1 });
  const stream = watch('k', { watchId: 1 });
  await stream.next();
  const reason = async (more) => (await stream.send(watching('k', more)).next()).cancelReason;
  expect(await reason({ watchId: 1 })).toBe('mvcc: duplicate watch ID provided on the WatchStream');
  expect(await reason({ rangeEnd: bytes('a') })).toBe('mvcc: watcher range is empty');
  expect(await reason({ startRevision: -1 })).toContain('compacted');
  expect(await reason({})).toMatch(/^E_WATCH_LIMIT: .*Cancel some/u);
  await stream.send({ cancelRequest: { watchId: 1 } }).next();
  expect(await reason({})).toBe('');
});

test.each(http2Servers)(
  'streams do not starve unary calls, are limited, and end when the member stops (%s server)',
  async (http2Server) => {
    const { watch, put, server } = await realMember({ maxStreams: 50 }, { http2Server });
    await put('k');
    const streams = Array.from({ length: 50 }, () => watch('k'));
    await Promise.all(streams.map((stream) => stream.next()));
    await put('k');
    expect(await watch('k').ended).toBe('8 etcdserver: too many requests');
    await server.close(performance.now() + 120_000);
    expect(await streams[0].ended).toBe('14 etcdserver: server stopped');
  },
);
