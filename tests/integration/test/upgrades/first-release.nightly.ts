import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { connectZooKeeper } from '@quorate/lock';
import { startCluster, startMember } from '@quorate/processes';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { buildRelease, lacksRelease } from '../fixtures/build-release.ts';
import { lacksEtcdctl, operatedCluster, waitOptions, protocols, writerLoop } from '../fixtures/operated-cluster.ts';

const root = fileURLToPath(new URL('../../../..', import.meta.url));
const release = '7f80c0f';
const released = { program: '' };
let releasedLock = '';

beforeAll(async () => {
  const { kv, lock, remove } = await buildRelease(release);
  released.program = kv;
  releasedLock = lock;
  return remove;
}, 120_000);

test.skipIf(lacksEtcdctl || lacksRelease(release)).each(protocols)(
  '%s is upgraded member by member, and changes its members only afterwards',
  { timeout: 120_000 },
  async (protocol) => {
    const { serve, start, stop, ask, runEtcdctl, add, id, url } = await operatedCluster(protocol);

    await Promise.all([1, 2, 3].map((n) => serve(n, [], released)));
    await runEtcdctl('put old data');
    const first = await id(1);
    const restart = async (n: number, version = {}) => {
      await stop(n, 'SIGTERM');
      await serve(n, [], version);
    };
    await restart(1);
    const expectAllWrites = writerLoop(url(1), { pauseMs: 10 });
    await restart(2);
    expect((await ask(add(4))).stderr).toMatch(/E_VERSION: not known to run a version that can change members: n3\./u);
    expect((await ask('lease grant 60')).stderr).toMatch(/E_VERSION: .* older release: n3\. Upgrade it/u);
    // Nothing was written in a new format, so a downgrade is still possible.
    await restart(2, released);
    await restart(3);
    await restart(2);
    await expect.poll(async () => (await ask('endpoint health', [1, 2, 3])).code, waitOptions).toBe(0);
    await runEtcdctl('lease grant 60');
    await runEtcdctl(add(4));
    await serve(4, ['--initial-cluster-state=existing']);
    await expectAllWrites([2, 3, 4].map(url));
    expect([await id(1), await runEtcdctl('get old', [4])]).toEqual([first, 'old\ndata\n']);
    await stop(2);
    expect(await start(2, [], released).ended).toMatch(/^exit code (65|78)/u);
    await serve(2);
  },
);

test.skipIf(lacksRelease(release))(
  'the lock service keeps its sessions, and accepts ZooKeeper clients once all members are upgraded',
  async () => {
    const cluster = await startCluster({ program: releasedLock, service: 'lock', size: 3 });
    onTestFinished(() => cluster.close());
    await cluster.untilHealthy();
    const upgrade = async (position: number) => {
      const plan = cluster.plan.members[position];
      if (plan === undefined) throw new Error(`there is no member ${position}`);
      await cluster.end(position, 'SIGTERM');
      const member = startMember({ ...cluster.plan, program: join(root, 'apps/lock/bin/quorate-lock.mjs') }, plan);
      // The cluster ends only the processes that it started itself.
      onTestFinished(async () => {
        member.kill('SIGKILL');
        await member.ended;
      });
      (cluster.processes as unknown[])[position] = member;
      await member.untilHealthy(waitOptions.timeout);
    };
    const sessions = `${cluster.endpoints[0]}/v1/sessions`;
    const opened = await fetch(sessions, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: '{"ttlMs":600000}',
    });
    const { session } = (await opened.json()) as { session: number };
    const port = cluster.plan.members[0]?.zooKeeperPort ?? 0;
    await upgrade(0);
    await upgrade(1);
    await expect(connectZooKeeper({ port })).rejects.toThrow('without an answer');
    await expect
      .poll(() => cluster.processes[0]?.lastWords(), waitOptions)
      .toMatch(/E_VERSION: .* older version: n3\. Upgrade it/u);
    await upgrade(2);
    const link = await connectZooKeeper({ port });
    expect([(await link.call({ op: 'create', path: '/a' })).error, (await fetch(`${sessions}/${session}`)).status]).toEqual([
      0, 200,
    ]);
    await link.close();
  },
);
