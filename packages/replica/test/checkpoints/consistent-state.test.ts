import { crc32 } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { decodeHead, encodeHead } from '../../src/checkpoints/checkpoint-head.ts';
import type { CheckpointHead } from '../../src/checkpoints/checkpoint-head.ts';
import { kinds } from '../fixtures/cluster.ts';
import type { Cluster } from '../fixtures/cluster.ts';
import { durableCluster } from '../fixtures/durable-cluster.ts';

const kind = kinds.at(0)![1];

function stopMember(cluster: Cluster, id: number): void {
  let isStopped = false;
  cluster.node(id).replica.stop({ handOver: false, deadlineMs: cluster.world.nowMs + 100 }, () => (isStopped = true));
  cluster.world.until(() => isStopped, 'the stop');
}

function single() {
  const made = durableCluster(kind, { members: 1 });
  const { cluster, machine } = made;
  const node = cluster.start().elected();
  /** Makes the next commands change the state, and then call `rest`. */
  const applyWith = (rest: (out: Parameters<typeof node.machine.apply>[2]) => void): void => {
    const apply = machine(1).apply.bind(machine(1));
    machine(1).apply = (command, stamp, out) => {
      apply(command, stamp, out);
      rest(out);
    };
  };
  const restartAndRead = (key: string): string | undefined => {
    cluster.restart(1);
    return cluster.wait(cluster.query(cluster.elected(), key)).text;
  };
  return { ...made, node, stop: () => stopMember(cluster, 1), applyWith, restartAndRead };
}

describe('an engine is refused', () => {
  /** A member whose engine has six commands, and whose journal has marked no checkpoint. */
  function stopped() {
    const made = single();
    const { cluster, node, engines, write, stop } = made;
    write(6);
    stop();
    const refusal = (): string | undefined => {
      cluster.restart(1);
      return node.failures[0]?.code;
    };
    const { state: _, ...head } = decodeHead(engines[1].head as Uint8Array) as CheckpointHead & { state: unknown };
    return { ...made, head, refusal };
  }

  test('if the log has a hole before its checkpoint, although it has later entries', () => {
    const { node, head, refusal } = stopped();
    const hole = head.index - 2;
    node.disk.batches = node.disk.batches.map((batch) => ({
      ...batch,
      commit: Math.min(batch.commit, hole - 1),
      entries: batch.entries.filter(({ first }) => first !== hole),
    }));
    expect(refusal()).toBe('E_DATA_OLD');
  });

  test('if the data directory is a copy from before the last start, which may have voted since', () => {
    const { cluster, node, engines, head, refusal } = stopped();
    const copy = node.disk.identity;
    engines[1].head = encodeHead({ ...head, incarnation: head.incarnation + 1 }, crc32);
    expect(refusal()).toBe('E_DATA_OLD');
    cluster.crash(1);
    [node.disk.identity, engines[1].head] = [copy, encodeHead(head, crc32)];
    expect(refusal()).toBeUndefined();
  });

  test('if another state machine has written it', () => {
    const { engines, head, refusal } = stopped();
    engines[1].head = encodeHead({ ...head, stateMachine: 'another' }, crc32);
    expect(refusal()).toBe('E_SERVICE');
  });
});

describe('a command that has not ended is in no checkpoint, and so takes effect once,', () => {
  test.each(['the engine is under pressure', 'the member stops'])('if %s', (event) => {
    const { cluster, node, machine, write, stop, applyWith, restartAndRead } = single();
    write(1);
    applyWith((out) => out.goOn?.(() => (cluster.world.work(1), false)));
    cluster.submit(node, 'append log x');
    cluster.world.until(() => node.machine.applied.length === 2, 'the command to begin');
    if (event === 'the member stops') stop();
    else machine(1).capacity = 1;
    cluster.world.pass(50);
    expect(restartAndRead('log')).toBe('x');
  });

  test('if it throws', () => {
    const { cluster, node, write, stop, applyWith, restartAndRead } = single();
    write(1);
    applyWith(() => {
      node.machine.values.set('log', 'half');
      throw new Error('out of memory');
    });
    cluster.submit(node, 'append log x');
    cluster.world.until(() => node.failures.length > 0, 'the failure');
    stop();
    expect(restartAndRead('log')).toBe('x');
  });
});

test('members whose engines are ahead of their marked checkpoints bring a peer up to date after a restart', () => {
  const { cluster, write, machine } = durableCluster(kind, { snapshotCount: 50 });
  cluster.start().elected();
  cluster.crash(3);
  write(130);
  cluster.level();
  for (const id of [1, 2]) stopMember(cluster, id);
  expect([1, 2].map((id) => cluster.node(id).replica.status().snapshot.index < machine(id).saved)).toEqual([true, true]);
  for (const id of [1, 2]) cluster.restart(id);
  cluster.elected();
  cluster.restart(3);
  cluster.level();
  expect([machine(3).restores, machine(3).applied]).toEqual([1, machine(1).applied]);
});
