import { expect, it } from 'vitest';
import { handlers } from '../../src/machine/commands.ts';
import { healthStateMachine } from '../../src/machine/health-state-machine.ts';
import { fixture, snapshotOf, storedLog } from './stored-log.ts';

it('has a stored command for each op', () => {
  expect(new Set(storedLog.map((line) => (JSON.parse(line) as { op: string }).op))).toEqual(new Set(Object.keys(handlers)));
});

it('comes to the stored snapshot by replaying the stored log, in which each command has an effect', () => {
  const machine = healthStateMachine();
  for (const [i, line] of storedLog.entries()) {
    const before = snapshotOf(machine).toString();
    const stamp = { ordinal: i + 1, index: i + 1, clusterMs: 100 * i, wallMs: 1_700_000_000_000 + 100 * i };
    machine.apply(Buffer.from(line), stamp, { awaited: false, reply() {}, emit() {} });
    expect(snapshotOf(machine).toString(), line).not.toBe(before);
  }
  expect(snapshotOf(machine).toString()).toBe(fixture('snapshot-1.jsonl'));
});

it('restores the stored snapshot, which has records in each table, with its secondary indexes', () => {
  const machine = healthStateMachine();
  const sink = machine.restore(1);
  sink.write(Buffer.from(fixture('snapshot-1.jsonl')));
  sink.finish();
  expect(snapshotOf(machine).toString()).toBe(fixture('snapshot-1.jsonl'));
  const { tables, keys, sessions, catalog } = machine.state;
  expect([...tables].filter(([, table]) => table.size === 0)).toEqual([]);
  expect(keys.list('a/').entries.map(({ key }) => key)).toEqual(['a/1', 'a/\u{1F600}']);
  expect([...keys.heldBy('s4')].map((key) => keys.get(key))).toMatchObject([{ key: 'leader', flags: '16210313421097356768' }]);
  expect([...sessions.idsOf('n1', 'serfHealth')]).toEqual(['s4']);
  expect(catalog.instances('WEB')).toMatchObject([{ id: 'web' }]);
});
