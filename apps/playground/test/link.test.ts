import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { lessons } from '../src/lessons/lessons.ts';
import { formatLink, parseLink } from '../src/scenario/link.ts';
import { defaultScenario, maxFaults, scenarioProblem, targets } from '../src/scenario/scenario.ts';
import type { Fault, Scenario } from '../src/scenario/scenario.ts';

const faults: readonly Fault[] = [
  { atMs: 1000, name: 'cut-one-way', targets: ['leader', 'n2'] },
  { atMs: 1000, name: 'heal', targets: [] },
];
const scenario: Scenario = { ...defaultScenario, members: 7, loss: 3, seed: 12, faults };
const link = formatLink({ scenario, atMs: 1234.5 });

test('a link holds the whole run and the time, also after a mail program has encoded it', () => {
  for (const text of [link, `#${link}`, `http://127.0.0.1:1/#${link}`, link.replaceAll(':', '%3A')])
    expect(parseLink(text)).toEqual({ scenario, atMs: 1234.5 });
});

test('a link names a lesson, and one written by hand needs only what differs from the defaults', () => {
  for (const lesson of lessons) expect(parseLink(formatLink({ scenario: lesson.scenario, lesson }))).toMatchObject({ lesson });
  expect(parseLink('#members=3&faults=9:heal,5:add')).toMatchObject({
    scenario: { members: 3, faults: [{ atMs: 5 }, { atMs: 9 }] },
  });
  expect(parseLink('http://127.0.0.1:1/#')).toEqual({ scenario: defaultScenario });
  expect(parseLink('http://127.0.0.1:1/')).toEqual({ scenario: defaultScenario });
});

test('the link of the largest run is accepted', () => {
  const fault: Fault = { atMs: 60_000, name: 'partition', targets: targets.slice(0, 8) };
  const largest = { ...scenario, seconds: 60, faults: Array.from({ length: maxFaults }, () => fault) };
  expect(parseLink(formatLink({ scenario: largest }))).toEqual({ scenario: largest });
});

test('a link that is cut off anywhere, or has any character changed, is refused', () => {
  for (let i = 1; i < link.length; i++) {
    expect(parseLink(link.slice(0, i)), link.slice(0, i)).toHaveProperty('problem');
    expect(parseLink(`${link.slice(0, i)}${link[i] === '1' ? '2' : '1'}${link.slice(i + 1)}`)).toHaveProperty('problem');
  }
});

test.each([
  ['members=8', 'Members must be a whole number from 3 to 7.'],
  ['delay=1e2', 'Message delay must be a whole number'],
  ['heartbeat=200', 'less than half the election timeout'],
  ['colour=red', 'unknown part “colour”'],
  ['seed=1&seed=2', 'sets “seed” twice'],
  ['faults=5:explode:n1', 'The faults are kill, restart'],
  ['faults=5:constructor', 'is not of the form'],
  ['faults=5:kill', '“Kill” needs 1 member'],
  ['faults=5:cut:n1:n1', '2 different members'],
  ['faults=5:kill:n10', 'no member “n10”'],
  ['seconds=1&faults=1001:heal', 'after the end of the run'],
  [`faults=${Array.from({ length: 101 }, () => '5:heal').join(',')}`, 'at most 100 faults'],
  ['at=20001', 'within the run'],
  ['lesson=paxos', 'The lessons are heartbeats, '],
  ['lesson=election&members=3', 'cannot have settings'],
  ['seed=%E0', 'damaged'],
  [`seed=${'1'.repeat(9000)}`, 'has 9005 characters'],
])('%.40s is refused', (text, problem) => {
  expect(parseLink(text)).toEqual({ problem: expect.stringContaining(problem) });
});

test('any text gives a short message or a valid run', async () => {
  const words = fc.constantFrom(
    '&',
    '=',
    ':',
    ',',
    '%',
    '#',
    'faults',
    'lesson',
    'at',
    'members',
    'kill',
    'leader',
    '5',
    '__proto__',
  );
  await fc.assert(
    fc.property(fc.array(fc.oneof(words, fc.string({ unit: 'binary', maxLength: 300 }))), (parts) => {
      const parsed = parseLink(parts.join(''));
      if ('problem' in parsed) expect(parsed.problem.length).toBeLessThan(300);
      else expect(scenarioProblem(parsed.scenario)).toBeUndefined();
    }),
  );
});
