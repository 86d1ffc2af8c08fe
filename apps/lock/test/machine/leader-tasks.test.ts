import { lockCommandCodec, type LockCommand } from '@quorate/codec-protobuf/lock';
import type { Tenure } from '@quorate/interface';
import { describe, expect, test } from 'vitest';
import { lockCommands } from '../../src/machine/index.ts';
import { LockDriver } from '../fixtures/lock-driver.ts';

/** A leader's tenure with a clock that the test sets. */
class TestTenure implements Tenure {
  readonly number = 1;
  nowMs = 1_000;
  readonly proposed: LockCommand[] = [];
  private timers: { atMs: number; run: () => void }[] = [];

  readonly now = (): number => this.nowMs;

  propose(command: Uint8Array): void {
    const decoded = lockCommandCodec.decode(command);
    if (decoded === undefined) throw new Error('a leader task proposed an invalid command');
    this.proposed.push(decoded);
  }

  at(atMs: number, run: () => void): { cancel(): void } {
    const timer = { atMs, run };
    this.timers.push(timer);
    return { cancel: () => void (this.timers = this.timers.filter((one) => one !== timer)) };
  }

  get armed(): number {
    return this.timers.length;
  }

  /** Advances the clock. Timers fire at their deadlines or, if the process is stalled, all at the end. */
  pass(ms: number, how: 'running' | 'stalled' = 'running'): void {
    const endMs = this.nowMs + ms;
    if (how === 'stalled') this.nowMs = endMs;
    for (;;) {
      const due = this.timers.filter(({ atMs }) => atMs <= endMs).sort((a, b) => a.atMs - b.atMs)[0];
      if (due === undefined) break;
      this.timers = this.timers.filter((one) => one !== due);
      this.nowMs = Math.max(this.nowMs, due.atMs);
      due.run();
    }
    this.nowMs = endMs;
  }

  take(): LockCommand[] {
    return this.proposed.splice(0);
  }
}

function began(driver = new LockDriver()): { driver: LockDriver; tenure: TestTenure } {
  const tenure = new TestTenure();
  driver.machine.duties(tenure);
  return { driver, tenure };
}

/** Applies what is proposed until nothing more is, and returns the batches. */
function applyAll(driver: LockDriver, tenure: TestTenure): LockCommand[][] {
  const batches = [];
  for (let batch = tenure.take(); batch.length > 0; batch = tenure.take()) {
    batches.push(batch);
    for (const command of batch) driver.run(command);
    tenure.pass(5);
  }
  return batches;
}

describe('the leader’s expiry timers', () => {
  test('propose the expiry of a session when its TTL has passed, and not before', () => {
    const { driver, tenure } = began();
    const a = driver.open(5_000);
    tenure.pass(4_999);
    expect(tenure.take()).toEqual([]);
    tenure.pass(1);
    expect(tenure.take()).toEqual([{ kind: 'expire-session', session: a, renewal: a }]);
  });

  test('monitor all existing sessions, however many, and those that open or end meanwhile', () => {
    const driver = new LockDriver();
    const old = Array.from({ length: 5_000 }, () => driver.open(5_000));
    const { tenure } = began(driver);
    const closed = old.at(-1) ?? 0;
    driver.run(lockCommands.closeSession(closed));
    const late = driver.open(5_000);
    tenure.pass(5_100);
    const proposed = applyAll(driver, tenure).flat();
    const expired = new Set(proposed.map((command) => 'session' in command && command.session));
    expect([expired.size, expired.has(closed), expired.has(late)]).toEqual([5_000, false, true]);
  });

  test('count from the last applied renewal', () => {
    const { driver, tenure } = began();
    const [a, b] = [driver.open(5_000), driver.open(5_000)];
    tenure.pass(3_000);
    const { ordinal } = driver.run(lockCommands.keepAlive([a]));
    tenure.pass(4_000);
    expect(tenure.take()).toMatchObject([{ session: b }, { session: b }]);
    tenure.pass(1_000);
    expect(tenure.take().filter((command) => 'session' in command && command.session === a)).toEqual([
      { kind: 'expire-session', session: a, renewal: ordinal },
    ]);
  });

  test('repeat a lost proposal after a while, and stop once it is applied', () => {
    const { driver, tenure } = began();
    const a = driver.open(1_000);
    tenure.pass(1_000);
    expect(tenure.take()).toHaveLength(1);
    tenure.pass(999);
    expect(tenure.take()).toEqual([]);
    tenure.pass(1);
    const [again] = tenure.take();
    if (again === undefined) throw new Error('it did not ask again');
    driver.run(again);
    tenure.pass(60_000);
    expect(tenure.take()).toEqual([]);
    // What is left is the timer for containers.
    expect(tenure.armed).toBe(1);
    expect(again).toEqual({ kind: 'expire-session', session: a, renewal: a });
  });

  test('give a session its full TTL again if a renewal precedes its expiry in the log', () => {
    const { driver, tenure } = began();
    const a = driver.open(5_000);
    tenure.pass(5_000);
    const [late] = tenure.take();
    if (late === undefined) throw new Error('nothing was proposed');
    driver.run(lockCommands.keepAlive([a]));
    driver.run(late);
    tenure.pass(4_999);
    expect(tenure.take()).toEqual([]);
    tenure.pass(1);
    expect(tenure.take()).toHaveLength(1);
  });

  test('give all sessions their full TTL at the start of a tenure', () => {
    const { driver, tenure } = began();
    driver.open(5_000);
    tenure.pass(4_000);
    driver.machine.duties(undefined);
    const next = began(driver);
    next.tenure.pass(4_999);
    expect(next.tenure.take()).toEqual([]);
    next.tenure.pass(1);
    expect(next.tenure.take()).toHaveLength(1);
    expect(tenure.take()).toEqual([]);
  });

  test('stop when the tenure ends', () => {
    const { driver, tenure } = began();
    driver.open(5_000);
    driver.machine.duties(undefined);
    expect(tenure.armed).toBe(0);
    driver.open(5_000);
    tenure.pass(60_000);
    expect(tenure.take()).toEqual([]);
  });

  test('extend the sessions after a stall of the leader', () => {
    const { driver, tenure } = began();
    driver.open(5_000);
    tenure.pass(4_900);
    tenure.pass(30_000, 'stalled');
    expect(tenure.take()).toEqual([]);
    tenure.pass(90);
    expect(tenure.take()).toEqual([]);
    tenure.pass(120);
    expect(tenure.take()).toHaveLength(1);
  });

  test('still expire sessions if the leader stalls repeatedly', () => {
    const { driver, tenure } = began();
    driver.open(5_000);
    let looks = 0;
    for (; tenure.take().length === 0 && looks < 20; looks++) tenure.pass(5_200, 'stalled');
    expect(looks).toBe(4);
  });

  test('end a lock delay on time, counted from the expiry or from the start of the tenure', () => {
    const { driver, tenure } = began();
    const [a, b] = [driver.open(), driver.open()];
    const token = driver.hold(a, 'x', { delayMs: 3_000 });
    driver.acquire(b, 'x');
    tenure.pass(2_000);
    driver.expire(a);
    tenure.pass(2_999);
    expect(tenure.take()).toEqual([]);
    const next = began(driver.restored());
    next.tenure.pass(2_999);
    expect(next.tenure.take()).toEqual([]);
    next.tenure.pass(1);
    const [end] = next.tenure.take();
    expect(end).toEqual({ kind: 'end-delay', lock: 'x', token });
    if (end !== undefined) expect(next.driver.run(end).events.at(-1)).toMatchObject({ type: 'granted', session: b });
    next.tenure.pass(2_000);
    expect(next.tenure.take()).toEqual([]);
  });

  test('expire many sessions in batches, each when the one before it is applied', () => {
    const { driver, tenure } = began();
    for (let i = 0; i < 1_500; i++) driver.open(5_000);
    tenure.pass(5_500);
    expect(applyAll(driver, tenure).map(({ length }) => length)).toEqual([256, 256, 256, 256, 256, 220]);
  });

  test('continue with the state of an installed snapshot', () => {
    const source = new LockDriver();
    const a = source.open(2_000);
    const { driver, tenure } = began();
    driver.open(9_000);
    const sink = driver.machine.restore();
    sink.write(source.snapshot());
    sink.finish();
    tenure.pass(2_000);
    expect(tenure.take()).toEqual([{ kind: 'expire-session', session: a, renewal: a }]);
  });
});
