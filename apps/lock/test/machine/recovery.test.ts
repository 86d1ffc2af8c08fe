import { describe, expect, test } from 'vitest';
import { decodeLockReply, lockCommands, lockStateMachine } from '../../src/machine/index.ts';
import { lockQueries } from '../../src/machine/lock-commands.ts';
import { sessionKeyCommands } from '../../src/machine/version-3.ts';
import type { LockMachineOptions, LockStateMachine } from '../../src/machine/index.ts';
import { nodeLockCommand } from '../../src/machine/znodes/node-lock-commands.ts';
import { tokenOf, wordOf } from '../fixtures/lock-driver.ts';

const backupMs = 1_800_000_000_000;

/** A state machine with a log and a wall clock. */
class Cluster {
  readonly machine: LockStateMachine;
  ordinal = 1;
  version = 3;
  wallMs = backupMs;

  constructor(options: LockMachineOptions = {}) {
    this.machine = lockStateMachine(options);
  }

  run(command: Uint8Array) {
    let reply: Uint8Array = new Uint8Array(0);
    const { wallMs, version } = this;
    const stamp = { clusterMs: 0, wallMs, ordinal: ++this.ordinal, index: this.ordinal, version };
    this.machine.apply(command, stamp, { awaited: true, reply: (bytes) => void (reply = bytes), emit: () => undefined });
    return decodeLockReply(reply);
  }

  open(key = '') {
    const fields = { ttlMs: 10_000, name: '', metadata: new Uint8Array(0), key, owner: 'digest:ann' };
    const reply = this.run(key === '' ? lockCommands.openSession(10_000) : sessionKeyCommands.openSession(fields));
    return reply.kind === 'session-opened' ? reply.session : expect.unreachable(wordOf(reply));
  }

  /** A new session with a lock and a znode lock. */
  numbers(name = 'a', delayMs = 0) {
    const session = this.open();
    const token = tokenOf(this.run(lockCommands.acquire({ session, lock: name, request: 1, delayMs })));
    const zxid = tokenOf(this.run(nodeLockCommand('acquireNodeLock', { session, path: `/${name}`, request: 2, address: '::1' })));
    return { session, token, zxid };
  }

  copy(options: LockMachineOptions = {}): Cluster {
    const copy = Object.assign(new Cluster(options), { ordinal: this.ordinal, wallMs: this.wallMs });
    const [reader, sink] = [this.machine.snapshot(), copy.machine.restore()];
    for (let chunk = reader.next(100); chunk !== undefined; chunk = reader.next(100)) sink.write(chunk);
    reader.close();
    sink.finish();
    return copy;
  }

  /** A cluster that is restored from this one, and starts at `startMs`. */
  restored(startMs: number, options: LockMachineOptions = {}): Cluster {
    const copy = this.copy(options);
    const recovery = copy.machine.recoveryCommand?.({ cause: 'restore', wallMs: this.wallMs });
    copy.run(recovery?.command ?? new Uint8Array(0));
    // By way of a snapshot, which must carry the jump that is still due.
    return Object.assign(copy.copy(), { wallMs: startMs });
  }
}

type Numbers = ReturnType<Cluster['numbers']>;

function expectAbove(later: Numbers, earlier: Numbers, distance: number): void {
  for (const kind of ['session', 'token', 'zxid'] as const) {
    expect(later[kind] - earlier[kind], kind).toBeGreaterThanOrEqual(distance);
    expect(Number.isSafeInteger(later[kind]), kind).toBe(true);
  }
}

describe('a session key', () => {
  const acquire = (session: number) => lockCommands.acquire({ session, lock: 'a', request: 1 });

  test('tells two sessions with one number apart, also in one batch of renewals and after a snapshot', () => {
    const first = new Cluster();
    const session = first.open('new');
    const cluster = first.copy();
    const presenting = (key: string) => ({ session, key, renewal: 0 });
    const [old, own, none] = [presenting('old'), presenting('new'), presenting('')];
    expect(cluster.run(sessionKeyCommands.keepAlive([own, old, none]))).toEqual({ kind: 'kept-alive', gone: [1] });
    for (const command of [acquire(session), lockCommands.closeSession(session)])
      expect(wordOf(cluster.run(sessionKeyCommands.withKey(old, command)))).toBe('E_NO_SESSION');
    expect(wordOf(cluster.run(sessionKeyCommands.withKey(own, acquire(session))))).toBe('granted');
    expect(cluster.machine.sessions.get(session)?.owner).toBe('digest:ann');
  });

  test('matches no session without a key, and none that lacks an acknowledged renewal', () => {
    const cluster = new Cluster();
    const [plain, session] = [cluster.open(), cluster.open('k')];
    const putBack = cluster.copy();
    cluster.run(lockCommands.keepAlive([session]));
    const keys = [
      { session: plain, key: 'k', renewal: 0 },
      { session, key: 'k', renewal: cluster.ordinal },
    ];
    expect(cluster.run(sessionKeyCommands.keepAlive(keys))).toMatchObject({ gone: [0] });
    expect(putBack.run(sessionKeyCommands.keepAlive(keys))).toMatchObject({ gone: [0, 1] });
  });

  test('changes nothing until version 3 is active, and snapshots keep their released format', () => {
    const cluster = Object.assign(new Cluster(), { version: 2 });
    const { session } = cluster.numbers();
    const hash = cluster.machine.stateHash();
    const open = sessionKeyCommands.openSession({ ttlMs: 1000, name: '', metadata: new Uint8Array(0), key: 'k', owner: '' });
    const close = sessionKeyCommands.withKey({ session, key: '', renewal: 0 }, lockCommands.closeSession(session));
    expect([open, close].map((command) => wordOf(cluster.run(command)))).toEqual(['E_MALFORMED', 'E_NO_SESSION']);
    expect([cluster.machine.stateHash(), cluster.machine.snapshot().version]).toEqual([hash, 2]);
  });
});

describe('a recovery', () => {
  test('ends all sessions with what they hold, and keeps lock delays and sequence counters', () => {
    const old = new Cluster();
    const { session } = old.numbers('a');
    old.numbers('delayed', 5000);
    old.run(lockCommands.acquire({ session: old.open(), lock: 'a', request: 1 }));
    const { machine } = old.restored(backupMs);
    const lock = (name: string) => decodeLockReply(machine.query(lockQueries.lock(name)));
    expect(wordOf(decodeLockReply(machine.query(lockQueries.session(session))))).toBe('E_NO_SESSION');
    expect(lock('a')).toMatchObject({ holding: 0, waiting: 0 });
    expect(lock('delayed')).toMatchObject({ holders: [], delays: [{ delayMs: 5000 }] });
    expect(machine.tree.get('/a')).toMatchObject({ childCount: 0, created: 1 });
  });

  test.each([0, 2 ** 53 - 2 ** 48])(
    'moves each counter past those of an earlier restore of the same state: zxids from %d',
    (base) => {
      const old = new Cluster();
      old.machine.tree.base = base;
      const before = old.numbers();
      const first = old.restored(backupMs + 60_000).numbers();
      expectAbove(first, before, 60_000_000);
      expectAbove(old.restored(backupMs + 61_000).numbers(), first, 1_000_000);
    },
  );

  test('of an older backup passes that of a newer one', () => {
    const old = new Cluster();
    const newer = old.restored(backupMs + 1000);
    newer.numbers();
    newer.wallMs += 60_000;
    newer.open();
    const first = newer.restored(backupMs + 100_000).numbers();
    expectAbove(old.restored(backupMs + 100_001).numbers(), first, 1);
  });

  test('adds the margin, also if the clock has gone back', () => {
    const old = new Cluster().restored(backupMs);
    const before = old.numbers();
    expectAbove(old.restored(0).numbers(), before, 1_000_000);
    expectAbove(old.restored(0, { restoreMargin: 10 ** 12 }).numbers(), before, 10 ** 12);
    expect(() => lockStateMachine({ restoreMargin: 0 })).toThrow(/^E_OPTIONS: restoreMargin/u);
  });

  test('under a clock in the far future leaves safe integers, and sessions below those that only read', () => {
    const old = new Cluster();
    const before = old.numbers();
    const after = old
      .restored(10 ** 15)
      .copy()
      .numbers();
    expectAbove(after, before, 1);
    expect(after.session).toBeLessThan(2 ** 52);
  });
});
