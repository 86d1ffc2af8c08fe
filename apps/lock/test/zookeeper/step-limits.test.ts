import { describe, expect, test } from 'vitest';
import { decodeLockReply, lockCommands } from '../../src/machine/index.ts';
import { lockLimits } from '../../src/machine/lock-limits.ts';
import { nodeLockCommand } from '../../src/machine/znodes/node-lock-commands.ts';
import { treeCommands } from '../../src/machine/znodes/tree-commands.ts';
import { treeLimits } from '../../src/machine/znodes/tree-limits.ts';
import { createFlags, errorCodes } from '../../src/jute/codes.ts';
import { withSessions, wordOf } from '../fixtures/lock-driver.ts';
import { bytes, ManualMember, restore } from './manual-member.ts';

const { ok, quotaExceeded } = errorCodes;
const many = (count, make) => Array.from({ length: count }, (_, i) => make(i));
const ephemeral = (path) => ({ op: 'create', path, flags: createFlags.ephemeral });
/** A path that counts 1000 times. */
const longPath = (i) => `/${i}`.padEnd(128_000, 'x');

function memberAt(version, settings) {
  const member = new ManualMember(settings);
  member.status.machine.versionInForce = version;
  const run = (command) => decodeLockReply(member.apply({ command, done: () => {} }));
  return { member, client: member.connect(), run };
}

describe('the ephemeral znodes of a session', () => {
  test('are limited, without a limit for its other znodes or for other sessions', () => {
    const { member, client } = memberAt(5);
    client.send({ op: 'multi', operations: many(treeLimits.ephemerals - 1, (i) => ephemeral(`/n${i}`)) });
    client.send({ op: 'multi', operations: [ephemeral('/a'), ephemeral('/b')] });
    const writes = [
      ephemeral('/a'),
      ephemeral('/b'),
      { op: 'create', path: '/c' },
      { op: 'delete', path: '/a' },
      ephemeral('/b'),
    ];
    expect(writes.map((write) => client.send(write).error)).toEqual([ok, quotaExceeded, ok, ok, ok]);
    expect(member.connect().send(ephemeral('/d')).error).toBe(ok);
  });

  test('count once for every 128 characters of their paths, also after a snapshot', () => {
    const { member, client } = memberAt(5);
    client.send(...many(9, (i) => ephemeral(longPath(i))));
    expect([`${longPath(9)}x`, longPath(9), '/a'].map((path) => client.send(ephemeral(path)).error)).toEqual([
      quotaExceeded,
      ok,
      quotaExceeded,
    ]);
    const copy = restore(new ManualMember().machine, member.snapshot());
    expect(copy.tree.ownedWeight(Number(client.welcome.id))).toBe(treeLimits.ephemerals);
  });

  test('may exceed the limit from before version 5, and then only shrink', () => {
    const { member, client } = memberAt(4);
    expect(client.send(...many(11, (i) => ephemeral(longPath(i)))).error).toBe(ok);
    member.status.machine.versionInForce = 5;
    const writes = [
      ephemeral('/a'),
      { op: 'setData', path: longPath(0) },
      { op: 'delete', path: longPath(0) },
      { op: 'create', path: '/b' },
    ];
    expect(writes.map((write) => client.send(write).error)).toEqual([quotaExceeded, ok, ok, ok]);
    client.send({ op: 'closeSession' });
    expect(member.machine.tree.ephemeralCount).toBe(0);
  });
});

test.each([
  [4, 0],
  [5, 1],
])('in version %i, a round of the reaper leaves %i of 11 znodes with long paths', (version, left) => {
  const { member, client } = memberAt(version);
  client.send(...many(11, (i) => ({ op: 'createTtl', path: longPath(i), ttlMs: 1 })));
  member.nowMs += 10;
  member.apply({ command: treeCommands.reap() });
  expect(member.machine.tree.perishable.size).toBe(left);
});

test('a znode with too many children takes no node lock from version 5, but its locks can be released', () => {
  const { member, client, run } = memberAt(5);
  client.send({ op: 'create', path: '/l' });
  const creates = many(treeLimits.lockChildren - 1, (i) => ({ op: 'create', path: `/l/${i}` }));
  client.send({ op: 'multi', operations: creates.splice(10_000) }, { op: 'multi', operations: creates });
  const fields = { session: run(lockCommands.openSession(10_000)).session, path: '/l', address: '127.0.0.1', isShared: true };
  const acquire = (request) => run(nodeLockCommand('acquireNodeLock', { ...fields, request }));
  const { token } = acquire(1);
  expect([wordOf(acquire(1)), wordOf(acquire(2))]).toEqual(['granted', 'E_PATH']);
  expect(wordOf(run(nodeLockCommand('releaseNodeLock', { ...fields, request: 1, token })))).toBe('released');
  expect(wordOf(acquire(2))).toBe('granted');
  member.status.machine.versionInForce = 4;
  expect(wordOf(acquire(3))).toBe('granted');
});

test('the grants and waits of a session are limited from version 5', () => {
  const { driver, sessions } = withSessions(2);
  const [a, b] = sessions;
  driver.hold(b, 'taken');
  driver.acquire(a, 'taken');
  for (let i = 2; i < lockLimits.sessionClaims; i++) driver.hold(a, `l${i}`);
  const token = driver.hold(a, 'last');
  const acquire = (session, lock) => wordOf(driver.acquire(session, lock).reply);
  expect([acquire(a, 'more'), acquire(a, 'l2'), acquire(b, 'other')]).toEqual(['E_TOO_MANY_CLAIMS', 'granted', 'granted']);
  driver.release(a, 'last', token);
  expect([acquire(a, 'more'), acquire(a, 'last')]).toEqual(['granted', 'E_TOO_MANY_CLAIMS']);
  driver.version = 4;
  expect(acquire(a, 'last')).toBe('granted');
});

test.each(['dump', 'wchc', 'wchp'])('%s says that it has cut a list of over 4 MiB', (word) => {
  const { member } = memberAt(5, { words: ['*'] });
  const isCutAfter = (numbers) => {
    for (const path of numbers.map((i) => `/${i}`.padEnd(1_000_000, 'x')))
      member.connect().send(ephemeral(path), { op: 'exists', path, watch: true });
    const socket = member.socket();
    socket.listener.received(bytes(word));
    return socket.output.includes('The rest is left out');
  };
  expect([isCutAfter([1, 2, 3, 4]), isCutAfter([5, 6])]).toEqual([false, true]);
});
