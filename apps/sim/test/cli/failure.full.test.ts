import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { referencePlan } from '@quorate/simulator/internal';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { performSeed } from '../../src/campaign/perform.ts';
import { serviceSubject } from '../../src/subject.ts';
import type { Answer, Task } from '../../src/campaign/task.ts';
import { simProgram } from '../../src/cli/sim-program.ts';
import { forgottenCommand } from '../../src/injected-bugs/kv-bugs.ts';
import { protocolNamed } from '../../src/protocols.ts';
import { planOf, runSeed } from '../../src/run-seed.ts';
import { readPlanFile, writePlanFile } from '../../src/shrink/plan-file.ts';
import { FakeIo } from '../fixtures/fake-io.ts';
import { inlineExecutor } from '../fixtures/inline-executor.ts';

const found = protocolNamed('raft');
if (found === undefined) throw new Error('raft must be a known protocol');
const raft = found;
let folder = '';
beforeEach(() => (folder = mkdtempSync(join(tmpdir(), 'quorate-sim-test-'))));
afterEach(() => rmSync(folder, { recursive: true }));

/** Performs a task with a bug injected into every cluster. */
function buggy(task: Task): Answer | Promise<Answer> {
  switch (task.kind) {
    case 'seed':
      return performSeed(serviceSubject(raft, task.workload, forgottenCommand.plants), task);
    case 'plan':
      return {
        kind: 'plan',
        violations: runSeed({ protocol: raft, plan: task.plan, plants: forgottenCommand.plants() }).violations,
      };
    case 'scenario':
    case 'check':
      return expect.unreachable();
    default:
      return {
        kind: 'injected-bug',
        report: {
          plant: task.plant,
          text: 'a bug',
          found: { invariant: 'same-commands', text: 'seen', atMs: 1 },
          seed: 1,
          runs: 1,
        },
      };
  }
}

describe('a real failure', () => {
  test('is exported as a trace that ends with the violation', async () => {
    const task = {
      kind: 'seed',
      protocol: 'raft',
      workload: 'kv',
      seed: 11,
      seconds: 20,
      twice: false,
      traceDirectory: folder,
    } as const;
    const [failure] = (await performSeed(serviceSubject(raft, task.workload, forgottenCommand.plants), task)).failures;
    expect(failure).toMatchObject({ seed: 11, invariant: 'equal-states', trace: join(folder, 'raft-seed-11.trace') });
    const lines = readFileSync(failure?.trace ?? '', 'utf8')
      .trimEnd()
      .split('\n');
    expect(lines.at(-1)).toMatch(/^ *\d+\.\d{3} ms {2}world +VIOLATION +equal-states: /u);
    expect(lines[0]).toMatch(/ms {2}n\d\.1 +start +incarnation 1 recovered no entries, commit 0$/u);
    for (const what of [
      /role +leader in epoch/u,
      /append +write \d+: 1-1 of epoch 1 \(noop\)/u,
      /durable +up to write/u,
      /core +voted/u,
      /link +link \d+ to n\d is up/u,
      /fault +[a-z-]+ hits member/u,
    ]) {
      expect(lines.some((line) => what.test(line))).toBe(true);
    }
  });

  test('is shrunk by `run --shrink` to a plan that `replay --plan` takes, and that still fails', async () => {
    const io = new FakeIo();
    const words = [
      'run',
      '--seeds',
      '1',
      '--first-seed',
      '11',
      '--seconds',
      '20',
      '--shrink',
      '--shrink-runs',
      '60',
      '--trace-dir',
      folder,
    ];
    expect(await simProgram(words, (jobs) => inlineExecutor(jobs, buggy), io)).toBe(1);
    const path = join(folder, 'raft-seed-11.plan.json');
    expect(io.out).toContain(`smaller: npx quorate-sim replay --plan ${path}`);
    const file = readPlanFile(path);
    if ('problem' in file) throw new Error(file.problem);
    const original = planOf(raft, 11, 20);
    expect(file.plan.actions.length).toBeLessThan(original.actions.length);
    expect(file.plan.chaosMs).toBeLessThan(original.chaosMs);
    const again = runSeed({ protocol: raft, plan: file.plan, plants: forgottenCommand.plants() });
    expect(again.violations[0]?.invariant).toBe(file.invariant);
  });

  test('is not shrunk if the seed does not fail', async () => {
    const io = new FakeIo();
    expect(await simProgram(['shrink', '--seed', '5', '--seconds', '2'], inlineExecutor, io)).toBe(0);
    expect(io.err).toContain('there is nothing to shrink');
  });
});

describe('a plan file', () => {
  const path = (): string => join(folder, 'plan.json');
  const plan = planOf(raft, 2, 5);
  const good = { protocol: 'raft', workload: 'kv', commit: 'c', invariant: 'same-commands', text: 't', plan };

  test('is read as it was written', () => {
    writePlanFile(path(), good);
    expect(readPlanFile(path())).toEqual({ ...good, unknown: [] });
    writeFileSync(path(), `\uFEFF${JSON.stringify(good)}`);
    expect(readPlanFile(path())).toEqual({ ...good, unknown: [] });
  });

  test('of another version runs: missing fields get defaults, and unknown ones are listed', async () => {
    const { queueBytes: _, network, ...older } = plan;
    const { replay: _replay, ...olderNetwork } = network;
    const newer = { ...older, network: olderNetwork, disk: { ...plan.disk, spindles: 2 }, moonPhase: 'full' };
    writeFileSync(path(), JSON.stringify({ protocol: 'raft', workload: 'kv', invariant: 'a name of that version', plan: newer }));
    const read = readPlanFile(path());
    expect(read).toMatchObject({ plan: { ...plan, network, queueBytes: referencePlan(2, 5000).queueBytes } });
    const io = new FakeIo();
    expect(await simProgram(['replay', '--plan', path()], inlineExecutor, io)).toBe(0);
    expect(io.err).toContain('ignoring fields that this version does not know: plan.disk.spindles, plan.moonPhase\n');
    expect(io.err).toContain('no invariant was violated');
  });

  test.each([
    ['no JSON', '{', 65, /E_PLAN_FORMAT/u],
    ['another protocol', JSON.stringify({ ...good, protocol: 'paxos' }), 65, /protocol is "paxos", but must be one of raft/u],
    ['another service', JSON.stringify({ ...good, workload: 'queue' }), 65, /workload is "queue", but must be one of kv/u],
    ['no plan', JSON.stringify({ protocol: 'raft', workload: 'kv' }), 65, /plan must be an object/u],
    ['a plan without a seed', JSON.stringify({ ...good, plan: {} }), 65, /plan\.seed is undefined/u],
    [
      'a number that is a word',
      JSON.stringify({ ...good, plan: { ...plan, disk: { ...plan.disk, syncMs: 'slow' } } }),
      65,
      /plan\.disk\.syncMs is "slow", but must be a number/u,
    ],
    [
      'an unknown kind of fault',
      JSON.stringify({ ...good, plan: { ...plan, actions: [{ kind: 'flood' }] } }),
      65,
      /plan\.actions\[0\]\.kind is "flood"/u,
    ],
    [
      'half a fault',
      JSON.stringify({ ...good, plan: { ...plan, actions: [{ kind: 'kill', atMs: 1 }] } }),
      65,
      /plan\.actions\[0\]\.member is undefined/u,
    ],
  ])('with %s is refused', async (_name, text, exit, message) => {
    writeFileSync(path(), text);
    const io = new FakeIo();
    expect(await simProgram(['replay', '--plan', path()], inlineExecutor, io)).toBe(exit);
    expect(io.err).toMatch(message);
    writePlanFile(path(), good);
    expect(readPlanFile(path())).toMatchObject(good);
  });

  test('is refused together with another --workload', async () => {
    writePlanFile(path(), good);
    const io = new FakeIo();
    expect(await simProgram(['replay', '--plan', path(), '--workload', 'lock'], inlineExecutor, io)).toBe(64);
    expect(io.err).toMatch(/^E_FLAG_CONFLICT: .* is a plan for the workload kv/u);
  });

  test('that is not there is refused', async () => {
    const io = new FakeIo();
    expect(await simProgram(['replay', '--plan', path()], inlineExecutor, io)).toBe(74);
    expect(io.err).toMatch(/^E_PLAN_READ: .*ENOENT/u);
    const corrected = join(folder, 'corrected.json');
    writePlanFile(corrected, { ...good, plan: planOf(raft, 2, 1) });
    expect(await simProgram(['replay', '--plan', corrected], inlineExecutor, io)).toBe(0);
  });
});
