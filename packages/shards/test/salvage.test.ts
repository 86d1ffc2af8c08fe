import { expect, test } from 'vitest';
import { TransactionEvidence } from '../src/salvage/transaction-evidence.ts';
import { idOf, put, TestPartition } from './support/machine.ts';

const id = idOf(5);
const steps = {
  prepare: (partition: TestPartition) => partition.prepare(id, put('key', 'new')),
  commit: (partition: TestPartition) => partition.apply({ do: 'commit', id }),
  abort: (partition: TestPartition) => partition.apply({ do: 'abort', id }),
  forget: (partition: TestPartition) => partition.apply({ do: 'nothing' }, [id]),
  earlier: (partition: TestPartition) =>
    partition.apply({ do: 'prepare', id: idOf(4), participants: [2], steps: [], mayGrow: true }),
  later: (partition: TestPartition) =>
    partition.apply({ do: 'prepare', id: idOf(6), participants: [2], steps: [], mayGrow: true }),
};

// The two participants start from snapshots, and replay these logs.
test.each([
  ['prepare', 'prepare', ['new', 'new'], []],
  ['prepare commit forget', 'prepare', ['new', 'new'], []],
  ['prepare abort', 'prepare', [undefined, undefined], []],
  ['prepare', '', [undefined, undefined], ['in-doubt']],
  ['prepare commit', '', ['new', undefined], ['possibly-torn']],
  ['prepare commit', 'earlier later', ['new', undefined], ['possibly-torn']],
  ['prepare commit', 'later', ['new', undefined], []],
])('the logs "%s" and "%s" leave %j, and report %j', (first, second, values, findings) => {
  const evidence = new TransactionEvidence((bytes) => () => bytes);
  const partitions = [first, second].map((log, i) => {
    const partition = new TestPartition();
    evidence.watch(i + 1, partition.machine, []);
    for (const step of log.split(' ').filter(Boolean)) steps[step](partition);
    return partition;
  });
  expect(evidence.settle().map(({ is }) => is)).toEqual(findings);
  expect(partitions.map((partition) => partition.get('key', true))).toEqual(values);
});
