import { describe, expect, test } from 'vitest';
import { described, protocols, RepairScene } from '../fixtures/repair-scene.ts';
import type { Protocol } from '../fixtures/repair-scene.ts';

const patient = { timeoutMs: 30_000 };

async function bank(protocol: Protocol, size: number, options: object = {}, count = 12) {
  const scene = await RepairScene.started(protocol, { size, areNodes: true, options });
  const { driver } = scene;
  const node = scene.node(1);
  const accounts = await driver.run(node.createSpace('accounts', { records: 'account', ...patient }));
  await driver.run(
    node.transact(
      Array.from({ length: count }, (_, i) => accounts.step(`k${10 + i}`, 100)),
      patient,
    ),
  );
  await driver.advance(10_000);
  const healths = async () => [...new Set((await driver.run(node.listGroups())).map(({ health }) => health))];
  const nodes = async () =>
    (await driver.run(node.listNodes())).map(({ name, directoryRole }) => `${name}${directoryRole === 'learner' ? '-' : ''}`);
  return { scene, driver, node, accounts, healths, nodes };
}

describe.each(protocols)('%s', (protocol) => {
  test('a free node takes the vote and the replicas of one that dies in its repair', async () => {
    const { scene, driver, node, healths, nodes } = await bank(protocol, 3, { healAfterMs: 10_000 });
    await driver.run(node.addNode(described(4)));
    await scene.dieInRepair(3);
    await driver.advance(20_000);
    expect(node.status().pendingChanges).toMatchObject([{ kind: 'repair', name: 'n3' }]);
    expect(node.metrics()).toMatch(/^quorate_node_pending_change_timestamp_seconds\{id="\w+",kind="repair",member="n3"\} \d/mu);
    await driver.run(scene.open(4));
    await driver.advance(20_000);
    expect([await nodes(), await healths()]).toEqual([['n1', 'n2', 'n3-', 'n4'], ['ok']]);
    void scene.open(3);
    await scene.logged(3, /may be deleted/u);
  });

  test('the removal of a node that is down needs force while another is down too', async () => {
    const { scene, driver, node, healths } = await bank(protocol, 5);
    const holders = (await driver.run(node.listGroups())).map(({ replicas }) => replicas.map((one) => Number(one.node?.[1])));
    const [down = 0, lost = 0] = holders.map((held) => held.filter((n) => n !== 1)).find((held) => held.length >= 2) ?? [];
    for (const n of [down, lost]) scene.powerOff(n);
    await driver.advance(10_000);
    await expect(driver.run(node.removeNode(`n${down}`))).rejects.toThrow(/^E_NO_QUORUM: .* Start the nodes that are down/u);
    await driver.run(scene.open(down));
    await driver.advance(5000);
    await driver.run(node.removeNode(`n${lost}`));
    await driver.advance(10_000);
    expect(await healths()).toEqual(['ok']);
  });
});

test('a node that has died in its repair is removed with both its ids', async () => {
  const { scene, driver, node, nodes } = await bank('raft', 3);
  await scene.dieInRepair(3);
  await driver.advance(5000);
  await driver.run(node.removeNode('n3'));
  expect((await nodes()).map((name) => name.slice(0, 2))).toEqual(['n1', 'n2']);
});

test('a split that waits for room is no partition without a quorum, and goes on when there is room', async () => {
  const { scene, driver, node, accounts, healths } = await bank('raft', 3, { quotaBytes: 6000 }, 40);
  expect((await driver.run(node.listNodes())).every(({ isFull }) => isFull)).toBe(true);
  const full = await driver.run(accounts.partitions());
  expect([await healths(), ...new Set(full.map(({ health }) => health))]).toEqual([['ok'], 'ok']);
  expect(full.reduce((sum, { records = 0 }) => sum + records, 0)).toBe(40);
  expect(node.metrics()).toContain('quorate_node_groups{health="no-quorum"} 0');
  for (const n of [1, 2, 3]) await driver.run(scene.open(n, { quotaBytes: 1_000_000 }));
  await driver.advance(20_000);
  expect((await driver.run(scene.node(1).listGroups())).length).toBeGreaterThan(full.length);
});
