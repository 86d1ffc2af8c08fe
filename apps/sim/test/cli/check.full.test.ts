import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { perform } from '../../src/campaign/perform.ts';
import type { Answer, Task } from '../../src/campaign/task.ts';
import type { CheckReport } from '../../src/check/check-report.ts';
import type { CheckAnswer, Step } from '../../src/check/check-task.ts';
import { chosenPlan } from '../../src/cli/chosen-plan.ts';
import { simProgram } from '../../src/cli/sim-program.ts';
import { runPlan } from '../../src/subject.ts';
import { runPrinted, writeParts } from '../fixtures/checked-parts.ts';
import { FakeIo } from '../fixtures/fake-io.ts';
import { inlineExecutor } from '../fixtures/inline-executor.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-sim-test-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** Runs `check` in this thread. Only the steps of the kinds in `performed` run, and the others end with `otherwise`. */
async function check(
  words: readonly string[],
  performed: readonly Step['kind'][] = [],
  otherwise: Partial<CheckAnswer> = {},
): Promise<{ readonly code: number; readonly out: string; readonly err: string }> {
  const io = new FakeIo();
  const answer = (task: Task): Answer | Promise<Answer> =>
    task.kind === 'check' && !['survey', ...performed].includes(task.step.kind) ? { kind: 'check', ...otherwise } : perform(task);
  const code = await simProgram(['check', ...words], () => inlineExecutor(1, answer), io);
  return { code, out: io.out, err: io.err };
}

/** Returns the failure of a module, after trying the command that repeats it. */
async function failureOf(
  path: string,
  performed: readonly Step['kind'][],
): Promise<Required<CheckReport>['failure'] & { lines: string }> {
  const { code, out } = await check(['--parts', path, '--trace-dir', folder, '--json'], performed);
  const { failure } = JSON.parse(out) as Required<CheckReport>;
  expect(code).toBe(1);
  const lines = readFileSync(failure.trace ?? '', 'utf8');
  const again = runPrinted(failure.reproduce ?? '', folder);
  expect(again).toEqual({ code: 1, out: lines, err: expect.stringContaining(failure.property) });
  return { ...failure, lines };
}

const staleReads = `{ core: raftWith((core) => {
  const answers = [];
  return {
    step(input, now) {
      if (input.type !== 'read') return core.step(input, now);
      answers.push({ context: input.context, index: core.status().commit, method: 'read-index', validUntil: Infinity });
    },
    drain: (now) => ({ ...core.drain(now), reads: answers.splice(0) }),
  };
}) }`;

describe('a failure of check', { timeout: 120_000 }, () => {
  test('in the suite has a trace of the messages, and names the call of a core that throws', async () => {
    const step = `step(input, now) { if (input.type === 'message') throw new Error('no room'); core.step(input, now); }`;
    const { property, text, lines } = await failureOf(writeParts(folder, `{ core: raftWith((core) => ({ ${step} })) }`), [
      'case',
    ]);
    expect(property).toBe('A core never throws.');
    expect(text).toMatch(/^step\(\) of member \d, after the input "from n\d: .*", threw Error: no room\n +at .*parts/u);
    expect(lines).toMatch(/send +to n\d.*vote[^]*receive +from n\d/iu);
  });

  test('is the first refusal of a correct message, and not the stall that follows', async () => {
    const refusing = `{ core: raftWith((core) => ({
      step: (input, now) => core.step(input.entries?.length > 0 ? { ...input, message: {} } : input, now),
    })) }`;
    const { property, text, lines } = await failureOf(writeParts(folder, refusing), ['case']);
    expect(property).toMatch(/^No member refuses a message/u);
    expect(text).toMatch(/^Member \d refused a message, and closed the link: \w/u);
    expect(lines.trimEnd().split('\n').at(-1)).toMatch(/receive +from n\d/u);
  });

  test('separates the expectation from what was seen', async () => {
    const { out } = await check(['--parts', writeParts(folder, staleReads), '--trace-dir', folder], ['search', 'faults']);
    expect(out).toMatch(/^expected: a read index covers [^(\n]*\nseen: +This failed with three members, after ".*": .*\d/mu);
    expect(out).toMatch(/\[\d+ of epoch \d+: /u);
  });

  test('in the codec comes from messages that the core has sent', async () => {
    const codec = `{ protocol: 'raft', version: 1, encode: () => new Uint8Array(1), decode: () => undefined }`;
    const { stage, property, text } = await failureOf(writeParts(folder, `{ core: 'raft', codec: ${codec} }`), ['codec']);
    expect([stage, property, text]).toEqual([
      'codec suite',
      'decode accepts the output of encode',
      expect.stringContaining('term'),
    ]);
  });

  test('in the exploration has its faults and messages', async () => {
    const { run, lines } = await failureOf(writeParts(folder, staleReads), ['search', 'faults']);
    expect(run).toMatch(/^three members, \+\d+ read \d from leader/u);
    expect(lines).toMatch(/member \d: from \d/u);
  });

  test('in the simulator is shrunk, and the playground gets the same run', async () => {
    const parts = writeParts(folder, staleReads);
    const { run, lines, view, text } = await failureOf(parts, ['seed', 'plan']);
    expect(run).toMatch(/[23] voters, \d+ ms, [0-2] faults/u);
    expect(lines).toMatch(/receive +from n\d/u);
    const plan = /--plan (\S+)$/u.exec(view ?? '')?.[1] ?? '';
    const chosen = await chosenPlan(new Map(Object.entries({ parts, plan })), undefined);
    if ('problem' in chosen) throw new Error(chosen.problem);
    expect((await runPlan(chosen.subject, chosen.plan)).violations[0]?.text).toBe(text);
  });

  test('blames a core that throws in the simulator, and not the replica', async () => {
    const parts = writeParts(folder, `{ core: raftWith(() => ({ drain() { throw new Error('no effects'); } })) }`);
    const { property, text } = await failureOf(parts, ['seed', 'plan']);
    expect(property).toBe('A core never throws.');
    expect(text).not.toMatch(/E_INTERNAL|as a bug/u);
  });
});

describe('the verdict of check', () => {
  test('says what was not checked', async () => {
    const parts = writeParts(folder, `{ core: raft(), storage: 'memory' }`);
    const { code, out } = await check(['--parts', parts], [], { counts: { operations: 1 } });
    expect(out).toMatch(/not checked:\n[^]*raft reads through its leader[^]*the module's storage[^]*\nclean: raft passed.*\n$/u);
    expect(code).toBe(0);
  });

  test.each([
    ['VOID', {}],
    ['UNKNOWN', { operations: 1, histories: 1, 'inconclusive histories': 1 }],
  ])('is %s if the histories say nothing', async (verdict, counts) => {
    expect(await check(['--protocol', 'zab'], [], { counts })).toMatchObject({
      code: 1,
      out: expect.stringContaining(`\n${verdict}: `),
    });
  });

  test.each([
    [[], 64, /E_FLAG_MISSING/u],
    [['--protocol', 'raft', '--parts', 'a.mjs'], 64, /E_FLAG_CONFLICT/u],
    [['--protocol', 'raft', '--repeat', 'all'], 64, /--repeat must be/u],
    [['--protocol', 'raft', '--repeat', 'case:none'], 64, /no case "none"/u],
    [['--parts', join(folder, 'absent.mjs')], 74, /there is no file/u],
    [['--parts', writeParts(folder, '{ core: ')], 65, /cannot be imported/u],
    [['--parts', writeParts(folder, '{}')], 65, /nothing to check/u],
    [
      ['--parts', writeParts(folder, `{ core: async () => { throw new Error('offline'); } }`)],
      65,
      /creating the core failed.*offline/u,
    ],
    [['--parts', writeParts(folder, `{ core: { ...raft(), protocol: 'mine' } }`)], 65, /Add the field codec/u],
  ])('is a refusal for bad input (%#)', async (words, code, problem) => {
    expect(await check(words, ['case'])).toEqual({ code, out: '', err: expect.stringMatching(problem) });
  });
});
