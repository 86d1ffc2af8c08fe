import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { benchProgram } from '../../src/cli/bench-program.ts';
import type { CommandIo } from '../../src/cli/command-io.ts';
import { sampleDetectors } from '../fixtures/sample-detectors.ts';
import { sampleResult } from '../fixtures/sample-result.ts';
import { parse } from 'csv-parse/sync';
import { seededRandom } from '../../src/measure/statistics/random.ts';
import { resampledResult } from '../fixtures/resampled-result.ts';
import { storedComparison } from '../fixtures/stored-comparison.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-report-command-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));
const path = (name: string): string => join(folder, name);

interface Outcome {
  readonly exit: number;
  readonly out: string;
  readonly stderrText: string;
}

async function program(argv: readonly string[], change: Partial<CommandIo> = {}): Promise<Outcome> {
  let out = '';
  let stderrText = '';
  const io: CommandIo = {
    version: '1.2.3',
    stdout: (text) => (out += text),
    stderr: (text) => (stderrText += text),
    isTerminal: false,
    columns: () => 80,
    onInterrupt: () => () => undefined,
    nowMs: () => 0,
    wallMs: () => 0,
    ...change,
  };
  const exit = await benchProgram(argv, io);
  return { exit, out, stderrText };
}

const measured = path('measured.json');
const detectors = path('detectors.json');
writeFileSync(measured, JSON.stringify(sampleResult()));
writeFileSync(detectors, JSON.stringify(sampleDetectors));

describe('quorate-bench report', () => {
  test('renders saved results as one report, printed and as files', async () => {
    const files = ['--html', path('report.html'), '--markdown', path('report.md')];
    const { exit, out, stderrText } = await program(['report', '--measured', measured, '--detectors', detectors, ...files]);
    expect([exit, stderrText]).toEqual([0, '']);
    expect(out).toMatch(/^SUMMARY\n\n\* On this machine ZAB completes 14/);
    expect(readFileSync(path('report.html'), 'utf8')).toContain('<summary>Failure detectors</summary>');
    expect(readFileSync(path('report.md'), 'utf8')).toMatch(/^# Raft, Multi-Paxos and ZAB, compared\n/);
  });

  test('reads a result that an editor saved again', async () => {
    const text = readFileSync(measured, 'utf8');
    writeFileSync(path('marked.json'), `\uFEFF${text}`);
    const { out } = await program(['report', '--measured', measured]);
    expect(await program(['report', '--measured', path('marked.json')])).toEqual({ exit: 0, out, stderrText: '' });
  });

  test('refuses a file with the wrong format', async () => {
    const { exit, stderrText } = await program(['report', '--simulated', measured]);
    expect(exit).toBe(65);
    expect(stderrText).toBe(
      `E_FORMAT: --simulated ${measured} has the wrong format (expected quorate-bench-simulated/1, found "quorate-bench/1"). Give it as --measured.\n`,
    );
    writeFileSync(path('text.json'), 'no JSON');
    expect((await program(['report', '--measured', path('text.json')])).exit).toBe(65);
    expect((await program(['report', '--detectors', measured])).exit).toBe(65);
  });

  test('says which file cannot be read, and which cannot be written', async () => {
    const missing = await program(['report', '--measured', path('missing.json')]);
    expect(missing.exit).toBe(74);
    expect(missing.stderrText).toContain(`E_FILE: --measured ${path('missing.json')}`);
    const { exit, out, stderrText } = await program(['report', '--measured', measured, '--html', path('no/folder.html')]);
    expect(exit).toBe(74);
    expect(stderrText).toMatch(/^E_FILE: the result could not be written \(--html .*ENOENT/);
    // The report is printed although its file could not be written.
    expect(out).toMatch(/^SUMMARY/);
  });

  test('asks for something to report', async () => {
    expect(await program(['report'])).toEqual({
      exit: 64,
      out: '',
      stderrText: 'E_FLAG_MISSING: there is nothing to report. Give --measured, --simulated or --detectors.\n',
    });
  });
});

function saved(name: string, result: unknown): string {
  writeFileSync(path(name), JSON.stringify(result));
  return path(name);
}

describe('quorate-bench report --csv', () => {
  test('writes one row per round, in which names stay text and figures stay numbers', async () => {
    const marked = ['=1+1', '-fast', '+x', '@x', '007', '1e5', ' 5', 'TRUE', 'mar-1', "'x"];
    const plain = ['a,b', 'say "hi"', 'a\nb', 'a;=1', 'a\r=1', 'größer', 'marathon v2'];
    const speeds = Object.fromEntries([...marked, ...plain].map((name) => [name, 1]));
    const result = resampledResult({ speeds, rounds: 2, random: seededRandom(1) });
    const { exit } = await program(['report', '--measured', saved('names.json', result), '--csv', path('names.csv')]);
    const text = readFileSync(path('names.csv'), 'utf8');
    const rows = parse<Record<string, unknown>>(text, { bom: true, columns: true, cast: true });
    expect([exit, rows.length, text[0]]).toEqual([0, 34, '\uFEFF']);
    expect(rows.filter(({ round }) => round === 2).map(({ system }) => system)).toEqual([
      ...marked.map((name) => `'${name}`),
      ...plain,
    ]);
    expect(text).toMatch(/\n"a;=1",[^]*\n"a\r=1",/u);
    expect(rows[0]).toMatchObject({
      members: 3,
      valueBytes: 256,
      offeredPerSecond: '',
      startedAt: '2026-01-01T00:00:00.000Z',
      operationsPerSecond: result.cells[0]?.repeats[0]?.operationsPerSecond,
      disturbed: 'false',
    });
  });

  test('refuses a result without rounds', async () => {
    const outcome = await program(['report', '--simulated', saved('exact.json', storedComparison), '--csv', path('none.csv')]);
    expect(outcome).toEqual({
      exit: 64,
      out: '',
      stderrText: 'E_FLAG_CONFLICT: the result has no rounds for --csv. Leave it out.\n',
    });
  });
});

describe('quorate-bench report --baseline', () => {
  test('compares two files, and writes the rounds of both', async () => {
    const { exit, out } = await program(['report', '--measured', measured, '--baseline', measured, '--csv', path('both.csv')]);
    expect([exit, out]).toEqual([0, expect.stringContaining('* No difference was established in 24 of 24 figures.')]);
    expect(readFileSync(path('both.csv'), 'utf8')).toMatch(/^result,system,.*\n(?:measured,.*\n){60}(?:baseline,.*\n){60}$/u);
  });

  test.each([
    ['is not JSON', JSON.stringify(sampleResult()).slice(0, 5000)],
    ['has the wrong format (expected quorate-bench/1', JSON.stringify(storedComparison)],
    ['is incomplete or corrupt', JSON.stringify({ ...sampleResult(), cells: [{}] })],
    ['is incomplete or corrupt', '{"format":"quorate-bench/1"}'],
  ])('names a baseline that %s', async (problem, text) => {
    writeFileSync(path('bad.json'), text);
    const { exit, stderrText } = await program(['report', '--measured', measured, '--baseline', path('bad.json')]);
    expect([exit, stderrText]).toEqual([65, expect.stringContaining(`E_FORMAT: --baseline ${path('bad.json')} ${problem}`)]);
  });

  test('needs exactly one other result', async () => {
    expect((await program(['report', '--baseline', measured])).stderrText).toMatch(/^E_FLAG_MISSING: --baseline/u);
    const { stderrText } = await program(['report', '--baseline', measured, '--measured', measured, '--detectors', detectors]);
    expect(stderrText).toMatch(/^E_FLAG_CONFLICT: --baseline/u);
  });
});

describe('quorate-bench compare --simulated', () => {
  test('rejects flags that have no effect in virtual time', async () => {
    const { exit, stderrText } = await program(['compare', '--simulated', '--seed', '4', '--repeats', '3']);
    expect([exit, stderrText]).toEqual([
      64,
      'E_FLAG_CONFLICT: --repeats cannot be combined with --simulated. Leave one of them out.\n',
    ]);
  });

  test('ends at Ctrl-C between two trials, writes nothing, and says so', async () => {
    let removed = 0;
    const onInterrupt = (run: () => void): (() => void) => {
      run();
      return () => (removed += 1);
    };
    const { exit, out, stderrText } = await program(['compare', '--simulated', '--json', path('simulated.json')], {
      onInterrupt,
    });
    expect([exit, out, removed]).toEqual([130, '', 1]);
    expect(stderrText).toContain('in virtual time\nThe comparison was interrupted, so there is no report.\n');
    expect(() => readFileSync(path('simulated.json'))).toThrow('ENOENT');
  });
});

test.each([
  [/^E_FLAG_MISSING: .*Give --measured/, [], ['--measured', measured]],
  [/^E_FORMAT: .*Use a file written by this version/, ['--measured', detectors], ['--measured', measured]],
  [/^E_FILE: .*Use a file written with --json/, ['--measured', path('absent.json')], ['--measured', measured]],
  [
    /^E_FILE: .*in an existing directory/,
    ['--measured', measured, '--html', path('no/a.html')],
    ['--measured', measured, '--html', path('a.html')],
  ],
])('report: following the advice works, %s', async (advice, wrong, right) => {
  expect((await program(['report', ...wrong])).stderrText).toMatch(advice);
  expect(await program(['report', ...right])).toMatchObject({ exit: 0, stderrText: '' });
});
