import { expect, test } from 'vitest';
import { mergeLogs } from '../../src/recovery/stored-log.ts';

/** Each character is the round of an entry, or a hole. */
function logOf(rounds: string, commit: number) {
  const runs = rounds
    .split('')
    .flatMap((round, i) => (round === '.' ? [] : { from: i + 1, to: i + 1, epoch: { round: Number(round), owner: 0 } }));
  return { recovered: { runs, commit }, entries: new Map(runs.map(({ from, epoch }) => [from, { epoch }])) };
}

test.each([
  ['in order', 'the latest last entry wins over a higher term before it', [logOf('124', 1), logOf('1333', 1)], '124.'],
  ['in order', 'the longer log of one epoch wins', [logOf('11', 1), logOf('111', 0)], '111.'],
  ['in order', 'a log that ends before a known commit loses', [logOf('1222', 3), logOf('13', 1)], '1222'],
  ['out of order', 'each slot has its highest ballot', [logOf('13.1', 1), logOf('122', 1)], '1321'],
  ['out of order', 'a slot that is known to be chosen stays', [logOf('11', 2), logOf('12', 0)], '11..'],
  ['in an unknown way', 'the log ends where the two rules differ', [logOf('124', 1), logOf('1333', 1)], '1.4.'],
  ['in an unknown way', 'a tail that both rules keep stays', [logOf('11', 1), logOf('111', 0)], '111.'],
])('if a core chooses %s, %s', (choice, _rule, logs, expected) => {
  const warnings: string[] = [];
  const entryAt = mergeLogs(logs, { 'in order': false, 'out of order': true }[choice], (text) => warnings.push(text));
  expect([1, 2, 3, 4].map((index) => entryAt(index)?.epoch.round ?? '.').join('')).toBe(expected);
  expect(warnings.length > 0).toBe(expected === '1.4.');
});
