import type { CheckpointExport } from '@quorate/interface';
import { expect, test } from 'vitest';
import { encodeLogEntry } from '../../src/format/commands.ts';
import { endOfKeys } from '../../src/keys.ts';
import { Pin } from '../../src/snapshots/pin.ts';
import { TestStore } from '../support/disk-partition.ts';
import { bytesIn, put, restored } from '../support/machine.ts';

const whole = { start: '', end: endOfKeys, isReverse: false, maxEntries: 100, maxBytes: 1e9 };

/** A partition whose last checkpoint has the record `old` at each key. */
function stored(keys = ['a']) {
  const node = new TestStore({ budget: 1e6 });
  const partition = node.open();
  const write = (...steps): void => {
    partition.run(...steps);
    partition.checkpoint();
  };
  write(...keys.map((key) => put(key, 'old')));
  return { node, partition, write };
}

/** Crashes a node, and opens its partition once the new process has swept the database. */
function restarted({ disk }: TestStore) {
  const next = new TestStore({ disk });
  next.run();
  return next.open();
}

test('a record that was read ahead for a command that never came is not served after a write', () => {
  const keys = 'abcdef'.split('');
  const { partition, write } = stored(keys);
  const command = { do: 'run', steps: keys.map((key) => put(key, 'never')), mayGrow: true };
  expect(partition.durable.preload(encodeLogEntry({ command, forget: [] }))).toBe(true);
  write(put('a', 'new'), put('b', 'new'));
  expect([partition.get('a'), partition.get('b')]).toEqual(['new', 'new']);
});

test('the records that were loaded for a handover follow later writes and deletions', () => {
  const { partition, write } = stored(['a', 'b']);
  expect(partition.machine.loadTop('', 1e6)).toBe(true);
  write(put('a', 'new'), put('b', ''));
  expect([partition.get('a'), partition.get('b')]).toEqual(['new', undefined]);
});

test('an export does not see later checkpoints', () => {
  const { node, partition, write } = stored();
  const exported = node.call<CheckpointExport>((done) => partition.durable.export(done));
  write(put('a', 'new'));
  expect(restored(bytesIn(exported.snapshot())).get('a')).toBe('old');
});

test('a snapshot of a space does not see later writes that are still in memory', () => {
  const { partition } = stored();
  const pin = new Pin(1, partition.machine.state, 1);
  const before = pin.readPage(whole);
  partition.run(put('a', 'new'));
  expect(pin.readPage(whole)).toEqual(before);
});

test('acknowledged writes stay readable if their checkpoint fails', () => {
  const { node, partition } = stored();
  partition.run(put('a', 'new'), put('b', 'new'));
  node.disk.onAccess = (_key, isRead) => {
    if (!isRead) throw new Error('no space');
  };
  expect(() => partition.checkpoint()).toThrow('no space');
  expect([partition.get('a'), partition.get('b')]).toEqual(['new', 'new']);
});

test('restored records are swept neither before their first checkpoint nor after a restart', () => {
  const { node, partition } = stored();
  const sink = partition.machine.restore();
  sink.write(partition.exported());
  node.run();
  sink.finish();
  partition.checkpoint();
  expect(restarted(node).get('a')).toBe('old');
});

test('a restore after a restart does not mix with the records that it replaces', () => {
  const { node, partition, write } = stored();
  const snapshot = partition.exported();
  const restoreIn = (one: typeof partition): void => {
    const sink = one.machine.restore();
    sink.write(snapshot);
    sink.finish();
    one.checkpoint();
  };
  restoreIn(partition);
  write(put('b', 'replaced'));
  const next = restarted(node);
  restoreIn(next);
  expect([next.get('a'), next.get('b')]).toEqual(['old', undefined]);
});

test('a restart keeps the active version of the record function', () => {
  const { node, partition } = stored();
  partition.machine.versionActivated(2);
  partition.checkpoint();
  expect(restarted(node).query({ ask: 'status' }).kindVersion).toBe(2);
});

test('a checkpoint of a newer release is refused, and not taken for an empty partition', () => {
  const { node } = stored();
  node.disk.synced.get('hr1')[0] = 100;
  expect(() => restarted(node)).toThrow('a newer release');
});

test('a scan finds a long key that was stored together with the deletion of its only neighbour', () => {
  const [added, deleted] = ['a', 'b'].map((last) => 'p'.repeat(1000) + last);
  const { node, write } = stored([deleted]);
  write(put(added, 'new'), put(deleted, ''));
  const { entries } = restarted(node).query({ ask: 'page', isLocal: true, ...whole });
  expect(entries.map(([key]) => key)).toEqual([added]);
});
