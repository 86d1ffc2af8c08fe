import { describe, expect, test } from 'vitest';
import { VersionLimit } from '../../groups/src/replicas/version-limit.ts';
import { MergePlanner } from '../src/splits/merge-planner.ts';
import { RangeKeeper } from '../src/splits/range-keeper.ts';
import { put } from './support/machine.ts';
import { ScriptedSpace } from './support/scripted-space.ts';

const merge = { do: 'merge', space: 1, group: 1, into: 2 };
const hosted = { isLeader: true, staysVoter: true, leaderNode: 1, description: { group: 1 } };

/** Two small partitions. Only the second has a replica at the node 4, which is full while `room.isLeft` is false. */
function neighbours() {
  const space = new ScriptedSpace();
  const { node } = space;
  const room = { isLeft: true };
  node.directory.versionActivated(2);
  node.apply({
    do: 'move',
    group: 2,
    revision: 1,
    keep: node.directory.groups.get(2).replicas.map(({ member }) => member),
    add: [4],
  });
  node.memory = { hasRoom: (id: number) => id !== 4 || room.isLeft };
  return { space, node, room, source: space.partitions[1], target: space.partitions[2] };
}

describe('a merge', () => {
  function merging() {
    const made = neighbours();
    const keeper = new RangeKeeper(made.space, hosted, made.source.machine);
    made.source.run(put('a', 'old'));
    made.node.apply(merge);
    const work = (): void => {
      keeper.wake();
      made.node.advance(1000);
    };
    return { ...made, work };
  }

  test('keeps the later deletion and the higher generation of its target', () => {
    const { target, work } = merging();
    for (const text of ['x', 'y', '']) target.run(put('z', text));
    target.machine.state.generation = 7;
    work();
    expect(target.get('a')).toBe('old');
    expect(target.machine.state).toMatchObject({ lastDeletion: 3, generation: 7 });
  });

  test('hands nothing to a full node, and keeps serving its records meanwhile', () => {
    const { room, source, target, work } = merging();
    room.isLeft = false;
    work();
    expect([source.run(put('a', 'new')).is, target.machine.state.records.size]).toEqual(['done', 0]);
    room.isLeft = true;
    work();
    expect(target.get('a')).toBe('new');
  });

  test('ends once, although the command that ends it is repeated', () => {
    const { space, node, work } = merging();
    work();
    expect(node.apply({ do: 'endMerge', space: 1, group: 1 })).toBe('E_CHANGE_IN_PROGRESS');
    expect([space.counters.merges, space.get('a')]).toEqual([1, ['old']]);
  });

  test('keeps its source from activating a version whose records the target would not adopt', () => {
    const { node } = merging();
    const limits = [1, 2].map((group) => new VersionLimit(node, { group }, () => []).get(() => true));
    expect(limits).toEqual([undefined, Infinity]);
  });
});

describe('a merge, which cannot be cancelled, does not begin', () => {
  function planning() {
    const made = neighbours();
    const usage = { bytes: 0, kindVersion: 1, busyForMs: 0 };
    const planner = new MergePlanner(made.space, hosted, made.source.machine);
    made.node.answer = () => usage;
    const begins = (): boolean => {
      planner.wake();
      made.node.advance(20_000);
      return made.node.directory.groups.get(1).partition.mergeInto === 2;
    };
    return { ...made, usage, begins };
  }

  test('while the partitions run different versions', () => {
    const { source, usage, begins } = planning();
    source.machine.versionActivated(2);
    expect(begins()).toBe(false);
    usage.kindVersion = 2;
    expect(begins()).toBe(true);
  });

  test('while a node of the target is full', () => {
    const { room, begins } = planning();
    room.isLeft = false;
    expect(begins()).toBe(false);
    room.isLeft = true;
    expect(begins()).toBe(true);
  });
});
