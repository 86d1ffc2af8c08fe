import { describe, expect, it } from 'vitest';
import { at, holding, listing, ScriptedMonitor } from './scripted-monitor.ts';

function requestFailover(world: ScriptedMonitor): void {
  world.monitor.failover('g', (error, refusal) => expect([error, refusal]).toEqual([undefined, undefined]));
}

describe('probing', () => {
  it('writes nothing to the log while nothing changes', () => {
    const world = new ScriptedMonitor();
    const { group } = world;
    expect(group).toMatchObject({ runId: 'run1', replicas: [at(2), at(3)] });
    world.run(20_000);
    expect(world.group).toBe(group);
  });

  it.each([
    [3, 0],
    [4, 1],
  ])('warns of a quorum of %i among three members %i times', (quorum, times) => {
    expect(new ScriptedMonitor({ quorum }).warnings.filter((text) => text.includes('quorum'))).toHaveLength(times);
  });

  it('does not blame the servers for its own stall', () => {
    const world = new ScriptedMonitor();
    world.stall(3000);
    world.run(2000);
    expect(world.events.join()).not.toContain('sdown');
  });

  it('keeps the first connection to a silent server, and at most one more', () => {
    const world = new ScriptedMonitor();
    const server = world.server(3);
    server.state = 'silent';
    world.run(5000);
    expect(server.connections.flatMap(({ isOpen }, i) => (isOpen ? [i] : []))).toEqual([0, server.connections.length - 1]);
    server.state = 'up';
    world.run(700);
    expect(server.connections.filter(({ isOpen }) => isOpen)).toHaveLength(1);
    expect(world.events.slice(-2)).toEqual(['+sdown slave h:3 h 3 @ g h 1', '-sdown slave h:3 h 3 @ g h 1']);
  });

  it('dials a dead server once in each interval, and says so once', () => {
    const world = new ScriptedMonitor();
    world.server(3).state = 'dead';
    world.run(5000);
    expect(world.server(3).connections.length).toBeLessThanOrEqual(52);
    expect(world.warnings.filter((text) => text.includes('cannot be reached'))).toHaveLength(1);
  });

  it.each([{ error: 'BUSY a script is running' }, 'role:master', 7, null])('takes %j for no answer', (reply) => {
    const world = new ScriptedMonitor();
    world.server(1).replies.set('INFO', reply);
    world.run(1200);
    expect(world.group.epoch).toBe(1);
  });

  it('does not log a password that a server quotes', () => {
    const world = new ScriptedMonitor();
    world.server(3).replies.set('AUTH', { error: "ERR unknown command 'AUTH', with args beginning with: 'secr" });
    world.server(3).replies.set('INFO', { error: 'NOAUTH secret is wrong' });
    world.apply({ op: 'configureGroup', name: 'g', settings: { authPass: 'secret' } });
    world.run(3000);
    expect(world.warnings.join()).not.toContain('secr');
    expect(world.warnings.slice(1)).toEqual([
      expect.stringContaining('refused AUTH with ERR.'),
      expect.stringContaining('did not answer INFO: NOAUTH'),
    ]);
  });

  it('closes its connections when the group is removed', () => {
    const world = new ScriptedMonitor();
    world.apply({ op: 'removeGroup', name: 'g' });
    world.run(1000);
    expect([1, 2, 3].map((port) => world.server(port).connections.some(({ isOpen }) => isOpen))).toEqual([false, false, false]);
  });

  it('neither demotes nor promotes the primary under another address', () => {
    const world = new ScriptedMonitor();
    world.set(3, { run_id: 'run1', role: 'master', second_repl_offset: 7 });
    world.server(2).state = 'dead';
    world.run(1000);
    world.server(1).state = 'dead';
    world.run(2000);
    expect([world.orders(3), world.group.epoch]).toEqual([[], 0]);
  });

  it('keeps 16 replicas, and forgets one that is down to make room', () => {
    const world = new ScriptedMonitor();
    world.server(2).state = 'dead';
    world.run(1200);
    world.set(1, listing(...Array.from({ length: 30 }, (_, i) => i + 3)));
    world.run(300);
    expect(world.group.replicas.map(({ port }) => port)).toEqual(Array.from({ length: 16 }, (_, i) => i + 3));
  });
});

describe('a primary that is down', () => {
  it("is replaced with Sentinel's events", () => {
    const world = new ScriptedMonitor();
    world.events.length = 0;
    world.server(1).state = 'dead';
    world.run(1200);
    expect(world.events).toEqual([
      '+sdown master g h 1',
      '+odown master g h 1 #quorum 1/1',
      '+try-failover master g h 1',
      '+selected-slave slave h:2 h 2 @ g h 1',
      '-odown master g h 1',
      '+promoted-slave slave h:2 h 2 @ g h 1',
      '+failover-end master g h 1',
      '+switch-master g h 1 h 2',
      '+slave slave h:3 h 3 @ g h 2',
      '+slave slave h:1 h 1 @ g h 2',
    ]);
    expect([world.orders(2), world.orders(3)]).toEqual([['REPLICAOF NO ONE'], ['REPLICAOF h 2']]);
  });

  it('stays if it was this member that could reach no server, and a replica answers first', () => {
    const world = new ScriptedMonitor();
    for (const port of [1, 2, 3]) world.server(port).replies.set('INFO', { error: 'NOAUTH Authentication required.' });
    world.run(2000);
    expect(world.group.verdicts).toEqual(['n1']);
    for (const port of [2, 3]) world.server(port).replies.clear();
    world.run(170);
    world.server(1).replies.clear();
    world.run(2000);
    expect(world.group).toMatchObject({ epoch: 0, verdicts: [] });
  });

  it('stays without a quorum', () => {
    const world = new ScriptedMonitor({ quorum: 2 });
    world.server(1).state = 'dead';
    world.run(5000);
    expect(world.group).toMatchObject({ epoch: 0, verdicts: ['n1'] });
  });

  it.each([
    [{ slave_priority: 101, slave_repl_offset: 9 }, 3],
    [{ slave_repl_offset: 4 }, 3],
    [{ slave_repl_offset: 5 }, 2],
    [{ slave_repl_offset: 5, run_id: 'z' }, 3],
    [{ slave_repl_offset: 9, slave_priority: 0 }, 3],
    [{ slave_repl_offset: 9, loading: 1 }, 3],
    [{ slave_repl_offset: 9, master_link_down_since_seconds: -1, ...holding(0) }, 3],
    [{ slave_repl_offset: 9, master_link_down_since_seconds: -1 }, 2],
    [{ slave_repl_offset: 1, master_link_down_since_seconds: -1, slave_priority: 1 }, 3],
    [{ slave_repl_offset: 9, role: 'master', second_repl_offset: 7 }, 3],
  ])('with %j at replica 2 and offset 5 at replica 3, is replaced by %i', (fields, port) => {
    const world = new ScriptedMonitor();
    world.server(1).state = 'dead';
    world.run(500);
    world.set(2, fields);
    world.set(3, { slave_repl_offset: 5 });
    world.run(700);
    expect(world.group.primary).toEqual(at(port));
  });

  it('is not replaced by a replica that it had long ceased to list', () => {
    const world = new ScriptedMonitor();
    world.set(1, { slave0: 'ip=h,port=2,state=wait_bgsave' });
    world.run(9000);
    expect(world.group.replicas[0]?.status).toBe('current');
    world.run(1500);
    world.server(1).state = 'dead';
    world.run(1200);
    expect(world.group.primary).toEqual(at(3));
  });

  it('is replaced by a replica that was promoted before, if there is no other, but not by an empty server', () => {
    const world = new ScriptedMonitor();
    world.server(1).state = world.server(3).state = 'dead';
    world.run(500);
    world.set(2, { role: 'master' });
    world.run(3000);
    expect(world.group.epoch).toBe(0);
    world.set(2, { second_repl_offset: 7 });
    world.run(300);
    expect(world.group.primary).toEqual(at(2));
  });

  it('is replaced by the server that an operator has promoted meanwhile', () => {
    const world = new ScriptedMonitor();
    world.server(1).state = 'dead';
    world.run(500);
    world.set(3, { role: 'master', ...listing(2) });
    world.set(2, { master_port: 3 });
    world.run(700);
    expect([world.group.primary, world.orders(2)]).toEqual([at(3), []]);
  });

  it('causes no reads in a later tenure while its demotion is unanswered', () => {
    const world = new ScriptedMonitor();
    world.server(1).state = 'silent';
    world.run(2000);
    world.heldReads = [];
    world.beginTenure();
    world.run(1000);
    expect(world.heldReads).toEqual([]);
  });

  it('has its demotion written once into the connection that it left unanswered', () => {
    const world = new ScriptedMonitor();
    world.server(1).state = 'silent';
    world.run(5000);
    expect(world.orders(1)).toEqual(['REPLICAOF h 2']);
    expect(world.server(1).connections[0]?.sent).toContain('REPLICAOF h 2');
  });

  it('has its replicas moved parallel-syncs at a time', () => {
    const world = new ScriptedMonitor({ parallelSyncs: 2 });
    world.set(1, listing(2, 3, 4, 5));
    world.run(300);
    world.server(1).state = 'dead';
    world.run(3000);
    expect([3, 4, 5].map((port) => world.orders(port).length)).toEqual([1, 1, 0]);
    world.set(3, { master_link_status: 'up' });
    world.run(300);
    expect(world.orders(5)).toEqual(['REPLICAOF h 2']);
  });
});

describe('a plan', () => {
  function heldBeforePromotion(): { world: ScriptedMonitor; release: () => void } {
    const world = new ScriptedMonitor({ failoverTimeoutMs: 5000 });
    const held = (world.heldReads = [] as (() => void)[]);
    world.server(1).state = 'dead';
    world.run(1200);
    expect([world.group.plan?.candidate, held.length, world.orders(2)]).toEqual([at(2), 1, []]);
    return { world, release: () => held.shift()?.() };
  }

  it('is not carried out if the read shows that it was dropped', () => {
    const { world, release } = heldBeforePromotion();
    world.apply({ op: 'dropPlan', name: 'g', revision: world.group.revision });
    release();
    world.run(100);
    expect(world.orders(2)).toEqual([]);
  });

  it('needs a new read for a new connection', () => {
    const { world, release } = heldBeforePromotion();
    world.server(2).connections[0]?.kill();
    world.run(100);
    release();
    world.run(100);
    expect(world.orders(2)).toEqual([]);
    release();
    world.run(100);
    expect(world.group.primary).toEqual(at(2));
  });

  it.each([
    ['restarts', (world: ScriptedMonitor) => world.set(2, { run_id: 'new', master_link_down_since_seconds: -1 })],
    ['dies', (world: ScriptedMonitor) => void (world.server(2).state = 'dead')],
  ])('is replaced if its candidate %s', (_, fault) => {
    const { world, release } = heldBeforePromotion();
    world.heldReads = undefined;
    fault(world);
    world.run(100);
    release();
    world.run(1200);
    expect(world.group).toMatchObject({ epoch: 1, primary: at(3) });
  });

  it('is dropped after failover-timeout, and a refused promotion is repeated under its other name, then once a second', () => {
    const world = new ScriptedMonitor({ failoverTimeoutMs: 2500 });
    world.server(2).replies.set('REPLICAOF', { error: 'NOPERM' }).set('SLAVEOF', { error: 'NOPERM' });
    world.server(1).state = 'dead';
    world.run(3300);
    expect(world.orders(2)).toEqual(['REPLICAOF NO ONE', 'SLAVEOF NO ONE', 'REPLICAOF NO ONE', 'SLAVEOF NO ONE']);
    world.run(400);
    expect(world.events).toContain('-failover-abort master g h 1');
  });
});

describe('a restarted primary', () => {
  const restarted = { run_id: 'again', master_replid: 'second', rdb_last_load_keys_loaded: 0 };
  const fromDump = { master_replid2: 'first', second_repl_offset: 100, rdb_last_load_keys_loaded: 10 };

  it.each([
    [{}, 1],
    [fromDump, 1],
    [{ ...fromDump, second_repl_offset: 101 }, 0],
    [{ ...fromDump, rdb_changes_since_last_save: 1 }, 0],
    [{ ...fromDump, rdb_changes_since_last_save: 1, rdb_last_load_keys_loaded: 9 }, 1],
    [{ ...fromDump, master_replid2: 'unknown' }, 0],
    [{ aof_enabled: 1 }, 0],
    [{ aof_enabled: 1, ...holding(0), rdb_changes_since_last_save: 20 }, 0],
    [{ aof_enabled: 1, ...holding(0) }, 1],
    [{ role: 'slave', master_replid: 'first', slave_repl_offset: 99 }, 1],
    [{ loading: 1 }, 0],
  ])('with %j and a replica at offset 100 leads to epoch %i', (fields, epoch) => {
    const world = new ScriptedMonitor({ quorum: 2 });
    world.set(2, { slave_repl_offset: 100 });
    world.set(1, { ...restarted, ...fields });
    world.run(300);
    expect(world.group.epoch).toBe(epoch);
  });

  it('gives way to the deposed primary if it has come back as its replica', () => {
    const world = new ScriptedMonitor();
    world.server(1).state = 'dead';
    world.run(1200);
    world.server(1).state = 'up';
    world.server(3).state = 'dead';
    world.set(1, { ...restarted, run_id: 'other' });
    world.set(2, { ...restarted, role: 'slave' });
    world.run(2000);
    expect(world.group).toMatchObject({ epoch: 2, primary: at(1) });
  });

  it('gives way to a replica that has restarted too, once that has loaded its data', () => {
    const world = new ScriptedMonitor({ quorum: 2 });
    world.set(2, { run_id: 'new', loading: 1, master_link_down_since_seconds: -1 });
    world.set(3, holding(0));
    world.set(1, restarted);
    world.run(2000);
    world.set(2, { loading: 0 });
    world.run(300);
    expect(world.group.primary).toEqual(at(2));
  });

  it('is not accepted while a replica that may hold more is silent', () => {
    const world = new ScriptedMonitor({ quorum: 2 });
    world.server(2).state = 'silent';
    world.set(3, { master_replid: 'second' });
    world.set(1, restarted);
    world.run(400);
    world.server(2).state = 'up';
    world.run(600);
    expect(world.group.primary).toEqual(at(2));
  });
});

describe('a requested failover', () => {
  it('is dropped if the primary does not hand over', () => {
    const world = new ScriptedMonitor();
    requestFailover(world);
    world.run(300);
    expect([world.orders(1), world.orders(2)]).toEqual([['FAILOVER TO h 2 TIMEOUT 5000'], []]);
    expect(world.events.at(-1)).toBe('-failover-abort master g h 1');
  });

  it('is aborted at the primary if the candidate hangs, so that writes go on', () => {
    const world = new ScriptedMonitor();
    requestFailover(world);
    for (let ms = 0; ms < 100 && world.orders(1).length === 0; ms++) world.run(1);
    world.set(1, { master_failover_state: 'failover-in-progress' });
    world.server(2).state = 'silent';
    world.run(800);
    expect(world.orders(1)).toHaveLength(1);
    world.run(400);
    expect(world.orders(1)[1]).toBe('FAILOVER ABORT');
  });

  it('is dropped if the primary has restarted with its data, and so cannot hand over', () => {
    const world = new ScriptedMonitor();
    world.set(1, { run_id: 'again', master_replid: 'second', aof_enabled: 1 });
    requestFailover(world);
    world.run(300);
    expect([world.orders(2), world.events.at(-1)]).toEqual([[], '-failover-abort master g h 1']);
  });

  it('needs no quorum if the primary is down', () => {
    const world = new ScriptedMonitor({ quorum: 2 });
    world.server(1).state = 'dead';
    world.run(1200);
    requestFailover(world);
    world.run(300);
    expect(world.group.primary).toEqual(at(2));
  });

  it('gives the role back to a primary whose only replica died after the hand-over', () => {
    const world = new ScriptedMonitor();
    world.set(1, { role: 'slave', master_host: 'h', master_port: 2, master_link_status: 'down' });
    world.server(2).state = world.server(3).state = 'dead';
    world.run(1500);
    expect(world.orders(1)).toEqual(['REPLICAOF NO ONE']);
    expect(world.group).toMatchObject({ epoch: 0, verdicts: [] });
  });

  it('is completed if an operator has swapped the roles by hand', () => {
    const world = new ScriptedMonitor();
    world.set(1, { role: 'slave', master_host: 'h', master_port: 3, master_link_status: 'up' });
    world.set(3, { role: 'master', ...listing(1) });
    world.run(1500);
    expect(world.group.primary).toEqual(at(3));
  });
});
