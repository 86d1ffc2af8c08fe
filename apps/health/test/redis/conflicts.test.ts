import { describe, expect, it } from 'vitest';
import { forgetRoles } from '../../src/machine/redis/forget-roles.ts';
import { at, holding, listing, ScriptedMonitor, type ScriptedServer } from './scripted-monitor.ts';

const stranger = { role: 'master', run_id: 'strange', master_replid: 'strange' };
const promoted = { role: 'master', master_replid: 'newer', master_replid2: 'first', second_repl_offset: 1 };
const conflictsOf = (world: ScriptedMonitor): string[] =>
  world.monitor.conflicts('g').map(({ kind, server }) => `${kind} ${server.port}`);

/** Returns a group whose primary has lost both replicas, and in which server 2 says this. */
function detached(fields: ScriptedServer['fields']): ScriptedMonitor {
  const world = new ScriptedMonitor();
  world.set(1, { slave0: '', slave1: '' });
  world.set(2, fields);
  return world;
}

function resolve(world: ScriptedMonitor, port: number): string | undefined {
  let answer: string | undefined = 'no answer';
  world.monitor.resolve('g', at(port), (_error, refusal) => (answer = refusal));
  world.run(1000);
  return answer;
}

describe('a known server that does not follow the primary', () => {
  it.each([
    ['was promoted by hand and not written to', promoted, true, []],
    ['was promoted by hand and written to', { ...promoted, master_repl_offset: 1 }, false, ['second-primary 2']],
    ['has unrelated data', { ...stranger, uptime_in_seconds: 99 }, false, ['second-primary 2']],
    ['has just started empty', { ...stranger, ...holding(0), uptime_in_seconds: 9 }, false, []],
    ['has long been empty', { ...stranger, ...holding(0), uptime_in_seconds: 10 }, true, []],
    [
      'is empty because its clients have deleted its keys',
      { ...stranger, ...holding(0), uptime_in_seconds: 99, rdb_changes_since_last_save: 2 },
      false,
      ['second-primary 2'],
    ],
    ['is still loading', { ...stranger, ...holding(0), uptime_in_seconds: 99, loading: 1 }, false, []],
    [
      'is empty, with unknown replicas',
      { ...stranger, ...holding(0), ...listing(9), uptime_in_seconds: 99 },
      false,
      ['second-primary 2'],
    ],
    ['copies an unknown server', { master_port: 9, master_replid: 'strange' }, false, ['other-source 2']],
    [
      'has copied an unknown server',
      { master_port: 9, master_replid: 'strange', master_link_status: 'down' },
      false,
      ['other-source 2'],
    ],
    ['copies another replica', { master_port: 3 }, true, []],
  ])('is told to follow only if that loses nothing: it %s', (_, fields, isTold, conflicts) => {
    const world = detached(fields);
    world.run(2000);
    expect([world.orders(2), conflictsOf(world)]).toEqual([isTold ? ['REPLICAOF h 1'] : [], conflicts]);
  });

  it.each([
    [10, ['REPLICAOF h 1'], []],
    [11, [], ['second-primary 2']],
  ])('is a copy only up to its branch point, however far the primary is: offset %i', (offset, orders, conflicts) => {
    const world = detached({ ...promoted, second_repl_offset: 11, master_repl_offset: offset });
    world.set(1, { master_repl_offset: 50 });
    world.run(2000);
    expect([world.orders(2), conflictsOf(world)]).toEqual([orders, conflicts]);
  });

  it('keeps a write that arrives after the answer that showed it to be a copy', () => {
    const world = detached(promoted);
    const held = (world.heldReads = [] as (() => void)[]);
    world.run(300);
    world.heldReads = undefined;
    world.set(2, { master_repl_offset: 1 });
    expect(held).toHaveLength(1);
    held[0]?.();
    world.run(2000);
    expect([world.orders(2), conflictsOf(world)]).toEqual([[], ['second-primary 2']]);
  });

  it('is left alone once it is silent, although it was a copy at its last answer', () => {
    const world = detached(promoted);
    const held = (world.heldReads = [] as (() => void)[]);
    world.run(300);
    // The first order only disconnects its clients.
    held.shift()?.();
    world.run(100);
    world.server(2).state = 'silent';
    world.run(1500);
    expect(held).toHaveLength(1);
    world.heldReads = undefined;
    held[0]?.();
    world.run(1000);
    expect(world.orders(2)).toEqual([]);
  });

  it("is forgotten if it is another group's primary, even if it was deposed", () => {
    const world = new ScriptedMonitor();
    world.server(1).state = 'dead';
    world.run(1500);
    world.apply({ op: 'monitorGroup', name: 'other', primary: at(1), settings: { quorum: 1 } });
    Object.assign(world.server(1), { state: 'up', fields: stranger });
    world.run(2000);
    expect([world.orders(1), world.group.replicas.map(({ port }) => port)]).toEqual([[], [3]]);
  });

  it('is not promoted once its conflict is reported', () => {
    const world = detached({ master_port: 9, master_replid: 'strange', slave_repl_offset: 999 });
    world.run(1000);
    world.server(1).state = 'dead';
    world.run(1500);
    expect(world.group.primary).toEqual(at(3));
  });

  it('keeps its data if it was deposed, but its successor has restarted empty', () => {
    const world = new ScriptedMonitor();
    world.server(1).state = world.server(3).state = 'dead';
    world.run(1500);
    world.set(2, { ...stranger, ...holding(0) });
    world.run(500);
    world.server(1).state = 'up';
    world.run(2000);
    expect([world.orders(1), conflictsOf(world)]).toEqual([[], ['second-primary 1']]);
  });

  it('keeps its data if only a restored backup calls it deposed', () => {
    const world = new ScriptedMonitor();
    world.server(1).state = 'dead';
    world.run(1500);
    forgetRoles({ state: world.machine.state, emit() {} } as never);
    world.apply({ op: 'configureGroup', name: 'g', settings: {} });
    world.set(1, stranger);
    world.server(1).state = 'up';
    world.run(2000);
    expect([world.orders(1), conflictsOf(world)]).toEqual([[], ['second-primary 1']]);
  });
});

describe('two primaries with their own writes', () => {
  function split(): ScriptedMonitor {
    const world = detached({ ...promoted, master_repl_offset: 50, ...listing(3) });
    world.set(3, { master_port: 2, master_replid: 'newer' });
    world.run(3000);
    return world;
  }

  it('are left alone with their replicas, and reported once', () => {
    const world = split();
    expect([1, 2, 3].flatMap((port) => world.orders(port))).toEqual([]);
    expect(conflictsOf(world)).toEqual(['second-primary 2', 'other-source 3']);
    expect(world.warnings.filter((text) => text.includes('SENTINEL RESOLVE g'))).toHaveLength(2);
    expect(world.events).toContain('+conflict slave h:2 h 2 @ g h 1');
  });

  it.each([
    [1, [[], ['REPLICAOF h 1'], ['REPLICAOF h 1']]],
    [2, [['REPLICAOF h 2'], ['REPLICAOF NO ONE'], []]],
  ])('become one when the operator keeps server %i', (port, orders) => {
    const world = split();
    expect(resolve(world, port)).toBeUndefined();
    expect([1, 2, 3].map((one) => world.orders(one))).toEqual(orders);
    expect([world.group.primary, conflictsOf(world)]).toEqual([at(port), []]);
    expect(resolve(world, port)).toMatch(/no conflict/u);
  });

  it('need a new decision each time', () => {
    const world = split();
    resolve(world, 1);
    world.set(2, { role: 'master' });
    world.run(2000);
    expect(world.orders(2)).toHaveLength(1);
    resolve(world, 1);
    expect(world.orders(2)).toHaveLength(2);
  });

  it('stay if the operator names a server that is unknown or down', () => {
    const world = split();
    world.server(3).state = 'dead';
    expect([resolve(world, 9), resolve(world, 3)]).toEqual([
      expect.stringContaining('no server'),
      expect.stringContaining('is down'),
    ]);
  });
});

it('reports that no replica is fit, and promotes the one that the operator names', () => {
  const world = new ScriptedMonitor();
  for (const port of [2, 3]) world.set(port, { slave_priority: 0 });
  world.server(1).state = 'dead';
  world.run(2000);
  expect(conflictsOf(world)).toEqual(['no-candidate 1']);
  resolve(world, 3);
  expect([world.group.primary, conflictsOf(world)]).toEqual([at(3), []]);
});

it.each([
  [0, ['REPLICAOF h 2'], []],
  [1, [], ['second-primary 1']],
])('a primary that restarts empty and takes %i writes is replaced, and gets the orders %j', (writes, orders, conflicts) => {
  const world = new ScriptedMonitor();
  world.set(1, { ...stranger, ...holding(writes), rdb_last_load_keys_loaded: 0, slave0: '', slave1: '' });
  world.run(2000);
  expect([world.group.primary, world.orders(1), conflictsOf(world)]).toEqual([at(2), orders, conflicts]);
  expect(world.sent(1)).toContain('CLIENT KILL TYPE normal');
});

it.each([2, 4])('a seed at replica %i leads to its primary without waiting for down-after-milliseconds', (port) => {
  const world = new ScriptedMonitor();
  world.set(4, { master_port: 3 });
  world.apply({ op: 'removeGroup', name: 'g' });
  world.apply({ op: 'monitorGroup', name: 'g', primary: at(port), settings: { quorum: 2 } });
  world.run(500);
  expect(world.group.primary).toEqual(at(1));
});
