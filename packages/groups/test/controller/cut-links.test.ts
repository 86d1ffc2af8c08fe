import { expect, test } from 'vitest';
import { CutLinks } from '../../src/controller/cut-links.ts';

test('a link counts as cut after two election timeouts, and for twenty after its return', () => {
  const links = new CutLinks(1000);
  const stateAt = (now: number, isCut: boolean) => [
    links.update(isCut ? [[1, 3]] : [], now),
    links.of(3, now),
    links.isSuspected(1, now),
  ];
  expect(stateAt(0, true)).toEqual([2000, [], true]);
  expect(stateAt(1000, false)).toEqual([Infinity, [], false]);
  expect(stateAt(1500, true)).toEqual([3500, [], true]);
  expect(stateAt(3500, true)).toEqual([Infinity, [1], false]);
  expect(stateAt(4000, false)).toEqual([24_000, [1], false]);
  expect(stateAt(23_000, true)).toEqual([Infinity, [1], false]);
  expect(stateAt(25_000, false)).toEqual([45_000, [1], false]);
  expect(stateAt(45_000, false)).toEqual([Infinity, [], false]);
});
