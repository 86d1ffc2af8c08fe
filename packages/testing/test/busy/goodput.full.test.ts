import { describe, expect, test } from 'vitest';
import { kinds, overload, paths } from './overload.ts';
import type { Setting } from './overload.ts';
import { cores } from './shop.ts';

const timeoutMs = 1000;
const loads = [1.2, 2, 5];

async function expectGoodput(setting: Setting, load: number): Promise<void> {
  await using cluster = await overload(setting, timeoutMs);
  await cluster.offer(load, 3 * timeoutMs);
  expect((await cluster.offer(load, 2 * timeoutMs)).goodput).toBeGreaterThan(0.8);
  // Earlier callers go on with their retries for two timeouts.
  await cluster.offer(0.5, 2 * timeoutMs);
  const { calls } = await cluster.offer(0.5, timeoutMs);
  await cluster.advance(3 * timeoutMs);
  expect(new Set(await Promise.all(calls))).toEqual(new Set([true]));
}

// Each kind of call meets each load on each path, under one of the protocols.
describe.each(cores.map(([name, core], i) => ({ name, core, i })))('with $name', ({ core, i }) => {
  const cases = kinds.flatMap((kind, j) => paths.map((path, k) => ({ kind, path, load: loads[(i + j + k) % loads.length]! })));

  test.each(cases)('$kind of a $path at $load times the capacity are answered in time', ({ kind, path, load }) =>
    expectGoodput({ core, kind, path, callMs: 20 }, load),
  );
});

test.each(kinds)('a client whose window is always full sends %s that can still be answered', (kind) =>
  expectGoodput({ core: cores[0]![1], kind, path: 'far client', callMs: 20, maxInFlight: 50 }, 2),
);
