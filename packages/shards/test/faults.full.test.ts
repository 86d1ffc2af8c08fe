import { ConsensusError } from '@quorate/interface';
import { describe, expect, test } from 'vitest';
import { account, all, isSettled, keyAt, protocols, startBank, startCluster, states } from './support/cluster.ts';

const outcome = (promise) =>
  promise.then(
    () => 'ok',
    (error) => `${error.code} ${error.outcome}`,
  );
const balances = async (cluster, space, options?) => (await cluster.run(all(space.scan(options)))).map(({ record }) => record);
const isLocked = (cluster, count: number) => states(cluster).filter(({ locks }) => locks.size > 0).length >= count;

/** Three nodes hold the partitions, and `router` in a region of its own has no replica. */
const withRouter = { nodes: { n1: {}, n2: {}, n3: {}, router: { region: 'far' } }, placement: { regions: ['default'] } };

/** Loses the commands of a node for which `isLost` returns true. Their callers get no answer. */
function lose(cluster, name: string, isLost: (command, group: number) => boolean): void {
  const { client } = cluster.get(name).shards;
  const submit = client.submit.bind(client);
  client.submit = (group, command, ...rest) => void (isLost(command, group) || submit(group, command, ...rest));
}

describe.each(protocols)('%s', (_name, core) => {
  test('the partitions finish the transactions of a dead router within two election timeouts', async () => {
    const { cluster, accounts, at } = await startBank(6, { core, ...withRouter });
    const [router, remote] = [cluster.node('router'), await at('router')];
    const [{ id: first }] = await cluster.run(accounts.partitions());
    lose(
      cluster,
      'router',
      (command, group) => command.do === 'commit' || (group === first && command.steps?.[0].key === keyAt(1)),
    );
    void outcome(router.transact([remote.step(keyAt(1), -7), remote.step(keyAt(4), 7)]));
    await cluster.run(router.transact([remote.step(keyAt(0), -1), remote.step(keyAt(5), 1)]));
    cluster.crash('router');
    const crashedMs = cluster.nowMs;
    expect(await balances(cluster, accounts)).toEqual([99, 100, 100, 100, 100, 101]);
    expect(cluster.nowMs - crashedMs).toBeLessThan(2000);
    await cluster.until(() => isSettled(cluster));
  });

  test('a router that misses a vote asks for it, and still returns the results', async () => {
    const { cluster, at } = await startBank(6, { core, ...withRouter });
    const [router, remote] = [cluster.node('router'), await at('router')];
    const transfer = router.transact([remote.step(keyAt(0), -1), remote.step(keyAt(5), 1)]);
    cluster.stepUntil(() => isLocked(cluster, 2));
    // This fails the forwarded prepares as a lost connection does.
    cluster.get('router').context.router.exchange.failAll(() => true, 'E_LINK_LOST', 'the connection was lost');
    expect(await cluster.run(transfer)).toEqual([99, 101]);
    expect(await balances(cluster, remote)).toEqual([99, 100, 100, 100, 100, 101]);
  });

  test('a split survives a power loss in each of its steps', async () => {
    const { cluster, node, accounts, at } = await startBank(4, { core });
    await cluster.run(node.transact([4, 5, 6, 7].map((i) => accounts.step(keyAt(i), 100))));
    for (const isReached of [
      (state) => state.closing !== undefined,
      (state) => state.isOpen && state.start !== '',
      (state) => state.handedOver.length > 0,
    ]) {
      cluster.stepUntil(() => states(cluster).some(isReached), 30_000);
      for (const name of ['n1', 'n2', 'n3']) cluster.crash(name);
      for (const name of ['n1', 'n2', 'n3']) await cluster.restart(name);
    }
    const reopened = await at('n2');
    expect(await balances(cluster, reopened, { timeoutMs: 30_000 })).toEqual(Array.from({ length: 8 }, () => 100));
    await cluster.until(() => isSettled(cluster));
    expect((await cluster.run(reopened.partitions())).map(({ records }) => records)).toEqual([4, 4]);
  });
});

test('32 callers on two accounts all succeed, and reads are not starved', async () => {
  const { cluster, at } = await startBank(6);
  const spaces = [await at('n1'), await at('n2'), await at('n3')];
  const call = async (caller: number) => {
    const [node, space] = [cluster.node(`n${(caller % 3) + 1}`), spaces[caller % 3]];
    for (let i = 0; i < 4; i++) {
      await node.transact([space.step(keyAt(caller % 2 === 0 ? 0 : 5), -1), space.step(keyAt(caller % 2 === 0 ? 5 : 0), 1)]);
      const [a, b] = await node.readTogether([space.key(keyAt(0)), space.key(keyAt(5))]);
      expect(a.record + b.record).toBe(200);
    }
  };
  await cluster.run(Promise.all(Array.from({ length: 32 }, (_, caller) => call(caller))));
  expect(await balances(cluster, spaces[0])).toEqual([100, 100, 100, 100, 100, 100]);
});

test('callers that lock their keys again at once starve nobody', async () => {
  const { cluster, node, accounts, at } = await startBank(6);
  const [{ records }, space] = [cluster.get('n2').shards, await at('n2')];
  // With callbacks, the next prepare follows the commit in the same turn.
  const loop = (i: number): void =>
    records.transact([space.step(keyAt(i), 0), space.step(keyAt(i + 3), 0)], { deadlineMs: Infinity }, () => loop(i));
  for (const i of [0, 1, 2]) loop(i);
  await cluster.advance(20);
  const options = { timeoutMs: 500 };
  const calls = [
    () => accounts.execute(keyAt(0), 0, options),
    () =>
      node.readTogether(
        [0, 1, 2].map((i) => accounts.key(keyAt(i))),
        options,
      ),
    () =>
      node.transact(
        [0, 1, 2].map((i) => accounts.step(keyAt(i), 0)),
        options,
      ),
    () =>
      node.transact(
        [0, 1, 2, 3, 4, 5].map((i) => accounts.step(keyAt(i), 0)),
        options,
      ),
  ];
  const outcomes = [];
  for (const call of calls) outcomes.push(await cluster.run(outcome(call())));
  expect(outcomes).toEqual(['ok', 'ok', 'ok', 'ok']);
});

test('recovery leaves a slow transaction to its live router', async () => {
  const { cluster, node, accounts } = await startBank(6);
  const { shards, context } = cluster.get('n1');
  const [{ id: first }] = await cluster.run(accounts.partitions());
  const submit = shards.client.submit.bind(shards.client);
  shards.client.submit = (group, command, ...rest) =>
    void context.host.at(context.host.monotonicMs() + (group !== first && command.do === 'prepare' ? 2500 : 0), () =>
      submit(group, command, ...rest),
    );
  expect(await cluster.run(node.transact([accounts.step(keyAt(0), -1), accounts.step(keyAt(5), 1)]))).toEqual([99, 101]);
  expect(shards.counters.attempts).toBe(1);
});

test('transactions that wait for a dead partition do not hold up the recovery of others', async () => {
  const { cluster, node, accounts, at } = await startBank(6, {
    ...withRouter,
    nodes: { ...withRouter.nodes, x: { region: 'x' } },
    options: { healAfterMs: 1e6 },
  });
  const lost = await cluster.run(node.createSpace('lost', { records: 'scripted', placement: { regions: ['x'] } }));
  const [router, remote] = [cluster.node('router'), await at('router')];
  lose(cluster, 'n1', (command, group) => command.do === 'commit' && group === lost.info().id);
  for (const i of [0, 5])
    for (let n = 0; n < 260; n += 130)
      await cluster.run(
        Promise.all(
          Array.from({ length: 130 }, (_, k) => node.transact([accounts.key(`${keyAt(i)}/${n + k}`), lost.key(`${i}/${n + k}`)])),
        ),
      );
  cluster.crash('x');
  await cluster.advance(6000);
  lose(cluster, 'router', (command) => command.do === 'commit');
  await cluster.run(router.transact([remote.step(keyAt(1), -1), remote.step(keyAt(4), 1)]));
  cluster.crash('router');
  expect(await balances(cluster, accounts, { timeoutMs: 2500 })).toEqual([100, 99, 100, 100, 101, 100]);
});

test('a caller that waits for a stuck key does not keep its other keys', async () => {
  const { cluster, node, accounts } = await startBank(6, withRouter);
  const far = await cluster.run(node.createSpace('far', { records: 'account', placement: { regions: ['far'] } }));
  cluster.crash('router');
  await cluster.run(outcome(node.transact([accounts.step(keyAt(5), -1), far.step('a', 1)])));
  // The first two waits end at once, so that the caller goes on to queue.
  const { client } = cluster.get('n1').shards;
  const wait = client.wait.bind(client);
  let skipped = 0;
  client.wait = (...given) => (skipped++ < 2 ? given.at(-1)({ is: 'ok' }, false) : wait(...given));
  const waiting = outcome(node.transact([0, 4, 5].map((i) => accounts.step(keyAt(i), 1))));
  await cluster.advance(2500);
  const other = node.transact(
    [0, 4].map((i) => accounts.step(keyAt(i), 1)),
    { timeoutMs: 200 },
  );
  expect(await cluster.run(Promise.all([waiting, outcome(other)]))).toEqual(['E_CONFLICT not-applied', 'ok']);
});

test('a call outlasts a short overload, and fails within two election timeouts in a lasting one', async () => {
  const { cluster, node, accounts } = await startBank(6, { nodes: { n1: {} } });
  const { router } = cluster.get('n1').context;
  const submit = router.submit.bind(router);
  const overload = new ConsensusError('E_OVERLOADED', 'too many commands.', 'not-applied');
  const transferDuring = (ms: number) => {
    const endMs = cluster.nowMs + ms;
    router.submit = (name, ...rest) =>
      name === 'partition/1' && cluster.nowMs < endMs ? rest.at(-1)(overload) : submit(name, ...rest);
    return cluster.run(outcome(node.transact([accounts.step(keyAt(0), -1), accounts.step(keyAt(5), 1)])));
  };
  expect([await transferDuring(900), await transferDuring(2100)]).toEqual(['ok', 'E_OVERLOADED not-applied']);
});

test('a router asks for a vote whose reply never comes', async () => {
  const { cluster, node, accounts } = await startBank(6, { nodes: { n1: {} } });
  const { client } = cluster.get('n1').shards;
  const submit = client.submit.bind(client);
  client.submit = (group, command, deadlineMs, done) =>
    submit(group, command, deadlineMs, group === 1 && command.do === 'prepare' ? () => {} : done);
  expect(await cluster.run(node.transact([accounts.step(keyAt(0), -1), accounts.step(keyAt(5), 1)]))).toEqual([99, 101]);
});

test('a node that closes finishes its transactions first', async () => {
  const { cluster, accounts, at } = await startBank(6, withRouter);
  const [router, remote] = [cluster.node('router'), await at('router')];
  const transfers = [0, 1, 2].map((i) => outcome(router.transact([remote.step(keyAt(i), -1), remote.step(keyAt(5), 1)])));
  const closed = router.close();
  expect(await cluster.run(Promise.all([...transfers, outcome(remote.read('a'))]))).toEqual([
    'ok',
    'ok',
    'ok',
    'E_STOPPED not-applied',
  ]);
  await cluster.run(closed);
  expect(await balances(cluster, accounts)).toEqual([99, 99, 99, 100, 100, 103]);
  expect(['n1', 'n2', 'n3'].map((name) => cluster.get(name).shards.counters.recoveries)).toEqual([0, 0, 0]);
});

test('a lost partition blocks only the keys of its transactions, until its space is dropped by force', async () => {
  const { cluster, node, accounts } = await startBank(2, withRouter);
  const far = await cluster.run(node.createSpace('far', { records: 'account', placement: { regions: ['far'] } }));
  await cluster.run(far.execute('a', 1));
  cluster.crash('router');
  expect(await cluster.run(outcome(node.transact([accounts.step(keyAt(0), -1), far.step('a', 1)])))).toMatch(/unknown$/u);
  const reads = [accounts.read(keyAt(0)), accounts.read(keyAt(0), { consistency: 'local' }), accounts.execute(keyAt(1), 1)];
  expect(await cluster.run(Promise.all(reads.map(outcome)))).toEqual(['E_CONFLICT not-applied', 'ok', 'ok']);
  expect(await cluster.run(outcome(node.dropSpace('far', { timeoutMs: 3000 })))).toBe('E_TIMEOUT unknown');
  await cluster.run(node.dropSpace('far', { force: true }));
  expect(await balances(cluster, accounts)).toEqual([100, 101]);
});

test('a space is dropped only after its transactions have ended', async () => {
  const { cluster, node, accounts, at } = await startBank(2, withRouter);
  await cluster.run(node.createSpace('other', { records: 'account' }));
  const router = cluster.node('router');
  const [remote, other] = [await at('router'), await cluster.run(router.openSpace('other', { records: 'account' }))];
  lose(cluster, 'router', (command) => command.do === 'commit');
  await cluster.run(router.transact([remote.step(keyAt(0), -1), other.step('a', 1)]));
  await cluster.run(node.dropSpace('other'));
  expect(await balances(cluster, accounts)).toEqual([99, 100]);
  expect((await cluster.run(node.listGroups())).map(({ space }) => space)).toEqual(['accounts']);
});

test('without a directory quorum, records are served and splits wait', async () => {
  const nodes = { n1: {}, n2: { region: 'far' }, n3: { region: 'far' } };
  const { cluster, node, accounts } = await startBank(6, { nodes, placement: { regions: ['default'] } });
  for (const name of ['n2', 'n3']) cluster.crash(name);
  await cluster.advance(3000);
  const again = await cluster.run(node.createSpace('accounts', { records: 'account' }));
  await cluster.run(node.transact([0, 6, 7, 8, 9].map((i) => again.step(keyAt(i), 1))));
  expect(await cluster.run(accounts.partitions())).toHaveLength(2);
  await cluster.restart('n2');
  await cluster.until(() => isSettled(cluster));
  expect(await cluster.run(accounts.partitions())).toHaveLength(3);
});

test('a new placement moves every partition, and a joining node gets them from snapshots', async () => {
  const { cluster, accounts, at } = await startBank(12, { options: { snapshotCount: 5 }, placement: { replicas: 1 } });
  await cluster.join('n4', { region: 'new' });
  await cluster.run(accounts.update({ placement: { replicas: 1, regions: ['new'] } }));
  await cluster.until(
    () => [...cluster.running.values()].map(({ shards }) => shards.partitions.running.size).join() === '0,0,0,3',
  );
  expect(await balances(cluster, await at('n4'))).toEqual(Array.from({ length: 12 }, () => 100));
  expect(accounts.ledRanges()).toEqual([]);
});

test('a node above its quota stops growth, also after a restart, until records are deleted', async () => {
  const cluster = await startCluster({ nodes: { n1: {}, n2: {}, n3: { quotaBytes: 1000 } } });
  const node = cluster.node('n1');
  const things = await cluster.run(node.createSpace('things', { records: 'scripted' }));
  const isFull = () => [...cluster.get('n1').context.directory.nodes.values()].some((one) => one.isFull);
  await cluster.run(things.execute('a', { record: 'x'.repeat(1000) }));
  await cluster.until(isFull);
  cluster.crash('n3');
  await cluster.restart('n3');
  await cluster.advance(3000);
  expect(await cluster.run(outcome(things.execute('b', { record: 1 })))).toBe('E_QUOTA not-applied');
  expect(await cluster.run(outcome(node.createSpace('more', { records: 'scripted' })))).toBe('E_PLACEMENT not-applied');
  await cluster.run(things.execute('a', { delete: true }));
  await cluster.until(() => !isFull());
  expect(await cluster.run(outcome(things.execute('b', { record: 1 })))).toBe('ok');
});

test('a busy partition is split once, where that divides its load', async () => {
  const { cluster, accounts } = await startBank(10, {
    nodes: { n1: {} },
    options: { partitionBytes: 1e6, splitCommandsPerSecond: 20 },
  });
  for (let i = 0; i < 800; i++) {
    await cluster.run(accounts.execute(keyAt(i % 10), 1));
    await cluster.advance(30);
  }
  expect((await cluster.run(accounts.partitions())).map(({ records }) => records)).toEqual([
    expect.closeTo(5, -0.7),
    expect.closeTo(5, -0.7),
  ]);
});

test('a new version of a record function begins once all replicas have it, and new partitions keep it', async () => {
  const versioned = (version: number) => ({
    records: { account: { version, apply: (_record, _command, context) => ({ record: 0, reply: context.version }) } },
  });
  const { cluster, at } = await startBank(2, { options: versioned(1) });
  const versionAt = async (i: number) => cluster.run((await at('n1')).execute(keyAt(i), 0));
  for (const name of ['n1', 'n2', 'n3']) {
    expect(await versionAt(0)).toBe(1);
    await cluster.close(name);
    await cluster.restart(name, versioned(2));
  }
  await cluster.until(() =>
    [...cluster.get('n1').shards.partitions.running.values()].some(({ machine }) => machine.activeVersion === 2),
  );
  for (let i = 0; i < 12; i++) expect(await versionAt(i)).toBe(2);
  await cluster.until(() => isSettled(cluster));
  expect(await versionAt(11)).toBe(2);
});

test('a node refuses to open if a stored kind is missing or has another encoding', async () => {
  const { cluster } = await startBank(1, { nodes: { n1: {} } });
  await cluster.close('n1');
  await expect(cluster.restart('n1', { records: { other: account } })).rejects.toThrow(
    /E_SERVICE.*records\.account.*option "records"/u,
  );
  cluster.crash('n1');
  await expect(cluster.restart('n1', { records: { account: { ...account, encoding: 'bytes' } } })).rejects.toThrow(
    /E_SERVICE.*encoding/u,
  );
});
