import { expect, it } from 'vitest';
import type { Member } from '../../src/agent/member.ts';
import type { Dial } from '../../src/agent/redis/dial.ts';
import { redisLimits } from '../../src/machine/redis/group.ts';
import { startCluster } from '../support/cluster.ts';
import { at, ScriptedMonitor } from './scripted-monitor.ts';

const downAfterMs = 2000;
const hangingGroups = redisLimits.groups - 1;
const replicasPerGroup = 7;
const hangingServers = hangingGroups * (replicasPerGroup + 1);

/** The servers `h:1` and `h:2` answer while they have an entry in `answers`. All other servers hang. */
class Fleet {
  readonly answers = new Map([
    [1, 'role:master\nslave0:ip=h,port=2,state=online'],
    [2, 'role:slave\nmaster_host:h\nmaster_port:1\nmaster_link_status:up'],
  ]);
  /** What the latest incarnation of `n1` has dialed. */
  usage = { open: 0, dials: [] as { atMs: number; port: number }[] };

  readonly dial = ({ self, host }: Member): Dial => {
    const usage: Fleet['usage'] = { open: 0, dials: [] };
    if (self.name === 'n1') this.usage = usage;
    return ({ port }) => {
      let isOpen = true;
      let isStuck = false;
      usage.open += 1;
      usage.dials.push({ atMs: host.monotonicMs(), port });
      return {
        send: (words, done) => {
          if ((isStuck ||= !this.answers.has(port))) return;
          if (words.join(' ') === 'REPLICAOF NO ONE') this.answers.set(port, 'role:master');
          const reply = words[0] === 'INFO' ? `run_id:run${port}\n${this.answers.get(port)}` : 'OK';
          host.at(host.monotonicMs() + 1, () => isOpen && done(reply));
        },
        close: () => {
          usage.open -= Number(isOpen);
          isOpen = false;
        },
      };
    };
  };
}

it('serves a healthy group as usual after a restart among 2,040 hanging servers', async () => {
  const fleet = new Fleet();
  const cluster = await startCluster({ dial: fleet.dial });
  const { execute } = cluster.leader();
  const settings = { quorum: 2, downAfterMs };
  for (let i = 1; i <= hangingGroups; i++) {
    const replicas = Array.from({ length: replicasPerGroup }, (_, j) => at(10 * i + j + 1));
    execute({ op: 'monitorGroup', name: `hanging${i}`, primary: at(10 * i), replicas, settings });
  }
  execute({ op: 'monitorGroup', name: 'g', primary: at(1), settings });
  const calledDown: string[] = [];
  for (const name of cluster.names) cluster.crash(name);
  for (const name of cluster.names) {
    const { agent } = await cluster.restart(name);
    agent.redis.subscribe(({ channel, text }) => channel === '+sdown' && text.includes(' g ') && calledDown.push(text));
  }
  const { machine, agent, host } = cluster.member('n1');
  const dialsSince = (ms: number) => fleet.usage.dials.filter(({ atMs }) => atMs > ms);
  cluster.until(() => agent.redis.view(`hanging${hangingGroups}`, at(10 * hangingGroups)).isDown);
  const firstMs = fleet.usage.dials[0]?.atMs ?? 0;
  expect(fleet.usage.dials.length - dialsSince(firstMs + 1).length).toBeLessThan(100);

  // A replica that was unreachable for a moment needs a new connection, which must not wait behind those of the hanging groups.
  const sinceMs = host.monotonicMs();
  const answer = fleet.answers.get(2) ?? '';
  fleet.answers.delete(2);
  cluster.advance(300);
  fleet.answers.set(2, answer);
  cluster.advance(7700);
  expect(calledDown).toEqual([]);
  expect(dialsSince(sinceMs).length / 8).toBeLessThan(550);
  expect(new Set(dialsSince(sinceMs).map(({ port }) => port)).size).toBe(hangingServers + 2);
  expect(dialsSince(sinceMs).filter(({ port }) => port === 10).length).toBeGreaterThan(5);
  expect(fleet.usage.open).toBeLessThan(hangingServers + 600);
  expect(agent.redis.lateProbes()).toBeGreaterThan(1000);

  fleet.answers.delete(1);
  expect(cluster.until(() => machine.state.redis.get('g')?.primary.port === 2)).toBeLessThan(downAfterMs + 200);
});

it('does not call a server down while this member has no file descriptor to dial it', () => {
  const world = new ScriptedMonitor();
  world.closeReason = 'EMFILE';
  world.server(1).state = 'dead';
  world.run(3000);
  expect(world.events.join()).not.toContain('sdown');
  expect(world.monitor.lateProbes()).toBe(1);
  world.server(1).state = 'up';
  world.run(300);
  expect(world.monitor.lateProbes()).toBe(0);
});

it('counts the probes that a stall has delayed, and replaces no connection because of it', () => {
  const world = new ScriptedMonitor();
  world.server(3).state = 'silent';
  world.run(150);
  world.stall(3000);
  world.run(10);
  expect(world.monitor.lateProbes()).toBe(3);
  expect(world.server(3).connections).toHaveLength(1);
  world.run(100);
  expect(world.monitor.lateProbes()).toBe(0);
});

it('waits for the answers of replicas again if it has stalled while choosing one', () => {
  const world = new ScriptedMonitor();
  world.set(3, { slave_repl_offset: 5 });
  world.latencyMs = 300;
  world.monitor.failover('g', () => undefined);
  world.run(5);
  world.stall(400);
  world.run(5);
  expect(world.group.plan?.candidate).toEqual(at(3));
});

it('does not accept an empty primary before it has dialed the replicas again', () => {
  const world = new ScriptedMonitor();
  for (const port of [1, 2, 3]) world.server(port).state = 'dead';
  const replicas = Array.from({ length: 16 }, (_, i) => at(10 + i));
  for (const { port } of [at(9), ...replicas]) world.server(port).state = 'dead';
  for (let i = 0; i < 8; i++)
    world.apply({ op: 'monitorGroup', name: `dead${i}`, primary: at(9), replicas, settings: { quorum: 2, downAfterMs: 1000 } });
  world.run(1350);
  world.set(1, { run_id: 'again', master_replid: 'second', rdb_last_load_keys_loaded: 0 });
  for (const port of [1, 2, 3]) world.server(port).state = 'up';
  world.run(300);
  expect(world.group.epoch).toBe(1);
});
