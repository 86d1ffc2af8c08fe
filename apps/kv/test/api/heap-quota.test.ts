import { getHeapStatistics } from 'node:v8';
import { expect, test, vi } from 'vitest';
import { realMember } from './real-member.ts';

vi.mock('node:v8', async (original) => ({ ...(await original<object>()), getHeapStatistics: vi.fn<typeof getHeapStatistics>() }));

async function fill(heapBytes: number) {
  vi.mocked(getHeapStatistics).mockReturnValue({ heap_size_limit: heapBytes } as ReturnType<typeof getHeapStatistics>);
  const { put } = await realMember();
  for (let i = 0; i < 50; i++) await put(`k${i}`);
}

test('a store is full before the heap is, and a larger heap makes room', async () => {
  await expect(fill(5000)).rejects.toThrow('database space exceeded');
  await fill(5_000_000);
});
