import { describe, expect, it } from 'vitest';
import { defineState } from '../../src/index.ts';
import { plainSize } from '../../src/state/memory/plain-size.ts';
import { maxListItems, maxObjectKeys } from '../../src/state/state-limits.ts';
import { extentOf, oversizedPart } from '../../src/state/upgrades/extent.ts';
import { type Trial, tryUpgrade } from '../../src/state/upgrades/try-upgrade.ts';
import { finish } from '../../src/state/upgrades/walk.ts';
import { protocols, times } from '../fixtures/cluster.ts';
import { Deployed } from '../fixtures/deploys.ts';

interface Shop {
  users: Record<string, { name: string; note?: string }>;
  orders: { user: string; note?: string }[];
}

const onHeap = (bytes: number) => ({ heapBytes: bytes, totalBytes: bytes });
const source = (bytes: number) => ({ limit: onHeap(bytes), allocated: () => onHeap(0), collectGarbage() {} });
const shop = (count: number): Shop => ({
  users: Object.fromEntries(times(count, 0).map((_, i) => [`u${i}`, { name: 'N' }])),
  orders: times(count, 0).map((_, i) => ({ user: `u${(i * 7 + 1) % count}` })),
});
const noting = (length: number) => (state: Shop) => {
  for (const user of Object.values(state.users)) user.note = 'x'.repeat(length);
};
const extent = (state: object) => finish(extentOf(state, Object.keys));

function problemOf(
  state: object,
  upgrade: (state: never) => unknown,
  room: Partial<NonNullable<Trial['room']>>,
): string | undefined {
  const given = {
    usedBytes: 2 * plainSize(state),
    maxBytes: Infinity,
    name: 'a',
    canAllocate: () => true,
    reserve() {},
    ...room,
  };
  const steps = tryUpgrade({ definition: { upgrade }, state, from: 1, to: 2, unstored: [], room: given });
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value.problem;
  }
}

describe.each(protocols)('an upgrade that exceeds the memory of one member, on %s', (_, core) => {
  it.each(['mutations', 'commands'])('is refused, and passes once data is deleted, with %s', async (kind) => {
    const functions = { fill: (state: Shop, { count }: { count: number }) => void Object.assign(state, shop(count)) };
    const first = { name: 'shop', initial: shop(0), [kind as 'mutations']: functions };
    const versions = { version: 2, initialVersion: 1, minVersion: 1 };
    const cluster = new Deployed({ core: core(), state: defineState(first) });
    cluster.memory = source(10_000_000);
    await cluster.start();
    await cluster.send('a', { type: 'fill', count: 200 });
    const second = defineState({ ...first, ...versions, upgrade: noting(1000) });
    await cluster.deploy(second, ['a', 'b']);
    cluster.memory = source(300_000);
    await cluster.deploy(second, ['c']);
    const [leader] = await cluster.roles();
    expect(cluster.get(leader).status().failedUpgrade?.problem).toMatch(/does not fit: .* the memory of c allows/u);
    expect(cluster.versions()).toEqual([1, 1, 1]);

    await cluster.send('a', { type: 'fill', count: 100 });
    await cluster.advance(6000);
    expect(cluster.versions()).toEqual([2, 2, 2]);
    expect(cluster.get('c').status().memory?.usedBytes).toBeGreaterThan(200_000);
  });
});

describe('the trial of an upgrade', () => {
  it('admits a result of the very size of the limit', () => {
    const result = shop(100);
    noting(50)(result);
    const maxBytes = 2 * plainSize(result);
    expect(problemOf(shop(100), noting(50), { maxBytes })).toBeUndefined();
    expect(problemOf(shop(100), noting(50), { maxBytes: maxBytes - 1 })).toContain('Let upgrade add less');
  });

  it('lets a state beyond its limit keep its size', () => {
    const renaming = (name: string) => (state: Shop) => Object.values(state.users).map((user) => (user.name = name));
    expect(problemOf(shop(100), renaming('M'), { maxBytes: 0 })).toBeUndefined();
    expect(problemOf(shop(100), renaming('MM'), { maxBytes: 0 })).toContain('the state has now, which fill the memory of a');
  });

  it.each<[string, (state: Shop, text: () => string) => unknown]>([
    ['a map', (state, text) => Object.values(state.users).map((user) => (user.note = text()))],
    [
      'a list that refers to a map',
      ({ orders, users }, text) => orders.map((one) => (one.note = users[one.user]!.name + text())),
    ],
    [
      'a map that refers to a list',
      ({ orders, users }, text) => Object.values(users).map((one) => (one.note = orders[4000]!.user + text())),
    ],
  ])('makes only a few times the limit, if the result for %s would be a hundred times that', (_, upgrade) => {
    const [state, runs] = [shop(4096), [] as number[]];
    const maxBytes = 2.1 * plainSize(state);
    const counted = (copy: Shop): void => {
      let bytes = 0;
      upgrade(copy, () => {
        bytes += 30_000;
        return 'x'.repeat(30_000);
      });
      runs.push(bytes);
    };
    expect(problemOf(state, counted, { maxBytes })).toContain('does not fit');
    expect(Math.max(...runs)).toBeLessThan((4 * maxBytes) / 2);
  });

  it('does not blame an upgrade that fails only on a sample', () => {
    const upgrade = ({ orders }: Shop): void => void (orders[999]!.note = 'last');
    expect(problemOf(shop(1000), upgrade, {})).toBeUndefined();
  });

  it('needs room in the process for two copies before it begins, and for a second result afterwards', () => {
    const [bytes, free] = [plainSize(shop(10)), (max: number) => ({ canAllocate: (asked: number) => asked <= max })];
    expect(problemOf(shop(10), noting(0), free(2 * bytes))).toBeUndefined();
    expect(problemOf(shop(10), noting(0), free(2 * bytes - 1))).toContain('cannot be copied: this process has too little');
    expect(problemOf(shop(10), noting(1000), free(2 * bytes))).toContain('does not fit: this process has too little');
  });

  it('refuses a text that a snapshot may not be able to hold', () => {
    const upgrade = (state: { text: string }): void => void (state.text = 'x'.repeat(2 ** 26 + 1));
    expect(problemOf({ text: '' }, upgrade, {})).toContain('state.text would have 67108865 characters');
    expect(extent({ text: 'x'.repeat(2 ** 26) }).text).toBeUndefined();
  });
});

it.each([
  ['keys', maxObjectKeys, (count: number) => Object.fromEntries(times(count, 0).entries())],
  ['items', maxListItems, (count: number) => Object.assign([], { length: count })],
])('an upgrade may not take an object or a list beyond its limit of %s, or further beyond it', (kind, limit, create) => {
  // The first value of the part ends the measurement.
  const [full, over, further] = [0, 1, 2].map((more) => finish(extentOf({ part: create(limit + more) }, Object.keys, 140)));
  expect(oversizedPart(extent({}), full!)).toBeUndefined();
  expect(oversizedPart(full!, over!)).toContain(`state.part would have ${limit + 1} ${kind}`);
  expect(oversizedPart(over!, over!)).toBeUndefined();
  expect(oversizedPart(over!, further!)).toContain(`${limit + 2} ${kind}`);
});
