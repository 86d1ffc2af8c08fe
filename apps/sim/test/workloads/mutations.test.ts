import { referencePlan } from '@quorate/simulator/internal';
import type { Plan } from '@quorate/simulator';
import { expect, test } from 'vitest';
import { baselinePlan } from '../../src/injected-bugs/baseline-plan.ts';
import { protocolNamed } from '../../src/protocols.ts';
import { shapedPlan } from '../../src/shrink/plan-shape.ts';
import { serviceSubject } from '../../src/subject.ts';
import { bankPlan, rollingRestart } from '../../src/workloads/mutations/bank-plan.ts';

const raft = protocolNamed('raft') ?? expect.unreachable();
const calm = baselinePlan(referencePlan(3, 4500), { workload: { clients: 2, operationsPerSecond: 40, keys: 1 } });
const releases = [
  { fromMs: 0, version: 1, hasCommands: true },
  { fromMs: 1000, version: 1, hasCommands: false },
  { fromMs: 2500, version: 2, hasCommands: false },
];
const plan: Plan = {
  ...calm,
  program: { releases, hasLeaderTask: true, memoryLimitBytes: 8192 },
  actions: [1000, 2500].flatMap((fromMs) => rollingRestart(calm, fromMs, 1200)),
};

test('one run moves from commands and upgrades, beside a leader task, watchers and a full state', () => {
  // The first trial meets the full state, so the run must last until the next one.
  const { violations, marks, ending } = serviceSubject(raft, 'mutations').run({ ...plan, chaosMs: 10_000 });
  expect({ violations, ending }).toEqual({ violations: [], ending: 'live' });
  expect(marks['state upgraded']).toBe(1);
  expect(marks['patch after a command']).toBe(marks['command after a patch'] + 1);
  for (const mark of [
    'leader task paid',
    'watcher woken',
    'payment refused for memory',
    'full state freed',
    'upgrade refused for memory',
    'used id rejected',
  ] as const)
    expect(marks[mark], mark).toBeGreaterThan(0);
});

test('one run has founders that differ, rolls an edit back, and deploys an initial of the next version', () => {
  const common = { version: 1, hasCommands: false };
  const edited = [
    { ...common, fromMs: 0, edits: [0, 1, 1] },
    { ...common, fromMs: 1000 },
    { ...common, fromMs: 2500, version: 2, edits: [2], initialVersion: 2 },
  ];
  const program = { releases: edited, hasLeaderTask: false, memoryLimitBytes: 0 };
  const { violations, marks, ending } = serviceSubject(raft, 'mutations').run({ ...plan, program });
  expect({ violations, ending }).toEqual({ violations: [], ending: 'live' });
  for (const mark of [
    'founders with different initials',
    'initial edited at a restart',
    'initial newer than the active version',
    'new field seen by older code',
    'value kept against another default',
    'deleted field stayed deleted',
  ] as const)
    expect(marks[mark], mark).toBeGreaterThan(0);
});

test('an upgrade that never becomes active is reported', () => {
  const subject = serviceSubject(raft, 'mutations', () => ({ machine: (machine) => ({ ...machine, version: 1 }) }));
  // The recovery keeps all members in only some seeds.
  const isReported = (seed: number): boolean =>
    subject.run({ ...plan, seed }).violations.some(({ text }) => text.includes('but it is not active'));
  expect([1, 2, 3, 4, 5, 6].some(isReported)).toBe(true);
});

test('each deploy of a drawn plan restarts every machine before the next deploy', () => {
  for (let seed = 1; seed <= 20; seed++) {
    const { program, actions, chaosMs } = bankPlan({ ...calm, seed, learners: 1, spares: 1 });
    const starts = (program ?? expect.unreachable()).releases.map(({ fromMs }) => fromMs);
    const restarted = starts.map((fromMs, i) =>
      actions.filter(({ atMs }) => atMs >= fromMs && atMs < (starts[i + 1] ?? chaosMs)).map(({ member }) => member),
    );
    expect(restarted).toEqual(starts.map((_, i) => (i === 0 ? [] : [1, 2, 3, 4, 5])));
  }
});

test('a saved plan keeps its program, which is checked', () => {
  expect(shapedPlan(plan)).toEqual({ plan, unknown: [] });
  expect(shapedPlan({ ...plan, program: null })).toEqual({ problem: 'plan.program must be an object' });
  expect(shapedPlan({ ...plan, program: { ...plan.program, releases: [1] } })).toEqual({
    problem: 'plan.program.releases[0] must be an object',
  });
});

test('a program that is written by hand gets defaults, and its mistakes are named', () => {
  const shaped = (program: object) => shapedPlan({ seed: 1, chaosMs: 1000, program });
  expect(shaped({ limit: 1, releases: [{ version: 2, atMs: 5 }] })).toMatchObject({
    plan: { program: { hasLeaderTask: false, memoryLimitBytes: 0, releases: [{ fromMs: 0, version: 2, hasCommands: false }] } },
    unknown: ['plan.program.limit', 'plan.program.releases[0].atMs'],
  });
  expect(shaped({ releases: [{ version: -2 }] })).toEqual({
    problem: 'plan.program.releases[0].version is -2, but must be 1 or 2',
  });
  expect(shaped({ releases: 2 })).toEqual({ problem: 'plan.program.releases must be an array' });
});
