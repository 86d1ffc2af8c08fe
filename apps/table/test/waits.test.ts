import { expect, test } from 'vitest';
import { nextTurn } from '../src/waits.ts';

test('concurrent callers get a turn each, in the order in which they asked', async () => {
  const due = [];
  const host = { endOfTurn: (run) => due.push(run) };
  const turns = [];
  for (const name of ['a', 'b', 'c']) void nextTurn(host).then(() => turns.at(-1).push(name));
  for (let turn = 0; turn < 3; turn++) {
    await new Promise(setImmediate);
    turns.push([]);
    for (const run of due.splice(0)) run();
  }
  await new Promise(setImmediate);
  expect(turns).toEqual([['a'], ['b'], ['c']]);
});
