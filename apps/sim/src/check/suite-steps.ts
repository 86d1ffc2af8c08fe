import { inspect } from 'node:util';
import { ConformanceFailure, plan } from '@quorate/conformance';
import type { PlannedCase } from '@quorate/conformance';
import { codecSuite } from '@quorate/conformance/codec';
import { coreManifest, coreSuite } from '@quorate/conformance/core';
import type { CoreSubject } from '@quorate/conformance/core';
import { runAimedFaults } from '@quorate/conformance/internal';
import type { CoreKind } from '@quorate/interface';
import type { CheckAnswer, Finding } from './check-task.ts';
import { forgesMessages, withCreate } from './core-guard.ts';
import type { CoreUnderTest } from './core-under-test.ts';

/** Changes a core, for example to watch it. */
export type Wrap = (kind: CoreKind<unknown>) => CoreKind<unknown>;

/** Ends a case that cannot be applied to this core. */
class NotApplicable extends Error {}

/** The codec suite tries every byte of every sample, so their number decides its cost. */
const maxSamples = 60;
/** These cases need samples that only the author of a codec can write. */
const needsOwnSamples = /^(?:has a sample|returns numbers up to|refuses what it was told)/u;

/** Returns the cases of the core suite. Its subject and manifest follow from what the core declares. */
export function casesOf(core: CoreUnderTest, wrap: Wrap): readonly PlannedCase[] {
  return plan(coreSuite(subjectOf(core, wrap)), coreManifest(core.kindFor(3)));
}

/** Returns one case of the core suite, or one run with aimed faults. */
function caseNamed(core: CoreUnderTest, wrap: Wrap, name: string): Pick<PlannedCase, 'run'> | undefined {
  const subject = subjectOf(core, wrap);
  const seed = /^aimed faults \(seed (\d+)\)$/u.exec(name)?.[1];
  if (seed !== undefined) return { run: async () => runAimedFaults(subject, Number(seed)) };
  // Planning a case may run the core, so the other cases are left out first.
  const named = coreSuite(subject).filter((one) => one.name === name);
  return plan(named, coreManifest(subject.kind)).find(({ skipped }) => !skipped);
}

function subjectOf(core: CoreUnderTest, wrap: Wrap): CoreSubject<unknown> {
  const usual = core.kindFor(3);
  const kind = withCreate(usual, (setup) => {
    const voters = setup.genesis.voters.length;
    const problem = core.kindFor(voters).votersProblem?.(voters);
    if (problem !== undefined) throw new NotApplicable(`the suite's cases with ${voters} voters: ${problem}`);
    return wrap(core.kindFor(voters)).create(setup);
  });
  const impossible = (): never => {
    throw new NotApplicable(
      'that the core refuses invalid messages: list some as "impossible" in a test with coreSuite of @quorate/conformance',
    );
  };
  // Five election timeouts leave room for a split vote. The replica assumes the same default.
  const settleMs = 5 * (usual.electionTimeoutMs ?? 1000);
  const votersNeeded = (voters: number): number => core.kindFor(voters).votersNeeded?.(voters) ?? Math.floor(voters / 2) + 1;
  return { kind: { ...kind, votersNeeded }, settleMs, impossible };
}

/** Runs one case of the core suite. */
export async function runCase(core: CoreUnderTest, wrap: Wrap, name: string): Promise<Partial<CheckAnswer>> {
  const found = caseNamed(core, wrap, name);
  if (found === undefined) return { problem: `E_FLAG_VALUE: the suite has no case "${name}" for this core. Correct --repeat.` };
  try {
    await found.run();
    return { counts: { cases: 1 } };
  } catch (error) {
    if (error instanceof NotApplicable) return { notChecked: [error.message] };
    return { finding: { ...brokenRule(error, `in the case "${name}"`), run: { kind: 'case', name } } };
  }
}

/** Runs the codec suite with messages that the core has really sent. `log` gets each of them. */
export async function runCodec(core: CoreUnderTest, wrap: Wrap, log?: (line: string) => void): Promise<Partial<CheckAnswer>> {
  const samples = await sentMessages(core, wrap);
  for (const sample of samples) log?.(`sample: ${inspect(sample, { depth: 6, breakLength: Infinity, compact: true })}`);
  if (samples.length === 0) return { notChecked: ['the codec: the core sent no message in the suite'] };
  const subject = { codec: core.codec, samples, kinds: ['any'], kindOf: () => 'any', refused: [], understood: [] };
  const cases = plan(codecSuite(subject), { truncation: 'transports deliver whole frames' }).filter(
    ({ title, skipped }) => !skipped && !needsOwnSamples.test(title),
  );
  for (const { title, run } of cases) {
    try {
      await run();
    } catch (error) {
      return { finding: { ...brokenRule(error, `in the codec's case "${title}"`), run: { kind: 'codec' } } };
    }
  }
  return {
    counts: { cases: cases.length, 'sample messages': samples.length },
    notChecked: [
      'the codec with numbers up to 2^53 - 1, and with invalid or newer messages: unless the kit made it, test it with codecSuite of @quorate/conformance',
    ],
  };
}

/** Returns one message of each shape. Messages have the same shape if they differ only in their numbers, bytes and lengths. */
async function sentMessages(core: CoreUnderTest, wrap: Wrap): Promise<readonly unknown[]> {
  const byShape = new Map<string, unknown>();
  const listening: Wrap = (kind) =>
    withCreate(kind, (setup) => {
      const member = wrap(kind).create(setup);
      const drain: typeof member.drain = (now) => {
        const effects = member.drain(now);
        for (const { message } of effects.sends) byShape.set(shapeOf(message), message);
        return effects;
      };
      return { ...member, drain };
    });
  // The other cases take long, or provoke answers to malformed messages. A case that fails is reported by its own stage.
  for (const { title, skipped } of casesOf(core, wrap))
    if (!skipped && !forgesMessages(title) && !/\(seed \d+\)$/u.test(title)) await runCase(core, listening, title);
  const all = [...byShape.values()];
  return all.filter((_, i) => i % Math.ceil(all.length / maxSamples) === 0);
}

function shapeOf(value: unknown): string {
  if (typeof value === 'number' || typeof value === 'bigint') return 'number';
  if (typeof value !== 'object' || value === null) return String(value).replaceAll(/\d+/gu, '');
  if (ArrayBuffer.isView(value)) return 'bytes';
  if (Array.isArray(value)) return `[${shapeOf(value[0])}]`;
  return `{${Object.entries(value)
    .map(([key, part]) => `${key}:${shapeOf(part)}`)
    .join(',')}}`;
}

/** The message of a `ConformanceFailure` is the rule that should have held. Any other error comes from using a malformed result. */
export function brokenRule(error: unknown, where: string): Finding {
  if (error instanceof ConformanceFailure) {
    const rule = error.message.replace(/^expectation failed: /u, '');
    // A rule may end with what was observed: in parentheses, or as the difference between two values.
    const [, property = rule, seen] = /^(.+?) \((.+)\)$/su.exec(rule) ?? /^(.+?): (the value\b.+)$/su.exec(rule) ?? [];
    return { property, text: `This failed ${where}${seen === undefined ? '.' : `: ${seen}`}` };
  }
  const stack = String((error as Error | undefined)?.stack ?? error);
  return { property: 'A core and its codec return what their contracts describe.', text: `An exception ${where}: ${stack}` };
}
