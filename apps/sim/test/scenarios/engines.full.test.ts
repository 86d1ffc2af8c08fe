import { expect, test } from 'vitest';
import { slowTransferPlan } from '../../src/engines/with-engines.ts';
import { crashingEngines } from '../../src/injected-bugs/engine-bugs.ts';
import { subjectOf } from '../../src/subject.ts';
import { runEngineSeeds } from '../fixtures/engine-seeds.ts';

const store = (protocol: string) => subjectOf({ protocol, workload: 'kv' }, undefined);

test('members that crash continue from their engines, and refuse those that are behind, foreign or unknown', () => {
  const subject = store('raft');
  const { violations, marks } = subject.run(
    crashingEngines(subject.planOf(1, 4), { delayMs: 2, failureRate: 0.04, wrongDataRate: 0.5 }),
  );
  expect(violations).toEqual([]);
  expect(marks['engine ahead of the stored commit index']).toBeGreaterThan(0);
  expect(marks['engine behind the mark refused']).toBeGreaterThan(0);
  expect(marks['foreign engine refused']).toBeGreaterThan(0);
  expect(marks['unknown engine refused']).toBeGreaterThan(0);
});

test('a member catches up under writes, by a slow download that a crash interrupts', () => {
  const subject = store('zab');
  const { violations, marks } = subject.run(slowTransferPlan(subject.planOf(1, 6), { member: 3, afterMs: 400 }));
  expect(violations).toEqual([]);
  expect(marks['download of a checkpoint resumed']).toBeGreaterThan(0);
  expect(marks['caught up by a slow transfer under writes']).toBe(2);
});

test.each([
  ['multi-paxos', 'kv', 'apply held for an engine'],
  ['raft', 'groups', 'engine cleared'],
] as const)('states on disk survive the faults of seeds, with %s and the workload %s', (protocol, workload, mark) => {
  expect(runEngineSeeds(protocol, workload, 20, mark)).toContain(mark);
});
