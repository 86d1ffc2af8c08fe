import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { crc32 } from '@quorate/interface';
import { defineState, openMember } from '@quorate/member';
import { raft } from '@quorate/raft';
import { nodeHost, openMember as openServer, restoreBackup } from '@quorate/server';
import { createMachines } from '@quorate/simulator';
import { TimeDriver } from '@quorate/simulator/internal';
import { fileStorage } from '@quorate/storage-file';
import { memoryStorage } from '@quorate/storage-memory';
import { testCluster } from '@quorate/testing';
import { memoryNetwork } from '@quorate/transport-memory';
import { expect, onTestFinished, test } from 'vitest';
import { fixedLeader, fixedLeaderCodec } from '../../../../apps/examples/fixed-leader/src/fixed-leader.mjs';

/** Each run of the mutation adds another number, so the list shows a replay or a run on a follower. */
function draws() {
  let runs = 0;
  return defineState({
    name: 'draws',
    initial: { list: [] as number[] },
    mutations: {
      draw: (state) => (state.list = [...state.list, ++runs]),
      fail(state) {
        state.list.pop();
        throw new Error('halfway');
      },
    },
  });
}
const draw = { type: 'draw' } as const;
const patient = { timeoutMs: 30_000 };

test('mutations continue from a restored backup', async () => {
  const [host, state] = [nodeHost(), draws()];
  const network = memoryNetwork({ host });
  const folder = mkdtempSync(join(tmpdir(), 'quorate-mutations-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const optionsOf = (name: string) => ({
    name,
    members: { [name]: `memory://${name}` },
    state,
    core: raft(),
    transport: network.transport(`memory://${name}`),
    storage: memoryStorage({ host }),
  });
  const old = await openServer(optionsOf('old'));
  await old.execute(draw, patient);
  await old.backup(join(folder, 'backup'));
  await old.execute(draw, patient);
  await old.close();

  const options = optionsOf('new');
  await restoreBackup(join(folder, 'backup'), options);
  const restored = await openServer(options);
  onTestFinished(() => restored.close());
  await expect(restored.execute({ type: 'fail' }, patient)).rejects.toMatchObject({ outcome: 'not-applied' });
  expect(await restored.execute(draw, patient)).toEqual([1, 3]);
});

test('a member that has repaired itself takes over the mutations', async () => {
  const [world, state] = [createMachines(1, crc32), draws()];
  const driver = new TimeDriver(world.time);
  const start = async (i: number, directory = 'data') => {
    const boot = world.boot(i, (error) => expect.unreachable(String(error)));
    const member = await openMember({
      name: `n${i}`,
      members: { n1: 'sim://n1', n2: 'sim://n2', n3: 'sim://n3' },
      state,
      core: raft(),
      host: boot.host,
      storage: fileStorage({ directory, disk: boot.disk, host: boot.host, segmentBytes: 65_536, reserve: false }),
      transport: boot.transport(`sim://n${i}`),
      joinTransport: () => boot.transport(),
      selfRepair: { wiped: true },
      onEvent() {},
    });
    return { boot, member };
  };
  const [first, , third] = await driver.run(Promise.all([start(1), start(2), start(3)]));
  await driver.run(third.member.execute(draw, patient));
  await driver.advance(3000);
  third.boot.powerOff();
  const { member } = await driver.run(start(3, 'empty'));
  await driver.advance(10_000);
  await driver.run(first.member.transferLeadership('n3'));
  await driver.run(member.execute(draw, patient));
  expect([await driver.run(first.member.read(({ list }) => list)), member.status().repairs?.own]).toEqual([[1, 2], 1]);
});

test("mutations survive the restart of each member with a user's core", async () => {
  const cluster = await testCluster({ state: draws(), core: fixedLeader(), codec: fixedLeaderCodec });
  onTestFinished(() => cluster.close());
  const members = Object.values(cluster.members);
  for (const member of members) {
    await member.execute(draw, patient);
    await cluster.restart(member);
    await cluster.advance(5000);
  }
  for (const member of members) expect(await member.read(({ list }) => list)).toEqual([1, 2, 3]);
});
