import { expect, test } from 'vitest';
import type { RecordStore } from '../../src/engine/record-store.ts';
import { scrubSteps } from '../../src/engine/scrub-steps.ts';

test.each([false, true])(
  'the scrub reads all but the generations that are not in use, from a random one on, in slices: %s',
  (isOver) => {
    const keys = ['h1', 'n', 'ra/1ka', 'ra/1kb', 'rb/2ka', 'rc/3ka', 'rc/4ka', 'x'];
    const read: string[] = [];
    function* range(start: string, end: string): Generator<readonly [string, Uint8Array]> {
      for (const key of keys.filter((one) => one >= start && one < end)) {
        read.push(key);
        yield [key, new Uint8Array(0)];
      }
    }
    const store = { database: { range }, sweeper: { inUse: new Set(['rc/4', 'ra/1', 'rc/3']) }, timer: () => () => isOver };
    for (const [i, first] of ['h1', 'rc/4ka', 'ra/1ka', 'rc/3ka'].entries()) {
      const step = scrubSteps(store as unknown as RecordStore, () => i / 4);
      for (let pass = 0; pass < 2; pass++) {
        for (let result = step(); 'isLast' in result && !result.isLast;) result = step();
        expect(read[0]).toBe(first);
        expect(read.splice(0).sort()).toEqual(keys.filter((key) => key !== 'rb/2ka'));
      }
    }
  },
);
