import { raft } from '@quorate/raft';
import { describe, expect, test } from 'vitest';
import { described, protocols, RepairScene } from '../fixtures/repair-scene.ts';

const healing = { standbys: ['n4', 'n5'], healAfterMs: 10_000 };
const repeatable = { selfRepair: { minIntervalMs: 0 } };
const overdueMs = 61_000;

describe.each(protocols)('%s', (protocol) => {
  test('a repair does not wait for a member that never started, and survives its removal', async () => {
    const scene = await RepairScene.started(protocol);
    await scene.driver.run(scene.member(1).addMember(described(4)));
    await scene.restartDamaged(3);
    await scene.serves(3);
    expect(scene.member(3).status().pendingChanges).toMatchObject([{ kind: 'join', name: 'n4' }]);

    await scene.dieInRepair(2);
    await scene.driver.run(scene.member(1).removeMember('n4', { timeoutMs: 20_000 }));
    void scene.open(2);
    await scene.settles(1, 'n1 n2 n3');
  });

  test('a standby replaces a member that dies in its repair, also under a new leader', async () => {
    const scene = await RepairScene.started(protocol, { options: healing });
    await scene.addLearner(4);
    await scene.dieInRepair(3);
    await scene.driver.advance(5000);
    const { leader, identity } = scene.member(1).status();
    await scene.driver.run(scene.member(1).transferLeadership(leader === identity?.member ? 'n2' : 'n1'));
    await scene.settles(1, 'n1 n2 n4');
    await scene.serves(4);
  });

  test('a repair whose member has died holds up another only until it is overdue, and can still complete', async () => {
    const scene = await RepairScene.started(protocol, { size: 5 });
    await scene.dieInRepair(5);
    await scene.restartDamaged(4);
    await scene.driver.advance(30_000);
    const waiting = [1, 2, 3].flatMap((n) => scene.member(n).status().repairs?.waiting ?? []);
    expect(waiting[0]).toMatchObject({ name: 'n4', reason: expect.stringContaining('n5 is being replaced') });
    await scene.serves(4);
    const waitsFor = 'n5 to connect. Start or remove it.';
    expect(scene.member(1).status().pendingChanges).toMatchObject([{ kind: 'repair', name: 'n5', isOverdue: true, waitsFor }]);
    expect([1, 2, 3].map((n) => scene.log(n)).join()).toContain(`the repair of n5 is overdue, and waits for ${waitsFor}`);
    void scene.open(5);
    await scene.settles(1, 'n1 n2 n3 n4 n5');
    await scene.serves(5);
  });

  test.each([/asking the other members/u, /the old data is kept/u, /this is now member/u])(
    'a repair survives the death of the leader at %s',
    async (step) => {
      const scene = await RepairScene.started(protocol, { size: 5 });
      await scene.driver.run(scene.member(1).transferLeadership('n1'));
      await scene.restartDamaged(5);
      await scene.logged(5, step);
      scene.powerOff(1);
      await scene.serves(5);
      await scene.settles(2, 'n1 n2 n3 n4 n5');
    },
  );

  test('a member that is damaged again in its repair keeps its last whole copy', async () => {
    const scene = await RepairScene.started(protocol, { options: repeatable });
    // The simulated disk keeps emptied folders.
    const folders = async () => {
      const names = (await scene.list(3, 'data')).filter((name) => name.startsWith('damaged-'));
      const found: string[] = [];
      for (const name of names) if ((await scene.list(3, `data/${name}`)).includes('identity')) found.push(name);
      return found;
    };
    await scene.dieInRepair(3);
    const [whole] = await folders();
    for (let i = 0; i < 2; i++) {
      scene.world.partition((from, to) => from === 3 || to === 3);
      await scene.driver.run(scene.open(3));
      scene.world.partition(undefined);
      await scene.dieInRepair(3);
      expect(await folders()).toEqual([whole, expect.any(String)]);
    }
    void scene.open(3);
    await scene.logged(3, new RegExp(`${whole} may be deleted`, 'u'));
    await scene.settles(1, 'n1 n2 n3');
    await scene.dieInRepair(3);
    expect(await folders()).toEqual([expect.not.stringContaining(whole ?? '')]);
  });

  test('a standby that dies as it takes over is replaced by the next', async () => {
    const scene = await RepairScene.started(protocol, { options: healing });
    for (const n of [4, 5]) await scene.addLearner(n);
    await scene.driver.run(scene.member(1).transferLeadership('n1'));
    scene.powerOff(3);
    await scene.logged(1, /n4 replaces n3/u);
    scene.powerOff(4);
    await scene.settles(1, 'n1 n2 n5');
  });

  test('a replacement that waits for an absent member blocks no standby, later member or operator', async () => {
    const scene = await RepairScene.started(protocol, { options: healing });
    const [n1, run] = [scene.member(1), scene.driver.run.bind(scene.driver)];
    await scene.addLearner(4);
    const replacing = n1.reconfigure({ voters: ['n1', 'n2', described(6)], learners: ['n4'] }, { timeoutMs: 2000 });
    await expect(run(replacing)).rejects.toThrow('E_NOT_CAUGHT_UP');
    await expect(run(n1.reconfigure({ voters: ['n1', 'n2', 'n3'] }))).rejects.toThrow(/E_CHANGE_IN_PROGRESS.* for n3, n6/u);
    scene.powerOff(3);
    await scene.driver.advance(20_000);
    expect(scene.roles(1)).toEqual({ voters: 'n1 n2 n4', learners: 'n6' });
    expect(n1.status().pendingChanges).toMatchObject([{ kind: 'leave', name: 'n4' }, { name: 'n6' }]);

    await run(n1.addMember(described(7)));
    await run(scene.open(7));
    await scene.logged(7, /the vote of n7 waits for n6 to connect/u);
    await expect(run(scene.member(7).read((items) => items.length))).rejects.toThrow(/^E_NOT_READY: .* waits for n6 to connect/u);
    await scene.serves(7);
    await run(n1.reconfigure({ voters: ['n1', 'n2', 'n7'], learners: ['n4'] }));
    await scene.settles(1, 'n1 n2 n7', 'n4');
  });
});

test('an operator removes a member in repair by its name, and adds it again', async () => {
  const scene = await RepairScene.started('raft');
  await scene.dieInRepair(3);
  await scene.driver.run(scene.member(1).removeMember('n3', { timeoutMs: 20_000 }));
  await scene.settles(1, 'n1 n2');
  expect((await scene.driver.run(scene.member(1).addMember(described(3)))).learners).toHaveLength(1);
});

test('a member that is too slow in its repair stays a learner when the standby takes over', async () => {
  const scene = await RepairScene.started('raft', { options: healing });
  await scene.addLearner(4);
  await scene.dieInRepair(3);
  // The member answers the leader's polls, but its core takes no entries.
  const core = raft();
  const deaf = (...given: Parameters<typeof core.create>) => {
    const made = core.create(...given);
    const step = made.step.bind(made);
    return Object.assign(made, {
      step: (...input: Parameters<typeof step>) => void (input[0].type === 'message' || step(...input)),
    });
  };
  await scene.driver.run(scene.open(3, { core: { ...core, create: deaf } }));
  await scene.settles(1, 'n1 n2 n4', 'n3');
});

test('a member that has been away since all restarted holds up no repair', async () => {
  const scene = await RepairScene.started('raft', { size: 5 });
  for (const n of [1, 2, 3, 4, 5]) scene.powerOff(n);
  await scene.driver.run(Promise.all([1, 2, 3].map((n) => scene.open(n))));
  await scene.restartDamaged(4);
  await scene.serves(4);
});

test('a founder that never started holds up no repair', async () => {
  const members = Object.fromEntries([1, 2, 3, 4, 5].map((n) => [`n${n}`, `sim://n${n}`]));
  const scene = await RepairScene.started('raft', { size: 4, options: { members } });
  await scene.restartDamaged(4);
  await scene.serves(4);
  await scene.settles(1, 'n1 n2 n3 n4 n5');
});

test('joiners that have died make room for a new one', async () => {
  const scene = await RepairScene.started('raft', { options: { allowJoin: true } });
  for (let n = 11; n <= 18; n++) await scene.driver.run(scene.member(1).addMember(described(n)));
  const joiner = { members: { n4: 'sim://n4' }, existing: undefined, join: 'sim://n1', joinTimeoutMs: 3000 };
  await scene.driver.run(scene.open(4, joiner));
  expect(scene.log(4)).toContain('8 members are still joining');
  await scene.driver.advance(overdueMs);
  await scene.driver.run(scene.open(4, joiner));
  await scene.serves(4);
});

test('a repair waits for room before the cluster gives up the old id, and counts an obsolete copy as room', async () => {
  const scene = await RepairScene.started('raft', { options: repeatable });
  scene.freeBytes = 100;
  await scene.restartDamaged(3);
  await scene.logged(3, /waiting, because the disk has no room .* Free 1 MiB/u);
  await scene.driver.advance(10_000);
  expect(scene.member(1).status().config.members).toHaveLength(3);
  expect((await scene.list(3, 'data')).join()).not.toContain('damaged');
  scene.freeBytes = 2 ** 20;
  await scene.serves(3);
  await scene.driver.advance(1000);
  scene.freeBytes = 100;
  await scene.restartDamaged(3);
  await scene.serves(3);
});

test('a repair without room fails after timeoutMs', async () => {
  const scene = await RepairScene.started('raft', { options: { selfRepair: { timeoutMs: 3000 } } });
  scene.freeBytes = 100;
  await scene.restartDamaged(3);
  await scene.logged(3, /^E_IDENTITY_DAMAGED: .* not possible: the disk has no room/u);
  expect(scene.log(3)).toContain('delete the file "repair"');
  expect(scene.roles(1)).toEqual({ voters: 'n1 n2 n3', learners: '' });
});
