import { crc32 } from '@quorate/interface';
import type { CoreKind, Failure, Transport } from '@quorate/interface';
import { openMember } from '@quorate/member';
import type { StateMember } from '@quorate/member';
import { multiPaxos } from '@quorate/multi-paxos';
import { raft } from '@quorate/raft';
import { createMachines } from '@quorate/simulator';
import type { SimBoot } from '@quorate/simulator';
import { TimeDriver } from '@quorate/simulator/internal';
import { fileStorage } from '@quorate/storage-file';
import { zab } from '@quorate/zab';
import { describe, expect, test } from 'vitest';

type Core = (options?: { electionTimeoutMs: number }) => CoreKind<never>;
const cores = Object.entries({ raft, 'multi-paxos': multiPaxos, zab }) as unknown as [string, Core][];
const list = { name: 'list', initial: [] as string[], apply: (items: string[], item: string): number => items.push(item) };
const membersOf = (...numbers: number[]): Record<string, string> =>
  Object.fromEntries(numbers.map((i) => [`n${i}`, `sim://n${i}`]));

interface Start {
  readonly directory?: string;
  /** Stands for a release, or a storage, without the id. */
  readonly isOlder?: boolean;
  /** Stands for a transport that reads the hello only once. */
  readonly copiesHello?: boolean;
  readonly [option: string]: unknown;
}

function machines(core: Core, size = 3, seed = 1) {
  const world = createMachines(seed, crc32);
  const driver = new TimeDriver(world.time);
  const all = Array.from({ length: size }, (_, i) => i + 1);
  const boots = new Map<number, SimBoot>();
  const up = new Map<number, StateMember<string[], string, number>>();
  const logs = new Map<number, string[]>();
  const stop = (i: number): void => {
    boots.get(i)?.powerOff();
    up.delete(i);
  };
  const boot = (i: number): SimBoot => {
    stop(i);
    logs.set(i, []);
    return boots
      .set(
        i,
        world.boot(i, (error) => expect.unreachable(String(error))),
      )
      .get(i) as SimBoot;
  };
  const start = (i: number, { directory = 'data', isOlder, copiesHello, ...options }: Start = {}): void => {
    const own = boot(i);
    const log = (text: string): void => void logs.get(i)?.push(text);
    const storage = fileStorage({ directory, disk: own.disk, host: own.host, segmentBytes: 65_536, reserve: false });
    const transport: Transport = own.transport(`sim://n${i}`);
    const begin = transport.start.bind(transport);
    if (copiesHello === true) transport.start = (handlers, done) => begin({ ...handlers }, done);
    openMember({
      name: `n${i}`,
      members: membersOf(...all),
      state: list,
      core: core(),
      host: own.host,
      storage: isOlder === true ? Object.assign(storage, { rememberHistory: undefined }) : storage,
      transport,
      ...(['selfRepair', 'join', 'existing'].some((name) => name in options) && { joinTransport: () => own.transport() }),
      onEvent: (event) => event.type === 'log' && log(`${event.level} ${event.text}`),
      onFailure: ({ code, text }: Failure) => log(`failed ${code}: ${text}`),
      ...options,
    }).then(
      (member) => up.set(i, member),
      (error: Error) => log(`failed ${error.message}`),
    );
  };
  const historyOf = (i: number): string | undefined => up.get(i)?.status().history;
  return {
    world,
    driver,
    all,
    up,
    start,
    stop,
    historyOf,
    logOf: (i: number): string => logs.get(i)?.join('\n') ?? '',
    /** Starts members, and writes an item through the first. */
    async found(numbers: number[], item: string, options: Start = {}): Promise<void> {
      for (const i of numbers) start(i, options);
      await driver.until(() => numbers.every((i) => up.has(i)));
      await driver.run(up.get(numbers[0] ?? 0)?.execute(item, { timeoutMs: 30_000 }) ?? Promise.resolve(0));
      await driver.advance(1000);
    },
    async itemsOf(i: number): Promise<readonly string[] | undefined> {
      await driver.until(() => up.has(i));
      return driver.run(up.get(i)?.read((items) => [...items], { timeoutMs: 30_000 }) ?? Promise.resolve(undefined));
    },
    async flipBit(i: number, path: string): Promise<void> {
      const { disk } = boot(i);
      const call = <T>(run: (done: (result?: unknown) => void) => void): Promise<T> =>
        driver.run(new Promise<unknown>(run)) as Promise<T>;
      const file = await call<number>((done) => disk.open(path, 'write', done));
      const [byte = 0] = await call<Uint8Array>((done) => disk.read(file, 20, 1, done));
      await call((done) => disk.write(file, 20, [Uint8Array.of(byte ^ 4)], done));
      await call((done) => disk.sync(file, done));
    },
  };
}

describe.each(cores)('%s', (_protocol, core) => {
  test('members agree on one history, also if the leader dies at any step of that', async () => {
    const histories = new Set<string | undefined>();
    for (let delayMs = 0; delayMs <= 24; delayMs += 3) {
      const { driver, all, up, start, stop, historyOf } = machines(core, 3, delayMs + 1);
      for (const i of all) start(i);
      const leader = (): number | undefined => all.find((i) => up.get(i)?.status().ready);
      await driver.until(() => leader() !== undefined);
      const first = leader() ?? 0;
      await driver.advance(delayMs);
      const early = historyOf(first);
      stop(first);
      await driver.until(() => leader() !== undefined);
      await driver.advance(100);
      start(first);
      await driver.until(() => all.every((i) => historyOf(i) !== undefined));
      expect(all.map(historyOf)).toEqual(all.map(() => early ?? historyOf(1)));
      histories.add(historyOf(1));
    }
    expect(histories.size).toBe(9);
  });

  test.each([
    ['has never met it', 'lives', [1, 2], false],
    ['has never met it, and its identity is damaged', 'identity', [1, 2], false],
    ['has met its empty directory, and its identity is damaged', 'identity', [1, 2, 3], false],
    ['has never met it, and its identity of an older release is damaged', 'identity', [1, 2], true],
    ['has met its empty directory, and it is of an older release', 'lives', [1, 2, 3], true],
  ])('the last copy is kept from an empty cluster that %s', async (_what, file, unmounted, isOlder) => {
    const cluster = machines(core);
    const options = { selfRepair: true, isOlder };
    await cluster.found([1, 2, 3], 'kept', options);
    cluster.stop(3);
    await cluster.found(unmounted, 'other', { ...options, directory: 'mount-point' });
    await cluster.flipBit(3, `data/${file}`);
    cluster.start(3, options);
    await cluster.driver.advance(10_000);
    expect(cluster.logOf(3)).toMatch(/self-repair: waiting, because of sim:\/\/n1: E_OTHER_HISTORY/u);
    expect(cluster.logOf(3)).not.toContain('old data is kept');
    for (const i of [1, 2]) cluster.start(i, options);
    expect(await cluster.itemsOf(3)).toEqual(['kept']);
  });

  test.each([false, true])(
    'two histories that know no disk of each other refuse each other (hello read once: %s)',
    async (copiesHello) => {
      const cluster = machines(core, 5);
      cluster.world.partition((from, to) => (from < 3 && to > 3) || (from > 3 && to < 3));
      await cluster.found([1, 2, 3], 'first', { copiesHello });
      cluster.stop(3);
      cluster.world.partition((from, to) => from < 3 !== to < 3);
      await cluster.found([3, 4, 5], 'second', { copiesHello, directory: 'mount-point' });
      cluster.stop(3);
      cluster.world.partition(undefined);
      await cluster.driver.advance(10_000);
      for (const i of [1, 4]) {
        expect(cluster.logOf(i)).toMatch(/error E_OTHER_HISTORY: n\d and n\d hold the data of two clusters/u);
        expect(cluster.up.get(i)?.status()).toMatchObject({ state: 'running', leader: undefined });
      }
      cluster.start(3);
      expect(await cluster.itemsOf(1)).toEqual(['first']);
    },
  );

  test('new members that list a member with data stop, and join as they are told', async () => {
    const cluster = machines(core);
    await cluster.found([1], 'kept', { members: membersOf(1) });
    for (const i of cluster.all) cluster.start(i);
    await cluster.driver.advance(5000);
    expect(cluster.logOf(1)).toContain('the stored cluster consists of n1, but "members" also lists n2, n3');
    for (const i of [2, 3]) expect(cluster.logOf(i)).toMatch(/failed E_CLUSTER_STATE: .* n1 has the data .* call addMember/u);
    const added = cluster.up.get(1)?.addMember({ name: 'n2', peerUrls: ['sim://n2'] });
    cluster.start(2, { directory: 'empty', existing: true });
    await cluster.driver.run(added ?? Promise.resolve(undefined));
    expect(await cluster.itemsOf(2)).toEqual(['kept']);
    expect(cluster.historyOf(2)).toBe(cluster.historyOf(1));
  });

  test('an added member does not take the id of its removed predecessor from a member that is behind', async () => {
    const { world, driver, up, start, found, itemsOf } = machines(core, 4);
    await found([1, 2, 3], 'kept', { members: membersOf(1, 2, 3) });
    const add = (): Promise<unknown> =>
      driver.run(Promise.resolve(up.get(2)?.addMember({ name: 'n4', peerUrls: ['sim://n4'], learner: true })));
    await add();
    await driver.advance(500);
    world.partition((from, to) => (from === 1 || to === 1) && from !== 4 && to !== 4);
    await driver.advance(5000);
    await driver.run(Promise.resolve(up.get(2)?.removeMember('n4')));
    await add();
    start(4, { existing: true });
    expect(await itemsOf(4)).toEqual(['kept']);
  });

  test('a running cluster gets a history once all members are upgraded', async () => {
    const { driver, all, start, stop, found, historyOf } = machines(core);
    await found(all, 'kept', { isOlder: true });
    stop(3);
    await found([1, 2], 'upgraded');
    expect([1, 2].map(historyOf)).toEqual([undefined, undefined]);
    start(3);
    await driver.until(() => historyOf(3) !== undefined);
    await driver.advance(100);
    expect(all.map(historyOf)).toEqual(all.map(() => historyOf(3)));
  });

  test('a starting member waits an election timeout for a peer that could expose its stale directory', async () => {
    const { driver, up, start } = machines(core);
    for (const i of [1, 2]) start(i, { core: core({ electionTimeoutMs: 10_000 }) });
    await driver.advance(9000);
    expect(up.get(1)?.status().links).toEqual([]);
    await driver.until(() => up.get(1)?.status().links.length === 1, 2000);
  });
});

test('a member that has joined knows its history before it connects', async () => {
  const cluster = machines(raft as unknown as Core, 2);
  await cluster.found([1], 'kept', { members: membersOf(1), allowJoin: true });
  cluster.start(2, { members: membersOf(2), join: 'sim://n1' });
  await cluster.driver.until(() => cluster.up.get(1)?.status().config.members.length === 2);
  await cluster.driver.until(() => cluster.up.has(2));
  cluster.world.partition(() => true);
  await cluster.driver.advance(100);
  expect(cluster.up.get(2)?.status().links).toEqual([]);
  expect(cluster.historyOf(2)).toBe(cluster.historyOf(1));
});
