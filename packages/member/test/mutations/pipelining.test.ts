import { describe, expect, it } from 'vitest';
import { defineState } from '../../src/index.ts';
import { protocols, times } from '../fixtures/cluster.ts';
import { Deployed } from '../fixtures/deploys.ts';

const byCaller: Record<string, number> = {};
const counts = defineState({
  name: 'counts',
  initial: { text: '', byCaller },
  mutations: {
    next(state, { caller, length }: { caller: string; length: number }) {
      const count = state.byCaller[caller] ?? 0;
      state.byCaller[caller] = count + 1;
      state.text = `${caller}${count}`.padEnd(length);
      return count;
    },
  },
});
const next = (caller: string, length = 0) => ({ type: 'next', caller, length }) as never;

function delayFrames({ network, world }: Deployed, delayMs: number): void {
  const inner = network as unknown as { deliver(delivery: object): void };
  const deliver = inner.deliver.bind(inner);
  inner.deliver = (delivery) => void world.host().at(world.nowMs + delayMs, () => deliver(delivery));
}

describe.each(protocols)('mutations in flight on %s', (_, core) => {
  async function started(delayMs: number, options: object = {}): Promise<Deployed> {
    const cluster = await new Deployed({ core: core(), state: counts, ...options }).start();
    await cluster.lead('a');
    await cluster.send('b', next('first'));
    await cluster.advance(100);
    delayFrames(cluster, delayMs);
    return cluster;
  }
  const smallWindow = { limits: { commandBytes: 16_384, core: { windowBytes: 65_536, messageBytes: 16_384 } } };

  it('keep the order of each caller if the leader puts some off', async () => {
    const cluster = await started(30, smallWindow);
    const callers = [...cluster.members.values(), cluster.connect(['c'], { state: counts } as never)];
    const rounds: Promise<number[]>[] = [];
    for (let round = 0; round < 40; round++) {
      const length = round % 10 < 3 ? 12_000 : 0;
      rounds.push(Promise.all(callers.map((caller, i) => caller.execute(next(`caller ${i}`, length)))));
      await cluster.advance(10);
    }
    expect(await cluster.world.run(Promise.all(rounds))).toEqual(rounds.map((__, round) => times(4, round)));
    expect(cluster.get('a').status().counters.voided).toBeGreaterThan(0);
  });

  it('do not wait for a call that was put off and then abandoned', async () => {
    const cluster = await started(5, smallWindow);
    const stop = new AbortController();
    const calls = Promise.allSettled(
      times(10, next('b', 12_000)).map((one) => cluster.get('b').execute(one, { signal: stop.signal })),
    );
    await cluster.advance(2);
    stop.abort();
    await cluster.world.run(calls);
    await cluster.world.until(() => cluster.get('b').status().counters.voided > 0);
    expect(await cluster.send('b', next('b'))).toBe(6);
  });

  it('take one round trip each with 64 callers', async () => {
    const { world, members } = await started(10);
    const roundTrips: number[] = [];
    const call = async (i: number): Promise<void> => {
      await world.pause(i / 3);
      for (let round = 0; round < 5; round++) {
        const startMs = world.nowMs;
        await members.get('a')?.execute(next('all'));
        roundTrips.push((world.nowMs - startMs) / 20);
      }
    };
    await world.run(Promise.all(Array.from({ length: 64 }, (__, i) => call(i))));
    expect(Math.min(...roundTrips)).toBeGreaterThanOrEqual(1);
    expect(Math.max(...roundTrips)).toBeLessThan(1.05);
  });
});
