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
  ['raft', 'the latest last entry wins over a higher term before it', [logOf('124', 1), logOf('1333', 1)], '124.'],
  ['zab', 'the longer log of one epoch wins', [logOf('11', 1), logOf('111', 0)], '111.'],
  ['raft', 'a log that ends before a known commit loses', [logOf('1222', 3), logOf('13', 1)], '1222'],
  ['multi-paxos', 'each slot has its highest ballot', [logOf('13.1', 1), logOf('122', 1)], '1321'],
  ['multi-paxos', 'a slot that is known to be chosen stays', [logOf('11', 2), logOf('12', 0)], '11..'],
])('in %s %s', (protocol, _rule, logs, expected) => {
  const entryAt = mergeLogs(logs, protocol);
  expect([1, 2, 3, 4].map((index) => entryAt(index)?.epoch.round ?? '.').join('')).toBe(expected);
});
