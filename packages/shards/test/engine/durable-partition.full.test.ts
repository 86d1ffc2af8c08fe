import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import { endOfKeys } from '../../src/keys.ts';
import { splitKey } from '../../src/splits/split-keys.ts';
import { Pin } from '../../src/snapshots/pin.ts';
import { TestStore } from '../support/disk-partition.ts';
import { bytesIn, idOf, put, restored, TestPartition } from '../support/machine.ts';

const part = 'p'.repeat(1000);
const keys = ['', 'a', 'a\0', 'b', '\u00FF', part.slice(1), part, `${part}\0`, `${part}a`, part + part, `${part + part}b`, 'q'];
const key = fc.constantFrom(...keys, 'p'.repeat(16_384));
const steps = fc
  .uniqueArray(fc.tuple(key, fc.constantFrom('', '', 'x', 'y'.repeat(200))), { minLength: 1, maxLength: 7, selector: ([k]) => k })
  .map((pairs) => pairs.map(([name, text]) => put(name, text)));
const id = fc.integer({ min: 1, max: 3 }).map((counter) => idOf(counter));
const action = fc.oneof(
  { weight: 6, arbitrary: fc.record({ do: fc.constant('run'), steps, mayGrow: fc.constant(true) }) },
  fc.record({ do: fc.constant('prepare'), id, steps, participants: fc.constant([1, 2]), mayGrow: fc.constant(true) }),
  fc.record({ do: fc.constantFrom('commit', 'abort', 'ask'), id }),
  fc.record({ do: fc.constant('hand over'), start: key }),
  { weight: 6, arbitrary: fc.record({ do: fc.constantFrom('checkpoint', 'wait', 'wait'), events: fc.nat(8) }) },
  { weight: 2, arbitrary: fc.record({ do: fc.constantFrom('crash', 'restore', 'pin'), events: fc.nat(8) }) },
);
const whole = { start: '', end: endOfKeys, isReverse: false, maxEntries: 100, maxBytes: 1e9 };
const hashOf = (bytes: Uint8Array): number => restored(bytes).machine.stateHash();
const snapshotOf = ({ machine }: TestPartition): Uint8Array => bytesIn(machine.snapshot());
const prefixesIn = ({ disk }: TestStore): string[] => [...new Set(disk.synced.keysArray().map((name) => name.slice(0, 12)))];

function restore(partition: TestPartition, bytes: Uint8Array, between: () => void) {
  const sink = partition.machine.restore();
  for (let at = 0; at < bytes.length; at += 3000) {
    sink.write(bytes.subarray(at, at + 3000));
    between();
  }
  return sink;
}

test('a partition on disk answers like one in memory, whenever batches end or the process crashes', async () => {
  const bounds = fc.record({ start: key, end: fc.oneof(key, fc.constant(endOfKeys)), maxEntries: fc.constantFrom(2, 100) });
  const property = fc.property(fc.array(fc.tuple(action, bounds), { maxLength: 40, size: 'max' }), (actions) => {
    let node = new TestStore();
    let [disk, memory] = [node.open(), new TestPartition()];
    const stored = [snapshotOf(memory)];
    const pins: [Pin, Pin][] = [];
    let isTaking = false;
    disk.checkpoint(Uint8Array.of(0));
    const both = (command: object) => expect(disk.apply(command)).toEqual(memory.apply(command));
    for (const [next, range] of actions) {
      const { state } = memory.machine;
      if (next.do === 'checkpoint' && !isTaking) {
        isTaking = true;
        disk.durable.checkpoint(Uint8Array.of(stored.push(snapshotOf(memory)) - 1), () => (isTaking = false));
      } else if (next.do === 'crash') {
        node = new TestStore({ disk: node.disk, draw: next.events / 9 });
        disk = node.open();
        expect(disk.head[0]).toBeGreaterThanOrEqual(stored.length - (isTaking ? 2 : 1));
        stored.length = Number(disk.head[0]) + 1;
        [memory, isTaking, pins.length] = [restored(stored.at(-1)), false, 0];
        expect(hashOf(disk.exported())).toBe(memory.machine.stateHash());
      } else if (next.do === 'restore' && !isTaking) restore(disk, snapshotOf(memory), () => node.run(next.events)).finish();
      else if (next.do === 'pin') pins.push([new Pin(1, disk.machine.state, 1), new Pin(1, state, 1)]);
      else if (next.do === 'hand over' && state.servedEnd < state.end) both({ do: 'release', start: state.servedEnd, to: 2 });
      else if (next.do === 'hand over') both({ do: 'close', start: next.start, end: state.end, to: 2 });
      else if (next.events !== undefined) node.run(next.events);
      else if (next.do !== 'prepare' || state.transactions.size === 0) both(next);
      for (const isReverse of range.start < range.end ? [false, true] : []) {
        const query = { ask: 'page', isLocal: true, ...whole, ...range, isReverse };
        expect(disk.query(query)).toEqual(memory.query(query));
      }
    }
    node.run();
    const { bytes } = disk.checkpoint();
    node.run();
    expect([disk.exported().length, hashOf(disk.exported())]).toEqual([bytes, memory.machine.stateHash()]);
    expect(disk.query({ ask: 'status' })).toEqual(memory.query({ ask: 'status' }));
    for (const limit of [1024, Infinity]) expect(splitKey(disk.machine.state, limit)).toBe(splitKey(memory.machine.state, limit));
    for (const [own, other] of pins) expect([own.mark, own.readPage(whole)]).toEqual([other.mark, other.readPage(whole)]);
    expect(prefixesIn(node).filter((name) => /^[gr]/u.test(name)).length).toBe(Math.min(1, memory.machine.state.records.size));
    expect([node.store.overlayBytes, node.failures]).toEqual([0, []]);
  });
  await fc.assert(property, { numRuns: 25 });
});

function filled(node: TestStore, name = 'r1', count = 50) {
  const partition = node.open(name);
  partition.run(...Array.from({ length: count }, (_, i) => put(`k${i}`, 'x'.repeat(100))));
  partition.checkpoint();
  return partition;
}

test('an interrupted restore and a cleared replica are swept after a crash, and their neighbour is kept', () => {
  const node = new TestStore({ readMs: 1 });
  const [kept, cleared] = [filled(node, 'r1'), filled(node, 'r12')];
  restore(kept, kept.exported(), () => node.run());
  node.call((done) => cleared.durable.close(done));
  node.call((done) => cleared.durable.clear('r12', done));
  expect(prefixesIn(node).filter((name) => name.startsWith('r'))).toHaveLength(3);
  const next = new TestStore({ disk: node.disk });
  next.run();
  expect(prefixesIn(next)).toEqual(['hr1', 'n', 'rr1/00000001']);
  expect([next.open('r1').get('k7'), next.open('r12').head]).toEqual(['x'.repeat(100), 'empty']);
});

test('deleting long keys leaves nothing of them', () => {
  const node = new TestStore();
  const partition = node.open();
  for (const text of ['x', '']) {
    partition.run(...keys.map((name) => put(name, text)));
    partition.checkpoint();
  }
  expect(prefixesIn(node)).toEqual(['hr1', 'n']);
});

test('an idle partition is woken for the budget, and a restore goes on while others use all of it', () => {
  const node = new TestStore({ budget: 16_000 });
  const snapshot = filled(node, 'r1').exported();
  const onPressure = vi.fn<() => void>();
  const [idle, busy, restoring] = [node.open('r2', onPressure), node.open('r3'), node.open('r4')];
  idle.run(put('a', 'x'.repeat(7000)));
  expect([idle.durable.pressure(), onPressure.mock.calls.length]).toEqual([0, 0]);
  busy.run(put('a', 'x'.repeat(1000)));
  expect([idle.durable.pressure(), busy.durable.pressure(), onPressure.mock.calls.length]).toEqual([1, 0, 1]);
  busy.run(put('b', 'x'.repeat(9000)));
  const pressures = new Set<string>();
  restore(restoring, snapshot, () => {
    const before = restoring.durable.pressure();
    node.run();
    pressures.add(`${before} then ${restoring.durable.pressure()}, beside ${busy.durable.pressure()}`);
  }).finish();
  expect([...pressures, restoring.get('k7')]).toEqual(['2 then 0, beside 2', 'x'.repeat(100)]);
});

test('checkpoints share a batch, and a write reads once', () => {
  const node = new TestStore({ budget: 1e6 });
  const partitions = ['r1', 'r2', 'r3'].map((name) => filled(node, name));
  const { batches, reads } = node.store.totals;
  for (const partition of partitions) {
    partition.run(put('k1', 'y'), put('new', 'y'));
    partition.durable.checkpoint(Uint8Array.of(1), () => {});
  }
  node.run();
  expect(node.store.totals).toMatchObject({ batches: batches + 1, reads: reads + 6 });
});

test('a failed read is reported, and is no reply', () => {
  const node = new TestStore();
  const partition = filled(node);
  node.disk.onAccess = () => {
    throw new Error('checksum mismatch');
  };
  expect(() => partition.get('k1')).toThrow('E_DATA_DAMAGED');
  expect(() => partition.run(put('k1', 'if absent'))).toThrow('E_DATA_DAMAGED');
  expect(() => partition.query({ ask: 'page', isLocal: true, ...whole })).toThrow('E_DATA_DAMAGED');
  expect(node.failures.map(({ code }) => code)).toEqual(Array.from({ length: 3 }, () => 'E_DATA_DAMAGED'));
});

test('after a failed batch no checkpoint is stored, because it would lack those changes', () => {
  const node = new TestStore();
  const partition = filled(node);
  partition.run(put('k1', 'lost'));
  node.disk.onAccess = () => {
    throw new Error('no space');
  };
  expect(() => partition.checkpoint(Uint8Array.of(2))).toThrow('no space');
  node.disk.onAccess = () => {};
  expect(() => partition.checkpoint(Uint8Array.of(3))).toThrow('no space');
  expect(new TestStore({ disk: node.disk }).open().head).toEqual(Uint8Array.of(1));
});
