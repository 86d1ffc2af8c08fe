import { describe, expect, test } from 'vitest';
import { parseCommandLine } from '../../src/cli/command-line.ts';
import type { CommandLine } from '../../src/cli/command-line.ts';
import { simProgram } from '../../src/cli/sim-program.ts';
import { FakeIo } from '../fixtures/fake-io.ts';
import { inlineExecutor } from '../fixtures/inline-executor.ts';

const parse = (line: string): CommandLine =>
  parseCommandLine(
    line.split(' ').filter((word) => word !== ''),
    '1.2.3',
  );

function valuesOf(line: string): Readonly<Record<string, unknown>> {
  const command = parse(line);
  if (command.kind === 'print' || command.kind === 'error') throw new Error(JSON.stringify(command));
  return Object.fromEntries(command.values);
}

async function refused(line: string): Promise<{ code: number; lines: string[]; out: string }> {
  const io = new FakeIo();
  const code = await simProgram(
    line.split(' ').filter((word) => word !== ''),
    inlineExecutor,
    io,
  );
  return { code, lines: io.err.trimEnd().split('\n'), out: io.out };
}

describe('flags', () => {
  test('none: a hundred seeds of Raft, a minute each', () => {
    expect(valuesOf('run')).toMatchObject({
      protocol: 'raft',
      seeds: 100,
      'first-seed': 1,
      seconds: 60,
      workload: 'kv',
      json: false,
      'keep-going': false,
    });
    expect(valuesOf('run')['jobs']).toBeGreaterThan(0);
  });

  test('a seed is any integer from 0 to 2^53 - 1', () => {
    expect(valuesOf('replay --seed 0')['seed']).toBe(0);
    expect(valuesOf('replay --seed=9007199254740991')['seed']).toBe(Number.MAX_SAFE_INTEGER);
    expect(valuesOf('run --first-seed 9007199254740991 --seeds 1')['first-seed']).toBe(Number.MAX_SAFE_INTEGER);
  });

  test.each([
    ['no command', '', /^E_COMMAND: no command was given\. Use run, campaign, replay, view, shrink/u],
    ['a misspelt command', 'rnu --seeds 1', /Did you mean run\?/u],
    ['an unknown command', 'compile', /Use one of run, campaign, replay, view, shrink/u],
    ['a misspelt flag', 'run --sedes 3', /^E_FLAG_UNKNOWN: unknown flag --sedes\. Did you mean --seeds\?/u],
    ['a word without a flag', 'run raft', /^E_ARGUMENT: unexpected argument "raft"/u],
    ['another protocol', 'run --protocol paxos', /^E_PROTOCOL: --protocol must be one of raft.*, but is "paxos"/u],
    ['a number that is a word', 'run --seeds many', /^E_FLAG_VALUE: --seeds must be an integer, but is "many"/u],
    ['no seeds', 'run --seeds 0', /^E_FLAG_RANGE: --seeds must be in the range 1 to 9007199254740991, but is 0/u],
    ['a negative seed', 'replay --seed=-1', /^E_FLAG_RANGE: --seed must be in the range .*, but is -1/u],
    ['a seed beyond the last', 'replay --seed 9007199254740992', /^E_FLAG_(RANGE|VALUE): --seed must be .*, but is/u],
    [
      'a range beyond the last seed',
      'run --first-seed 9007199254740991 --seeds 2',
      /^E_FLAG_RANGE: --first-seed and --seeds go past the highest seed/u,
    ],
    ['a fraction', 'run --seconds 1.5', /^E_FLAG_VALUE: --seconds must be an integer, but is "1\.5"/u],
    ['a flag without its value', 'run --report', /^E_FLAG_VALUE: --report needs a value/u],
    ['a flag twice', 'run --seeds 1 --seeds 2', /^E_FLAG_TWICE/u],
    ['nothing to replay', 'replay', /^E_FLAG_MISSING: replay needs either --seed N or --plan FILE/u],
    ['nothing to shrink', 'shrink --protocol raft', /^E_FLAG_MISSING/u],
    ['a plan and a seed', 'replay --plan x.json --seed 1', /^E_FLAG_CONFLICT: --seed cannot be combined with --plan/u],
  ])('%s is a usage error', async (_name, line, text) => {
    const { code, lines, out } = await refused(line);
    expect(code).toBe(64);
    expect(lines[0]).toMatch(text);
    expect(out).toBe('');
  });

  test.each([
    ['', /Use (\w+)/u, '%'],
    ['rnu', /Did you mean (\w+)/u, '%'],
    ['run --sedes 3', /Did you mean (--\w+)/u, 'run % 3'],
    ['run --protocol paxos', /one of (\w+)/u, 'run --protocol %'],
    ['run --seeds 0', /range (\d+)/u, 'run --seeds %'],
    ['run --seconds 0', /range \d+ to (\d+)/u, 'run --seconds %'],
    ['run --seeds many', /(--\w+) must be an integer/u, 'run % 3'],
    ['run --report', /(--\w+) needs a value/u, 'run % x.json'],
    ['run --seeds 1 --seeds 2', /E_FLAG_TWICE.*?(--\w+)/u, 'run % 2'],
    ['run keep-going', /E_ARGUMENT.*"(.+)"\. Flags begin with two dashes/u, 'run --%'],
    ['replay --plan x.json --seed 1', /E_FLAG_CONFLICT.*Remove --seed or (--plan)/u, 'replay % x.json'],
    ['replay --seed 1 --plan x.json', /E_FLAG_CONFLICT.*Remove (--seed) or --plan/u, 'replay % 1'],
    ['run --first-seed 9007199254740991 --seeds 2', /or fewer (seeds)/u, 'run --first-seed 9007199254740991 --% 1'],
    ['replay', /needs either (--\w+) N/u, 'replay % 1'],
    ['shrink', /or (--\w+) FILE/u, 'shrink % x.json'],
  ])('"%s" is accepted once it is corrected as its error suggests', async (wrong, advice, corrected) => {
    const { lines } = await refused(wrong);
    expect(lines[0]).toMatch(advice);
    const line = corrected.replace('%', advice.exec(lines[0] ?? '')?.[1] ?? '');
    expect(() => valuesOf(line)).not.toThrow();
  });

  test('all errors are reported at once', async () => {
    const { lines } = await refused('run --sedes 4 --jobs x --seconds 0');
    expect(lines.map((line) => line.split(':')[0])).toEqual(['E_FLAG_UNKNOWN', 'E_FLAG_RANGE', 'E_FLAG_VALUE']);
  });

  test('help names every flag, its default and an example', async () => {
    const io = new FakeIo();
    expect(await simProgram(['run', '--help'], inlineExecutor, io)).toBe(0);
    for (const part of ['--first-seed N', '--replay-twice', '--keep-going', '130 interrupted', 'Example: quorate-sim run'])
      expect(io.out).toContain(part);
    expect(io.err).toBe('');
    expect(parse('--help')).toMatchObject({ kind: 'print', text: expect.stringContaining('quorate-sim shrink') as string });
    expect(parse('--version')).toEqual({ kind: 'print', text: 'quorate-sim 1.2.3\n' });
  });

  test('environment variables are ignored, so a command line alone reproduces a failure', () => {
    process.env['QUORATE_SEEDS'] = '7';
    expect(valuesOf('run')['seeds']).toBe(100);
    delete process.env['QUORATE_SEEDS'];
  });
});
