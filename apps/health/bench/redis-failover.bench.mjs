// Measures failovers of a primary with two replicas, under three members and under three real Sentinels, with a quorum of 2,
// down-after-milliseconds 2000 and failover-timeout 10000. Each trial has new processes. The server is QUORATE_TEST_REDIS, or redis-server.
// Usage: node apps/health/bench/redis-failover.bench.mjs [--trials 3] [--systems sentinel,raft,multi-paxos,zab] [--faults
// kill,coordinator,requested,pause]
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { callRedis, startHealthCluster, startRedis, startRedisGroup, startRedisWriter } from '@quorate/processes';
import { compare, main, readFlags, scope, until } from '../../../tests/support/processes/bench/harness.mjs';

const flags = readFlags({
  trials: 3,
  systems: ['sentinel', 'raft', 'multi-paxos', 'zab'],
  faults: ['kill', 'coordinator', 'requested', 'pause'],
});
const name = 'bench';
const ask = (port, subcommand, ...words) => callRedis({ port }, ['SENTINEL', subcommand, name, ...words]);

async function monitor(port, primary) {
  await ask(port, 'MONITOR', primary.host, String(primary.port), '2');
  await ask(port, 'SET', 'down-after-milliseconds', '2000', 'failover-timeout', '10000');
}

/** Each system has its ports, and a way to kill the process that is carrying out a failover. */
async function startSentinels(primary, own) {
  const sentinels = [];
  while (sentinels.length < 3) {
    sentinels.push(await own(() => startRedis({ sentinel: true })));
    await monitor(sentinels.at(-1).port, primary);
  }
  const hasWon = ({ configFile }) => readFileSync(join(dirname(configFile), 'redis.log'), 'utf8').includes('+elected-leader');
  return { ports: sentinels.map(({ port }) => port), killCoordinator: () => sentinels.find(hasWon).signal('SIGKILL') };
}

async function startMembers(protocol, primary, own) {
  const cluster = await own(() => startHealthCluster({ protocol }));
  const leader = await cluster.leader();
  await monitor(leader.sentinelPort, primary);
  return { ports: cluster.members.map((member) => member.sentinelPort), killCoordinator: () => leader.process.kill('SIGKILL') };
}

/** Waits until a majority of the monitors names another primary, and returns that server. */
async function untilSwitched({ ports }, group) {
  let named = [];
  await until('a new primary is named', async () => {
    const addresses = await Promise.all(ports.map((port) => ask(port, 'GET-MASTER-ADDR-BY-NAME').catch(() => undefined)));
    named = addresses.map((address) => Number(address?.[1])).filter((port) => port > 0 && port !== group.primary.port);
    return named.length >= 2;
  });
  return named[0] === group.other.port ? group.other : group.preferred;
}

async function secondsAfterKill(system, group) {
  const startMs = performance.now();
  await group.primary.end('SIGKILL');
  await untilSwitched(system, group);
  return (performance.now() - startMs) / 1000;
}

/** One client writes throughout, one write at a time. It asks for the primary again only after an error or a closed connection. */
async function lostWrites(system, group, fault) {
  const writer = startRedisWriter(system.ports[0], name);
  try {
    await until('the client writes', () => writer.acknowledgedAt(group.primary.port) > 100);
    const primary = await fault();
    await until('the client writes to the new primary', () => writer.acknowledgedAt(primary.port) > 100);
    return await writer.lostAt(primary);
  } finally {
    await writer.stop();
  }
}

const faults = {
  kill: { title: 'seconds to a new primary', run: secondsAfterKill },
  coordinator: { title: 'the same if the coordinator dies', run: secondsAfterKill },
  requested: {
    title: 'writes lost by SENTINEL FAILOVER',
    run: (system, group) =>
      lostWrites(system, group, () => ask(system.ports[0], 'FAILOVER').then(() => untilSwitched(system, group))),
  },
  pause: {
    title: 'writes lost by a paused primary',
    run: (system, group) =>
      lostWrites(system, group, async () => {
        group.primary.signal('SIGSTOP');
        const primary = await untilSwitched(system, group);
        await sleep(1000);
        group.primary.signal('SIGCONT');
        return primary;
      }),
  },
};

async function trial(own, systemName, fault) {
  const group = await own(() => startRedisGroup(fault === 'coordinator' ? { onPromotion: () => system.killCoordinator() } : {}));
  const system = await (systemName === 'sentinel'
    ? startSentinels(group.primary, own)
    : startMembers(systemName, group.primary, own));
  for (const port of system.ports) {
    const isLinked = (replica) => replica[replica.indexOf('master-link-status') + 1] === 'ok';
    await until(
      'the replicas are known',
      async () => (await ask(port, 'REPLICAS').catch(() => [])).filter(isLinked).length === 2,
    );
    await until('the monitors know each other', async () => (await ask(port, 'SENTINELS')).length === 2);
  }
  // The fault must not always come at the same moment between two probes.
  await sleep(1000 + 1000 * Math.random());
  return { [faults[fault].title]: await faults[fault].run(system, group) };
}

await main(async () => {
  const systems = Object.fromEntries(flags.systems.map((system) => [system, system]));
  for (const fault of flags.faults)
    await compare(fault, systems, (system) => scope((own) => trial(own, system, fault)), { rounds: flags.trials });
});
