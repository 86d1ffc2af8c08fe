import { at, encodeText, noEpoch, placeEntries } from '@quorate/interface';
import type { EntryBatch } from '@quorate/interface';
import { describe, expect, test } from 'vitest';
import { Cluster, kinds } from '../fixtures/cluster.ts';
import type { Node } from '../fixtures/cluster.ts';
import { TenureRegister, asTenureRegister } from '../fixtures/machines/tenure-register.ts';
import { snapshotOn } from '../fixtures/snapshot-on.ts';
import { leading, ScriptedMember } from '../fixtures/scripted-member.ts';
import { initialRole } from '../fixtures/cores/toy-effects.ts';

const stateMachine = (): TenureRegister => new TenureRegister();
const tenureOf = (node: Node): TenureRegister['tenure'] => asTenureRegister(node.machine).tenure;

/** Waits until the leader's tenure has begun, and returns the leader. */
function awaitTenure(cluster: Cluster): Node {
  const leader = cluster.elected();
  cluster.world.until(() => tenureOf(leader) !== undefined, 'a tenure');
  return leader;
}

describe.each(kinds)('a tenure over %s', (_name, kind) => {
  test('begins only on the leader, and has the ordinal of beginTenure as its number on all members', () => {
    const cluster = new Cluster(kind, { stateMachine }).start();
    const leader = awaitTenure(cluster);
    expect(tenureOf(leader)?.number).toBe(1);
    cluster.wait(cluster.submit(leader, 'set a 1'));
    cluster.level();
    for (const node of cluster.nodes) {
      expect(node.replica.status()).toMatchObject({ tenure: 1, ordinal: 2 });
      expect(node.machine.applied).toEqual(['2 set a 1']);
      expect(tenureOf(node) === undefined).toBe(node !== leader);
    }
  });

  test('replicates the commands of leader tasks, for which nobody awaits a reply', () => {
    const cluster = new Cluster(kind, { stateMachine }).start();
    const leader = awaitTenure(cluster);
    tenureOf(leader)?.propose(encodeText('set a duty'));
    cluster.world.until(
      () => cluster.nodes.every(({ machine }) => machine.values.get('a') === 'duty'),
      'the command on all members',
    );
    expect(leader.replica.status()).toMatchObject({ queues: { inFlight: 0 }, counters: { voided: 0 } });
  });

  test('fires its timers at their time, and cancels what is cancelled', () => {
    const cluster = new Cluster(kind, { stateMachine }).start();
    const tenure = tenureOf(awaitTenure(cluster));
    if (tenure === undefined) throw new Error('no tenure');
    const fired: number[] = [];
    const startMs = tenure.now();
    tenure.at(startMs + 30, () => fired.push(tenure.now() - startMs));
    tenure.at(startMs + 20, () => fired.push(-1)).cancel();
    tenure.at(startMs - 5, () => fired.push(0));
    expect(fired).toEqual([]);
    cluster.world.pass(50);
    expect(fired).toEqual([0, expect.closeTo(30, 0)]);
  });

  test('ends with leadership: no proposal, no timer; the next leader begins one of its own', () => {
    const cluster = new Cluster(kind, { stateMachine }).start();
    const leader = awaitTenure(cluster);
    const old = tenureOf(leader);
    if (old === undefined) throw new Error('no tenure');
    let fired = 0;
    old.at(old.now() + 10_000, () => (fired += 1));
    leader.replica.transfer(cluster.follower().id);
    cluster.world.until(() => cluster.leader !== leader && cluster.leader !== undefined, 'another leader');
    const transferTarget = awaitTenure(cluster);
    expect(asTenureRegister(leader.machine).tenureLog).toEqual(['begin 1 after 0 commands', 'end after 0 commands']);
    expect(tenureOf(transferTarget)?.number).toBeGreaterThan(1);
    old.propose(encodeText('set a late'));
    old.at(old.now(), () => (fired += 1));
    expect(leader.replica.status().queues.inFlight).toBe(0);
    cluster.world.pass(12_000);
    cluster.level();
    expect(fired).toBe(0);
    for (const { machine } of cluster.nodes) expect(machine.values.has('a')).toBe(false);
  });

  test('survives snapshots and restarts, and the numbers rise', () => {
    const cluster = new Cluster(kind, { stateMachine, snapshotCount: 5 }).start();
    let number = 0;
    for (let round = 0; round < 3; round++) {
      const leader = awaitTenure(cluster);
      expect(tenureOf(leader)?.number).toBeGreaterThan(number);
      number = tenureOf(leader)?.number ?? 0;
      for (let i = 0; i < 12; i++) cluster.wait(cluster.submit(leader, `set k${round} ${i}`));
      cluster.level();
      cluster.world.until(() => cluster.nodes.every(({ replica }) => replica.status().snapshot.index > 0), 'snapshots');
      for (const { id } of cluster.nodes) cluster.crash(id);
      for (const { id } of cluster.nodes) cluster.recreate(id);
      cluster.start();
    }
    awaitTenure(cluster);
    cluster.level();
    const tenures = cluster.nodes.map(({ replica }) => replica.status().tenure);
    expect(new Set(tenures).size).toBe(1);
    expect(tenures[0]).toBeGreaterThan(number);
  });

  test('is known to a member that was restored from a snapshot while it lasts', () => {
    const cluster = new Cluster(kind, { stateMachine, snapshotCount: 5 }).start();
    const leader = awaitTenure(cluster);
    const follower = cluster.follower();
    for (let i = 0; i < 12; i++) cluster.wait(cluster.submit(leader, `set k ${i}`));
    cluster.world.until(() => follower.replica.status().snapshot.index > 0, 'a snapshot');
    cluster.restart(follower.id);
    cluster.world.until(() => follower.machine.restores > 0, 'the restore');
    const { tenure } = asTenureRegister(leader.machine);
    tenure?.propose(encodeText('set a duty'));
    cluster.world.until(() => follower.replica.status().ordinal === leader.replica.status().ordinal, 'the same log');
    cluster.world.until(() => leader.machine.values.has('a') || tenure !== tenureOf(leader), 'the command of the leader task');
    cluster.level();
    expect(leader.machine.values.get('a')).toBe('duty');
    expect(follower.machine.values.get('a')).toBe('duty');
    expect(follower.replica.status().counters.voided).toBe(0);
  });

  test('does not exist for a state machine without leader tasks', () => {
    const cluster = new Cluster(kind).start();
    const leader = cluster.elected();
    cluster.wait(cluster.submit(leader, 'set a 1'));
    expect(leader.replica.status()).toMatchObject({ tenure: 0, ordinal: 1 });
  });

  test('ends at shutdown: proposed commands are applied, and no timer fires afterwards', () => {
    const cluster = new Cluster(kind, { stateMachine, members: 1 }).start();
    const leader = awaitTenure(cluster);
    const tenure = tenureOf(leader);
    let fired = 0;
    tenure?.at(tenure.now() + 1_000, () => (fired += 1));
    tenure?.propose(encodeText('set a duty'));
    let stopped = false;
    cluster.world.pass(1);
    leader.replica.stop({ handOver: true, deadlineMs: cluster.world.nowMs + 500 }, () => (stopped = true));
    cluster.world.pass(5_000);
    expect({ stopped, fired, duties: tenureOf(leader) }).toEqual({ stopped: true, fired: 0, duties: undefined });
    expect(leader.machine.values.get('a')).toBe('duty');
  });
});

/** One member that records the proposed runs, so that a test can place each of them anywhere in the log. */
class ScriptedLeader extends ScriptedMember {
  /** Writes run `number` (from 0) at an index and commits it. */
  commit(number: number, index: number): void {
    const run = at(this.core.runs, number);
    const entry: EntryBatch = placeEntries(run, index, { round: 1, owner: 0 }, 'command');
    this.core.cache.push(entry);
    this.batches += 1;
    const write = { entries: [entry], commit: 0 };
    const appended = [{ first: run.firstId, count: run.count, index, epoch: entry.epoch }];
    this.give({ write, appended, commit: { index, gate: this.batches } });
  }

  private batches = 0;

  get machine(): TenureRegister {
    return asTenureRegister(this.node.machine);
  }
}

describe('a command of a deposed leader’s tenure', () => {
  /**
   * Creates a member that has tenure 1 and proposes a leader task's command as run 1, which is not committed. It is then deposed,
   * and leads again with tenure 2.
   */
  function deposedAndBack(): ScriptedLeader {
    const scripted = new ScriptedLeader({ stateMachine });
    scripted.give({ role: leading(1) });
    scripted.commit(0, 1);
    scripted.machine.tenure?.propose(encodeText('set a expired'));
    scripted.cluster.world.pass(5);
    scripted.give({ role: { ...initialRole('follower', { round: 2, owner: 0 }), leader: 2 } });
    expect(scripted.machine.tenureLog).toEqual(['begin 1 after 0 commands', 'end after 0 commands']);
    scripted.give({ role: leading(3) });
    scripted.commit(2, 2);
    expect(scripted.machine.tenureLog.at(-1)).toBe('begin 2 after 0 commands');
    return scripted;
  }

  test.each([{}, { id: 'x' }])(
    'of a caller with the options %j is skipped if it is chosen in a later tenure',
    async (options) => {
      const scripted = new ScriptedLeader({ stateMachine });
      const { replica } = scripted.node;
      scripted.give({ role: leading(1) });
      scripted.commit(0, 1);
      const { signal } = new AbortController();
      replica.hooks?.onTenure((tenure, fence) => tenure === 1 && fence?.(signal));
      const late = replica.execute(encodeText('set a late'), { ...options, signal });
      scripted.cluster.world.pass(5);
      scripted.give({ role: { ...initialRole('follower', { round: 2, owner: 0 }), leader: 2 } });
      scripted.give({ role: leading(3) });
      scripted.commit(2, 2);
      scripted.commit(1, 3);
      await expect(late).rejects.toMatchObject({ code: 'E_NOT_LEADER' });
      expect([scripted.machine.applied, replica.status().counters.voided]).toEqual([[], 1]);
      await expect(replica.execute(encodeText('set a later'), { signal })).rejects.toMatchObject({ outcome: 'not-applied' });
    },
  );

  test('is skipped if it is chosen after another tenure began, but still takes an ordinal', () => {
    const scripted = deposedAndBack();
    scripted.commit(1, 3);
    expect(scripted.node.failures).toEqual([]);
    expect(scripted.machine.values.has('a')).toBe(false);
    expect(scripted.node.replica.status()).toMatchObject({ applied: 3, ordinal: 3, tenure: 2, counters: { voided: 1 } });
    scripted.machine.tenure?.propose(encodeText('set a expired'));
    scripted.cluster.world.pass(5);
    scripted.commit(3, 4);
    expect(scripted.machine.applied).toEqual(['4 set a expired']);
  });

  test('is applied if it is chosen before the next tenure begins', () => {
    const scripted = new ScriptedLeader({ stateMachine });
    scripted.give({ role: leading(1) });
    scripted.commit(0, 1);
    scripted.machine.tenure?.propose(encodeText('set a expired'));
    scripted.cluster.world.pass(5);
    scripted.give({ role: { ...initialRole('follower', { round: 2, owner: 0 }), leader: 2 } });
    scripted.commit(1, 2);
    expect(scripted.machine.values.get('a')).toBe('expired');
  });

  test('is neither forwarded to the new leader nor kept for another term', () => {
    const scripted = new ScriptedLeader({ stateMachine });
    scripted.give({ role: leading(1) });
    scripted.commit(0, 1);
    scripted.machine.tenure?.propose(encodeText('set a expired'));
    scripted.cluster.world.pass(5);
    const { firstId } = at(scripted.core.runs, 1);
    scripted.give({ rejected: [{ first: firstId, count: 1, reason: 'not-leader' }] });
    expect(scripted.node.replica.status().queues).toMatchObject({ waiting: 0, inFlight: 0 });
    scripted.cluster.world.pass(200);
    expect(scripted.core.runs).toHaveLength(2);
  });

  test('is dropped with the tenure if it was not proposed yet', () => {
    const scripted = new ScriptedLeader({ stateMachine });
    scripted.give({ role: leading(1) });
    scripted.commit(0, 1);
    const { tenure } = scripted.machine;
    // After a refusal all proposals wait for a moment, in which the leader is deposed.
    scripted.cluster.submit(scripted.node, 'set b 1');
    scripted.cluster.world.pass(5);
    scripted.give({ rejected: [{ first: at(scripted.core.runs, 1).firstId, count: 1, reason: 'not-ready' }] });
    tenure?.propose(encodeText('set a expired'));
    expect(scripted.node.replica.status().queues.waiting).toBe(2);
    scripted.give({ role: { ...initialRole('follower', { round: 2, owner: 0 }), leader: 2 } });
    expect(scripted.node.replica.status().queues.waiting).toBe(1);
  });
});

describe('a beginTenure command', () => {
  test('is proposed again if it is refused, and counts once', () => {
    const scripted = new ScriptedLeader({ stateMachine });
    scripted.give({ role: leading(1) });
    scripted.give({ rejected: [{ first: at(scripted.core.runs, 0).firstId, count: 1, reason: 'overloaded' }] });
    expect(scripted.machine.tenureLog).toEqual([]);
    scripted.cluster.world.pass(100);
    expect(scripted.core.runs).toHaveLength(2);
    scripted.commit(1, 1);
    scripted.cluster.world.pass(9000);
    expect(scripted.machine.tenureLog).toEqual(['begin 1 after 0 commands']);
    expect(scripted.core.runs).toHaveLength(2);
  });

  test('that was given up but is chosen after all ends the tenure that began meanwhile', () => {
    const scripted = new ScriptedLeader({ stateMachine, limits: { requestTimeoutMs: 100 } });
    scripted.give({ role: leading(1) });
    scripted.cluster.world.pass(200);
    expect(scripted.core.runs.length).toBeGreaterThan(1);
    scripted.commit(1, 1);
    const count = scripted.core.runs.length;
    scripted.commit(0, 2);
    expect(scripted.machine.tenureLog).toEqual(['begin 1 after 0 commands', 'end after 0 commands']);
    scripted.commit(count, 3);
    expect(scripted.machine.tenureLog.at(-1)).toBe('begin 3 after 0 commands');
  });

  test('of another tenure in an installed snapshot ends this tenure, and a new one begins', () => {
    const scripted = new ScriptedLeader({ stateMachine });
    scripted.give({ role: leading(1) });
    scripted.commit(0, 1);
    const old = scripted.machine.tenure;
    // In Multi-Paxos a deposed leader that does not know it yet can install a snapshot like any other member.
    const snapshotMark = snapshotOn(scripted, 5, { tenure: 4 });
    scripted.give({ write: { snapshotMark, entries: [], compactBelow: 6, commit: 5 }, commit: { index: 5, gate: 2 } });
    scripted.cluster.world.pass(100);
    expect(scripted.node.replica.status()).toMatchObject({ applied: 5, ordinal: 5, tenure: 4 });
    expect(scripted.machine.tenureLog.at(-1)).toMatch(/^end/u);
    old?.propose(encodeText('set a late'));
    scripted.cluster.world.pass(5);
    expect(scripted.core.runs).toHaveLength(2);
  });

  test('is proposed in every term, even if leadership seemed uninterrupted', () => {
    const scripted = new ScriptedLeader({ stateMachine });
    scripted.give({ role: leading(1) });
    scripted.commit(0, 1);
    scripted.give({ role: leading(1) });
    scripted.give({ role: leading(2) });
    scripted.commit(1, 2);
    expect(scripted.machine.tenureLog).toEqual(['begin 1 after 0 commands', 'end after 0 commands', 'begin 2 after 0 commands']);
  });

  test('of a member that settles too late is not begun for it', () => {
    const scripted = new ScriptedLeader({ stateMachine });
    scripted.give({ role: { ...leading(1), settled: false } });
    expect(scripted.core.runs).toEqual([]);
    scripted.give({ role: leading(1) });
    scripted.give({ role: initialRole('follower', noEpoch) });
    scripted.commit(0, 1);
    expect(scripted.machine.tenureLog).toEqual([]);
    expect(scripted.node.replica.status().tenure).toBe(1);
  });
});

test('a tenure goes on when the core reports the same leadership again', () => {
  const leader = new ScriptedLeader({ stateMachine });
  leader.give({ role: leading(1) });
  leader.commit(0, 1);
  leader.give({ role: leading(1) });
  expect(leader.machine.tenure?.number).toBe(1);
});
