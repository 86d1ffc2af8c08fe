import { connectZooKeeper } from '@quorate/lock';
import { lockClient } from '@quorate/lock/client';
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { buildRelease, lacksRelease } from '../fixtures/build-release.ts';
import { lacksEtcdctl, operatedCluster, waitOptions, protocols, writerLoop } from '../fixtures/operated-cluster.ts';

const release = '0f837d0';

describe.skipIf(lacksEtcdctl || lacksRelease(release))(`beside members of ${release}`, { timeout: 120_000 }, () => {
  let built: Awaited<ReturnType<typeof buildRelease>>;
  beforeAll(async () => {
    built = await buildRelease(release);
    return built.remove;
  }, 120_000);

  test.each(protocols)('a lock and a znode survive an upgrade that includes a downgrade, with %s', async (protocol) => {
    const { serve, stop, url, plan } = await operatedCluster(protocol, 'lock');
    const old = { program: built.lock };
    await Promise.all([1, 2, 3].map((n) => serve(n, [], old)));
    const client = lockClient({ endpoints: [1, 2, 3].map(url), ttlMs: 60_000 });
    onTestFinished(() => client.close());
    const held = await client.acquire('held');
    const tokens = [held.token];
    const restart = async (n: number, version = {}) => {
      await stop(n, 'SIGTERM');
      await serve(n, [], version);
      // A new session, a lock and enough writes for a snapshot go through the member, in a form that the others must read.
      const other = lockClient({ endpoints: [url(n)] });
      tokens.push((await other.acquire('passed on')).token);
      await other.close();
      const link = await connectZooKeeper({ port: plan(n).zooKeeperPort ?? 0 });
      const paths = Array.from({ length: 250 }, (_, i) => `/${tokens.length}-${i}`);
      const created = await Promise.all(paths.map((path) => link.call({ op: 'create', path })));
      expect(created.filter(({ error }) => error !== 0)).toEqual([]);
      expect((await link.call({ op: 'exists', path: '/2-0' })).error).toBe(0);
      await link.close();
    };
    await restart(1);
    await restart(2);
    await restart(2, old);
    await restart(3);
    await restart(2);
    await restart(1);
    expect(tokens).toEqual([...new Set(tokens)].toSorted((one, other) => one - other));
    expect(held.signal.aborted).toBe(false);
    expect(await (await fetch(`${url(3)}/v1/locks/held`)).json()).toMatchObject({ holders: [{ token: held.token }] });
    await held.release();
  });

  test('the store is upgraded during writes, including a downgrade', async () => {
    const { serve, stop, url, runEtcdctl } = await operatedCluster('multi-paxos');
    const old = { program: built.kv };
    await Promise.all([1, 2, 3].map((n) => serve(n, [], old)));
    const restart = async (n: number, version = {}) => {
      await stop(n, 'SIGTERM');
      await serve(n, [], version);
      await runEtcdctl('lease grant 60', [n]);
    };
    await restart(1);
    const expectAllWrites = writerLoop(url(1));
    await restart(2);
    await restart(2, old);
    await restart(3);
    await restart(2);
    await expectAllWrites([1, 2, 3].map(url));
  });

  test("a cluster that is bootstrapped with an older member runs at that member's version", async () => {
    const { serve, url } = await operatedCluster('raft', 'lock');
    await Promise.all([serve(1), serve(2, [], { program: built.lock }), serve(3, [], { program: built.lock })]);
    const client = lockClient({ endpoints: [url(1)] });
    onTestFinished(() => client.close());
    const { token } = await client.acquire('a');
    const holders = async () => ((await (await fetch(`${url(2)}/v1/locks/a`)).json()) as { holders: unknown[] }).holders;
    await expect.poll(holders, waitOptions).toMatchObject([{ token }]);
  });

  test('a cluster that is bootstrapped without an older member refuses one with E_VERSION', async () => {
    const { serve, start, url } = await operatedCluster('zab', 'lock');
    const founders = await Promise.all([serve(1), serve(2)]);
    const late = start(3, [], { program: built.lock });
    // That release logs such a refusal and does not exit.
    await expect.poll(() => late.lastWords(), waitOptions).toMatch(/E_VERSION.*n3/u);
    expect((await fetch(`${url(3)}/readyz`)).status).toBe(503);
    await expect
      .poll(() => founders.map((member) => member.lastWords()).join('\n'), waitOptions)
      .toMatch(/E_VERSION.*n3|n3.*E_VERSION/u);
  });
});
