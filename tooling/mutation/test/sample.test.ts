import { readFileSync } from 'node:fs';
import { runInNewContext } from 'node:vm';
import { parseSync } from 'oxc-parser';
import { describe, expect, test } from 'vitest';
import { parseOptions } from '../options.mjs';
import { coveringTests, likeliestTests } from '../sample/covering-tests.mjs';
import { judgeSample } from '../sample/judge-sample.mjs';
import { draw, mutantsOf, withMutant, withProbes } from '../sample/mutants.mjs';
import type { runPlan } from '../sample/run-plan.mjs';
import { describeResults } from '../sample/sample.mjs';

const file = 'packages/quorum/src/clamp.ts';
const text = `function clamp(n, notes) {
  invariant(n >= 0, 'größer');
  if (n > 9 && notes) {
    notes.push('large');
  }
  return n + 1;
}`;
const mutants = await mutantsOf(file, text);
const passed = (path: string, id: string, ...reached: string[]) => ({
  file: path,
  test: { id, ms: 1, hasPassed: true },
  reached,
});

describe('mutants', () => {
  test('change conditions and remove statements, but leave assertions and texts', () => {
    const changes = mutants.map(({ line, original, replacement }) => `${line}: ${original} → ${replacement}`);
    expect(changes).toEqual(expect.arrayContaining(['3: n > 9 → n >= 9', '3: n > 9 && notes → false', '6: n + 1 → n - 1']));
    expect(changes.filter((change) => /^[24]:/u.test(change))).toEqual(["4: notes.push('large') → undefined"]);
  });

  test('and their probes are valid code, with distinct ids', async () => {
    const real = readFileSync(new URL('../sample/covering-tests.mjs', import.meta.url), 'utf8');
    const code = `${real}class A extends B { constructor() { super(); for (;;) switch (a) { case 1: a++; a++; default: a ??= b && c && d; } } }`;
    const all = await mutantsOf(file, code);
    const variants = [withProbes(code, all), ...all.map((mutant) => withMutant(code, mutant))];
    expect(variants.filter((variant) => variant === code || parseSync(file, variant).errors.length > 0)).toEqual([]);
    expect(new Set(all.map(({ id }) => id)).size).toBe(all.length);
    expect(all.map(({ original }) => original)).not.toContain('super()');
  });

  test("are left out after Stryker's comment", async () => {
    expect(await mutantsOf(file, '// Stryker disable next-line all\nexport const a = b < c;')).toEqual([]);
  });

  test('are reached exactly where the code runs', () => {
    const reachedMutants = new Set();
    expect(runInNewContext(`${withProbes(text, mutants)} clamp(1)`, { reachedMutants, invariant() {} })).toBe(2);
    expect(mutants.filter(({ id }) => !reachedMutants.has(id)).map(({ replacement }) => replacement)).toEqual([
      '{}',
      'undefined',
    ]);
  });

  test('are drawn by the seed, wherever their lines have moved', async () => {
    const ids = (from: typeof mutants, seed: number) => draw(from, { count: 4, seed }).map(({ id }) => id);
    expect(ids(mutants, 1)).toHaveLength(4);
    expect(ids(await mutantsOf(file, `// A comment.\n${text}`), 1)).toEqual(ids(mutants, 1));
    expect(ids(mutants, 2)).not.toEqual(ids(mutants, 1));
  });
});

describe('the tests of a mutant', () => {
  const log = [
    { file: 'a', reached: ['shared', 'static'] },
    passed('a', 'a1', 'own'),
    passed('a', 'a2'),
    passed('b', 'b1', 'shared'),
    passed('b', 'b2'),
    { file: 'b', test: { id: 'red', ms: 1, hasPassed: false }, reached: ['own'] },
  ];

  test.each([
    ['own', 'a1'],
    ['shared', 'a1 a2 b1'],
    ['static', 'a1 a2 b1 b2'],
    ['dead', ''],
  ])('in %s code are "%s"', (id, expected) => {
    expect(
      coveringTests({ id }, log)
        .map((one) => one.id)
        .join(' '),
    ).toBe(expected);
  });

  test('begin with those named like the source, then the fastest, up to the limit', () => {
    const tests = [
      { file: 'test/other.test.ts', id: 'slow', ms: 5000 },
      { file: 'test/other.test.ts', id: 'fast', ms: 100 },
      { file: 'test/seals.test.ts', id: 'alike', ms: 1000 },
    ];
    const within = (limitMs: number) => likeliestTests(tests, { source: 'src/find-seal.ts', limitMs }).map(({ id }) => id);
    expect([within(1), within(6399), within(6400)]).toEqual([['alike'], ['alike', 'fast'], ['alike', 'fast', 'slow']]);
  });
});

describe('a sampled mutant', () => {
  const mutant = mutants[0]!;

  /** The verdicts are those with the mutant in its own package and in the dependents. Without a verdict, no test there reaches it. */
  async function judge(own?: string, dependents?: string, { control = 'passed', probe = 'passed' } = {}) {
    const controls: string[] = [];
    const run: typeof runPlan = async ({ folders, tests, sources }) => {
      const verdict = folders.includes('packages/quorum') ? own : dependents;
      const log = verdict === undefined ? [] : [passed('/a.test.ts', 'a', mutant.id), passed('/b.test.ts', 'b', mutant.id)];
      if (tests === undefined) return { verdict: probe, about: 'why', log };
      if (Object.keys(sources).length > 0) return { verdict: verdict ?? '', about: 'a.test.ts: counts', log };
      controls.push(...Object.keys(tests));
      return { verdict: control, about: 'busy', log };
    };
    const results = await judgeSample([mutant], {
      texts: new Map([[file, text]]),
      jobs: 1,
      limitMs: 1000,
      isFull: false,
      run,
      say() {},
    });
    return { ...results[0], controls, report: describeResults(results) };
  }

  test('is killed by a failure or a hang, if the same file passes without it', async () => {
    expect(await judge('failed', 'passed')).toMatchObject({
      fate: 'killed',
      controls: ['/a.test.ts'],
      report: '\n1 killed, 0 survived, 0 uncovered, 0 undecided',
    });
    expect(await judge('passed', 'late')).toMatchObject({ fate: 'killed', controls: ['/b.test.ts'] });
    expect((await judge('failed', 'passed', { control: 'failed' })).report).toContain('also fails without the mutant: busy');
  });

  test('is listed if it survives or no test reaches it', async () => {
    expect((await judge('passed', 'passed')).report).toContain(
      `survived 4 of the 4 tests that reach it\nTo try these again, add: --only ${mutant.id}`,
    );
    expect((await judge('passed')).fate).toBe('survived');
    expect((await judge()).report).toContain('no test reaches it');
  });

  test('gets the whole file if its test depends on an earlier one', async () => {
    const log = [
      passed('/a.test.ts', 'first'),
      passed('/a.test.ts', 'second', mutant.id),
      passed('/b.test.ts', 'other', mutant.id),
    ];
    const plans: string[] = [];
    const run: typeof runPlan = async ({ tests = {} }) => {
      plans.push(Object.values(tests).join());
      return { verdict: plans.at(-1)?.startsWith('second') === true ? 'failed' : 'passed', about: 'a.test.ts: second', log };
    };
    const [result] = await judgeSample([mutant], {
      texts: new Map([[file, text]]),
      jobs: 1,
      limitMs: 1000,
      isFull: false,
      run,
      say() {},
    });
    expect([result?.fate, ...plans.slice(1, 4)]).toEqual(['survived', 'second,other', 'second', 'first,second,other']);
  });

  test('is not judged by tests that do not load', async () => {
    await expect(judge('failed', 'failed', { probe: 'broken' })).rejects.toThrow('do not run without a mutant: why');
    expect((await judge('failed', 'failed', { probe: 'failed' })).fate).toBe('killed');
  });
});

test.each([
  ['--since=main', '--since needs --sample'],
  ['--sample=3 --area=raft', '--area does not go with --sample'],
  ['--sample=0', '--sample must be a whole number'],
])('%s is refused', (line, words) => {
  expect(() => parseOptions(line.split(' '))).toThrow(words);
});
