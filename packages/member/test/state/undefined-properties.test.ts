import { decodeText, encodeText } from '@quorate/interface';
import { expect, test } from 'vitest';
import { plainMachine } from '../../src/state/plain-machine.ts';
import { readOnly } from '../../src/state/read-only.ts';
import { Cluster } from '../fixtures/cluster.ts';

const map = {
  name: 'map',
  initial: { rows: {}, list: [] },
  apply(state, { key, value }) {
    state.rows[key] = value;
    state.list[key.length % 3] = { value, key };
    state.list = Array.from(state.list, (item) => item ?? null);
    return [Object.keys(state.rows).join(), state.list.map((item) => Object.keys(item ?? {}))];
  },
};

function apply(machine, command, ordinal) {
  let reply;
  machine.apply(encodeText(JSON.stringify(command)), { ordinal }, { awaited: true, reply: (bytes) => (reply = bytes) });
  return decodeText(reply);
}

function restored(snapshot) {
  const machine = plainMachine(map);
  const sink = machine.restore(1);
  sink.write(snapshot);
  sink.finish();
  return machine;
}

test('an undefined property is absent for the next command, for reads, and after a snapshot', async () => {
  const cluster = await new Cluster({ state: map, compareStatesEvery: 1 }).start();
  await cluster.execute('a', { key: 'x', value: 1 }, { key: 'y', value: 1 }, { key: 'x' });
  await cluster.world.run(cluster.get('b').ready());
  await cluster.world.run(cluster.get('b').snapshot());
  cluster.crash('b');
  await cluster.open('b');
  for (const [name, member] of cluster.members) {
    await cluster.world.run(member.ready());
    expect(await cluster.world.run(member.read(({ rows }) => 'x' in rows)), name).toBe(false);
    expect((await cluster.world.run(member.execute({ key: 'z', value: 1 })))[0]).toBe('y,z');
  }
  expect(cluster.errors).toEqual([]);
});

test('a member that restores a snapshot after every command replies like one that never does, however large the state', () => {
  const running = plainMachine(map);
  let restarted = plainMachine(map);
  let seed = 1;
  let waiting = 0;
  for (let ordinal = 1; ordinal <= 1100; ordinal++) {
    seed = (seed * 48_271) % 0x7fffffff;
    const command = { key: seed % 5 === 0 ? `${seed % 50}` : `k${seed % 601}`, value: seed % 7 === 0 ? undefined : 1 };
    expect(apply(restarted, command, ordinal)).toBe(apply(running, command, ordinal));
    const snapshot = restarted.snapshot().next(1e9);
    // Any reader of JSON sees the state without those properties.
    expect(JSON.stringify(JSON.parse(decodeText(snapshot)))).toBe(JSON.stringify(running.state()));
    restarted = restored(snapshot);
    if (Object.values(running.state().rows).includes(undefined)) waiting += 1;
    if (ordinal === 1024) expect(Object.values(running.state().rows)).not.toContain(undefined);
  }
  expect(waiting).toBeGreaterThan(100);
});

test('a frozen object loses its undefined property too', () => {
  const user = Object.freeze({ name: 'ann', email: undefined });
  const machine = plainMachine({ name: 'users', initial: {}, apply: (state) => void (state.users = Object.freeze([user])) });
  apply(machine, 1, 1);
  expect(machine.state()).toStrictEqual({ users: [{ name: 'ann' }] });
});

test('a read does not see a property that waits for its sweep', () => {
  const view = readOnly({ a: undefined, b: null });
  expect([Object.keys(view), 'a' in view, Object.hasOwn(view, 'a'), { ...view }]).toStrictEqual([
    ['b'],
    false,
    false,
    { b: null },
  ]);
});

test('a text that begins with ordinary whitespace is restored', () => {
  expect(restored(encodeText(' \r\n\r\n\t\n{"rows":{"a":1}}\n')).state()).toEqual({ rows: { a: 1 } });
});

test('a state that contains itself does not hang the sweep', () => {
  const machine = plainMachine({ name: 'loop', initial: {}, apply: (state) => void (state.self = [state, state]) });
  expect(apply(machine, 1, 1)).toContain('occurs more than once');
});
