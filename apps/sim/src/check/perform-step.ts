import { exploreCore, replayFaults } from '@quorate/conformance/core';
import type { CoreKind } from '@quorate/interface';
import { leftOutOf } from '@quorate/testing/internal';
import { traceText } from '../trace/trace-format.ts';
import type { TraceLine } from '../trace/trace-format.ts';
import type { CheckAnswer, CheckTask } from './check-task.ts';
import { CoreGuard, withCreate } from './core-guard.ts';
import { tracedCore } from './core-trace.ts';
import { loadCore } from './core-under-test.ts';
import type { CoreUnderTest } from './core-under-test.ts';
import { runOfSeed, runSimulated } from './seed-steps.ts';
import { brokenRule, casesOf, runCase, runCodec } from './suite-steps.ts';
import type { Wrap } from './suite-steps.ts';

/** A trace keeps at least this many of its last lines. */
const keptLines = 50_000;

/** The cores that this thread has loaded, by their source. */
const cores = new Map<string, Awaited<ReturnType<typeof loadCore>>>();

/** Performs one step of `check` in a worker thread. */
export async function performStep(task: CheckTask): Promise<CheckAnswer> {
  const key = JSON.stringify(task.source);
  const core = cores.get(key) ?? (await loadCore(task.source));
  cores.set(key, core);
  if ('problem' in core) return { kind: 'check', ...core };
  const guard = new CoreGuard(task);
  const lines: string[] = [];
  const log = (line: string): void => {
    if (lines.push(line) > 2 * keptLines) lines.splice(0, keptLines, '(earlier lines are left out)');
  };
  const answer = await answerTo(
    task,
    withCodec(core, guard.wrapCodec(core.codec)),
    (kind) => guard.wrap(kind),
    task.traces === true ? log : undefined,
  );
  // An exception of the core is the cause of whatever was noticed afterwards.
  const finding = answer.finding && { ...answer.finding, ...guard.finding };
  return {
    kind: 'check',
    ...answer,
    ...(finding && { finding }),
    ...(task.traces === true && { trace: `${lines.join('\n')}\n` }),
  };
}

function withCodec(core: CoreUnderTest, codec: CoreUnderTest['codec']): CoreUnderTest {
  return { ...core, codec, protocolFor: async (plan) => ({ ...(await core.protocolFor(plan)), codec }) };
}

async function answerTo(
  { step }: CheckTask,
  core: CoreUnderTest,
  guarded: Wrap,
  log: ((line: string) => void) | undefined,
): Promise<Partial<CheckAnswer>> {
  const write = log && ((line: TraceLine): void => log(traceText([line]).trimEnd()));
  const traced: Wrap = (kind) => (write ? withCreate(kind, (setup) => tracedCore(guarded(kind), setup, write)) : guarded(kind));
  switch (step.kind) {
    case 'survey':
      return survey(core, guarded);
    case 'case':
      return runCase(core, traced, step.name);
    case 'codec':
      return runCodec(core, guarded, log);
    case 'search':
      return explored(guarded(core.kindFor(3)), (kind) => ({ placements: exploreCore(kind, step.options).placements }));
    case 'faults':
      return explored(guarded(core.kindFor(3)), (kind) => (replayFaults(kind, step.faults, log), {}));
    case 'seed':
      return runSimulated(core, guarded, runOfSeed(core, step.stage, step.seed));
    default:
      return runSimulated(core, guarded, step, write);
  }
}

function survey(core: CoreUnderTest, guarded: Wrap): Partial<CheckAnswer> {
  const cases = casesOf(core, guarded);
  const reasons = cases
    .filter(({ skipped }) => skipped)
    .flatMap(({ title }) => /\(without \w+: ([^;)]+)/u.exec(title)?.[1] ?? []);
  const otherParts = (['transport', 'storage', 'protocols'] as const).filter((field) => core.parts[field] !== undefined);
  return {
    survey: { protocol: core.protocol.name, cases: cases.filter(({ skipped }) => !skipped).map(({ title }) => title) },
    notChecked: [
      ...(reasons.length === 0
        ? []
        : [
            `${reasons.length} of the suite's cases, which do not apply to what the core declares:${[...new Set(reasons)].map((why) => `\n    ${why}`).join('')}`,
          ]),
      ...leftOutOf(core.protocol),
      ...otherParts.map((field) => `the module's ${field}: only its core and codec are used`),
    ],
  };
}

function explored(kind: CoreKind<unknown>, explore: (kind: CoreKind<unknown>) => Record<string, number>): Partial<CheckAnswer> {
  const problem = kind.votersProblem?.(3);
  if (problem !== undefined) return { notChecked: [`the exploration, which needs three voters: ${problem}`] };
  try {
    return { counts: explore(kind) };
  } catch (error) {
    const { message, cause } = error as Error;
    const faults = /^after "([^"]*)": /u.exec(message)?.[1];
    if (faults === undefined) return { problem: `E_FLAG_VALUE: ${message}. Correct --repeat.` };
    return { finding: { ...brokenRule(cause, `with three members, after "${faults}"`), run: { kind: 'faults', faults } } };
  }
}
