import { openMember } from '@quorate/member';
import { multiPaxos } from '@quorate/multi-paxos';
import { raft } from '@quorate/raft';
import { describe, expect, test } from 'vitest';
import { readTree, writeTree } from '../fixtures/repair/disk-damage.ts';
import { asideFirst, directoryQuorumOnly, sameId } from '../fixtures/repair/repair-bugs.ts';
import { list, RepairCluster } from '../fixtures/repair/repair-cluster.ts';
import type { Machine, RepairBug, RepairSetup } from '../fixtures/repair/repair-cluster.ts';
import { runRepairSeed } from '../fixtures/repair/repair-seed.ts';
import { RepairWorkload } from '../fixtures/repair/repair-workload.ts';

const members = { kind: 'members', protocol: 'raft' } as const;

async function restartDamaged(cluster: RepairWorkload, ...victims: Machine[]): Promise<void> {
  for (const victim of victims) await cluster.damage(victim, 'snapshots/');
  for (const victim of victims) cluster.start(victim);
}

async function firstFailure({ driver }: RepairCluster, machine: Machine): Promise<string | undefined> {
  await driver.until(() => machine.failures.length > 0);
  return machine.failures[0];
}

const untilLogged = ({ driver }: RepairCluster, { log }: Machine, line: RegExp) =>
  driver.until(() => log.some((text) => line.test(text)));

async function foldersOf(cluster: RepairCluster, machine: Machine): Promise<string[]> {
  const files = await cluster.onDisk(machine, (disk) => readTree(disk, machine.directory));
  return [...new Set([...files.keys()].flatMap((name) => /^damaged-\d+/u.exec(name) ?? []))];
}

test.each([
  { kind: 'members', protocol: 'multi-paxos', seed: 1, damage: 'stale' },
  { kind: 'nodes', protocol: 'zab', seed: 3, damage: 'wiped' },
] as const)('$kind of $protocol repair themselves under faults', async (setup) => {
  expect(await runRepairSeed(setup)).toBeGreaterThan(0);
});

test('the old files are kept unchanged until the next repair, and both sides count', async () => {
  const cluster = await RepairWorkload.started({ ...members, selfRepair: { minIntervalMs: 0 } });
  const victim = cluster.at(2);
  await cluster.damage(victim, 'identity');
  const before = await cluster.onDisk(victim, (disk) => readTree(disk, 'data'));
  cluster.start(victim);
  await cluster.verify();
  expect(cluster.machines.map(({ program }) => program?.status())).toMatchObject([
    { repairs: { own: 0, granted: expect.any(Number) } },
    { repairs: { own: 0 } },
    { repairs: { own: 1, granted: 0 } },
  ]);
  expect([...cluster.at(0).log, ...cluster.at(1).log].join('\n')).toMatch(
    /n3 is replaced by member \w+, because of E_IDENTITY_DAMAGED/u,
  );
  const [folder] = await foldersOf(cluster, victim);
  before.delete('repair');
  expect(await cluster.onDisk(victim, (disk) => readTree(disk, `data/${folder}`))).toEqual(before);
  await cluster.damage(victim, 'identity');
  cluster.start(victim);
  await cluster.verify();
  expect(await foldersOf(cluster, victim)).toEqual([expect.not.stringContaining(folder ?? '')]);
});

test('two damaged members of three wait, and lose nothing', async () => {
  const cluster = await RepairWorkload.started(members);
  const [second, third] = [cluster.at(1), cluster.at(2)];
  const intact = await cluster.damage(second, 'snapshots/');
  await restartDamaged(cluster, third);
  cluster.start(second);
  await cluster.driver.advance(30_000);
  for (const machine of [second, third]) {
    expect(machine).toMatchObject({
      program: undefined,
      failures: [],
      log: expect.arrayContaining([expect.stringContaining('E_NO_QUORUM')]),
    });
    expect(await foldersOf(cluster, machine)).toEqual([]);
  }
  await cluster.onDisk(second, async (disk) => {
    await writeTree(disk, 'data', intact);
    await new Promise((resolve) => disk.remove('data/repair', resolve));
    await new Promise((resolve) => disk.syncDirectory('data', resolve));
  });
  for (const machine of [second, third]) cluster.start(machine);
  await cluster.verify();
});

test('fixed quorum sizes allow a repair that a removal would not', async () => {
  const protocol = multiPaxos({ q1Size: 4, q2Size: 2 }) as unknown as RepairSetup['protocol'];
  const cluster = await RepairWorkload.started({ ...members, protocol, size: 5 });
  await restartDamaged(cluster, cluster.at(4));
  await cluster.verify();
  expect(cluster.at(4).program?.status()).toMatchObject({ repairs: { own: 1 } });
});

test('a repair waits until every member supports it', async () => {
  const cluster = await RepairWorkload.started(members);
  const [older, victim] = [cluster.at(0), cluster.at(2)];
  older.isOlder = true;
  cluster.crash(older);
  await cluster.verify();
  await restartDamaged(cluster, victim);
  await untilLogged(cluster, victim, /not known to run a release that supports repairs: n1/u);
  older.isOlder = false;
  cluster.crash(older);
  await cluster.verify();
  expect(victim.failures).toEqual([]);
});

test('without the option, the error about the damage points to it', async () => {
  const cluster = await RepairWorkload.started({ ...members, selfRepair: false });
  cluster.at(2).options = { joinTransport: undefined };
  await restartDamaged(cluster, cluster.at(2));
  expect(await firstFailure(cluster, cluster.at(2))).toMatch(/^E_SNAP_DAMAGED: .* With the option "selfRepair" on all members/u);
});

describe('a repair is refused', () => {
  test('unless both sides have the option', async () => {
    const cluster = await RepairWorkload.started({ ...members, selfRepair: false });
    cluster.at(2).options = { selfRepair: true };
    await restartDamaged(cluster, cluster.at(2));
    expect(await firstFailure(cluster, cluster.at(2))).toMatch(/^E_SNAP_DAMAGED: .* n1 does not replace .* option "selfRepair"/u);
  });

  test('with another token', async () => {
    const cluster = await RepairWorkload.started(members);
    cluster.at(2).options = { token: 'other' };
    await restartDamaged(cluster, cluster.at(2));
    expect(await firstFailure(cluster, cluster.at(2))).toMatch(/^E_SNAP_DAMAGED: .* another cluster token/u);
  });

  test('for a wiped disk, unless both sides allow that too', async () => {
    const cluster = await RepairWorkload.started(members);
    const victim = cluster.at(2);
    cluster.stop(victim);
    Object.assign(victim, { directory: 'other', options: { selfRepair: { wiped: true } } });
    cluster.start(victim);
    await cluster.driver.until(() => victim.failures.length >= 2);
    expect(victim.failures[1]).toMatch(/^E_MEMBER_WIPED: .* replaces only members with corrupt data/u);
  });

  test('twice a day, even if the member has lost its record', async () => {
    const cluster = await RepairWorkload.started({ ...members, selfRepair: { wiped: true } });
    const victim = cluster.at(2);
    await restartDamaged(cluster, victim);
    await cluster.verify();
    cluster.stop(victim);
    victim.directory = 'other';
    cluster.start(victim);
    expect(await firstFailure(cluster, victim)).toMatch(/^E_MEMBER_WIPED: .* E_QUOTA: it was already replaced 1 min ago/u);
  });

  test('after timeoutMs without a quorum', async () => {
    const cluster = await RepairWorkload.started({ ...members, selfRepair: { timeoutMs: 10_000 } });
    cluster.stop(cluster.at(1));
    await restartDamaged(cluster, cluster.at(2));
    expect(await firstFailure(cluster, cluster.at(2))).toMatch(/^E_SNAP_DAMAGED: .* E_NO_QUORUM/u);
  });

  test('for a storage that cannot set its data aside', async () => {
    const cluster = new RepairCluster(members);
    const { host, transport } = cluster.world.boot(1, (error) => expect.unreachable(String(error)));
    const storage = { open: expect.unreachable, close: expect.unreachable } as never;
    const parts = { core: raft(), transport: transport('sim://n1'), joinTransport: transport(), storage, host };
    const opening = openMember({ name: 'n1', members: { n1: 'sim://n1' }, state: list, selfRepair: true, ...parts });
    await expect(opening).rejects.toThrow(/^E_USAGE: self-repair needs a storage with the methods .*setAside/u);
  });
});

test('a first member finds those that joined it later', async () => {
  const cluster = new RepairWorkload(members);
  for (const machine of cluster.machines) {
    const { name } = machine;
    machine.options = { members: { [name]: `sim://${name}` }, allowJoin: true, ...(name !== 'n1' && { join: 'sim://n1' }) };
    cluster.start(machine);
  }
  await cluster.verify();
  await cluster.write(14);
  await restartDamaged(cluster, cluster.at(0));
  await cluster.verify();
  expect(cluster.at(0).program?.status()).toMatchObject({ repairs: { own: 1 } });
});

async function damageOnlyReplica(bug?: RepairBug): Promise<RepairWorkload> {
  const cluster = await RepairWorkload.started({ kind: 'nodes', protocol: 'raft', bug });
  await cluster.driver.run(cluster.node(0).createGroup('single', { machine: 'list', placement: { replicas: 1 } }));
  const groups = await cluster.driver.run(cluster.node(0).listGroups());
  const victim = cluster.machines.find(({ name }) => name === groups.at(-1)?.replicas[0]?.node) ?? expect.unreachable();
  cluster.checks.indispensable.add(victim.name);
  await cluster.damage(victim, 'identity');
  cluster.start(victim);
  await untilLogged(cluster, victim, /no working quorum without the node: "single"/u);
  await cluster.driver.advance(5000);
  return cluster;
}

test('a node with the only replica of a group waits until that group is dropped', async () => {
  const cluster = await damageOnlyReplica();
  const other = cluster.machines.findIndex(({ name }) => !cluster.checks.indispensable.has(name));
  cluster.checks.indispensable.clear();
  await cluster.driver.run(cluster.node(other).dropGroup('single'));
  await cluster.verify();
  expect(cluster.machines.map((_, i) => cluster.node(i).metrics()).join('')).toContain('quorate_node_self_repairs_total 1');
});

describe('the checks find the injected bug', () => {
  test.each([
    ['same-id', sameId, 'old-id-is-silent'],
    ['aside-first', asideFirst, 'learner-comes-first'],
  ])('%s', async (_name, bug, invariant) => {
    await expect(runRepairSeed({ ...members, seed: 1, damage: 'lives', bug })).rejects.toThrow(invariant);
  });

  test('directory-quorum-only', async () => {
    await expect(damageOnlyReplica(directoryQuorumOnly)).rejects.toThrow('groups-survive');
  });
});
