import { decodeText, encodeText } from '@quorate/interface';
import { expect, test } from 'vitest';
import { lockCommands } from '../../src/machine/index.ts';
import { lockQueries } from '../../src/machine/lock-commands.ts';
import { LockDriver, wordOf } from '../fixtures/lock-driver.ts';

function election() {
  const driver = new LockDriver();
  const session = driver.open();
  const elect = () => ({ session, lock: 'e', token: driver.hold(session, 'e', { mode: 'campaign' }) });
  let grant = elect();
  /** Returns the leader's value afterwards. */
  const proclaim = (value: string, numbered: { sequence?: number } = {}) => {
    expect(wordOf(driver.run(lockCommands.proclaim({ ...grant, value: encodeText(value), ...numbered })).reply)).toBe('done');
    const reply = driver.query(lockQueries.leader('e'));
    return reply.kind === 'leader' && decodeText(reply.value);
  };
  const electAgain = () => {
    driver.run(lockCommands.release(grant));
    grant = elect();
  };
  return { driver, proclaim, electAgain };
}

test('a numbered proclamation never replaces a later one, and an unnumbered one always applies', () => {
  const { proclaim, electAgain } = election();
  expect([proclaim('b', { sequence: 2 }), proclaim('a', { sequence: 1 })]).toEqual(['b', 'b']);
  expect([proclaim('c'), proclaim('b', { sequence: 2 }), proclaim('d', { sequence: 3 })]).toEqual(['c', 'c', 'd']);
  electAgain();
  expect(proclaim('e', { sequence: 1 })).toBe('e');
});

test('a snapshot keeps the number, and only then has version 4', () => {
  const { driver, proclaim } = election();
  proclaim('a');
  expect(driver.machine.snapshot().version).toBeLessThan(4);
  proclaim('b', { sequence: 2 });
  const [reader, sink] = [driver.machine.snapshot(), driver.machine.restore()];
  proclaim('d', { sequence: 4 });
  for (let chunk = reader.next(64); chunk !== undefined; chunk = reader.next(64)) sink.write(chunk);
  sink.finish();
  expect([reader.version, proclaim('a', { sequence: 1 }), proclaim('c', { sequence: 3 })]).toEqual([4, 'b', 'c']);
});

test('the number is ignored until version 4 is active, as older members do', () => {
  const { driver, proclaim } = election();
  driver.version = 3;
  expect([proclaim('b', { sequence: 2 }), proclaim('a', { sequence: 1 })]).toEqual(['b', 'a']);
  expect(driver.machine.snapshot().version).toBeLessThan(4);
});
