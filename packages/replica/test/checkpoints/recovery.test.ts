import { expect, test } from 'vitest';
import type { CapturedState } from '../../src/index.ts';
import type { MemberRuntime } from '../../src/member-runtime.ts';
import type { MemoryBudget } from '../../src/memory/memory-budget.ts';
import { kinds } from '../fixtures/cluster.ts';
import { durableCluster } from '../fixtures/durable-cluster.ts';

const kind = kinds.at(0)![1];

test('a captured checkpoint has its own tenure, although a later one has begun meanwhile', () => {
  const { cluster, write, machine } = durableCluster(kind);
  for (const id of [1, 2, 3])
    cluster
      .start(id)
      .node(id)
      .replica.hooks?.onTenure(() => undefined);
  write(3);
  cluster.level();
  const { id, replica } = cluster.follower();
  const { tenure } = replica.status();
  machine(id).commitMs = 10_000;
  let state: CapturedState | undefined;
  replica.capture?.('local', Infinity, (_error, found) => (state = found));
  cluster.crash(cluster.elected().id);
  cluster.world.until(() => state !== undefined, 'a checkpoint');
  expect(replica.status().tenure).toBeGreaterThan(tenure);
  expect(state?.tenure).toBe(tenure);
});

test("a member on disk does not limit the others' state to its memory", () => {
  const { cluster } = durableCluster(kind, {}, [2]);
  const limit = { heapBytes: 1, totalBytes: 1 };
  const announced = [1, 2].map((id) => {
    const { memory } = (cluster.node(id).replica as MemberRuntime<unknown>).parts.member;
    memory.limitBy({ limit, ids: memory.ids, noteChange() {} } as unknown as MemoryBudget);
    return memory.announcedLimit;
  });
  expect(announced).toEqual([undefined, limit]);
});
