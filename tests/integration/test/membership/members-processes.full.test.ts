import { rmSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { lacksEtcdctl, operatedCluster, waitOptions, protocols, writerLoop } from '../fixtures/operated-cluster.ts';
import { readCreations } from '../fixtures/read-changes.ts';
import { expectTrueWatches, ResumingWatcher } from '../fixtures/resuming-watcher.ts';

const existing = ['--initial-cluster-state=existing'];
const allKeys = { key: 'k', end: 'l', startRevision: 1 };
const slow = { timeout: 90_000 };

describe.skipIf(lacksEtcdctl).each(protocols)('%s under a writer', (protocol) => {
  test('a learner is added, promoted, made leader and removed', slow, async () => {
    const { serve, start, ask, runEtcdctl, row, id, add, url } = await operatedCluster(protocol);
    await Promise.all([1, 2, 3].map((n) => serve(n)));
    const expectAllWrites = writerLoop(url(1), { pauseMs: 20 });
    expect(await runEtcdctl(`${add(4)} --learner`)).toContain('ETCD_INITIAL_CLUSTER_STATE="existing"');
    expect((await ask(add(4))).stderr).toContain('Peer URLs already exists');
    expect(await row(4)).toMatch(/unstarted.*true$/u);
    const fourth = await serve(4, existing);
    const watcher = new ResumingWatcher([4, 2].map(url), allKeys);
    await expect.poll(() => row(4), waitOptions).toMatch(/ started, n4.*true$/u);
    const joiner = await id(4);
    await runEtcdctl(`member promote ${joiner}`);
    expect(await row(4)).toMatch(/false$/u);
    await runEtcdctl(`move-leader ${joiner}`, [1, 2, 3]);
    await runEtcdctl(`member remove ${joiner}`, [4]);
    expect(await fourth.ended).toBe('exit code 78');
    expect((await ask(`member remove ${joiner}`)).stderr).toContain('member not found');
    const again = start(4, existing);
    await again.ended;
    expect(again.lastWords()).toContain('E_REMOVED: this member was removed');
    await expectAllWrites([1, 2, 3].map(url));
    await expectTrueWatches(await readCreations(url(1)), [watcher]);
  });

  test('a wiped member is replaced as its error advises, and later continues alone', slow, async () => {
    const { serve, start, stop, runEtcdctl, row, id, add, url, plan } = await operatedCluster(protocol);
    await Promise.all([1, 2, 3].map((n) => serve(n)));
    const expectAllWrites = writerLoop(url(1), { pauseMs: 20 });
    const watchers = [[3], [3, 2, 1]].map((order) => new ResumingWatcher(order.map(url), allKeys));
    const wipe = async () => {
      await stop(3);
      rmSync(plan(3).directory, { recursive: true });
    };
    const old = await id(3);
    await wipe();
    const wiped = start(3);
    await expect
      .poll(() => wiped.lastWords(), waitOptions)
      .toMatch(/E_MEMBER_WIPED.*member remove ID.*member add NAME.*state existing/u);
    await wipe();
    await runEtcdctl(`member remove ${old}`);
    await runEtcdctl(add(3));
    await serve(3, existing);
    await expect.poll(() => row(3), waitOptions).toMatch(/n3.*false$/u);
    expect(await id(3)).not.toBe(old);
    await stop(2);
    await expectAllWrites([url(3)]);
    await expectTrueWatches(await readCreations(url(1)), watchers);

    await Promise.all([stop(1), stop(3)]);
    const survivor = await serve(3, ['--force-new-cluster']);
    expect(survivor.lastWords()).toContain('Stop the old members first');
    await expectAllWrites([url(3)]);
    const former = start(1);
    await expect.poll(() => former.lastWords(), waitOptions).toContain('E_CLUSTER_ID');
    await stop(1);
    await runEtcdctl(add(4), [3]);
    await serve(4, existing);
    await expectAllWrites([url(4)]);
  });
});

test('the lock service replaces a member over HTTP, on ZeroMQ', slow, async () => {
  const { serve, stop, url, plan } = await operatedCluster('zab', 'lock');
  await Promise.all([1, 2, 3].map((n) => serve(n, [], { transport: 'zeromq' })));
  const call = (method: string, path: string, body?: object, at = 1) =>
    fetch(`${url(at)}/v1/${path}`, {
      method,
      ...(body && { headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) }),
    });
  const idOf = async (name: string) => {
    const { members } = (await (await call('GET', 'members')).json()) as { members: { id: string; name: string }[] };
    return members.find((member) => member.name === name)?.id;
  };
  const { session } = (await (await call('POST', 'sessions', { ttlMs: 60_000 })).json()) as { session: number };
  await stop(3);
  expect((await call('DELETE', 'members/nobody')).status).toBe(404);
  expect((await call('DELETE', `members/${await idOf('n3')}`)).status).toBe(200);
  expect((await call('POST', 'members', { peerUrls: ['n4'] })).status).toBe(400);
  expect(
    (await call('POST', 'members', { name: 'n4', learner: true, peerUrls: [`tcp://127.0.0.1:${plan(4).peerPort}`] })).status,
  ).toBe(200);
  await serve(4, existing, { transport: 'zeromq' });
  expect((await call('POST', `members/${await idOf('n4')}/promote`)).status).toBe(200);
  await stop(2);
  expect((await call('GET', `sessions/${session}`, undefined, 4)).status).toBe(200);
});
