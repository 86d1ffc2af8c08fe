import { expect, it } from 'vitest';
import { defineState } from '../../src/index.ts';
import { Deployed } from '../fixtures/deploys.ts';

class InvalidAmount extends RangeError {}

const refusals = [new Error('sold out'), new InvalidAmount('negative'), Object.assign(new TypeError('no'), { code: 'NO' }), 'no'];
const state = defineState({
  name: 'shop',
  initial: { list: [] as { text: string }[] },
  mutations: {
    fill: (s) => void s.list.push(...Array.from({ length: 100 }, (_, i) => ({ text: String(i).padEnd(10_000) }))),
    returning: (s) => (s.list = s.list.filter((_, i) => i > 0)),
    braced: (s) => {
      s.list = s.list.filter((_, i) => i > 0);
    },
    rewrite: (s) => s.list.map((item) => (item.text += '!')).length,
    mistaken: (s) => (s.list[0] as { text: string }).text,
    refuse(_, { i }: { i: number }) {
      throw refusals[i];
    },
  },
});

it.each([
  ['a patch', undefined, /Its reply has \d+ of those bytes.* braces/u],
  ['the memory of a call', { heapBytes: 2 ** 21, totalBytes: 2 ** 21 }, /Its reply needs much.* braces/u],
])('a reply that exceeds %s is named as the reason, and braces help', async (_, limit, advice) => {
  const cluster = await new Deployed({ state }).start();
  for (let i = 0; i < 4; i++) await cluster.send('a', { type: 'fill' });
  if (limit !== undefined) {
    cluster.memory = { limit, allocated: () => ({ heapBytes: 0, totalBytes: 0 }), collectGarbage() {} };
    await cluster.deploy(state);
  }
  await expect(cluster.send('a', { type: 'returning' })).rejects.toThrow(advice);
  await expect(cluster.send('a', { type: 'rewrite' })).rejects.toThrow(/^E_TOO_LARGE(?!.*braces)/u);
  await cluster.send('a', { type: 'braced' });
});

it('the leader logs one programming error a minute, and no refusal', async () => {
  const cluster = await new Deployed({ state }).start();
  const fail = (command: object) => expect(cluster.send('b', command)).rejects.toMatchObject({ code: 'E_STATE_MACHINE' });
  for (const i of refusals.keys()) await fail({ type: 'refuse', i });
  expect(cluster.warnings).toEqual([]);
  for (let i = 0; i < 3; i++) await fail({ type: 'mistaken' });
  await cluster.advance(60_000);
  await fail({ type: 'mistaken' });
  expect(cluster.warnings).toEqual([
    expect.stringMatching(/the mutation "mistaken" of shop threw TypeError: .*mistakes\.test\.ts/u),
    expect.stringContaining('2 were left out'),
  ]);
});
