import { faultKinds } from '@quorate/simulator';
import { referencePlan } from '@quorate/simulator/internal';
import { describe, expect, test } from 'vitest';
import { drawnFaults, faultSettings } from '../src/campaign/drawn-faults.ts';
import type { Executor } from '../src/campaign/task.ts';
import { simProgram } from '../src/cli/sim-program.ts';
import { protocolNames } from '../src/protocols.ts';
import { subjectOf } from '../src/subject.ts';
import { FakeIo } from './fixtures/fake-io.ts';
import { seedAnswer } from './fixtures/seed-answer.ts';

/** Draws the plan of each seed that the command asks for, without running it. */
const drawing: Executor = {
  jobs: 1,
  close: async () => undefined,
  async run(task) {
    if (task.kind === 'seed')
      return seedAnswer(task.seed, { drawn: drawnFaults(subjectOf(task, undefined).planOf(task.seed, task.seconds)) });
    const found = { invariant: 'progress', text: '', atMs: 0 } as const;
    return { kind: 'injected-bug', report: { plant: '', text: '', found, seed: 1, runs: 1 } };
  },
};

async function report(...flags: string[]): Promise<string> {
  const io = new FakeIo();
  expect(await simProgram(['run', '--trace-dir', '.', ...flags], () => drawing, io)).toBe(0);
  return io.out;
}

const ofMutations = ['new-version', 'move-from-commands', 'edited-initial', 'leader-task', 'memory-limit', 'slow-calls'];

describe.each(protocolNames)('the default run of %s', (protocol) => {
  test.each([
    ['kv', ofMutations],
    ['lock', ofMutations],
    ['health', ofMutations],
    ['mutations', ['state-on-disk']],
  ])('draws every kind of fault for %s', async (workload, impossible) => {
    const { drawn } = JSON.parse(await report('--protocol', protocol, '--workload', workload, '--json'));
    expect([...faultKinds, ...Object.keys(faultSettings)].filter((kind) => !(drawn[kind] > 0))).toEqual(impossible);
  });
});

test('the report adds up the plans, and shows what took effect beside what was drawn', async () => {
  const subject = subjectOf({ protocol: 'raft', workload: 'kv' }, undefined);
  const plans = Array.from({ length: 100 }, (_, i) => subject.planOf(i + 1, 60));
  const kills = plans.flatMap(({ actions }) => actions).filter(({ kind }) => kind === 'kill');
  const text = await report();
  expect(text).toMatch(new RegExp(`^  kill +200 of ${kills.length}$`, 'mu'));
  expect(text).toMatch(
    new RegExp(`^also drawn:\n  held-files +\\d+\n  scrub +${plans.filter((plan) => 'scrubIntervalMs' in plan).length}$`, 'mu'),
  );
});

test('a plan counts only the faults that it has', () => {
  const program = { releases: [{ fromMs: 0, version: 1, hasCommands: false }], hasLeaderTask: false, memoryLimitBytes: 0 };
  const nodeActions = [1, 2].map((id) => ({ id, atMs: 0, kind: 'add-node', forMs: 0 }));
  expect(drawnFaults({ ...referencePlan(1, 1000), program, nodeActions })).toEqual({ 'add-node': 2 });
});

test.each([
  ['kv', true],
  ['groups', false],
])('the default seeds of %s draw the slow transfer of a checkpoint: %s', (workload, isDrawn) => {
  const subject = subjectOf({ protocol: 'raft', workload }, undefined);
  const plans = Array.from({ length: 100 }, (_, i) => subject.planOf(i + 1, 8));
  expect(plans.some(({ engines }) => engines?.catchUpMs !== undefined)).toBe(isDrawn);
});
