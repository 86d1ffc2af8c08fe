import { LeaseGrantRequest, PutRequest } from '@quorate/codec-protobuf/etcd';
import { openNode } from '../../../../packages/groups/src/index.ts';
import { healthStateMachine, type Command } from '@quorate/health/internal';
import type { StateMachine } from '@quorate/interface';
import { decodeLockReply, lockCommands, lockStateMachine } from '@quorate/lock/state-machine';
import { raft } from '@quorate/raft';
import { testCluster, testNodes } from '@quorate/testing';
import { assert, expect, onTestFinished, test } from 'vitest';
import { AutoCompaction } from '../../../../apps/kv/src/api/kv/auto-compaction.ts';
import { StoreMachine } from '../../../../apps/kv/src/store/kv-state-machine.ts';
import { Method, withMethod } from '../../../../apps/kv/src/store/method.ts';
import { defaultStepSize } from '../../../../apps/kv/src/store/step-size.ts';
import { RepairScene } from '../fixtures/repair-scene.ts';

const periodMs = 300_000;
const lifeMs = 41_000;
const json = (command: Command): Uint8Array => Buffer.from(JSON.stringify(command));
const kv = () => new StoreMachine(defaultStepSize);

/** Starts a member whose processes each live for a small part of the period, and leave nothing to replay. */
async function shortLived<Machine extends StateMachine>(create: () => Machine) {
  let machine = create();
  const core = raft({ heartbeatMs: 250 });
  const cluster = await testCluster({ size: 1, core, scrubIntervalMs: periodMs, stateMachine: () => (machine = create()) });
  onTestFinished(() => cluster.close());
  await cluster.leader();
  /** Returns the time that has passed when the condition holds at the end of a process. */
  const timeUntil = async (holds: (machine: Machine) => boolean): Promise<number> => {
    for (let passedMs = lifeMs; passedMs < 2 * periodMs; passedMs += lifeMs) {
      await cluster.advance(lifeMs);
      if (holds(machine)) return passedMs;
      await cluster.members.n1.snapshot();
      await cluster.restart('n1');
    }
    return Infinity;
  };
  const expectAfterPeriod = async (holds: (machine: Machine) => boolean): Promise<void> => {
    const passedMs = await timeUntil(holds);
    expect(passedMs).toBeGreaterThanOrEqual(periodMs);
    expect(passedMs).toBeLessThanOrEqual(periodMs + 90_000 + lifeMs);
  };
  return { cluster, timeUntil, expectAfterPeriod, execute: (command: Uint8Array) => cluster.members.n1.execute(command) };
}

test('a lease expires', async () => {
  const { execute, expectAfterPeriod } = await shortLived(kv);
  await execute(withMethod(Method.leaseGrant, LeaseGrantRequest.encode({ ID: 1n, TTL: periodMs / 1000 })));
  await expectAfterPeriod(({ store }) => store.leases.size === 0);
});

test('a periodic compaction becomes due, also if nobody writes any more', async () => {
  const { cluster, execute, expectAfterPeriod } = await shortLived(kv);
  for (let i = 0; i < 2; i++) {
    await cluster.advance(20_000);
    await execute(withMethod(Method.put, PutRequest.encode(PutRequest.create({ key: Uint8Array.of(1) }))));
  }
  await expectAfterPeriod(
    ({ store }) => new AutoCompaction({ durationMs: periodMs }).due(0, store, cluster.members.n1.status().clusterMs) === 3,
  );
});

test('a session of the lock service expires, and a late renewal gives it the whole TTL', async () => {
  const { cluster, execute, timeUntil, expectAfterPeriod } = await shortLived(lockStateMachine);
  const reply = decodeLockReply(await execute(lockCommands.openSession(periodMs)));
  assert(reply.kind === 'session-opened');
  await timeUntil(() => cluster.now() > periodMs);
  await execute(lockCommands.keepAlive([reply.session]));
  await cluster.advance(periodMs - 1000);
  await execute(lockCommands.keepAlive([reply.session]));
  await expectAfterPeriod(({ sessions }) => sessions.get(reply.session) === undefined);
});

test('a session of the health service expires', async () => {
  const { execute, expectAfterPeriod } = await shortLived(healthStateMachine);
  await execute(json({ op: 'announceNode', node: { name: 'n1', clusterId: 'c', memberId: 1, clientUrls: [], peerUrls: [] } }));
  const settings = { name: '', node: 'n1', lockDelayMs: 0, ttl: '', ttlMs: periodMs / 2, nodeChecks: [], serviceChecks: [] };
  await execute(json({ op: 'createSession', session: { ...settings, id: 's', behavior: 'delete' } }));
  await expectAfterPeriod(({ state }) => state.sessions.table.size === 0);
});

test('the files are scrubbed', async () => {
  const { cluster, timeUntil } = await shortLived(kv);
  expect(await timeUntil(() => cluster.members.n1.status().counters.scrubPasses === 1)).toBe(lifeMs);
});

test('a standby replaces a dead voter while the others keep restarting', async () => {
  const scene = await RepairScene.started('raft', { options: { standbys: ['n4'], healAfterMs: 40_000 } });
  await scene.addLearner(4);
  scene.powerOff(3);
  for (let round = 0; round < 4; round++) {
    expect(scene.roles(4).voters).toBe('n1 n2 n3');
    await scene.driver.advance(12_000);
    const [leader, other] = scene.member(1).status().settled ? [1, 2] : [2, 1];
    await scene.driver.run(scene.member(leader).transferLeadership(`n${other}`));
    scene.powerOff(leader);
    void scene.open(leader);
  }
  await scene.driver.advance(12_000);
  expect(scene.roles(4).voters).toBe('n1 n2 n4');
});

test('a node is found dead while the others keep restarting', async () => {
  const foundMs: number[] = [];
  const cluster = await testNodes({
    size: 3,
    open: (parts) =>
      openNode({
        ...parts,
        machines: { kv },
        healAfterMs: 40_000,
        onEvent(event) {
          if (event.type === 'log' && event.text.includes('no node has reached')) foundMs.push(now());
        },
      }),
  });
  const now = (): number => cluster.now();
  onTestFinished(() => cluster.close());
  cluster.crash('n3');
  const crashedMs = now();
  for (let round = 0; round < 8 && foundMs.length === 0; round++) {
    await cluster.advance(14_000);
    const leader = (await cluster.nodes.n1.listNodes()).find(({ directoryRole }) => directoryRole === 'leader');
    await cluster.restart(leader ?? expect.unreachable());
  }
  expect(foundMs[0]).toBeGreaterThanOrEqual(crashedMs + 40_000);
});
