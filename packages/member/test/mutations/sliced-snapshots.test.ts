import { decodeText, type SnapshotReader } from '@quorate/interface';
import { expect, it, onTestFinished, vi } from 'vitest';
import { writeNote } from '../../src/state/deploys/snapshot-note.ts';
import { joined } from '../../src/state/joined.ts';
import { plainSize } from '../../src/state/memory/plain-size.ts';
import { recordWrites } from '../../src/state/mutations/draft/record-writes.ts';
import { applyWrites, withCopies } from '../../src/state/mutations/patches/writes.ts';
import { SlicedSnapshots } from '../../src/state/mutations/snapshots/sliced-snapshots.ts';
import { plainHash } from '../../src/state/plain-hash.ts';
import { plainMachine } from '../../src/state/plain-machine.ts';
import { randomProgram } from '../fixtures/random-programs.ts';

const note = writeNote({ due: 0, holes: [], rules: 2, traits: [], head: 'h' });

function restored(chunks: readonly Uint8Array[]) {
  const machine = plainMachine({ name: 'any', initial: {}, apply: () => 0 });
  const sink = machine.restore(1);
  for (const chunk of chunks) sink.write(chunk);
  sink.finish();
  return machine;
}

const resultOf = (step: () => number | undefined): number => step() ?? resultOf(step);

function chunksOf(reader: SnapshotReader): Uint8Array[] {
  const chunk = reader.next(65_536);
  return chunk === undefined ? [] : [chunk, ...chunksOf(reader)];
}

it('the keys of a wide object are listed once, and follow its changes', () => {
  const state = Object.fromEntries(Array.from({ length: 600 }, (_, n) => [n % 2 === 0 ? `k${n}` : n, n]));
  const snapshots = new SlicedSnapshots();
  const copy = () => restored(chunksOf(snapshots.begin(state, note)));
  copy();
  const keys = vi.spyOn(Object, 'keys');
  onTestFinished(() => keys.mockRestore());
  for (const key of ['k0', 'k2', '3']) snapshots.store.set(state, key, undefined);
  for (const key of ['new', 'k0', 'k4', '2']) snapshots.store.set(state, key, 0);
  expect(JSON.stringify(restored(chunksOf(copy().snapshot(1))).state())).toBe(JSON.stringify(state));
  expect(keys.mock.results.filter(({ value }) => (value as string[]).length > 500)).toHaveLength(0);
  snapshots.detach();
  state['direct'] = 1;
  expect(copy().state()).toEqual(state);
});

it.each([1, 2, 3, 4, 5, 6])('a snapshot and a hash show the state at their beginning, while patches go on (seed %i)', (seed) => {
  const records = () => Array.from({ length: 30 }, (_, n) => ({ n, tags: [[], {}], text: 'é{\n['.repeat(200) }));
  const state = {
    list: records(),
    deep: { byId: Object.fromEntries(records().map((one) => [`k${one.n}`, one])) },
    small: { a: [1] },
  };
  const [snapshots, expected] = [new SlicedSnapshots(), JSON.stringify(state)];
  const [{ store }, reader, chunks] = [snapshots, snapshots.begin(state, note), [] as Uint8Array[]];
  const hash = snapshots.hash(state);
  hash.step();
  for (let chunk = reader.next(7); chunk !== undefined; chunk = reader.next(seed * 3001)) {
    const count = chunks.push(chunk);
    if (count < 12)
      applyWrites(withCopies(recordWrites(state, store, randomProgram(100 * seed + count)), state, store), state, store);
    if (count !== 12 || seed % 2 === 0) continue;
    snapshots.detach();
    state.small = { a: [] };
  }
  expect(hash.isLost || resultOf(hash.step)).toBe(seed % 2 === 1 || resultOf(plainHash(JSON.parse(expected) as object)));
  const text = decodeText(joined(chunks)) ?? '';
  expect(JSON.stringify(JSON.parse(text))).toBe(expected);
  expect(Math.max(...text.split('\n').map(({ length }) => length))).toBeLessThan(20_000);
  const machine = restored(chunks);
  expect(JSON.stringify(machine.state())).toBe(expected);
  expect(machine.memoryUse?.().heapBytes).toBe(2 * plainSize(machine.state()));
  expect(() => restored(chunks.slice(0, -1))).toThrow('incomplete');
  expect(() => restored([...chunks, Uint8Array.of(48)])).toThrow('incomplete');
});
