import { describe, expect, it } from 'vitest';
import { listOf, parseCommandLine } from '../../src/cli/command-line.ts';
import { ignoredFlags } from '../../src/cli/ignored-flags.ts';

function refused(argv: readonly string[]): readonly string[] {
  const line = parseCommandLine(argv, '1.2.3');
  if (line.kind !== 'error') throw new Error(`not refused: ${line.kind}`);
  return line.problems;
}

describe('the command line', () => {
  it('reports all problems at once, each with advice', () => {
    const problems = refused(['compare', '--protocols', 'raft,zap', '--repeats', '0', '--sedonds', '3']);
    expect(problems).toHaveLength(3);
    expect(problems.join('\n')).toMatch(/Did you mean zab\?/);
    expect(problems.join('\n')).toMatch(/--repeats must be in the range 1 to 1000, but is 0/);
    expect(problems.join('\n')).toMatch(/--seconds/);
  });

  it('refuses a word that a list names twice', () => {
    expect(refused(['compare', '--storages', 'file,file'])).toEqual([
      'E_FLAG_VALUE: --storages lists "file" twice. Remove the duplicate.',
    ]);
  });

  it.each([
    ['calibrate --seconds=3', '--quick'],
    ['compare --value-bytes=3', '--workloads=lock'],
    ['compare --bandwidth=5 --simulated', '--load-steps=0'],
    ['versus --seconds=3', '--check-perf=s'],
    ['groups --rounds=3', '--parts=regions'],
    ['shards --partitions=8', '--parts=regions'],
    ['run --keys=3', '--workload=lock'],
    ['run --prefix=a', '--config=a.mjs'],
  ])('reports the flag of "%s" as ignored only beside %s', (words, other) => {
    const notes = (...more: string[]) => {
      const line = parseCommandLine([...words.split(' '), ...more], '');
      return 'values' in line ? ignoredFlags(line) : line;
    };
    expect([notes(), notes(other)]).toEqual([[], [expect.stringContaining(`ignored: ${words.split(/[ =]/u)[1]},`)]]);
  });

  it('applies a preset however its switch is spelt', () => {
    expect(parseCommandLine(['compare', '--quick=yes'], '')).toEqual(parseCommandLine(['compare', '--quick'], ''));
  });

  it('refuses more busy groups than groups', () => {
    expect(refused(['groups', '--groups', '50'])).toEqual([expect.stringMatching(/--busy-groups must be at most --groups/u)]);
  });

  it('suggests the closest command', () => {
    expect(refused(['comapre'])[0]).toMatch(/Did you mean compare\?/);
    expect(refused([])[0]).toMatch(/Use calibrate, compare, versus/);
  });

  it('applies --quick only to flags that were not given', () => {
    const line = parseCommandLine(['compare', '--quick', '--seconds', '7'], '1.2.3');
    if (line.kind !== 'compare') throw new Error('refused');
    expect(line.values.get('seconds')).toBe(7);
    expect(line.values.get('repeats')).toBe(3);
    expect(listOf(line.values, 'storages')).toEqual(['file']);
    expect(listOf(line.values, 'protocols')).toEqual(['raft', 'multi-paxos', 'zab']);
  });

  it('rejects --quick together with --short', () => {
    expect(refused(['compare', '--quick', '--short'])).toEqual([
      'E_FLAG_CONFLICT: --quick and --short contradict each other. Give one of them.',
    ]);
  });

  it.each(['calibrate', 'compare', 'versus', 'overload'])('%s --help shows its flags, exit codes and an example', (name) => {
    const line = parseCommandLine([name, '--help'], '1.2.3');
    expect(line.kind === 'print' && line.text).toMatch(/--seconds N[\s\S]*Exit codes:[\s\S]*Example: quorate-bench/);
  });
});

it.each([
  ['comapre', /^E_COMMAND: .*Did you mean compare/, 'compare'],
  ['compare --protocols zap', /^E_FLAG_VALUE: .*Did you mean zab/, 'compare --protocols zab'],
  ['compare --storages file,file', /^E_FLAG_VALUE: .*Remove the duplicate/, 'compare --storages file'],
  ['compare --quick --short', /^E_FLAG_CONFLICT: .*Give one of them/, 'compare --short'],
  ['compare --simulated --repeats 3', /^E_FLAG_CONFLICT: .*Leave one of them out/, 'compare --simulated'],
  ['compare --loops open', /^E_FLAG_MISSING: .*Give --rate N/, 'compare --loops open --rate 100'],
  ['compare --loops open', /^E_FLAG_MISSING: .*add closed to --loops/, 'compare --loops open,closed'],
  ['compare --heartbeat-interval 500', /^E_FLAG_RANGE: .*Lower it/, 'compare --heartbeat-interval 499'],
])('%s: following the advice works, %s', (wrong, advice, right) => {
  expect(refused(wrong.split(' '))[0]).toMatch(advice);
  expect(parseCommandLine(right.split(' '), '1.2.3').kind).toBe('compare');
});
