import { crc32 } from '@quorate/interface';
import { expect, test } from 'vitest';
import { commandIdLimits, CommandIdTable } from '../../src/apply/command-id-table.ts';
import { encodeReplicaState, SnapshotDecoder } from '../../src/snapshots/snapshot-format.ts';

const { newest, newestMs, replyBytes } = commandIdLimits;
const tenMinutes = 600_000;

const add = (table: CommandIdTable, text: string, bytes = 1, appliedMs = 0) =>
  table.add({ text, checksum: 7, fingerprint: table.retentionMs === 0 ? 0 : 8 }, appliedMs, new Uint8Array(bytes).fill(9));
const holds = (table: CommandIdTable, ids: readonly string[], clusterMs: number) =>
  ids.map((id) => table.find(id, clusterMs) !== undefined);
const snapshotOf = (commandIds: ReturnType<CommandIdTable['encode']>) =>
  encodeReplicaState({ ordinal: 1, clusterMs: 0, wallMs: 0, tenure: 0, version: 1, sessions: [], commandIds });

function tableWith(retentionMs: number): CommandIdTable {
  const table = new CommandIdTable();
  table.keepFor(retentionMs, 0);
  return table;
}

function decoded(bytes: Uint8Array, chunkBytes = 1_000_003): CommandIdTable {
  const decoder = new SnapshotDecoder(crc32, () => expect.unreachable('the state machine has no bytes'));
  for (let at = 0; at < bytes.length; at += chunkBytes) decoder.write(bytes.subarray(at, at + chunkBytes));
  const restored = new CommandIdTable();
  add(restored, 'replaced');
  restored.replace(decoder.state.commandIds);
  return restored;
}

const throughSnapshot = (table: CommandIdTable, chunkBytes?: number) => decoded(snapshotOf(table.encode()), chunkBytes);

test('the newest ids are kept for an hour, and from the first retention on all others for that period', () => {
  const table = new CommandIdTable();
  for (let i = 0; i < newest + 5; i++) add(table, `é${i}`, 0);
  const restored = throughSnapshot(table);
  expect(snapshotOf(table.encode())[4]).toBe(4);
  for (const one of [restored, table]) {
    add(one, 'old rule');
    expect(holds(one, ['é5', 'é6', 'replaced'], 0)).toEqual([false, true, false]);
    one.keepFor(tenMinutes, 0);
    for (const id of ['x', 'y']) add(one, id);
  }
  expect(snapshotOf(table.encode())[4]).toBe(5);
  for (const one of [throughSnapshot(restored), table]) {
    expect(holds(one, ['é5', 'é6', 'é7', 'é8'], tenMinutes - 1)).toEqual([false, true, true, true]);
    expect(holds(one, ['é7', 'é8'], tenMinutes)).toEqual([false, true]);
    expect([newestMs - 1, newestMs].map((clusterMs) => one.heldAt(clusterMs, tenMinutes).ids)).toEqual([newest, 0]);
  }
});

test('agrees with a list while ids expire and return, the retention changes, and snapshots arrive in any pieces', () => {
  let seed = 1;
  const below = (limit: number): number => (seed = (seed * 48_271) % 2_147_483_647) % limit;
  let table = new CommandIdTable();
  const model = new Map<string, { appliedMs: number; bytes: number }>();
  const problems: number[] = [];
  for (let step = 0, nowMs = 0, keptMs = newestMs; step < 8000; step++) {
    nowMs += below(500) === 0 ? below(3 * newestMs) : below(10_000);
    for (const [id, { appliedMs }] of model) if (nowMs - appliedMs >= keptMs) model.delete(id);
    table.expire(nowMs);
    if (step > 2000 && below(300) === 0) {
      table.keepFor(1 + below(3 * newestMs), nowMs);
      keptMs = Math.max(table.retentionMs, newestMs);
      continue;
    }
    if (below(200) === 0) table = throughSnapshot(table, 1 + below(200));
    const id = `${below(2000)}`;
    const [found, known] = [table.find(id, nowMs), model.get(id)];
    if (found?.reply.length !== known?.bytes || found?.reply.includes(0) === true) problems.push(step);
    if (known !== undefined) continue;
    model.set(id, { appliedMs: nowMs, bytes: below(20) });
    add(table, id, model.get(id).bytes, nowMs);
  }
  expect([problems, table.retentionMs > 0]).toEqual([[], true]);
});

test.each([0, tenMinutes])('with a retention of %i, large replies displace the oldest replies, but no id', (retentionMs) => {
  const table = tableWith(retentionMs);
  add(table, 'a');
  add(table, 'b', replyBytes - 2);
  add(table, 'huge', replyBytes + 1);
  add(table, 'c', 2);
  add(table, 'empty', 0);
  for (const one of [throughSnapshot(table), table]) {
    const sizes = ['a', 'b', 'huge', 'c', 'empty'].map((id) => one.find(id, 0).reply?.length);
    expect(sizes).toEqual([undefined, replyBytes - 2, undefined, 2, 0]);
    expect(one.find('c', 0)).toEqual({ checksum: 7, fingerprint: retentionMs === 0 ? 0 : 8, reply: Uint8Array.of(9, 9) });
  }
});

test('an encoded table stays as it was, and an empty one keeps its retention', () => {
  const table = tableWith(tenMinutes);
  add(table, 'a', 3);
  const encoded = table.encode();
  const before = snapshotOf(encoded);
  for (let i = 0; i < 200; i++) add(table, `${i}`, 5);
  table.expire(newestMs);
  expect(snapshotOf(encoded)).toEqual(before);
  expect(throughSnapshot(table)).toMatchObject({ size: 0, retentionMs: tenMinutes, isUsed: true });
});

test('a table that was never used leaves the format of snapshots alone', () => {
  expect(new CommandIdTable().encode()).toBeUndefined();
  expect(throughSnapshot(new CommandIdTable()).isUsed).toBe(false);
});

test.each([0, 8, 16, 24])('a snapshot whose ids have an impossible number at offset %i is malformed', (offset) => {
  const bytes = snapshotOf(tableWith(tenMinutes).encode());
  new DataView(bytes.buffer).setFloat64(bytes.length - 32 + offset, 2 ** 60, true);
  expect(new SnapshotDecoder(crc32, () => {}).write(bytes)).toBe(false);
});
