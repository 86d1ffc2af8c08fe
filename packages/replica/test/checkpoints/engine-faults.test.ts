import { failure } from '@quorate/interface';
import type { DurableState } from '@quorate/interface';
import { describe, expect, test } from 'vitest';
import { kinds } from '../fixtures/cluster.ts';
import type { ClusterOptions, Node } from '../fixtures/cluster.ts';
import { durableCluster } from '../fixtures/durable-cluster.ts';

const [, kind] = kinds.at(0)!;
const checkMs = Math.max(400, kind.electionTimeoutMs ?? 1000);
const logOf = ({ events }: Node): string[] => events.flatMap((event) => (event.type === 'log' ? event.text : []));
const isStalled = ({ replica }: Node): boolean => replica.status().isDiskStalled === true;

/** A member whose engine has these further methods. */
function single(methods: Partial<DurableState> = {}, options: ClusterOptions = {}) {
  const made = durableCluster(kind, { members: 1, ...options }, [], methods);
  return { ...made, node: made.cluster.start().elected(), world: made.cluster.world };
}

describe('a hanging engine', () => {
  test('makes its member withdraw once commands have waited five election timeouts, until it returns', () => {
    const { cluster, world, node, machine, write } = single();
    Object.assign(machine(1), { capacity: 1, commitMs: 8 * checkMs });
    write(2);
    const held = cluster.submit(node, 'set a 1', 60 * checkMs);
    world.pass(4.5 * checkMs);
    expect(isStalled(node)).toBe(false);
    world.pass(checkMs);
    expect(node.replica.status()).toMatchObject({ isDiskStalled: true, engine: { waitsFor: 'checkpoint', pressure: 2 } });
    expect(logOf(node).at(-1)).toMatch(/^E_DISK_STALLED: the engine of \w+ has held back commands/u);
    expect(cluster.wait(cluster.submit(node, 'set b 1')).error?.code).toBe('E_NO_LEADER');
    machine(1).commitMs = 1;
    expect([cluster.wait(held, 60 * checkMs).error, isStalled(node)]).toEqual([undefined, false]);
  });

  test('that holds up nothing is warned of, and withdraws only after sixty', () => {
    const { world, node, machine, write } = single({}, { snapshotCount: 2 });
    machine(1).commitMs = 70 * checkMs;
    write(6);
    world.pass(59 * checkMs);
    write(1);
    expect(node.replica.status().engine).toMatchObject({ waitsFor: 'checkpoint', waitedMs: 59 * checkMs });
    expect(logOf(node)).toEqual([expect.stringContaining('has not finished its checkpoint')]);
    world.pass(2 * checkMs);
    expect(isStalled(node)).toBe(true);
    world.pass(10 * checkMs);
    expect(isStalled(node)).toBe(false);
  });

  test('is told from a large checkpoint by its progress', () => {
    let [written, isWriting] = [0, true];
    const { cluster, world, node, machine, write } = single({ progress: () => (isWriting ? ++written : written) });
    Object.assign(machine(1), { capacity: 1, commitMs: 200 * checkMs });
    write(2);
    cluster.submit(node, 'set a 1');
    world.pass(100 * checkMs);
    expect(logOf(node)).toEqual([]);
    for (const isHanging of [true, false]) {
      isWriting = !isHanging;
      world.pass(6 * checkMs);
      expect(isStalled(node)).toBe(isHanging);
    }
  });

  test('is told from one whose checkpoints have grown long', () => {
    const { cluster, node, machine } = single();
    machine(1).capacity = 0.5;
    for (const checks of [4, 8, 16, 16, 40]) {
      machine(1).commitMs = checks * checkMs;
      expect(cluster.wait(cluster.submit(node, 'set a 1', 60 * checkMs), 60 * checkMs).error).toBeUndefined();
      cluster.world.pass(1);
    }
    expect(logOf(node).join()).not.toContain('E_DISK_STALLED');
    cluster.submit(node, 'set a 2');
    cluster.world.pass(35 * checkMs);
    expect(isStalled(node)).toBe(true);
  });

  test('that never finishes a preload makes its member withdraw, until nothing is left to load', () => {
    let isSlow = true;
    const { cluster, world, node } = single({
      preload() {
        // The member asks again in each turn, so time passes only here.
        world.nowMs += 50;
        return !isSlow;
      },
    });
    Object.assign(node.machine, { prepare: (command: Uint8Array) => command });
    const waiting = cluster.submit(node, 'set a 1', 60 * checkMs);
    world.until(() => isStalled(node), 'the stall', 6 * checkMs);
    expect(node.replica.status().engine).toMatchObject({ waitsFor: 'preload', waitedMs: 5 * checkMs });
    isSlow = false;
    expect([cluster.wait(waiting).error, isStalled(node)]).toEqual([undefined, false]);
  });

  test('is named while the start waits for it', () => {
    const { cluster } = durableCluster(kind, { members: 1 }, [], { open() {} });
    const node = cluster.node(1);
    node.replica.start(() => expect.unreachable());
    cluster.world.pass(6 * checkMs);
    expect(node.replica.status()).toMatchObject({ state: 'starting', engine: { waitsFor: 'open' } });
    expect(logOf(node)).toEqual([expect.stringContaining('has not finished its open')]);
  });

  test('is named while a backup waits for its export, which is no reason to withdraw', () => {
    const { world, node, write } = single({ export() {} });
    write(1);
    node.replica.capture?.('local', Infinity, () => expect.unreachable());
    world.pass(6 * checkMs);
    expect([isStalled(node), logOf(node)]).toEqual([false, [expect.stringContaining('has not finished its export')]]);
    world.pass(65 * checkMs);
    expect(isStalled(node)).toBe(false);
  });
});

describe("the engine's disk", () => {
  test('refuses growth while it is full', () => {
    let freeBytes = 0;
    const { cluster, node } = single({ freeBytes: () => freeBytes });
    Object.assign(node.machine, { grows: (command: Uint8Array) => command[0] === 's'.codePointAt(0) });
    expect(cluster.wait(cluster.submit(node, 'set a 1')).error?.code).toBe('E_QUOTA');
    expect(cluster.wait(cluster.submit(node, 'append a 1')).error).toBeUndefined();
    expect(node.replica.status().engine?.freeBytes).toBe(0);
    freeBytes = 1e9;
    expect(cluster.wait(cluster.submit(node, 'set a 1')).error).toBeUndefined();
    expect(logOf(node)).toEqual([expect.stringMatching(/^E_QUOTA: the engine's disk/u), "the engine's disk has room again"]);
  });

  test('counts as empty if the engine cannot measure it', () => {
    const { node, write } = single({ freeBytes: () => Number.NaN });
    write(3);
    expect([node.machine.applied.length, logOf(node)]).toEqual([3, [expect.stringContaining('must return a number')]]);
  });
});

describe('the scrub of an engine', () => {
  const damage = failure('E_DATA_DAMAGED', 'a page is corrupt.', 65);

  test('reads at 4 MiB a second, and overlooks a failure that does not repeat', () => {
    let calls = 0;
    const scrub: DurableState['scrub'] = (done) => done(++calls === 2 ? damage : { bytes: 4_096_000, isLast: calls === 4 });
    const { world, node } = single({ scrub }, { scrubIntervalMs: 60_000 });
    world.until(() => calls === 1, 'a pass soon after the start', 7000);
    world.pass(1900);
    expect(calls).toBe(3);
    world.pass(50_000);
    expect([calls, logOf(node)]).toEqual([4, []]);
    expect(node.replica.status()).toMatchObject({ engine: { scrubPasses: 1 }, counters: { scrubBytes: 12_288_000 } });
  });

  test.each([
    [damage, 1, 'Replace this member'],
    [failure('E_DISK_FILES', 'too many files.', 74), 0, 'could not check'],
  ])('reports %o, and the member goes on', (failed, damageFound, text) => {
    const { world, node, write } = single({ scrub: (done) => done(failed) }, { scrubIntervalMs: 60_000 });
    world.pass(61_000);
    write(1);
    expect([node.failures, logOf(node)]).toEqual([[], [expect.stringContaining(text)]]);
    expect(node.replica.status()).toMatchObject({ engine: { isDamaged: damageFound > 0 }, counters: { damageFound } });
  });
});
