import { crc32, failure } from '@quorate/interface';
import { expect, test } from 'vitest';
import { snapshotResidue } from '../../src/snapshots/snapshot-format.ts';
import { SnapshotSlices } from '../../src/snapshots/snapshot-slices.ts';

const head = new Uint8Array(52).fill(7);

/** Creates slices over a reader that reuses its buffer, and takes a millisecond per chunk. */
function slicesOf(state: Uint8Array, chunkBytes: number) {
  const seen = { nowMs: 0, closed: 0 };
  const memory = new Uint8Array(chunkBytes);
  let offset = 0;
  const next = (maxBytes: number): Uint8Array | undefined => {
    const chunk = state.subarray(offset, offset + Math.min(chunkBytes, maxBytes));
    memory.set(chunk);
    offset += chunk.length;
    seen.nowMs += 1;
    return chunk.length === 0 ? undefined : memory.subarray(0, chunk.length);
  };
  const reader = { next, close: () => void seen.closed++, version: 1 };
  return { seen, slices: new SnapshotSlices(reader, head, { crc32, monotonicMs: () => seen.nowMs }) };
}

test.each([
  { stateBytes: 0, chunkBytes: 1, sliceMs: 1 },
  { stateBytes: 20_000, chunkBytes: 333, sliceMs: 0 },
  { stateBytes: 65_533, chunkBytes: 65_533, sliceMs: Infinity },
  { stateBytes: 65_536, chunkBytes: 4096, sliceMs: Infinity },
  { stateBytes: 400_000, chunkBytes: 5000, sliceMs: 3 },
  { stateBytes: 2_000_000, chunkBytes: 65_535, sliceMs: Infinity },
])('slices are the state and its checksum, and last while the next is read: %o', ({ stateBytes, chunkBytes, sliceMs }) => {
  const state = new Uint8Array(stateBytes);
  for (let i = 0; i < stateBytes; i++) state[i] = i % 251;
  const { slices, seen } = slicesOf(state, chunkBytes);
  const written: Uint8Array[] = [];
  let writing: Uint8Array = head;
  let end = head.length;
  while (!slices.isEnded) {
    const slice = slices.next(seen.nowMs + sliceMs) as Uint8Array;
    written.push(writing.slice());
    writing = slice;
    end += slice.length;
    expect(slices.isEnded || slice.length < 4096 || end % 4096 === 0).toBe(true);
  }
  const whole = Buffer.concat([...written, writing]);
  expect(whole.subarray(head.length, -4).equals(state)).toBe(true);
  expect([crc32(whole, 0), seen.closed]).toEqual([snapshotResidue, 1]);
});

test('a small state gets a small buffer', () => {
  const slice = slicesOf(new Uint8Array(20_000), 333).slices.next(Infinity) as Uint8Array;
  expect([slice.length, slice.buffer.byteLength]).toEqual([20_004, 65_536]);
});

test('a failure of the reader is passed on', () => {
  const failed = failure('E_STATE_MACHINE', 'it threw', 70);
  const reader = { next: () => failed, close: () => {}, version: 1 };
  expect(new SnapshotSlices(reader, head, { crc32, monotonicMs: () => 0 }).next(1)).toBe(failed);
});
