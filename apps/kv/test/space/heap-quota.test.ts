import v8 from 'node:v8';
import { expect, test, vi } from 'vitest';
import { realMember } from '../fixtures/real-member.ts';

async function fill(heapBytes: number) {
  const heap = vi.spyOn(v8, 'getHeapStatistics').mockReturnValue({ heap_size_limit: heapBytes });
  const { put } = await realMember().finally(() => heap.mockRestore());
  for (let i = 0; i < 50; i++) await put(`k${i}`);
}

test('a store is full before the heap is, and a larger heap makes room', { tags: 'large' }, async () => {
  await expect(fill(5000)).rejects.toThrow('database space exceeded');
  await fill(5_000_000);
});
