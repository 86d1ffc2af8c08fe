import { expect, test } from 'vitest';
import { keyAt, protocols, startBank } from './support/cluster.ts';
import { metric, totalOf } from './support/transfers.ts';

const apart = (roundTripMs: number) => [0, 1, 2].map((a) => [0, 1, 2].map((b) => (a === b ? 0 : roundTripMs / 2)));

/** Lets six callers transfer for the rest of the test. Between continents some of their calls time out, even without a pause. */
async function keepBusy({ cluster, at }): Promise<void> {
  for (let caller = 0; caller < 6; caller++) {
    const name = `n${1 + (caller % 3)}`;
    const [node, space] = [cluster.node(name), await at(name)];
    const transfer = (k: number): void => {
      const again = (): void => void cluster.machines.time.at(cluster.nowMs + 1, () => transfer(k + 5));
      node.transact([space.step(keyAt(k % 12), -1), space.step(keyAt((k + 7) % 12), 1)]).then(again, again);
    };
    transfer(caller * 3);
  }
  await cluster.advance(3000);
}

test.each(protocols)('%s: a busy space on three continents is taken in one pause', async (_name, core) => {
  const bank = await startBank(12, { core, distancesMs: apart(300) });
  const { cluster, node, accounts } = bank;
  await keepBusy(bank);
  const { spaces } = await cluster.run(node.snapshot([accounts]));
  expect(await cluster.run(totalOf(spaces[0]))).toBe(1200);
  expect(metric(node, 'write_pauses_total')).toBe(1);
});

test('a timeout that is too short is not blamed on the directory or a quorum', async () => {
  const bank = await startBank(12, { distancesMs: apart(300) });
  const { cluster, node, accounts } = bank;
  await keepBusy(bank);
  for (const timeoutMs of [100, 700, 1300, 1900]) {
    const message = expect.stringMatching(/may be too short|A longer timeout/u);
    await expect(cluster.run(node.snapshot([accounts], { timeoutMs }))).rejects.toMatchObject({ message });
  }
});

test('a lock that stays does not lengthen the pauses, and the error names its partition', async () => {
  const { cluster, node, accounts } = await startBank(2);
  const { shards } = cluster.get('n1');
  const { id } = accounts.info();
  let isLocked = true;
  for (const other of cluster.running.values()) {
    const pins = other.shards.snapshots.pins;
    const pin = pins.pin.bind(pins);
    pins.pin = (...given) => (isLocked ? 'locked' : pin(...given));
  }
  await expect(cluster.run(node.snapshot([accounts], { timeoutMs: 30_100 }))).rejects.toMatchObject({
    code: 'E_CONFLICT',
    message: expect.stringContaining(`a lock in partition/${id}`),
  });
  isLocked = false;
  await cluster.until(() => !shards.pauses.isPaused(id), 100);
  expect(metric(node, 'write_pause_seconds_total') / metric(node, 'write_pauses_total')).toBeCloseTo(2, 0);
});

test('a long pause lasts while its node renews it, and ends soon after that node is lost', async () => {
  const { cluster, accounts } = await startBank(2);
  const { id } = accounts.info();
  const { pauses } = cluster.get('n1').shards;
  const { shards, context } = cluster.get('n2');
  shards.pauses.pauseAll('long', [id], context.host.monotonicMs() + 16_000);
  await cluster.advance(6000);
  expect([pauses.isPaused(id), pauses.totals.count]).toEqual([true, 0]);
  cluster.crash('n2');
  await cluster.until(() => !pauses.isPaused(id), 2100);
});
