import { crc32 } from '@quorate/interface';
import type { CoreKind } from '@quorate/interface';
import { openMember } from '@quorate/member';
import { multiPaxos } from '@quorate/multi-paxos';
import { raft } from '@quorate/raft';
import { createMachines } from '@quorate/simulator';
import { describe, expect, test } from 'vitest';
import type { Machine } from '../../src/lifecycle/cluster.ts';
import { DirectedCluster } from '../fixtures/repair/directed-cluster.ts';
import { sameId } from '../fixtures/repair/repair-bugs.ts';

const withRepair = (selfRepair: unknown) => DirectedCluster.started({ options: { selfRepair } });
const statusOf = ({ program }: Machine) => program?.handle.status();

function restartDamaged(cluster: DirectedCluster, victim: Machine, options?: object): void {
  cluster.damage(victim, 'snapshots/');
  cluster.restart(victim, options);
}

async function failure(cluster: DirectedCluster, machine: Machine, i = 0): Promise<string | undefined> {
  await cluster.until(() => cluster.lines(machine, ['failed']).length > i);
  return cluster.lines(machine, ['failed'])[i];
}

const untilLogged = (cluster: DirectedCluster, machine: Machine, line: RegExp) =>
  cluster.until(() => cluster.lines(machine).some((text) => line.test(text)));

const foldersOf = (cluster: DirectedCluster, machine: Machine) => [
  ...new Set([...cluster.files(machine).keys()].flatMap((name) => /^damaged-\d+/u.exec(name) ?? [])),
];

test('the old files are kept unchanged until the next repair, and both sides count', async () => {
  const cluster = await withRepair({ minIntervalMs: 0 });
  const victim = cluster.at(2);
  cluster.damage(victim, 'identity');
  const before = cluster.files(victim);
  cluster.start(victim);
  await cluster.verify();
  expect(cluster.used.map(statusOf)).toMatchObject([
    { repairs: { own: 0, granted: expect.any(Number) } },
    { repairs: { own: 0 } },
    { repairs: { own: 1, granted: 0 } },
  ]);
  expect([...cluster.lines(cluster.at(0)), ...cluster.lines(cluster.at(1))].join('\n')).toMatch(
    /n3 is replaced by member \w+, because of E_IDENTITY_DAMAGED/u,
  );
  const [folder] = foldersOf(cluster, victim);
  before.delete('repair');
  expect(cluster.files(victim, `data/${folder}/`)).toEqual(before);
  // Until the member has recorded this, the next repair keeps the folder as the last whole copy.
  await untilLogged(cluster, victim, /all data has been copied/u);
  cluster.damage(victim, 'identity');
  cluster.start(victim);
  await cluster.verify();
  expect(foldersOf(cluster, victim)).toEqual([expect.not.stringContaining(folder ?? '')]);
});

test('two damaged members of three wait, and lose nothing', async () => {
  const cluster = await DirectedCluster.started();
  const [second, third] = [cluster.at(1), cluster.at(2)];
  const undo = cluster.damage(second, 'snapshots/');
  restartDamaged(cluster, third);
  cluster.start(second);
  await cluster.run(cluster.scene.sleep(30_000));
  for (const machine of [second, third]) {
    expect(machine).toMatchObject({ program: undefined, failures: 0 });
    expect(cluster.lines(machine)).toContainEqual(expect.stringContaining('E_NO_QUORUM'));
    expect(foldersOf(cluster, machine)).toEqual([]);
  }
  cluster.restart(second);
  undo();
  second.mounted.data.medium.replace('data/repair', undefined);
  await cluster.verify();
});

test('fixed quorum sizes allow a repair that a removal would not', async () => {
  const protocol = { core: () => multiPaxos({ q1Size: 4, q2Size: 2 }) as unknown as CoreKind<never> };
  const cluster = await DirectedCluster.started({ protocol, size: 5 });
  restartDamaged(cluster, cluster.at(4));
  await cluster.verify();
  expect(statusOf(cluster.at(4))).toMatchObject({ repairs: { own: 1 } });
});

test('a member repairs itself after the loss of its engine', async () => {
  const cluster = await DirectedCluster.started({ onDisk: true, options: { selfRepair: { wiped: true } } });
  const victim = cluster.at(2);
  cluster.mount(victim, { ...victim.mounted, engine: cluster.scene.newVolume() });
  await cluster.verify();
  expect(statusOf(victim)).toMatchObject({ repairs: { own: 1 } });
});

test('without the option, the error about the damage points to it', async () => {
  const cluster = await withRepair(false);
  restartDamaged(cluster, cluster.at(2), { joinTransport: undefined });
  expect(await failure(cluster, cluster.at(2))).toMatch(/^E_SNAP_DAMAGED: .* With the option "selfRepair" on all members/u);
});

describe('a repair is refused', () => {
  test('unless both sides have the option', async () => {
    const cluster = await withRepair(false);
    restartDamaged(cluster, cluster.at(2), { selfRepair: true });
    expect(await failure(cluster, cluster.at(2))).toMatch(/^E_SNAP_DAMAGED: .* n1 does not replace .* option "selfRepair"/u);
  });

  test('with another token', async () => {
    const cluster = await withRepair(true);
    restartDamaged(cluster, cluster.at(2), { token: 'other' });
    expect(await failure(cluster, cluster.at(2))).toMatch(/^E_SNAP_DAMAGED: .* another cluster token/u);
  });

  test('for a wiped disk, unless both sides allow that too', async () => {
    const cluster = await withRepair(true);
    const victim = cluster.at(2);
    cluster.mount(victim, cluster.scene.newVolumes());
    cluster.restart(victim, { selfRepair: { wiped: true } });
    expect(await failure(cluster, victim, 1)).toMatch(/^E_MEMBER_WIPED: .* replaces only members with corrupt data/u);
  });

  test('twice a day, even if the member has lost its record', async () => {
    const cluster = await withRepair({ wiped: true });
    const victim = cluster.at(2);
    restartDamaged(cluster, victim);
    await cluster.verify();
    cluster.mount(victim, cluster.scene.newVolumes());
    expect(await failure(cluster, victim)).toMatch(/^E_MEMBER_WIPED: .* E_QUOTA: it was already replaced 1 min ago/u);
  });

  test('after timeoutMs without a quorum', async () => {
    const cluster = await withRepair({ timeoutMs: 10_000 });
    cluster.stop(cluster.at(1), 'powerOff');
    restartDamaged(cluster, cluster.at(2));
    expect(await failure(cluster, cluster.at(2))).toMatch(/^E_SNAP_DAMAGED: .* E_NO_QUORUM/u);
  });

  test('for a storage that cannot set its data aside', async () => {
    const { host, transport } = createMachines(1, crc32).boot(1, (error) => expect.unreachable(String(error)));
    const storage = { open: expect.unreachable, close: expect.unreachable } as never;
    const parts = { core: raft(), transport: transport('sim://n1'), joinTransport: transport(), storage, host };
    const state = { name: 'nothing', initial: {}, apply: () => 0 };
    const opening = openMember({ name: 'n1', members: { n1: 'sim://n1' }, state, selfRepair: true, ...parts });
    await expect(opening).rejects.toThrow(/^E_USAGE: self-repair needs a storage with the methods .*setAside/u);
  });
});

test('a first member finds those that joined it later', async () => {
  const cluster = await DirectedCluster.started({ founding: 'joined' });
  restartDamaged(cluster, cluster.at(0));
  await cluster.verify();
  expect(statusOf(cluster.at(0))).toMatchObject({ repairs: { own: 1 } });
});

test('a new member is repaired if its list of members is damaged before its log has one', async () => {
  const cluster = await DirectedCluster.started();
  const joiner = cluster.at(3);
  await cluster.run(cluster.operator.add(joiner, 'voter', 10_000));
  await cluster.until(() => joiner.identity !== undefined, 1);
  cluster.damage(joiner, 'genesis.json');
  cluster.start(joiner);
  expect(await failure(cluster, joiner)).toMatch(/^E_DATA_DAMAGED: the stored list/u);
  await cluster.verify();
});

test('a node with the only replica of a group waits until that group is dropped', async () => {
  const cluster = await DirectedCluster.started({ onNodes: true });
  await cluster.run(cluster.node(0).createGroup('single', { machine: 'list', placement: { replicas: 1 } }));
  const single = (await cluster.run(cluster.node(0).listGroups())).find(({ name }) => name === 'single');
  const victim = cluster.used.find(({ name }) => name === single?.replicas[0]?.node) ?? expect.unreachable();
  cluster.damage(victim, 'identity');
  cluster.start(victim);
  await untilLogged(cluster, victim, /no working quorum without the node: "single"/u);
  await cluster.run(cluster.scene.sleep(5000));
  expect(foldersOf(cluster, victim)).toEqual([]);
  await cluster.run(cluster.node(victim.number % 3).dropGroup('single'));
  await cluster.verify();
  expect(cluster.node(victim.number - 1).metrics()).toContain('quorate_node_self_repairs_total 1');
});

test('the checks find a repair that keeps the old id', async () => {
  const cluster = await DirectedCluster.started({ open: sameId });
  restartDamaged(cluster, cluster.at(2));
  await expect(cluster.verify()).rejects.toThrow('copies-kept: n3 runs under its old id');
});
