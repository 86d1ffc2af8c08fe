import { expect, test } from 'vitest';
import { ProgressDisplay } from '../../src/cli/progress-display.ts';

test.each([
  [false, 'b\nd\nnote\nend\n'],
  [true, '<b<d<note\n<end\n'],
])('a line is shown once per interval and at each new stage (terminal: %s)', (isTerminal, expected) => {
  let output = '';
  let nowMs = 0;
  const display = new ProgressDisplay({
    stderr: (text) => void (output += text),
    isTerminal,
    nowMs: () => nowMs,
    intervalMs: 100,
  });
  display.update(() => 'a');
  nowMs = 100;
  display.update(() => 'b');
  nowMs = 199;
  display.update(() => 'c');
  display.update(() => 'd', 'next stage');
  display.update(() => 'e', 'next stage');
  display.note('note');
  display.finish('end');
  expect(output.replaceAll('\r\u001B[2K', '<')).toBe(expected);
});
