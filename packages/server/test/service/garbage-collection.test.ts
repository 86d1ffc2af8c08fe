import { setImmediate as nextTurn } from 'node:timers/promises';
import v8 from 'node:v8';
import { expect, onTestFinished, test, vi } from 'vitest';

test('large responses request a collection only in a service, once for every 2 MiB', async () => {
  // Other tests of this worker may have run a service, so this one needs its own copy of the module.
  const copy = new URL('../../src/service/garbage-collection.ts?copy', import.meta.url).href;
  const { countSentBytes, noteSent } = (await import(copy)) as typeof import('../../src/service/garbage-collection.ts');
  // A heap that seems large is looked at, and not collected.
  const looks = vi.spyOn(v8, 'getHeapStatistics').mockReturnValue({ ...v8.getHeapStatistics(), used_heap_size: 2 ** 30 });
  onTestFinished(() => looks.mockRestore());
  const requestsAfter = async (mebibytes: number): Promise<number> => {
    looks.mockClear();
    noteSent(mebibytes * 2 ** 20);
    await nextTurn();
    return looks.mock.calls.length;
  };
  expect(await requestsAfter(4)).toBe(0);
  countSentBytes();
  expect([await requestsAfter(1), await requestsAfter(1), await requestsAfter(1)]).toEqual([0, 1, 0]);
});
