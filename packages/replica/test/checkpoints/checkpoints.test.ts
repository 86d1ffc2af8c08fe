import { failure } from '@quorate/interface';
import type { Failure } from '@quorate/interface';
import { describe, expect, test } from 'vitest';
import { kinds } from '../fixtures/cluster.ts';
import { durableCluster } from '../fixtures/durable-cluster.ts';
import { FakeDisk } from '../fixtures/fake-disk.ts';
import { ManualClient } from '../fixtures/manual-client.ts';

describe.each(kinds)('checkpoints over %s', (_name, kind) => {
  function single(snapshotCount = 10, inMemory: number[] = []) {
    const made = durableCluster(kind, { members: 1, snapshotCount }, inMemory);
    const node = made.cluster.start().elected();
    const refusal = (): Failure | undefined => {
      made.cluster.restart(1);
      return node.failures[0];
    };
    return { ...made, node, refusal };
  }

  test('are marked without a file, and a restart applies each command once', () => {
    const { cluster, node, write, machine } = single();
    write(45);
    const { applied } = node.machine;
    cluster.world.pass(20);
    expect(node.replica.status().snapshot.index).toBeGreaterThan(20);
    expect(node.disk.files.size).toBe(0);
    cluster.restart(1);
    write(1);
    expect(node.machine.applied.slice(0, -1)).toEqual(applied);
    expect(machine(1).clusterTimes.length).toBeLessThan(25);
  });

  test('keep the replies of sessions', () => {
    const { cluster, node, machine } = single(1_000_000);
    const client = new ManualClient(cluster, 1).open();
    client.commands(1, ['append log a', 'append log b']);
    client.next(2);
    cluster.world.until(() => machine(1).saved === 2, 'the checkpoint of an idle member', 31_000);
    cluster.restart(1);
    cluster.elected();
    const again = new ManualClient(cluster, 1, 'again');
    again.commands(2, ['append log b'], client.session, 1);
    expect(again.next(1)).toEqual([{ number: 2, code: 0, text: 'ab' }]);
    expect([node.machine.values.get('log'), node.machine.clusterTimes]).toEqual(['ab', []]);
  });

  test('one that is ahead of the mark and of the stored commit index is continued, and a new one is marked', () => {
    const { cluster, node, write, machine } = single(1_000_000);
    write(5);
    machine(1).capacity = 6;
    write(1);
    cluster.world.until(() => machine(1).saved === 6, 'a checkpoint');
    cluster.crash(1);
    expect(node.disk.batches.some(({ snapshotMark }) => snapshotMark !== undefined)).toBe(false);
    node.disk.batches = node.disk.batches.map((batch) => ({ ...batch, commit: Math.min(batch.commit, 2) }));
    cluster.restart(1);
    cluster.world.until(() => node.replica.status().snapshot.index >= 6, 'a mark');
    write(1);
    expect([node.failures, node.machine.applied.length, node.machine.clusterTimes.length]).toEqual([[], 7, 1]);
  });

  test('a shutdown takes a last one, and closes the engine', () => {
    const { cluster, node, write, machine } = single(1_000_000);
    write(3);
    let isStopped = false;
    node.replica.stop({ handOver: false, deadlineMs: Infinity }, (problem) => (isStopped = problem === undefined));
    cluster.world.until(() => isStopped, 'the stop');
    expect([machine(1).saved, machine(1).calls]).toEqual([3, ['open', 'checkpoint', 'close']]);
  });

  test('commands wait while the engine is overloaded', () => {
    const { cluster, node, machine } = single(1_000_000);
    Object.assign(machine(1), { capacity: 2, commitMs: 1000 });
    const answers = Array.from({ length: 9 }, () => (cluster.world.pass(5), cluster.submit(node, 'append k x', 20_000)));
    expect(node.machine.applied.length).toBe(4);
    expect(answers.map((answer) => cluster.wait(answer).text?.length)).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9]);
  });

  test('a state in memory moves to the disk', () => {
    const inMemory = [1];
    const { cluster, node, write, machine } = single(10, inMemory);
    write(30);
    inMemory.pop();
    cluster.restart(1);
    expect(machine(1).restores).toBe(1);
    write(2);
    cluster.world.until(() => node.disk.files.size === 0, 'the removal of the snapshot');
    cluster.restart(1);
    write(1);
    expect([machine(1).restores, node.machine.applied.length]).toEqual([0, 33]);
    inMemory.push(1);
    cluster.restart(1);
    expect(node.failures).toMatchObject([{ code: 'E_SERVICE', text: expect.stringContaining('Start it with that engine') }]);
  });

  test('an engine that the journal does not continue is refused, and closed', () => {
    const { cluster, node, engines, write, machine, refusal } = single();
    const engine = engines[1];
    write(15);
    cluster.world.pass(20);
    const [older, olderBatches] = [{ ...engine }, [...node.disk.batches]];
    write(30);
    cluster.world.pass(20);
    const [{ head, state }, { batches }] = [engine, node.disk];
    const damaged = Uint8Array.from(head as Uint8Array, (byte, i) => byte ^ Number(i === 30));
    for (const [contents, code, text] of [
      [older, 'E_DATA_OLD', 'ends at entry'],
      [{ head: undefined, state: undefined }, 'E_DATA_OLD', 'is empty'],
      [{ head: damaged, state }, 'E_DATA_DAMAGED', 'corrupt checkpoint'],
      [{ head: 'unknown' }, 'E_SERVICE', 'no member has written'],
    ] as const) {
      Object.assign(engine, contents);
      expect(refusal()).toMatchObject({ code, text: expect.stringContaining(text) });
      expect(machine(1).calls).toEqual(['open', 'close']);
    }
    Object.assign(engine, { head, state });
    node.disk.batches = olderBatches;
    expect(refusal()?.code).toBe('E_DATA_OLD');
    node.disk.batches = batches;
    expect(refusal()).toBeUndefined();
    Object.assign(node, { disk: new FakeDisk() });
    expect(refusal()?.code).toBe('E_MEMBER_ID');
  });

  test('a failed checkpoint or read stops the member with that failure', () => {
    const damage = failure('E_DATA_DAMAGED', 'a page is corrupt.', 65);
    const { cluster, node, machine } = single(1_000_000);
    Object.assign(machine(1), { capacity: 1, nextFailure: damage });
    cluster.submit(node, 'set a 1');
    cluster.world.until(() => node.failures.length > 0, 'the failure');
    expect([node.failures, node.replica.status().snapshot.index]).toEqual([[damage], 0]);
    cluster.restart(1);
    cluster.elected();
    node.machine.apply = () => machine(1).context?.onFailure(damage);
    expect(cluster.wait(cluster.submit(node, 'set a 2')).error?.outcome).toBe('unknown');
    expect(node.failures).toEqual([damage]);
  });
});
