import { crc32 } from '@quorate/interface';
import { expect, test } from 'vitest';
import { commandIdLimits, CommandIdTable } from '../../src/apply/command-id-table.ts';
import { encodeReplicaState, SnapshotDecoder } from '../../src/snapshots/snapshot-format.ts';

const add = (table: CommandIdTable, id: string, bytes = 1, appliedMs = 0) =>
  table.add({ id, checksum: 7, appliedMs, reply: new Uint8Array(bytes).fill(9) });

function throughSnapshot(table: CommandIdTable): CommandIdTable {
  const decoder = new SnapshotDecoder(crc32, () => {});
  decoder.write(
    encodeReplicaState({ ordinal: 1, clusterMs: 0, wallMs: 0, tenure: 0, version: 1, sessions: [], commandIds: table.encode() }),
  );
  const restored = new CommandIdTable();
  add(restored, 'replaced');
  restored.replace(decoder.state.commandIds);
  return restored;
}

test('exactly the newest ids are kept, also after a snapshot', () => {
  const { ids } = commandIdLimits;
  const table = new CommandIdTable();
  for (let i = 0; i < 2 * ids + 5; i++) add(table, `é${i}`, 0);
  for (const one of [throughSnapshot(table), table]) {
    add(one, 'next');
    expect([ids + 5, ids + 6].map((i) => one.find(`é${i}`, 0) !== undefined)).toEqual([false, true]);
    expect(one.find('replaced', 0)).toBeUndefined();
  }
});

test('large replies displace the oldest replies, but no id', () => {
  const table = new CommandIdTable();
  add(table, 'a');
  add(table, 'b', commandIdLimits.replyBytes - 2);
  add(table, 'huge', commandIdLimits.replyBytes + 1);
  add(table, 'c', 2);
  for (const one of [throughSnapshot(table), table]) {
    const sizes = ['a', 'b', 'huge', 'c'].map((id) => one.find(id, 0).reply?.length);
    expect(sizes).toEqual([undefined, commandIdLimits.replyBytes - 2, undefined, 2]);
    expect(one.find('c', 0)).toEqual({ id: 'c', checksum: 7, appliedMs: 0, reply: Uint8Array.of(9, 9) });
  }
});

test('an id that has expired is freed, and can be used again', () => {
  const table = new CommandIdTable();
  add(table, 'a');
  add(table, 'b');
  expect(table.find('b', commandIdLimits.retentionMs - 1)).toBeDefined();
  expect(table.find('b', commandIdLimits.retentionMs)).toBeUndefined();
  add(table, 'b', 1, commandIdLimits.retentionMs);
  expect(table.find('a', 0)).toBeUndefined();
});

test('a table that was never used leaves the format of snapshots alone', () => {
  expect(new CommandIdTable().encode()).toBeUndefined();
  expect(throughSnapshot(new CommandIdTable()).isUsed).toBe(false);
});

test('an empty reply does not count as dropped after a snapshot', () => {
  const table = new CommandIdTable();
  add(table, 'a', 0);
  expect(throughSnapshot(table).find('a', 0).reply).toEqual(new Uint8Array(0));
});
