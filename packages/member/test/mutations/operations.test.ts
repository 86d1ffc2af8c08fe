import { expect, it } from 'vitest';
import { defineState } from '../../src/index.ts';
import { times } from '../fixtures/cluster.ts';
import { Deployed } from '../fixtures/deploys.ts';

let runs = 0;
const notes = defineState({
  name: 'notes',
  initial: { owner: '', list: [] as string[] },
  mutations: {
    add: (state) => state.list.push(String(++runs).padEnd(5000)),
    drop: (state) => state.list.splice(0, 10).length,
    count: (state) => state.list.length,
    owner: (state) => state.owner,
  },
});
const onHeap = (bytes: number) => ({ heapBytes: bytes, totalBytes: bytes });

it.each([0, 1])(
  'a burst at member %i of leader and follower stops at the memory limit without a trace, and deletions pass',
  async (i) => {
    const cluster = new Deployed({ state: notes });
    cluster.memory = { limit: onHeap(200_000), allocated: () => onHeap(0), collectGarbage() {} };
    const [leader, follower] = await (await cluster.start()).roles();
    const burst = (...types: string[]) =>
      cluster.world.run(
        Promise.allSettled(types.map((type) => cluster.get(i === 0 ? leader : follower).execute({ type } as never))),
      );
    let length = 0;
    // Near the limit, the leader sheds a part of a forwarded burst with E_OVERLOADED.
    for (let round = 0; round < 8; round++)
      length += (await burst(...times(50, 'add'))).filter(({ status }) => status === 'fulfilled').length;
    expect(cluster.get(leader).status().memory?.usedBytes).toBeLessThan(250_000);
    expect(await burst('add', 'count', 'drop')).toMatchObject([
      { reason: { code: 'E_QUOTA', outcome: 'not-applied' } },
      { value: length },
      { value: 10 },
    ]);
    expect(await cluster.send(follower, { type: 'add' })).toBe(length - 9);
    const states = await cluster.states();
    expect([states, cluster.errors]).toEqual([times(3, states[0]), []]);
  },
);

it.each(['a', 'c'])('the leader a runs mutations on the state that %s has imposed under load', async (source) => {
  const cluster = await new Deployed({ state: notes }).start();
  await cluster.send('a', { type: 'add' });
  await cluster.lead('a');
  await cluster.advance(1000);
  cluster.liveState(source)['owner'] = source;
  const stop = cluster.load('b', () => ({ type: 'add' }));
  await cluster.world.run(cluster.get(source).imposeState());
  const count = 1 + (await stop());
  expect([await cluster.send('b', { type: 'owner' }), await cluster.send('b', { type: 'count' })]).toEqual([source, count]);
  const states = await cluster.states();
  expect(states).toEqual(times(3, states[0]));
});
