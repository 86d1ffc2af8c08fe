import { crc32 } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { Cluster, kinds } from '../fixtures/cluster.ts';
import type { Node } from '../fixtures/cluster.ts';
import { Register } from '../fixtures/machines/register.ts';

class Hashed extends Register {
  hashes = 0;

  stateHash(): number {
    this.hashes += 1;
    return crc32(JSON.stringify([...this.values]));
  }
}

function errorsOf({ events }: Node): string[] {
  return events.flatMap((event) => (event.type === 'log' && event.level === 'error' ? [event.text] : []));
}

describe.each(kinds)('over %s', (_name, kind) => {
  function clusterOf(members: number, compareStatesEvery: number): { cluster: Cluster; write: (count: number) => void } {
    const cluster = new Cluster(kind, { members, compareStatesEvery, stateMachine: () => new Hashed() }).start();
    return {
      cluster,
      write: (count) => {
        cluster.elected();
        for (let i = 0; i < count; i++) cluster.wait(cluster.submit(cluster.node(1), `set k ${i}`));
        cluster.level();
      },
    };
  }

  test('all members report the one whose state differs, once, until it is fixed', () => {
    const { cluster, write } = clusterOf(3, 5);
    write(12);
    expect(cluster.nodes.map(({ replica }) => replica.status().differing)).toEqual([[], [], []]);
    cluster.node(2).machine.values.set('flipped', 'bit');
    write(10);
    for (const node of cluster.nodes) {
      cluster.world.until(() => node.replica.status().differing.length > 0, 'the difference');
      expect(node.replica.status().differing).toEqual([2]);
      expect(errorsOf(node)).toEqual([
        expect.stringMatching(/^E_STATE_MACHINE: the state of n2 differs from that of the majority \(after command 15\)\./u),
        ...(node === cluster.node(2) ? [expect.stringContaining('serves only local reads')] : []),
      ]);
    }
    // The restarted member applies the log again, from the beginning.
    cluster.restart(2);
    write(5);
    cluster.world.until(() => cluster.nodes.every(({ replica }) => replica.status().differing.length === 0), 'equal states');
    expect(cluster.node(2).replica.status().stateProblem).toBeUndefined();
  });

  test('of two that differ, both are named', () => {
    const { cluster, write } = clusterOf(2, 4);
    cluster.node(1).machine.values.set('flipped', 'bit');
    write(4);
    cluster.world.until(() => cluster.nodes.every(({ replica }) => replica.status().differing.length === 2), 'the difference');
    expect(errorsOf(cluster.node(2))[0]).toMatch(/: n[12], n[12] have different states /u);
    for (const { replica } of cluster.nodes) expect(replica.status().stateProblem).toContain('no quorum shares');
  });

  test('no hashes are requested by default, and enabling comparison needs stateHash', () => {
    const { cluster, write } = clusterOf(3, 0);
    write(6);
    expect(cluster.nodes.map(({ machine }) => (machine as Hashed).hashes)).toEqual([0, 0, 0]);
    expect(() => new Cluster(kind, { compareStatesEvery: 5 })).toThrow(/compareStatesEvery needs stateMachine\.stateHash/u);
  });
});
