import { describe, expect, test } from 'vitest';
import { endOfKeys } from '../src/keys.ts';
import { RangeKeeper } from '../src/splits/range-keeper.ts';
import { idOf, put } from './support/machine.ts';
import { ScriptedSpace, unknown } from './support/scripted-space.ts';

const merge = (group: number, into: number) => ({ do: 'merge', space: 1, group, into }) as const;

/** Partitions that begin at '', `m` and `t`, in a directory of version 2. */
function threePartitions() {
  const space = new ScriptedSpace(['', 'm', 't']);
  const { directory } = space.node;
  directory.versionActivated(2);
  const starts = () => Object.fromEntries(directory.partitionsOf(1).map(({ id, partition }) => [id, partition.start]));
  return { space, directory, starts, apply: (command) => space.node.apply(command) };
}

describe('the directory', () => {
  const outdated = 'E_CHANGE_IN_PROGRESS';

  test('refuses a merge until all nodes support it', () => {
    expect(new ScriptedSpace().node.apply(merge(1, 2))).toBe('E_VERSION');
  });

  test('merges only into the next partition, and lets neither take part in anything else meanwhile', () => {
    const { apply } = threePartitions();
    expect([merge(2, 1), merge(1, 3), merge(3, 3), merge(1, 2)].map(apply)).toEqual([outdated, outdated, outdated, 1]);
    apply({ do: 'endSplit', space: 1, group: 1 });
    const splits = [1, 2].map((group) => ({ do: 'split', space: 1, group, start: group === 1 ? 'c' : 'p' }));
    expect([merge(2, 3), ...splits].map(apply)).toEqual([outdated, outdated, outdated]);
    expect(apply({ do: 'drop', group: 1 })).toBe('E_USAGE');
  });

  test('refuses to merge a partition that is being split', () => {
    const { apply } = threePartitions();
    const added = apply({ do: 'split', space: 1, group: 2, start: 'p' });
    expect([merge(1, 2), merge(2, added), merge(added, 3)].map(apply)).toEqual([outdated, outdated, outdated]);
  });

  test('drops a merged partition with its space', () => {
    const { apply, directory } = threePartitions();
    for (const command of [merge(1, 2), { do: 'endMerge', space: 1, group: 1 }, { do: 'dropSpace', space: 1, force: true }])
      apply(command);
    expect([directory.groups.size, directory.spaces.size]).toEqual([0, 0]);
  });
});

describe("a partition's leader", () => {
  function merging(keys = 'abc') {
    const { space, apply, ...rest } = threePartitions();
    const [source, target] = [space.partitions[1], space.partitions[2]];
    space.options.partitionBytes = 1600;
    for (const key of keys) source.run(put(key, 'old'));
    apply(merge(1, 2));
    const keeper = new RangeKeeper(space, { isLeader: true, description: { group: 1 } }, source.machine);
    const work = (ms = 1000) => {
      keeper.wake();
      space.node.advance(ms);
    };
    return { space, source, target, work, ...rest };
  }

  test.each(['status 2', 'close 1', 'adopt 2', 'release 1'])(
    'completes a merge if the reply to %s is lost, or it comes again',
    (message) => {
      const { space, target, work, starts, directory } = merging();
      let again;
      space.on(message, (deliver) => (again = deliver)() && unknown());
      work();
      target.run(put('c', 'new'));
      again();
      expect([starts(), space.get('a', 'b', 'c'), space.counters.merges]).toEqual([{ 2: '', 3: 't' }, ['old', 'old', 'new'], 1]);
      expect(target.machine.state.records.valuesArray().map(({ version }) => version)).toEqual([1, 2, 4]);
      expect(directory.groups.has(1)).toBe(true);
      work(3000);
      expect(directory.groups.has(1)).toBe(false);
    },
  );

  test('passes on the versions and the generation of a partition without records', () => {
    const { source, target, work } = merging('a');
    source.run(put('a', ''));
    source.machine.state.generation = 7;
    work();
    expect(target.machine.state).toMatchObject({ start: '', lastVersion: 2, lastDeletion: 2, generation: 7 });
  });

  test('stays in its space until it has forgotten its last commit', () => {
    const { source, target, work, starts } = merging();
    source.prepare(idOf(1), put('a', 'new'));
    work();
    source.apply({ do: 'commit', id: idOf(1) });
    work(10_000);
    expect([target.get('a'), starts()]).toEqual(['new', { 1: '', 2: 'm', 3: 't' }]);
    source.apply({ do: 'nothing' }, [idOf(1)]);
    work();
    expect(starts()).toEqual({ 2: '', 3: 't' });
  });

  test('closes nothing while the next partition lacks its version', () => {
    const { source, work } = merging();
    source.machine.versionActivated(2);
    work();
    expect(source.machine.state).toMatchObject({ end: 'm', closing: undefined });
  });
});

test('a transaction that finds its partition dropped goes on at the new owner', () => {
  const { space, apply } = threePartitions();
  space.on('prepare 2', () => {
    for (const command of [merge(2, 3), { do: 'endMerge', space: 1, group: 2 }, { do: 'drop', group: 2 }]) apply(command);
    space.partitions[3].apply({
      do: 'adopt',
      start: 'm',
      end: 't',
      entries: [],
      lastVersion: 0,
      lastDeletion: 0,
      kindVersion: 1,
    });
    return { is: 'shut' };
  });
  space.transact([put('a', 'new'), put('n', 'new')]);
  expect([space.get('a', 'n'), space.partitions[3].machine.state.end]).toEqual([['new', 'new'], endOfKeys]);
});
