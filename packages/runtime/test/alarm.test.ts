import { expect, test } from 'vitest';
import { Alarm } from '../src/alarm.ts';

test.each<[string, (alarm: Alarm) => unknown, number[]]>([
  ['keeps the earliest time', (alarm) => [alarm.set(20), alarm.set(10), alarm.set(30)], [10]],
  ['ignores infinity', (alarm) => alarm.set(Infinity), []],
  ['can be set to a later time once it is cleared', (alarm) => [alarm.set(10), alarm.clear(), alarm.setIn(20)], [25]],
  ['stays stopped, even if it is cleared', (alarm) => [alarm.set(10), alarm.stop(), alarm.clear(), alarm.set(7)], []],
])('an alarm %s', (_, use, expected) => {
  const pending = new Set<number>();
  const at = (atMs: number) => (pending.add(atMs), { cancel: () => void pending.delete(atMs) });
  use(new Alarm({ at, monotonicMs: () => 5 }, () => undefined));
  expect([...pending]).toEqual(expected);
});
