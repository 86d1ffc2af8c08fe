import { describe, expect, test } from 'vitest';
import { defaultReplicaLimits, shareResources } from '../../src/index.ts';
import { createQuota } from '../../src/sharing/quota.ts';
import type { SharedLimits } from '../../src/index.ts';
import type { ReplicaContext } from '../../src/replica-context.ts';
import { JournalBudget } from '../../src/sharing/journal-budget.ts';
import { ResourcePool } from '../../src/sharing/shared-resources.ts';
import { Slots } from '../../src/sharing/slots.ts';
import { LearnerThrottle } from '../../src/snapshots/learner-throttle.ts';
import { noteCommit } from '../../src/snapshots/token-bucket.ts';
import { Cluster } from '../fixtures/cluster.ts';
import { lineKind } from '../fixtures/cores/line-core.ts';
import { durableCluster } from '../fixtures/durable-cluster.ts';
import { Register } from '../fixtures/machines/register.ts';

const mib = 1024 * 1024;
const limits: SharedLimits = {
  inFlightBytes: mib,
  pendingReads: 1000,
  cachedBytes: mib,
  journalBytes: mib,
  snapshotsTaken: 1,
  snapshotsReceived: 1,
  learnerBytesPerSecond: 8 * mib,
};

/** One replica on a node, whose state machine takes 5 ms for each command and each query. */
function slowReplica() {
  const calls = { count: 0 };
  const work = (): void => {
    calls.count += 1;
    cluster.world.work(5);
  };
  class Slow extends Register {
    override apply(...given: Parameters<Register['apply']>): void {
      work();
      super.apply(...given);
    }

    override query(request: Uint8Array): Uint8Array {
      work();
      return super.query(request);
    }
  }
  const shared = shareResources(limits);
  const cluster = new Cluster(lineKind, { members: 1, shared, stateMachine: () => new Slow() }).start();
  return { cluster, node: cluster.elected(), calls, shared };
}

describe('a replica on a node', () => {
  test.each(['submit', 'query'] as const)('ends its turn after one slow %s, however long other replicas took', (call) => {
    const { cluster, node, calls } = slowReplica();
    const answers = Array.from({ length: 20 }, () => cluster[call](node, 'set a 1'));
    for (let served = 1; served <= answers.length; served++) {
      cluster.world.until(() => calls.count >= served, 'the next call');
      expect(calls.count).toBe(served);
      cluster.world.work(20);
    }
    expect(answers.filter(({ text }) => text === undefined)).toEqual([]);
  });

  test('counts a late timer, but leaves the warning to the node', () => {
    const { cluster, node } = slowReplica();
    cluster.wait(cluster.submit(node, 'set a 1'));
    cluster.world.work(2000);
    cluster.world.pass(1);
    expect(node.replica.status().counters.lateTurns).toBe(1);
    expect(node.events.filter((event) => event.type === 'log' && event.level === 'warn')).toEqual([]);
  });

  test('sleeps while its replay waits for a checkpoint, although a trim falls due', () => {
    const { cluster, machine, write } = durableCluster(lineKind, { members: 1, shared: shareResources(limits) });
    cluster.start();
    write(10);
    cluster.world.pass(1000);
    cluster.crash(1);
    const { replica } = cluster.recreate(1);
    const engine = Object.assign(machine(1), { capacity: 1, commitMs: 3000 });
    const apply = engine.apply.bind(engine);
    engine.apply = (...given) => (cluster.world.work(20), apply(...given));
    replica.start(() => {});
    const turns = (): number => replica.status().counters.turns;
    cluster.world.until(() => engine.saved > 0 || turns() > 1000, 'the first checkpoint');
    expect(replica.status().state).toBe('starting');
    expect(turns()).toBeLessThan(100);
    engine.commitMs = 1;
    cluster.world.until(() => replica.status().state === 'running', 'the end of the replay');
    expect(engine.applied).toHaveLength(10);
  });

  test('gives back what it holds when it fails', () => {
    const { cluster, node, shared } = slowReplica();
    const answers = [cluster.submit(node, 'fail'), cluster.submit(node, 'set a 1'), cluster.query(node, 'a')];
    expect([shared.commands.held > 0, shared.reads.held]).toEqual([true, 1]);
    cluster.world.until(() => answers.every(({ done }) => done) && node.failures.length > 0, 'the failure');
    expect([shared.commands.held, shared.reads.held]).toEqual([0, 0]);
  });
});

test('greedy holders of a quota leave as much free as each of them has', () => {
  const quota = createQuota(1000);
  const own = [0, 0, 0, 0];
  for (let i = 0; i < 4000; i++) if (quota.take(1, own[i % 4] ?? 0)) own[i % 4] = (own[i % 4] ?? 0) + 1;
  expect(own).toEqual([200, 200, 200, 200]);
  expect([quota.take(201, 0), quota.take(200, 0)]).toEqual([false, true]);
  expect(createQuota(10).take(11, 0)).toBe(true);
});

test('slots go to those who wait in the order in which they asked, and skip one that has left', () => {
  const woken: string[] = [];
  const contender = (name: string) => ({ request: () => void woken.push(name) });
  const [a, b, c, d] = [contender('a'), contender('b'), contender('c'), contender('d')];
  const slots = new Slots(1);
  expect([a, b, c, d].map((one) => slots.acquire(one))).toEqual([true, false, false, false]);
  slots.release(b);
  slots.release(a);
  expect([a, d, c].map((one) => slots.acquire(one))).toEqual([false, false, true]);
  slots.release(c);
  expect(woken).toEqual(['c', 'd']);
});

test('the journal budget orders snapshots of the largest replicas only, and leaves a busy one a long tail', () => {
  const budget = new JournalBudget(4000);
  const uses = Array.from({ length: 100 }, () => ({ bytes: 0, tailBytes: 0, isOrdered: false, request: () => undefined }));
  for (const use of uses) budget.join(use);
  for (const [i, use] of uses.entries()) budget.report(use, i === 7 ? 1000 : 25);
  expect(uses.flatMap(({ isOrdered }, i) => (isOrdered ? [i] : []))).toEqual([7]);
  const tails = uses.map((use, i) => budget.grantTail(use, i === 0 ? 5000 : 3, 5000));
  expect(tails.slice(0, 2)).toEqual([500, 3]);
});

test('many small copies to learners together keep to the rate of the node', () => {
  const pool = new ResourcePool(limits);
  let nowMs = 1000;
  const member = {
    now: () => nowMs,
    share: { pool },
    roster: { config: { learners: [2] } },
    options: { limits: defaultReplicaLimits, storage: { journal: { grownBytes: () => mib } } },
  } as unknown as ReplicaContext<object>;
  for (let group = 0; group < 33; group++) {
    const throttle = new LearnerThrottle(member, { applied: 5 });
    const copy = { bytes: 0 };
    while (copy.bytes < mib) {
      const before = copy.bytes;
      noteCommit(pool.learners, nowMs);
      throttle.admit(2, mib - copy.bytes, (maxBytes, spent) => {
        copy.bytes += maxBytes;
        spent(maxBytes);
      });
      while (copy.bytes === before) throttle.proceed((nowMs = throttle.controlDeadlineMs));
    }
  }
  expect((nowMs - 1000) / 1000).toBeCloseTo(4, 0);
});
