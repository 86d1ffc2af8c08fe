import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { decodeLockReply, lockCommands, lockStateMachine } from '../../src/machine/index.ts';
import { version3Commands } from '../../src/machine/version-3.ts';
import { LimitAnnouncer } from '../../src/memory/limit-announcer.ts';
import { memberLimits } from '../../src/memory/member-limits.ts';
import { CollectionRate } from '../../src/memory/young-generation.ts';
import { errorCodes } from '../../src/jute/codes.ts';
import { LockDriver, wordOf } from '../fixtures/lock-driver.ts';
import { ManualMember, restore } from './manual-member.ts';

const mib = 2 ** 20;
const many = (count, make) => Array.from({ length: count }, (_, i) => make(i));
const data = (size) => new Uint8Array(size);
const { ok, quotaExceeded, nodeExists } = errorCodes;

/** A member with a client, the znode /a and a held lock, whose state is exactly at its limit. */
function fullMember() {
  const member = new ManualMember();
  const client = member.connect();
  member.status.machine.versionInForce = 3;
  const run = (command) => decodeLockReply(member.apply({ command, done: () => {} }));
  client.send({ op: 'create', path: '/a', data: data(200_000) });
  const { session } = run(lockCommands.openSession(60_000));
  const { token } = run(lockCommands.acquire({ session, lock: 'e', request: 1, mode: 'campaign' }));
  run(version3Commands.limitMemory(1, 2 ** 40, []));
  run(version3Commands.limitMemory(2, member.machine.memory.usedBytes, []));
  return { member, client, run, session, token };
}

describe('at the limit of the smallest member', () => {
  test('writes that grow the tree are refused, after their other errors', () => {
    const { client } = fullMember();
    const acl = [{ permissions: 31, scheme: 'ip', id: '10.0.0.7' }];
    const errors = [
      { op: 'create', path: '/b' },
      { op: 'setData', path: '/a', data: data(200_001) },
      { op: 'setAcl', path: '/a', acl },
      { op: 'create', path: '/a' },
      { op: 'setData', path: '/a', data: data(200_000) },
      { op: 'delete', path: '/a' },
      { op: 'create', path: '/b', acl },
    ].map((operation) => client.send(operation).error);
    expect(errors).toEqual([quotaExceeded, quotaExceeded, quotaExceeded, nodeExists, ok, ok, ok]);
  });

  test('pipelined writes and a multi stop at the limit', () => {
    const { member, client } = fullMember();
    const creates = many(500, (i) => ({ op: 'create', path: `/n${i}` }));
    client.send({ op: 'delete', path: '/a' }, { op: 'multi', operations: creates });
    expect(member.machine.tree.get('/n0')).toBeUndefined();
    client.send(...creates);
    const { usedBytes, limitBytes } = member.machine.memory;
    expect([usedBytes <= limitBytes, usedBytes > limitBytes - 1000]).toEqual([true, true]);
  });

  test('locks, waits and values are refused, while repeats, renewals and releases pass', () => {
    const { run, session, token } = fullMember();
    const words = [
      lockCommands.acquire({ session, lock: 'l', request: 2 }),
      lockCommands.acquire({ session, lock: 'e', request: 3, mode: 'campaign' }),
      lockCommands.proclaim({ session, lock: 'e', token, value: data(1) }),
      lockCommands.acquire({ session, lock: 'e', request: 1, mode: 'campaign' }),
      lockCommands.keepAlive([session]),
      lockCommands.release({ session, lock: 'e', token }),
      lockCommands.acquire({ session, lock: 'l', request: 2 }),
    ].map((command) => wordOf(run(command)));
    expect(words).toEqual(['E_MEMORY', 'E_MEMORY', 'E_MEMORY', 'granted', 'kept-alive', 'released', 'granted']);
  });

  test('some sessions can still be opened, so that a client can delete', () => {
    const { member, run } = fullMember();
    expect(member.connect().send({ op: 'setData', path: '/a', data: data(200_000) }).error).toBe(ok);
    expect(many(5, () => wordOf(run(lockCommands.openSession(60_000))))).toContain('E_MEMORY');
  });

  test('a restored member has the same limit, and the limit of a removed member ends', () => {
    const { member, client, run } = fullMember();
    const { usedBytes, limitBytes } = member.machine.memory;
    expect(restore(lockStateMachine(), member.snapshot()).memory).toMatchObject({ usedBytes, limitBytes });
    run(version3Commands.limitMemory(1, 2 ** 40, [2]));
    expect(client.send({ op: 'create', path: '/b' }).error).toBe(ok);
  });
});

test('no limit takes effect while a member of an earlier version could not enforce it', () => {
  const member = new ManualMember();
  member.apply({ command: version3Commands.limitMemory(1, 1, []) });
  expect(member.machine.memory.limits).toEqual([]);
});

test('the memory of locks is counted as a restored member counts it, and is all given back', async () => {
  const step = fc.record({ kind: fc.nat(8), who: fc.nat(2), lock: fc.constantFrom(0, 1, 2, 3), size: fc.nat(9) });
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 40, size: 'max' }), (steps) => {
      const driver = new LockDriver();
      const empty = driver.machine.memory.usedBytes;
      const sessions = many(3, () => driver.open());
      for (const { kind, who, lock: n, size } of steps) {
        const [session, lock, mode] = [sessions[who], `l${n >> 1 ? n : ''}`, ['exclusive', 'shared', 'permit', 'campaign'][n]];
        const { token = 0 } = driver.machine.state.table.get(lock)?.holds[0] ?? {};
        if (kind < 4) driver.acquire(session, lock, { mode, permits: n === 2 ? 2 : 0, metadata: data(size), delayMs: size % 2 });
        else if (kind === 4) driver.release(session, lock, token);
        else if (kind === 5) driver.run(lockCommands.cancel(session, lock, size + 1));
        else if (kind === 6) driver.run(lockCommands.proclaim({ session, lock, token, value: data(size) }));
        else if (kind === 7) driver.run(lockCommands.forceRelease({ by: '', reason: '', lock }));
        else if (driver.expire(session).reply.kind === 'done') sessions[who] = driver.open();
      }
      expect(driver.restored().machine.memory.usedBytes).toBe(driver.machine.memory.usedBytes);
      for (const session of sessions) driver.run(lockCommands.closeSession(session));
      for (const lock of ['l', 'l2', 'l3']) driver.run(lockCommands.forceRelease({ by: '', reason: '', lock, noDelay: true }));
      expect(driver.machine.memory.usedBytes).toBe(empty);
    }),
    { numRuns: 100 },
  );
});

test('the young generation may grow only at 50 collections or 8 000 commands a second', () => {
  const rate = new CollectionRate();
  expect(many(60, (i) => rate.isHighAfter(30 * i))).not.toContain(true);
  expect(many(60, (i) => rate.isHighAfter(1800 + 10 * i)).at(-1)).toBe(true);
  expect([rate.isHighAfter(5000), rate.isHighAfter(6000, 7000), rate.isHighAfter(7000, 16_000)]).toEqual([false, false, true]);
});

describe('a member', () => {
  function announcing(stateBytes) {
    const member = new ManualMember();
    const client = member.connect();
    member.status.machine.versionInForce = 3;
    const { replica, host } = member.server.options;
    const logger = { warn: (text) => member.warnings.push(text) };
    const usage = () => member.machine.memory;
    const announcer = new LimitAnnouncer({ replica: { ...replica, subscribe: () => () => {} }, host, logger, usage, stateBytes });
    member.server.options.beforeLargeWrite = () => announcer.expectGrowth();
    const limits = () => (member.pass(1100), usage().limits);
    return { member, client, limits };
  }

  test('replicates its limit once the state is no longer small, and warns near it', () => {
    const { member, client, limits } = announcing(1_250_000);
    expect(limits()).toEqual([]);
    client.send(...['/a', '/b'].map((path) => ({ op: 'create', path, data: data(600_000) })));
    expect(limits()).toEqual([{ member: 1, bytes: 1_250_000 }]);
    limits();
    expect(member.warnings).toEqual([expect.stringContaining('near its memory limit')]);
  });

  test('replicates its limit ahead of a first write that would exceed it', () => {
    const { client } = announcing(mib);
    client.send({ op: 'auth', scheme: 'digest', credentials: new TextEncoder().encode(`${'u'.repeat(4000)}:p`) });
    const acl = many(400, (i) => ({ permissions: i + 1, scheme: 'auth', id: '' }));
    expect(client.send({ op: 'create', path: '/a', acl }).error).toBe(quotaExceeded);
  });

  test('corrects the limit of its last start, and only as the leader forgets removed members', () => {
    const { member, limits } = announcing(9 * mib);
    for (const id of [7, 1]) member.apply({ command: version3Commands.limitMemory(id, 5 * mib, []) });
    member.status.leader = 7;
    expect(limits().map(({ bytes }) => bytes / mib)).toEqual([5, 9]);
    member.status.leader = 1;
    expect(limits()).toEqual([{ member: 1, bytes: 9 * mib }]);
  });

  test.each([
    [192, 24_000, 96],
    [256, 512, 80],
    [1024, 2048, 464],
    [64, 128, 8],
  ])('with a heap of %i MiB in %i MiB has %i MiB for the state', (heap, total, state) => {
    expect(memberLimits({ heapBytes: heap * mib, totalBytes: total * mib }, mib).stateBytes).toBe(state * mib);
  });

  test('with enough memory has the usual bounds', () => {
    expect(memberLimits({ heapBytes: 4096 * mib, totalBytes: 16_384 * mib }, mib)).toMatchObject({
      stateBytes: 2048 * mib,
      zooKeeper: { connections: 65_536, heldBytes: 1024 * mib, replyBytes: 64 * mib, watchBytes: 1024 * mib },
      http: { maxConnections: 20_000, maxWaits: 16_384, maxObservers: 4096 },
    });
  });
});
