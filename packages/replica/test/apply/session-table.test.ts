import { array, assert, integer, property, record } from 'fast-check';
import { describe, expect, test } from 'vitest';
import { encodeReplicaState, SnapshotDecoder } from '../../src/snapshots/snapshot-format.ts';
import { sessionLimits, SessionTable } from '../../src/apply/session-table.ts';
import { crc32 } from '@quorate/interface';

const bytes = (length: number): Uint8Array => new Uint8Array(length).fill(7);

describe('the table of sessions', () => {
  test('knows fresh, repeated, skipped and forgotten commands', () => {
    const table = new SessionTable();
    table.open(5, 0);
    expect(table.check(5, 1, 1)).toBe('fresh');
    table.store(5, 1, bytes(3), true);
    expect(table.check(5, 1, 2)).toBe('duplicate');
    expect(table.result(5, 1)).toEqual(bytes(3));
    expect(table.check(5, 3, 2)).toBe('ahead');
    table.trim(5, 2);
    expect(table.check(5, 1, 3)).toBe('stale');
    expect(table.check(6, 1, 3)).toBe('expired');
  });

  test('drops sessions that were idle in cluster time, and the longest idle ones above the cap', () => {
    const table = new SessionTable();
    table.open(1, 0);
    table.open(2, 10);
    expect(table.check(1, 1, 20)).toBe('fresh');
    table.open(3, sessionLimits.idleMs + 15);
    expect(table.check(2, 1, sessionLimits.idleMs + 15)).toBe('expired');
    expect(table.check(1, 1, sessionLimits.idleMs + 15)).toBe('fresh');
    for (let i = 10; i < 10 + sessionLimits.sessions; i++) table.open(i, sessionLimits.idleMs + 15);
    expect(table.size).toBe(sessionLimits.sessions);
    expect(table.check(1, 1, sessionLimits.idleMs + 15)).toBe('expired');
  });

  test('lists sessions by their last use, however often the same one is used in a row', async () => {
    await assert(
      property(array(integer({ min: 1, max: 4 })), (uses) => {
        const table = new SessionTable();
        for (let id = 1; id <= 4; id++) table.open(id, 0);
        let order = [1, 2, 3, 4];
        for (const id of uses) {
          table.check(id, 1, 0);
          order = [...order.filter((other) => other !== id), id];
          expect([...table.list()].map((session) => session.id)).toEqual(order);
        }
      }),
    );
  });

  test('keeps no more bytes of results than it may, per session and together', () => {
    const table = new SessionTable();
    table.open(1, 0);
    for (let i = 1; i <= 5; i++) table.store(1, i, bytes(300_000), true);
    expect(table.check(1, 1, 0)).toBe('stale');
    expect(table.check(1, 5, 0)).toBe('duplicate');
    for (let id = 2; id < 40; id++) {
      table.open(id, 0);
      table.store(id, 1, bytes(900_000), true);
    }
    let kept = 0;
    for (const session of table.list()) kept += session.bytes;
    expect(kept).toBeLessThanOrEqual(sessionLimits.totalBytes);
    expect(table.check(39, 1, 0)).toBe('duplicate');
  });

  const { totalBytes, overheadBytes, keptBytes } = sessionLimits;

  /** Returns what becomes of a repetition in each session, after each has stored one result that counts with the given size. */
  function afterResults(sizes: readonly number[], keepsSessions = true): readonly string[] {
    const table = new SessionTable();
    for (const [i, size] of sizes.entries()) {
      table.open(i + 1, 0);
      table.store(i + 1, 1, bytes(size - overheadBytes), keepsSessions);
    }
    return sizes.map((_, i) => table.check(i + 1, 1, 0));
  }

  test('makes room by dropping the oldest large results, and in entries of earlier releases by ending sessions', () => {
    const quarter = totalBytes / 4;
    const full = [keptBytes, keptBytes + 1, quarter - 2 * keptBytes - 1, quarter, quarter];
    expect(new Set(afterResults([...full, quarter]))).toEqual(new Set(['duplicate']));
    expect(afterResults([...full, quarter + 1])).toEqual(['duplicate', 'stale', 'stale', 'stale', 'duplicate', 'duplicate']);
    expect(afterResults([...full, quarter + 1], false).join()).toBe(`expired${',duplicate'.repeat(5)}`);
  });

  test('keeps the small results of all sessions beside a result of any size', () => {
    const small = Array.from({ length: sessionLimits.sessions - 2 }, () => keptBytes);
    for (const [size, expected] of [
      [totalBytes / 2, ['stale', 'duplicate']],
      [totalBytes / 2 + 1, ['duplicate', 'stale']],
      [2 * totalBytes, ['duplicate', 'stale']],
    ] as const) {
      const checks = afterResults([...small, 4 * keptBytes, size]);
      expect([new Set(checks.slice(0, -2)), checks.slice(-2)]).toEqual([new Set(['duplicate']), expected]);
    }
  });

  test('is the same after a snapshot, whatever happened and however the bytes arrive', async () => {
    const steps = array(
      record({ id: integer({ min: 1, max: 4 }), size: integer({ min: 0, max: 30 }), cut: integer({ min: 1, max: 50 }) }),
    );
    await assert(
      property(steps, (script) => {
        const table = new SessionTable();
        for (let id = 1; id <= 4; id++) table.open(id, id);
        const last = new Map<number, number>();
        script.forEach(({ id, size }, n) => {
          const sequence = (last.get(id) ?? 0) + 1;
          expect(table.check(id, sequence, 100 + n)).toBe('fresh');
          table.trim(id, sequence - 2);
          table.store(id, sequence, bytes(size), true);
          last.set(id, sequence);
        });
        const tenure = script.length % 2 === 0 ? 0 : 2 ** 40;
        const version = script.length % 3 === 0 ? 5 : 1;
        const section = encodeReplicaState({ ordinal: 9, clusterMs: 8, wallMs: 7, tenure, version, sessions: table.list() });
        // Without newer fields the section has the format of older programs, which can read it.
        expect(section[4]).toBe(version > 1 ? 3 : tenure === 0 ? 1 : 2);
        const body = bytes(40);
        const whole = Buffer.concat([section, body]);
        const trailer = Buffer.alloc(4);
        trailer.writeUInt32LE(crc32(whole, 0));
        const all = new Uint8Array(Buffer.concat([whole, trailer]));
        const received: Uint8Array[] = [];
        const decoder = new SnapshotDecoder(crc32, (chunk) => received.push(chunk.slice()));
        const step = script[0]?.cut ?? 13;
        for (let at = 0; at < all.length; at += step) expect(decoder.write(all.subarray(at, at + step))).toBe(true);
        expect(decoder.finish()).toBe(true);
        expect(Buffer.concat(received)).toEqual(Buffer.from(body));
        expect(decoder.state).toMatchObject({ ordinal: 9, clusterMs: 8, wallMs: 7, tenure, version });
        const copy = new SessionTable();
        copy.replace(decoder.state?.sessions ?? []);
        expect([...copy.list()]).toEqual([...table.list()]);
        const damaged = all.slice();
        damaged[all.length - 10] = 1;
        const other = new SnapshotDecoder(crc32, () => {});
        other.write(damaged);
        expect(other.finish()).toBe(false);
      }),
      { numRuns: 50 },
    );
  });
});

test('each session ends at its own time, also in a table that a snapshot replaced', () => {
  const { idleMs } = sessionLimits;
  const table = new SessionTable();
  table.open(1, 0);
  table.open(2, 10);
  table.open(3, 20);
  const old = structuredClone([...table.list()]);
  const leftAt = (clusterMs: number): number[] => {
    table.check(3, 1, clusterMs);
    return [...table.list()].map(({ id }) => id);
  };
  expect([idleMs - 1, idleMs, idleMs + 9, idleMs + 10].map(leftAt)).toEqual([[1, 2, 3], [2, 3], [2, 3], [3]]);
  table.replace(old);
  expect(leftAt(idleMs + 10)).toEqual([3]);
});
