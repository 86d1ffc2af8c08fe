import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { encodeLogEntry } from '../src/format/commands.ts';
import { endOfKeys } from '../src/keys.ts';
import { topSlice } from '../src/splits/split-keys.ts';
import { bytesIn, idOf, look, put, restored, TestPartition } from './support/machine.ts';

describe('transactions', () => {
  test('a prepared write is invisible and blocks its key until the commit', () => {
    const partition = new TestPartition();
    partition.run(put('a', 'old'), put('b', 'old'));
    expect(partition.prepare(idOf(1), put('a', 'new'), look('b')).is).toBe('prepared');
    expect([partition.get('a'), partition.get('a', true), partition.get('b')]).toEqual(['blocked', 'old', 'old']);
    expect([partition.run(put('b', 'x')).is, partition.prepare(idOf(2), look('b')).is]).toEqual(['blocked', 'blocked']);
    partition.apply({ do: 'commit', id: idOf(1) });
    expect([partition.get('a'), partition.run(put('b', 'x')).is]).toEqual(['new', 'done']);
  });

  test('a failed step leaves no write and no lock, and every failure is reported', () => {
    const partition = new TestPartition();
    partition.run(put('b', 'old'));
    const { failures } = partition.prepare(idOf(1), put('a', 'x'), put('b', 'x', 0), put('c', 'x', 5));
    expect(failures.map(({ step, cause, version }) => [step, cause, version])).toEqual([
      [1, 'version', 1],
      [2, 'version', 0],
    ]);
    expect([partition.get('a'), partition.machine.state.transactions.size]).toEqual([undefined, 0]);
  });

  test('after `never`, neither that transaction nor an earlier one of its router can be prepared', () => {
    const partition = new TestPartition();
    expect(partition.apply({ do: 'ask', id: idOf(5, 2) }).is).toBe('never');
    partition.apply({ do: 'ask', id: idOf(1, 2) });
    const ids = [idOf(5, 2), idOf(4, 2), idOf(9, 1), idOf(6, 2), idOf(1, 3), { ...idOf(1), router: 8 }];
    expect(ids.map((id, i) => partition.prepare(id, put(`k${i}`, 'x')).is).join()).toBe(
      'fenced,fenced,fenced,prepared,prepared,prepared',
    );
  });

  test('a commit is remembered until it is forgotten, and an abort or an early forget cannot undo it', () => {
    const partition = new TestPartition();
    const ask = (counter: number) => partition.apply({ do: 'ask', id: idOf(counter) }).is;
    partition.prepare(idOf(3), put('a', 'x'));
    partition.apply({ do: 'forget', id: idOf(3) }, [idOf(3)]);
    expect([ask(3), ask(2)]).toEqual(['prepared', 'never']);
    for (const step of ['commit', 'abort']) partition.apply({ do: step, id: idOf(3) });
    expect([ask(3), partition.get('a')]).toEqual(['committed', 'x']);
    partition.apply({ do: 'forget', id: idOf(3) });
    expect([ask(3), ask(4)]).toEqual(['forgotten', 'never']);
  });

  test('blocked commands with a claim get their keys in turn, and only locks must wait for them', () => {
    const partition = new TestPartition();
    const queue = (counter: number, ...steps) =>
      partition.apply({ do: 'prepare', id: idOf(counter), claim: idOf(counter), participants: [1, 2], mayGrow: true, steps }).is;
    const turns = () => [2, 3].map((counter) => partition.query({ ask: 'probe', key: 'a', claim: idOf(counter) }).is).join();
    partition.prepare(idOf(1), put('a', 'x'));
    expect([queue(2, put('a', 'x'), put('b', 'x')), queue(3, put('b', 'x')), queue(2, put('a', 'x'), put('b', 'x'))].join()).toBe(
      'blocked,blocked,blocked',
    );
    partition.apply({ do: 'commit', id: idOf(1) });
    expect([turns(), partition.prepare(idOf(4), put('a', 'x')).is, partition.run(put('b', 'y')).is]).toEqual([
      'ok,blocked',
      'blocked',
      'done',
    ]);
    partition.apply({ do: 'withdraw', id: idOf(2) });
    expect([queue(3, put('b', 'x')), partition.machine.state.reservations.all.size]).toEqual(['prepared', 0]);
  });

  test('a full partition takes what does not grow it', () => {
    const partition = new TestPartition();
    partition.run(put('a', 'xx'), put('b', 'xx'));
    const run = (...steps) => partition.apply({ do: 'run', steps, mayGrow: false }).is;
    expect([run(put('a', 'xxx')), run(put('c', 'x')), run(put('a', 'yy')), run(put('b', ''), put('c', 'x'))].join()).toBe(
      'full,full,done,done',
    );
  });
});

describe('a handover', () => {
  function closed() {
    const [source, target] = [new TestPartition(), new TestPartition({ isOpen: false })];
    source.run(put('a', '1'), put('m', '2'), put('n', '3'), put('z', '4'));
    source.prepare(idOf(1), put('n', 'late'));
    source.apply({ do: 'close', start: 'm', end: endOfKeys, to: 9 });
    return { source, target };
  }

  test('a closing slice takes no new locks, and serves nothing once the old ones are gone', () => {
    const { source } = closed();
    expect([source.prepare(idOf(2), put('m', 'x')).is, source.run(put('m', 'y')).is, source.get('m')]).toEqual([
      'blocked',
      'done',
      'y',
    ]);
    source.apply({ do: 'commit', id: idOf(1) });
    expect([source.get('m'), source.run(put('zz', 'x')).is, source.get('m', true), source.get('a')]).toEqual([
      'blocked',
      'blocked',
      'y',
      '1',
    ]);
  });

  test('late and repeated commands change nothing, and versions keep rising', () => {
    const { source, target } = closed();
    source.apply({ do: 'commit', id: idOf(1) });
    const [small, large] = [topSlice(source.machine, 'm', 1), topSlice(source.machine, 'm', 1e6)];
    expect([target.get('z'), target.apply({ do: 'adopt', ...small }).start, target.get('n')]).toEqual([
      'blocked',
      'z',
      'blocked',
    ]);
    expect(target.run(put('z', 'newer')).is).toBe('done');
    expect([small, large].map((slice) => target.apply({ do: 'adopt', ...slice }).start)).toEqual(['z', 'z']);
    source.apply({ do: 'release', start: 'z', to: 9 });
    expect([source.get('z'), source.get('n')]).toEqual(['moved', 'blocked']);
    target.apply({ do: 'adopt', ...topSlice(source.machine, 'm', 1e6) });
    for (const start of ['m', 'z', 'a']) source.apply({ do: 'release', start, to: 9 });
    source.apply({ do: 'close', start: 'a', end: endOfKeys, to: 9 });
    expect(source.run(put('n', 'x'))).toEqual({ is: 'moved', start: 'm', end: endOfKeys, to: 9 });
    expect([source.get('a'), source.machine.state.bytes, target.get('n'), target.get('z')]).toEqual(['1', 202, 'late', 'newer']);
    expect(target.run(look('n'), look('z')).results.map(({ version }) => version)).toEqual([2, 3]);
  });

  test('the new owner knows the last deletion', () => {
    const { source, target } = closed();
    source.run(put('z', ''));
    source.apply({ do: 'commit', id: idOf(1) });
    target.apply({ do: 'adopt', ...topSlice(source.machine, 'm', 1e6) });
    expect(target.query({ ask: 'get', isLocal: false, keys: ['z'] }).lastDeletion).toBe(2);
  });

  test('records of a newer version wait until the new owner has activated it', () => {
    const { source, target } = closed();
    source.machine.versionActivated(2);
    const adopt = () => target.apply({ do: 'adopt', ...topSlice(source.machine, 'z', 1) }).start;
    expect(adopt()).toBe(endOfKeys);
    target.machine.versionActivated(2);
    expect(adopt()).toBe('z');
  });
});

const key = fc.string({ unit: fc.constantFrom('\0', 'a', 'b', 'c', 'd', '\u00FF'), maxLength: 4 });
const writes = fc.array(fc.tuple(key, fc.constantFrom('', 'x', 'yy')), { maxLength: 300, size: 'max' });

function modelAfter(partition: TestPartition, changes: [string, string][], model = new Map<string, string>()) {
  for (const [name, text] of changes) {
    partition.run(put(name, text));
    if (text === '') model.delete(name);
    else model.set(name, text);
  }
  return model;
}

test('pages return a range exactly, in both directions, and stop at a lock', async () => {
  const cases = fc.tuple(writes, key, fc.oneof(key, fc.constant(endOfKeys)), key, fc.boolean(), fc.integer({ min: 1, max: 50 }));
  await fc.assert(
    fc.property(cases, ([changes, low, high, locked, isReverse, maxEntries]) => {
      const partition = new TestPartition();
      const inRange = [...modelAfter(partition, changes).keys()].filter((name) => low <= name && name < high).toSorted();
      partition.prepare(idOf(1), put(locked, 'x'));
      const found = [];
      let [start, end, blockedAt] = [low, high, undefined];
      while (start < end) {
        const reply = partition.query({ ask: 'page', isLocal: false, start, end, isReverse, maxEntries, maxBytes: 100 });
        if (reply.is === 'blocked') {
          blockedAt = reply.key;
          expect(found).toEqual(
            isReverse ? inRange.filter((name) => name > locked).toReversed() : inRange.filter((name) => name < locked),
          );
          partition.apply({ do: 'abort', id: idOf(1) });
        } else [start, end] = isReverse ? [start, reply.next] : [reply.next, end];
        found.push(...(reply.entries ?? []).map(([name]) => name));
      }
      expect(found).toEqual(isReverse ? inRange.toReversed() : inRange);
      expect(blockedAt).toBe(low <= locked && locked < high ? locked : undefined);
    }),
    { numRuns: 30 },
  );
});

test('a snapshot has the state at its start, whatever is applied while it is read', async () => {
  await fc.assert(
    fc.property(writes, writes, key, fc.integer({ min: 1, max: 300 }), (before, after, cut, chunkBytes) => {
      const partition = new TestPartition();
      const model = modelAfter(partition, before);
      const [hash, reader] = [partition.machine.stateHash(), partition.machine.snapshot()];
      modelAfter(partition, after);
      partition.apply({ do: 'close', start: cut, end: endOfKeys, to: 9 });
      partition.apply({ do: 'release', start: cut, to: 9 });
      const copy = restored(bytesIn(reader, chunkBytes), chunkBytes + 1);
      expect(copy.machine.stateHash()).toBe(hash);
      expect([...copy.machine.state.records.keys()].map((name) => [name, copy.get(name)])).toEqual(
        [...model.keys()].toSorted().map((name) => [name, model.get(name)]),
      );
    }),
    { numRuns: 20 },
  );
});

test('a snapshot keeps a transaction prepared that commits while it is read', () => {
  const partition = new TestPartition();
  partition.prepare(idOf(1), put('a', 'new'));
  const reader = partition.machine.snapshot();
  partition.apply({ do: 'commit', id: idOf(1) });
  const copy = restored(bytesIn(reader));
  copy.apply({ do: 'commit', id: idOf(1) });
  expect(copy.get('a')).toBe('new');
});

describe('the stored formats', () => {
  const commands = [
    { do: 'run', mayGrow: true, steps: [put('a', '1'), put('b', '2', 0), put('m', '3'), put('z', '4')] },
    { do: 'run', mayGrow: false, steps: [put('z', '')] },
    { do: 'prepare', id: idOf(1), participants: [1, 300], mayGrow: true, steps: [put('c', '5')] },
    { do: 'commit', id: idOf(1) },
    { do: 'forget', id: idOf(1) },
    { do: 'prepare', id: idOf(2), participants: [1, 2], mayGrow: true, steps: [put('d', '6')] },
    { do: 'commit', id: idOf(2) },
    { do: 'prepare', id: idOf(3), participants: [1, 2], mayGrow: true, steps: [put('a', ''), look('b'), put('e', '7')] },
    { do: 'run', claim: idOf(5), mayGrow: true, steps: [put('a', '8'), put('f', '9')] },
    { do: 'withdraw', id: idOf(6) },
    { do: 'ask', id: idOf(4) },
    { do: 'abort', id: idOf(4) },
    {
      do: 'adopt',
      start: '',
      end: 'a',
      entries: [['0', { version: 1, bytes: Uint8Array.of(1) }]],
      lastVersion: 2,
      lastDeletion: 1,
      kindVersion: 1,
    },
    { do: 'close', start: 'm', end: endOfKeys, to: 9 },
    { do: 'release', start: 'x', to: 9 },
    { do: 'shut' },
    { do: 'nothing' },
  ];
  const hex = (bytes: Uint8Array) => Buffer.from(bytes).toString('hex');
  const partition = new TestPartition();
  for (const command of commands) partition.apply(command);
  const snapshot = bytesIn(partition.machine.snapshot());

  test('stay as they are', () => {
    expect(commands.map((command) => hex(encodeLogEntry({ command, forget: command.do === 'nothing' ? [idOf(9)] : [] }))))
      .toMatchInlineSnapshot(`
        [
          "000000010402610002310262010232026d000233027a000234",
          "0000000001027a0001",
          "01000701010201ac020001010263000235",
          "0300070101",
          "0500070101",
          "01000701020201020001010264000236",
          "0300070102",
          "010007010302010200010302610001026200000265000237",
          "000001070105010202610002380266000239",
          "0b00070106",
          "0200070104",
          "0400070104",
          "0700010261010230010201020101",
          "0600026d0009",
          "0800027809",
          "0900",
          "0a01070109",
        ]
      `);
    expect(hex(snapshot)).toMatchInlineSnapshot(
      `"2700000000000102780101026d0278090102780009010701050202610266000a12040201070104010701010c0000000107010202010201000000001e0000000107010302010203010001023200000103026101000262000002650002371b00000002050261010231026201023202630302350264040236026d0102330100000003"`,
    );
  });

  test('a snapshot restores every field', () => {
    const fieldsOf = ({ machine: { state } }: TestPartition) => ({
      ...Object.fromEntries(Object.entries(state)),
      records: state.records.toArray(),
      locks: state.locks.toArray(),
    });
    expect(fieldsOf(restored(snapshot, 3))).toEqual(fieldsOf(partition));
  });

  test('a snapshot that is cut short anywhere is refused', () => {
    for (let length = 0; length < snapshot.length; length++)
      expect(() => restored(snapshot.subarray(0, length))).toThrow(/incomplete/u);
  });

  test('what a newer release has written is refused', () => {
    expect(() => restored(snapshot.with(5, 2))).toThrow(/newer release/u);
    expect(() => partition.machine.apply(Uint8Array.of(99, 0), { ordinal: 99 }, {})).toThrow(/newer release/u);
  });
});
