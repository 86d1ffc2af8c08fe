import type { Config, MemberInfo } from '@quorate/interface';
import { expect, test } from 'vitest';
import { assignServerNumbers } from '../../src/zookeeper/membership/server-numbering.ts';

const member = (id: number, name: string): MemberInfo => ({ id, name, peerUrls: [`tcp://${name}:1`], diskId: '' });
const configOf = (...members: MemberInfo[]): Config => ({ id: 2, voters: [], learners: [], members });
const stored = [
  { member: 10, number: 2, isNamed: true },
  { member: 20, number: 7, isNamed: true },
];
const [a, b, successor] = [member(10, 'a'), member(20, 'b'), member(30, 'b')];
const numbersOf = (entries: readonly { number: number }[]) => entries.map(({ number }) => number);

test('a member inherits the number of the one that it replaces, which keeps it if that is canceled', () => {
  const during = assignServerNumbers(configOf(a, { ...b, becomes: { votes: false, leaves: true } }, successor), stored);
  expect(numbersOf(during)).toEqual([2, 7, 7]);
  expect(numbersOf(assignServerNumbers(configOf(a, successor), during))).toEqual([2, 7]);
  expect(numbersOf(assignServerNumbers(configOf(a, b), during))).toEqual([2, 7]);
});

test('it gets the number of its address if the replacement was over before the list was written', () => {
  expect(numbersOf(assignServerNumbers(configOf(a, successor), stored, ({ name }) => (name === 'b' ? 7 : 2)))).toEqual([2, 7]);
});
