import { describe, expect, test, vi } from 'vitest';
import { TestCluster } from '../../../tests/support/node-cluster.ts';
import { resolveShardNodeOptions, startShardNode } from '../src/api/open-node.ts';
import { account, keyAt, protocols } from './support/cluster.ts';
import { ModelDisk, TestStore } from './support/disk-partition.ts';
import { bytesIn, put, restored, TestPartition } from './support/machine.ts';

const withFee = (fee: number) => ({ records: { account: { apply: (balance, amount) => account.apply(balance, amount - fee) } } });

describe.each([
  ['in memory', false, protocols[0][1]],
  ['in memory with ZAB', false, protocols[2][1]],
  ['on disk', true, protocols[1][1]],
])('a partition %s', (_, isOnDisk, core) => {
  /** Ann has paid in 10 three times. */
  async function paid(names = ['n1', 'n2', 'n3']) {
    const disks = new Map(names.map((name) => [name, new ModelDisk()]));
    const start = (given) => {
      const open = () => ({
        ...disks.get(given.name).open(given.host, () => 0.5, 10),
        roomBytes: () => 1e12,
        reclaim() {},
        stopWaiting() {},
      });
      const engine = isOnDisk ? { name: 'model', directory: 'model', open } : undefined;
      return startShardNode(resolveShardNodeOptions({ ...given, engine }));
    };
    const nodes = Object.fromEntries(names.map((name) => [name, {}]));
    const cluster = await TestCluster.start({ core, nodes, start, options: withFee(0) });
    await cluster.run(cluster.node('n1').createSpace('accounts', { records: 'account' }));
    const at = (name: string) => cluster.node(name).openSpace('accounts', { records: 'account' });
    const pay = () => cluster.run(at('n1').then((space) => space.execute('ann', 10)));
    const read = (name: string) => at(name).then((space) => space.read('ann', { timeoutMs: 1000 }));
    const balances = () =>
      cluster.run(
        Promise.all(
          names.map((name) =>
            read(name).then(
              ({ record }) => record,
              ({ code }) => code,
            ),
          ),
        ),
      );
    const replicas = (name: string) => [...cluster.get(name).context.replicas.all()];
    const deploy = async (name: string, fee: number, end: 'close' | 'crash' = 'close') => {
      await cluster[end](name);
      await cluster.restart(name, withFee(fee));
      await cluster.advance(3000);
    };
    for (let i = 0; i < 3; i++) await pay();
    await cluster.advance(3000);
    return { cluster, pay, balances, replicas, deploy };
  }

  test('keeps its records through an orderly restart with an edited function', async () => {
    const { balances, deploy } = await paid(['n1']);
    await deploy('n1', 1);
    expect(await balances()).toEqual([30]);
  });

  test('refuses what a replay has changed, until the earlier function is back or the state is imposed', async () => {
    const { cluster, balances, deploy, pay } = await paid(['n1']);
    await deploy('n1', 1, 'crash');
    expect(await balances()).toEqual(['E_UNAVAILABLE']);
    await expect(pay()).rejects.toThrow(/replaying its log/u);
    await deploy('n1', 0);
    expect([await balances(), await pay()]).toEqual([[30], 40]);
    await cluster.advance(1000);
    await deploy('n1', 1, 'crash');
    const [{ group }] = cluster.node('n1').status().divergence;
    await cluster.run(cluster.node('n1').imposeState(group));
    const imposed = await balances();
    expect(imposed).toEqual([expect.toBeOneOf([36, 39])]);
    await deploy('n1', 1, 'crash');
    expect(await balances()).toEqual(imposed);
  });

  test('has a replica that differs replaced, and its node asks the others meanwhile', async () => {
    const { cluster, balances, replicas, deploy } = await paid();
    const [before] = replicas('n3');
    const { hooks } = replicas('n1')[0].replica;
    const [{ snapshot }, wrongAtSnapshots] = [hooks, new Set()];
    hooks.snapshot = (...call) => {
      wrongAtSnapshots.add(hooks.standing.wrong[0]);
      return snapshot(...call);
    };
    cluster.crash('n3');
    await cluster.restart('n3', withFee(1));
    expect(await balances()).toEqual([30, 30, 30]);
    await cluster.advance(20_000);
    expect(
      replicas('n3').map(({ member, machine }) => [member === before.member, machine.state.records.get('ann')?.bytes.join()]),
    ).toEqual([[false, '51,48']]);
    // A snapshot is for the copy, so the end of the difference needs none.
    expect([[...wrongAtSnapshots], hooks.standing.wrong]).toEqual([[before.member], []]);
    await deploy('n3', 1, 'crash');
    expect([await balances(), cluster.node('n3').status().divergence]).toEqual([[30, 30, 30], undefined]);
  });

  test('does not wake the placer for comparisons that find nothing wrong', async () => {
    const { cluster, pay, replicas } = await paid();
    const { standing } = replicas('n1')[0].replica.hooks;
    const onChange = vi.spyOn(standing, 'onChange');
    expect(standing.healthy).toHaveLength(3);
    await cluster.close('n3');
    await pay();
    await cluster.advance(8000);
    expect([standing.healthy.length, onChange.mock.calls]).toEqual([2, []]);
  });

  test('serves nothing if all replicas differ, until one is imposed', async () => {
    const { cluster, pay, balances, replicas, deploy } = await paid();
    await deploy('n2', 1);
    await deploy('n3', 2);
    await pay();
    await cluster.advance(5000);
    expect(await balances()).toEqual(['E_UNAVAILABLE', 'E_UNAVAILABLE', 'E_UNAVAILABLE']);
    await cluster.run(cluster.node('n2').imposeState(replicas('n2')[0].description.name));
    await cluster.advance(3000);
    expect(await balances()).toEqual([39, 39, 39]);
    await cluster.advance(60_000);
    const problems = ['n1', 'n2', 'n3'].flatMap((name) => replicas(name).map((one) => one.stateProblem()));
    expect([await balances(), problems]).toEqual([
      [39, 39, 39],
      [undefined, undefined, undefined],
    ]);
  });
});

const hashOf = ({ machine }: TestPartition) => machine.stateHashInSteps()?.();

test('the hash of a partition depends on every key, byte and version, and not on the way to them', () => {
  const after = (...runs) => {
    const partition = new TestPartition();
    for (const steps of runs) partition.run(...steps);
    return partition;
  };
  const texts = ['12345', '02345', '10345', '12045', '12305', '12340', '1234'];
  const states = [...texts.map((text) => [[put('a', text)]]), [[put('b', '12345')]], [[put('a', '0')], [put('a', '12345')]], []];
  expect(new Set(states.map((runs) => hashOf(after(...runs)))).size).toBe(states.length);
  const partition = after([put('a', 'old'), put('b', 'gone')], [put('a', 'new'), put('b', '')]);
  expect(hashOf(partition)).toBe(hashOf(restored(bytesIn(partition.machine.snapshot()))));
  expect(hashOf(partition)).toMatchInlineSnapshot(`2255787524`);
});

test('a checkpoint without a sum gets one in short steps, across writes and restarts', () => {
  const [node, model] = [new TestStore({ budget: 1e6 }), new TestPartition()];
  const first = node.open();
  for (const partition of [first, model]) partition.run(...Array.from({ length: 100 }, (_, i) => put(keyAt(i), 'old')));
  first.checkpoint();
  // An earlier release ends the head before the sum.
  const head = node.store.database.get('hr1');
  const earlier = head.subarray(0, head.length - 1 - Math.ceil(Math.log2((first.machine.state.sum.value >>> 0) + 1) / 7));
  node.call((done) =>
    node.store.write({
      *stage(batch) {
        yield batch.put('hr1', earlier);
      },
      done,
    }),
  );
  let steps = 0;
  for (let hash; hash === undefined; steps++) {
    const partition = new TestStore({ disk: node.disk, readMs: 0.2 }).open();
    for (const one of [partition, model]) one.run(put(keyAt(steps), ''), put(keyAt(99 - steps), 'new'));
    hash = hashOf(partition);
    partition.checkpoint();
    expect(hash).toBeOneOf([undefined, hashOf(model)]);
  }
  expect(steps).toBeGreaterThan(2);
});
