import type { Failure } from '@quorate/interface';
import { describe, expect, test } from 'vitest';
import { cores, described, protocols, RepairScene } from '../fixtures/repair-scene.ts';
import type { Start } from '../fixtures/repair-scene.ts';

const three = [1, 2, 3];
const membersOf = (...numbers: number[]) => Object.fromEntries(numbers.map((n) => [`n${n}`, `sim://n${n}`]));
const statusOf = (scene: RepairScene, n: number) => (scene.isOpen(n) ? scene.member(n).status() : undefined);
const historyOf = (scene: RepairScene, n: number) => statusOf(scene, n)?.history;

/** Starts members, and writes an item through the first. */
async function run(scene: RepairScene, numbers: number[], item: string, start: Start = {}): Promise<void> {
  await scene.driver.run(Promise.all(numbers.map((n) => scene.open(n, start))));
  await scene.driver.run(scene.member(numbers[0] ?? 0).execute(item, { timeoutMs: 30_000 }));
  await scene.driver.advance(1000);
}

describe.each(protocols)('%s', (protocol) => {
  test('members agree on one history, also if the leader dies at any step of that', async () => {
    const histories = new Set<string | undefined>();
    for (let delayMs = 0; delayMs <= 24; delayMs += 3) {
      const scene = new RepairScene(protocol, { seed: delayMs + 1, stepMs: 0 });
      const { driver } = scene;
      for (const n of three) void scene.open(n);
      const leader = () => three.find((n) => statusOf(scene, n)?.ready);
      await driver.until(() => leader() !== undefined);
      const first = leader() ?? 0;
      await driver.advance(delayMs);
      const early = historyOf(scene, first);
      scene.powerOff(first);
      await driver.until(() => leader() !== undefined);
      await driver.advance(100);
      void scene.open(first);
      await driver.until(() => three.every((n) => historyOf(scene, n) !== undefined));
      expect(three.map((n) => historyOf(scene, n))).toEqual(three.map(() => early ?? historyOf(scene, 1)));
      histories.add(historyOf(scene, 1));
    }
    expect(histories.size).toBe(9);
  });

  test.each([
    ['has never met it', 'lives', [1, 2], false],
    ['has never met it, and its identity is damaged', 'identity', [1, 2], false],
    ['has met its empty directory, and its identity is damaged', 'identity', [1, 2, 3], false],
    ['has never met it, and its identity of an older release is damaged', 'identity', [1, 2], true],
    ['has met its empty directory, and it is of an older release', 'lives', [1, 2, 3], true],
  ])('the last copy is kept from an empty cluster that %s', async (_what, file, unmounted, lacksHistory) => {
    const scene = new RepairScene(protocol);
    await run(scene, three, 'first', { lacksHistory });
    scene.powerOff(3);
    await run(scene, unmounted, 'other', { lacksHistory, directory: 'mount-point' });
    scene.powerOff(3);
    await scene.flipBit(3, `data/${file}`, 20);
    void scene.open(3, { lacksHistory });
    await scene.driver.advance(10_000);
    expect(scene.log(3)).toContain('self-repair: waiting, because of sim://n1: E_OTHER_HISTORY');
    expect(scene.log(3)).not.toContain('old data is kept');
    for (const n of [1, 2]) void scene.open(n, { lacksHistory });
    await scene.serves(3);
  });
});

describe.each(protocols)('other data under %s', (protocol) => {
  test('the last current copy is kept from a majority that runs on stale copies', async () => {
    const scene = new RepairScene(protocol);
    await run(scene, three, 'first');
    for (const n of three) scene.powerOff(n);
    for (const n of [1, 2]) await scene.copy(n, 'data', 'old');
    await run(scene, three, 'second');
    scene.powerOff(3);
    await run(scene, [1, 2], 'other', { directory: 'old' });
    await scene.restartDamaged(3);
    await scene.driver.advance(10_000);
    expect(scene.log(3)).toContain('n1 runs on an older copy of its data directory than n3 has seen');
    expect(scene.log(3)).not.toContain('old data is kept');
    for (const n of [1, 2]) void scene.open(n);
    await scene.serves(3);
    expect(await scene.driver.run(scene.member(3).read((items) => [...items]))).toEqual(['first', 'second']);
  });

  test.each([false, true])('two histories that have never met refuse each other (hello read once: %s)', async (copiesHello) => {
    const scene = new RepairScene(protocol, { size: 5 });
    await run(scene, three, 'first', { copiesHello });
    scene.world.partition((from, to) => from < 3 !== to < 3);
    await run(scene, [3, 4, 5], 'second', { copiesHello, directory: 'mount-point' });
    scene.powerOff(3);
    scene.world.partition(undefined);
    await scene.driver.advance(10_000);
    for (const n of [1, 4]) {
      expect(scene.log(n)).toMatch(/E_OTHER_HISTORY: n\d and n\d hold the data of two clusters/u);
      expect(statusOf(scene, n)).toMatchObject({ state: 'running', leader: undefined });
    }
    void scene.open(3);
    await scene.serves(1);
  });

  test('a member that returns with its volume is not told that it has lost its data', async () => {
    const scene = new RepairScene(protocol);
    await run(scene, three, 'first');
    scene.powerOff(3);
    await run(scene, [1, 2], 'other', { directory: 'mount-point' });
    void scene.open(1);
    await scene.logged(1, /E_OTHER_HISTORY.* Stop all members that have started without their volumes/u);
    await scene.driver.advance(5000);
    expect(scene.log(1)).not.toContain('E_MEMBER_WIPED');
  });

  test('the founder of a grown cluster stops if it starts without its volume', async () => {
    const scene = await RepairScene.started(protocol, { size: 1 });
    await scene.addLearner(2);
    scene.world.partition(() => true);
    await run(scene, [1], 'other', { directory: 'mount-point' });
    scene.world.partition(undefined);
    await scene.driver.until(() => statusOf(scene, 1)?.state === 'failed', 20_000);
    expect(scene.log(1)).toContain('E_MEMBER_WIPED');
  });

  test('a running cluster gets a history once all members are upgraded', async () => {
    const scene = new RepairScene(protocol);
    await run(scene, three, 'first', { lacksHistory: true });
    scene.powerOff(3);
    await run(scene, [1, 2], 'upgraded');
    expect([1, 2].map((n) => historyOf(scene, n))).toEqual([undefined, undefined]);
    await run(scene, [3], 'all upgraded');
    expect(three.map((n) => historyOf(scene, n))).toEqual(three.map(() => historyOf(scene, 3) ?? 'none'));
  });
});

describe.each(protocols)('a start under %s', (protocol) => {
  test('new members that list a member with data stop, and join as they are told', async () => {
    const scene = new RepairScene(protocol);
    const failures: string[] = [];
    await run(scene, [1], 'first', { members: membersOf(1) });
    for (const n of three) void scene.open(n, { onFailure: ({ code, text }: Failure) => failures.push(`${code}: ${text}`) });
    await scene.driver.advance(5000);
    expect(scene.log(1)).toContain('the stored cluster consists of n1, but "members" also lists n2, n3');
    expect(failures).toEqual([2, 3].map(() => expect.stringMatching(/^E_CLUSTER_STATE: .* n1 has the data .* call addMember/u)));
    await scene.driver.run(scene.member(1).addMember(described(2)));
    void scene.open(2, { directory: 'empty', existing: true });
    await scene.serves(2);
    expect(historyOf(scene, 2)).toBe(historyOf(scene, 1));
  });

  test('an added member does not take the id of its removed predecessor from a member that is behind', async () => {
    const scene = await RepairScene.started(protocol);
    const add = () => scene.driver.run(scene.member(2).addMember({ ...described(4), learner: true }));
    await add();
    await scene.driver.advance(500);
    scene.world.partition((from, to) => (from === 1 || to === 1) && from !== 4 && to !== 4);
    await scene.driver.advance(5000);
    await scene.driver.run(scene.member(2).removeMember('n4'));
    await add();
    void scene.open(4);
    await scene.serves(4);
    expect(scene.log(4)).not.toContain('E_REMOVED');
  });

  test('a member waits an election timeout for a peer that could expose its stale directory', async () => {
    const scene = new RepairScene(protocol);
    for (const n of [1, 2]) void scene.open(n, { core: cores[protocol]({ electionTimeoutMs: 10_000 }) });
    await scene.driver.advance(9000);
    expect(statusOf(scene, 1)?.links).toEqual([]);
    await scene.driver.until(() => statusOf(scene, 1)?.links.length === 1, 2000);
  });
});

test('a member that has joined knows its history before it connects', async () => {
  const scene = new RepairScene('raft', { size: 2, stepMs: 0 });
  await run(scene, [1], 'first', { members: membersOf(1), allowJoin: true });
  await scene.driver.run(scene.open(2, { members: membersOf(2), join: 'sim://n1' }));
  scene.world.partition(() => true);
  await scene.driver.advance(100);
  expect(statusOf(scene, 2)?.links).toEqual([]);
  expect(historyOf(scene, 2)).toBe(historyOf(scene, 1) ?? 'none');
});
