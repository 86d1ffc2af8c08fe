import { expect, test } from 'vitest';
import { parseSubcommand } from '../../src/cli/subcommands.ts';

const seed = { name: 'seed', kind: 'integer', default: '1', help: 'the seed' } as const;
const program = {
  name: 'tool',
  version: '1.2.3',
  description: 'does things',
  notes: ['A note.'],
  commands: {
    run: { description: 'runs', flags: [seed], notes: ['A note on run.'] },
    replay: { description: 'replays', flags: [], notes: [] },
  },
};

test('the first argument selects the subcommand whose flags are parsed', () => {
  const line = parseSubcommand(program, ['run', '--seed', '7']);
  expect(line.kind === 'run' && [line.name, line.given.values.get('seed')?.text]).toEqual(['run', '7']);
});

test.each([
  ['--help', 'tool: does things\n\n  tool run    runs\n  tool replay replays\n\nA note.\n'],
  ['--version', 'tool 1.2.3\n'],
  ['run --version', 'tool 1.2.3\n'],
  ['run --version --help', expect.stringMatching(/^tool run: runs\n[^]*--seed N[^]*A note on run\.\n$/u) as string],
])('%s prints a text', (line, text) => {
  expect(parseSubcommand(program, line.split(' '))).toEqual({ kind: 'print', text });
});

test.each([
  [[], 'E_COMMAND: no command was given. Use run, replay, or --help.'],
  [['repaly'], 'E_COMMAND: unknown command "repaly". Did you mean replay?'],
  [['constructor'], 'E_COMMAND: unknown command "constructor". Use one of run, replay.'],
])('the command line %j is refused', (argv, problem) => {
  expect(parseSubcommand(program, argv)).toEqual({ kind: 'error', problems: [problem] });
});
