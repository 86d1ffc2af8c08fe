import { crc32 } from 'node:zlib';
import { decodeText, isFailure } from '@quorate/interface';
import type { ConsensusError } from '@quorate/interface';
import { describe, expect, test } from 'vitest';
import { CheckpointExports } from '../../src/checkpoints/checkpoint-exports.ts';
import { ExportCursor } from '../../src/checkpoints/export-cursor.ts';
import type { CapturedState } from '../../src/index.ts';
import { snapshotResidue } from '../../src/snapshots/snapshot-format.ts';
import type { MemberRuntime } from '../../src/member-runtime.ts';
import { kinds } from '../fixtures/cluster.ts';
import { durableCluster } from '../fixtures/durable-cluster.ts';

describe.each(kinds)('exports over %s', (_name, kind) => {
  test.each([[[]], [[3]], [[1, 2]]])('a member catches up during writes, with %j in memory', (inMemory: number[]) => {
    const { cluster, write, machine } = durableCluster(kind, { snapshotCount: 5, limits: { snapshotChunkBytes: 512 } }, inMemory);
    cluster.start().elected();
    cluster.crash(3);
    write(120, 'v'.repeat(50));
    cluster.restart(3);
    for (let i = 0; i < 200 && cluster.node(3).machine.restores === 0; i++) write(1);
    expect(cluster.node(3).machine.restores).toBeGreaterThan(0);
    cluster.level();
    cluster.restart(3);
    write(1);
    cluster.level();
    expect(cluster.node(3).machine.applied).toEqual(cluster.node(1).machine.applied);
    cluster.world.pass(31_000);
    expect([1, 2, 3].map((id) => machine(id).opened)).toEqual([0, 0, 0]);
  });

  test('commands that were never saved do not hold back a restore, which is no hanging engine however slow', () => {
    const { cluster, write, machine } = durableCluster(kind, { snapshotCount: 5 });
    const leader = cluster.start().elected();
    const { id } = cluster.follower();
    Object.assign(machine(id), { capacity: 1, commitMs: 3000 });
    write(1);
    cluster.level();
    for (let i = 0; i < 9; i++) cluster.submit(leader, 'append k x');
    cluster.world.until(() => machine(id).applied.length > 3, 'commands during the checkpoint');
    cluster.network.blocked = (a, b) => a === `m${id}` || b === `m${id}`;
    cluster.network.cut(cluster.network.blocked, 'partition');
    for (let i = 0; i < 120; i++) {
      cluster.wait(cluster.submit(leader, `set k ${'v'.repeat(50)}`));
      cluster.world.pass(1);
    }
    cluster.network.blocked = () => false;
    cluster.node(id).disk.snapshotReadMs = 10_000;
    cluster.world.until(() => machine(id).applied.length === 130, 'the restore', 60_000);
    expect(machine(id).restores).toBe(1);
    expect(JSON.stringify(cluster.node(id).events)).not.toContain('E_DISK_STALLED');
  });

  test('a download of many chunks reads the export once', () => {
    const { cluster, write, machine } = durableCluster(kind, { snapshotCount: 5, limits: { snapshotChunkBytes: 512 } });
    const leader = cluster.start().elected();
    const follower = cluster.follower();
    cluster.crash(follower.id);
    write(120, 'v'.repeat(50));
    cluster.restart(follower.id);
    cluster.world.until(() => follower.machine.restores > 0, 'the download');
    expect(machine(leader.id).readersMade).toBe(1);
  });

  test('the log after a download is kept while the peer may still need it', () => {
    const { cluster, write } = durableCluster(kind, { snapshotCount: 5 });
    const leader = cluster.start().elected();
    const follower = cluster.follower();
    cluster.crash(follower.id);
    write(120, 'v'.repeat(500));
    cluster.restart(follower.id);
    cluster.world.until(() => follower.machine.restores > 0, 'the download');
    const { index } = follower.replica.status().snapshot;
    cluster.world.pass(2000);
    write(20);
    cluster.world.pass(18_001);
    expect(leader.replica.status().snapshot.index).toBe(index);
    // An idle group of a node has no heartbeats, so only this deadline gives it the turn for the mark.
    const { member, snapshots } = (leader.replica as MemberRuntime<unknown>).parts;
    expect(snapshots.nextDeadlineMs(member.now()) - member.now()).toBeLessThan(10_000);
    cluster.world.pass(11_000);
    expect(leader.replica.status().snapshot.index).toBeGreaterThan(index);
  });

  test('a backup has all acknowledged commands, and holds back marks and later backups but no checkpoints', () => {
    const { cluster, write, machine } = durableCluster(kind, { members: 1, snapshotCount: 5 });
    const { replica } = cluster.start().elected();
    const capture = (): CapturedState | ConsensusError => {
      let result: CapturedState | ConsensusError | undefined;
      replica.capture?.('linearizable', cluster.world.nowMs + 1000, (error, state) => (result = error ?? state));
      cluster.world.until(() => result !== undefined, 'a backup');
      return result!;
    };
    write(3);
    const state = capture() as CapturedState;
    write(40);
    expect(capture()).toMatchObject({ code: 'E_NOT_READY' });
    expect(machine(1).saved).toBeGreaterThan(20);
    expect(replica.status().snapshot.index).toBe(state.index);
    expect(JSON.parse(decodeText(state.next(1000)!)!).applied).toHaveLength(3);
    state.close();
    const later = capture() as CapturedState;
    expect(later.ordinal).toBe(state.ordinal + 40);
    expect(replica.status().snapshot.index).toBe(later.index);
    later.close();
    cluster.world.pass(1);
    expect(machine(1).opened).toBe(0);
  });
});

describe('an export cursor', () => {
  const [section, state] = [Uint8Array.of(1, 2, 3), Uint8Array.from({ length: 300_000 }, (_, i) => i % 251)];
  const total = section.length + state.length + 4;
  function readerAt(size: number) {
    let [position, now] = [0, 0];
    const next = (max: number) => (position < state.length ? state.subarray(position, (position += max)) : undefined);
    const cursor = new ExportCursor({ version: 1, next, close() {} }, section, size, { crc32, monotonicMs: () => ++now });
    return (offset: number, maxBytes: number) => {
      for (;;) {
        const chunk = cursor.read({ id: '', offset, maxBytes, done() {} }, now + 1);
        if (chunk !== undefined) return chunk;
      }
    };
  }

  test('resumes anywhere with the checksum of all bytes, and repeats the last chunk', () => {
    const whole = readerAt(total)(0, total + 1) as Uint8Array;
    expect([whole.length, crc32(whole)]).toEqual([total, snapshotResidue]);
    for (const offset of [1, 3, 65_536, 200_001, total - 5, total - 1]) {
      const read = readerAt(total);
      const first = read(offset, 70_000) as Uint8Array;
      expect(crc32(first)).toBe(crc32(whole.subarray(offset, offset + 70_000)));
      expect(crc32(read(offset, 70_000) as Uint8Array)).toBe(crc32(first));
    }
  });

  test.each([-70_000, -4, -1, 1])('fails if the size is off by %i', (error) => {
    expect(isFailure(readerAt(total + error)(0, 2 * total))).toBe(true);
  });
});

test('at most 64 backups wait for an export', () => {
  const exports = new CheckpointExports({ request() {}, error: (code: string) => code } as never, {} as never);
  const answers: unknown[] = [];
  for (let i = 1; i <= 65; i++) exports.backUp({ index: 1, deadlineMs: 1, done: (code) => answers.push([i, code]) });
  expect(answers).toEqual([[65, 'E_OVERLOADED']]);
});

test('a request for a checkpoint that is not offered is denied once', () => {
  const exports = new CheckpointExports({ request() {} } as never, {} as never);
  let denials = 0;
  exports.read(2, { done: () => denials++ } as never);
  for (let turn = 0; turn < 2; turn++) exports.proceed({ index: 1, meta: undefined } as never, false);
  expect(denials).toBe(1);
});

describe.each(kinds.slice(0, 1))('interrupted downloads over %s', (_name, kind) => {
  /** Returns a cluster in which a download has lasted for some seconds, and has then lost its links. */
  function interrupted() {
    const made = durableCluster(kind, { snapshotCount: 5, limits: { snapshotChunkBytes: 512 } });
    const { cluster, write } = made;
    const leader = cluster.start().elected();
    const { id } = cluster.follower();
    cluster.crash(id);
    write(120, 'v'.repeat(50));
    cluster.restart(id);
    const { pull } = (cluster.node(id).replica as MemberRuntime<unknown>).parts;
    for (const bytes of [1000, 3000]) {
      cluster.network.blocked = () => false;
      cluster.world.until(() => pull.doneBytes > bytes, 'a part of the download');
      cluster.network.blocked = (a, b) => a === `m${id}` || b === `m${id}`;
      cluster.network.cut(cluster.network.blocked, 'partition');
      cluster.world.pass(6000);
    }
    const writeAtLeader = (count: number): void => {
      for (let i = 0; i < count; i++) {
        cluster.wait(cluster.submit(leader, `set k ${'v'.repeat(50)}`));
        cluster.world.pass(1);
      }
    };
    return { ...made, write: writeAtLeader, leader, id };
  }

  test('a long download continues after a long pause, although there are newer checkpoints', () => {
    const { cluster, write, machine, leader, id } = interrupted();
    write(20);
    cluster.world.pass(30_000);
    cluster.network.blocked = () => false;
    expect(machine(leader.id).opened).toBeGreaterThan(0);
    const { index } = leader.replica.status().snapshot;
    cluster.world.until(() => machine(id).restores > 0, 'the download');
    expect(cluster.node(id).replica.status().snapshot.index).toBe(index);
    cluster.world.pass(36_000);
    expect(machine(leader.id).opened).toBe(0);
  });

  test('a download loses its checkpoint before the log fills the disk', () => {
    const { write, machine, leader } = interrupted();
    const { snapshots, member } = (leader.replica as MemberRuntime<unknown>).parts;
    member.options.storage.journal.grownBytes = () => 1e6;
    write(20);
    expect(machine(leader.id).opened).toBeGreaterThan(0);
    Object.defineProperty(snapshots.guard, 'isTight', { get: () => true, set() {} });
    write(1);
    expect(machine(leader.id).opened).toBe(0);
  });
});
