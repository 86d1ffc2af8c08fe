import { at as elementAt } from '@quorate/interface';
import { describe, expect, test } from 'vitest';
import { protocols } from '../support/cluster.ts';
import { burst, observed, startGroups, tally } from './rig.ts';

const kib = 1024;
const bytes = (length: number): Uint8Array => new Uint8Array(length);
const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);

describe('busy groups are refused before they can starve a quiet one', () => {
  const small = { inFlightBytes: 256 * kib, pendingReads: 40 };
  const single = { replicas: 1, regions: ['r1'] } as const;

  test.each([
    ['at their leader', 'n1', {}],
    ['at a node without a replica', 'n2', { placement: single }],
  ])('%s', async (_where, node, setup) => {
    const { cluster, at } = await startGroups({ groups: 4, nodes: { [node]: { limits: small } }, ...setup });
    const [quiet, ...busy] = [elementAt(at(node), 0), ...at(node).slice(1)];
    const writes = busy.map((group) => burst(40, () => group.execute(bytes(8 * kib))));
    await cluster.run(quiet.execute(bytes(8 * kib)));
    expect(sum(await cluster.run(Promise.all(writes)))).toBeLessThan(32);
    const reads = busy.map((group) => burst(40, () => group.read(bytes(1))));
    await cluster.run(quiet.read(bytes(1)));
    expect(await cluster.run(Promise.all(reads))).toEqual([20, 10, 5]);
    const { commands, reads: pending } = cluster.get(node).context.shared;
    expect([commands.held, pending.held]).toEqual([0, 0]);
  });

  test('at a leader whose followers forward commands that it cannot commit', async () => {
    const { cluster, at } = await startGroups({ groups: 1, nodes: { n1: { limits: small } } });
    const { storage, shared } = cluster.get('n1').context;
    const resume = ['n1', 'n3'].map((name) => {
      const own = cluster.get(name).context.storage;
      own.flush = () => undefined;
      return () => Reflect.deleteProperty(own, 'flush');
    });
    const writes = [];
    for (let i = 0; i < 10; i++) {
      writes.push(burst(1, () => elementAt(at('n2'), 0).execute(bytes(40 * kib))));
      await cluster.advance(5);
    }
    for (const one of resume) one();
    storage.flush();
    expect(sum(await cluster.run(Promise.all(writes)))).toBe(3);
    await cluster.until(() => shared.commands.held === 0, 100);
  });

  test('in the queue of calls to another node', async () => {
    const { cluster, at } = await startGroups({ groups: 2, limits: { peerQueueBytes: 8192 * kib }, placement: single });
    const writes = burst(20, () => elementAt(at('n2'), 0).execute(bytes(128 * kib)));
    await cluster.run(elementAt(at('n2'), 1).execute(bytes(kib)));
    expect(await cluster.run(writes)).toBe(8);
  });
});

describe.each(protocols)('the groups of a node under %s', (_name, protocol) => {
  test('share one size of cache, and empty it when they are idle', async () => {
    const { core, cachedBytes } = observed(protocol());
    const limits = { cachedBytes: 64 * kib };
    const { cluster, at } = await startGroups({ groups: 4, core: protocol, nodes: { n1: { core, limits } } });
    for (let i = 0; i < 6; i++) await cluster.run(Promise.all(at('n1').map((group) => group.execute(bytes(6 * kib)))));
    expect(cachedBytes()).toBeGreaterThan(32 * kib);
    expect(cachedBytes()).toBeLessThanOrEqual(64 * kib);
    await cluster.until(() => cachedBytes() === 0, 2100);
  });

  test('keep the journal short, and take and receive one snapshot at a time', async () => {
    const taking = { now: 0, most: 0 };
    const watched: typeof tally = () => {
      const machine = tally();
      const snapshot: typeof machine.snapshot = (...given) => {
        taking.most = Math.max(taking.most, ++taking.now);
        return { ...machine.snapshot(...given), close: () => void taking.now-- };
      };
      return { ...machine, snapshot };
    };
    const limits = { journalBytes: 64 * kib, snapshotsTaken: 1, snapshotsReceived: 1 };
    const nodes = { n1: { machines: { tally: watched } } };
    const { cluster, at, replicas } = await startGroups({ groups: 6, core: protocol, limits, nodes });
    cluster.crash('n3');
    for (let i = 0; i < 12; i++) await cluster.run(Promise.all(at('n1').map((group) => group.execute(bytes(4 * kib)))));
    await cluster.advance(50);
    const kept = replicas('n1').map(({ replica }) => replica?.status().core ?? { first: 0, last: 0 });
    expect(sum(kept.map(({ first, last }) => last + 1 - first)) * 4 * kib).toBeLessThanOrEqual(limits.journalBytes);
    expect(taking.most).toBe(1);

    const { context, events } = await cluster.restart('n3');
    const received = () => events.filter((event) => event.type === 'snapshot' && event.stage === 'received').length;
    const downloads = { begun: 0, most: 0 };
    const storageOf = context.storage.storageOf.bind(context.storage);
    context.storage.storageOf = (member) => {
      const stored = storageOf(member);
      const writer = stored.snapshots.writer.bind(stored.snapshots);
      stored.snapshots.writer = (meta, isDownload, done) => {
        if (isDownload) downloads.most = Math.max(downloads.most, ++downloads.begun - received());
        writer(meta, isDownload, done);
      };
      return stored;
    };
    await cluster.until(() => received() === 6, 10_000);
    expect(downloads.most).toBe(1);
  });
});

test('a group whose state machine fails everywhere leaves the others their limits', async () => {
  const fragile: typeof tally = () => ({
    ...tally(),
    apply: (command) => void (command.length === 100 * kib && JSON.parse('{')),
  });
  const { cluster, at, replicas } = await startGroups({ groups: 2, machine: fragile, limits: { inFlightBytes: 256 * kib } });
  await expect(cluster.run(elementAt(at('n1'), 0).execute(bytes(100 * kib)))).rejects.toMatchObject({ outcome: 'unknown' });
  await cluster.run(elementAt(at('n1'), 1).execute(bytes(200 * kib)));
  expect(replicas('n1').map(({ state }) => state)).toEqual(['failed', 'running']);
});
