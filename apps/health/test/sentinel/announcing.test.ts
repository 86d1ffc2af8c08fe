import { expect, test } from 'vitest';
import type { Dial } from '../../src/agent/redis/dial.ts';
import { healthSamples } from '../../src/status/health-samples.ts';
import { summaryOf } from '../../src/status/summary.ts';
import { startCluster } from '../support/cluster.ts';
import { failure, openPort, type PortOptions } from './port.ts';

const at = (port: number) => ({ host: `redis-${port}`, port });
const seeds = [{ name: 'cache', primary: at(1), replicas: [at(2), at(3)], settings: { quorum: 1 } }];
/** Server 2 is a second primary, and 3 a replica with `replica-announced no`. */
const infos = ['role:master', 'role:master\ndb0:keys=1', 'role:slave\nmaster_host:redis-1\nmaster_port:1\nreplica_announced:0'];

async function connect(options: PortOptions = {}) {
  const cluster = await startCluster({
    dial:
      ({ host }): Dial =>
      ({ port }) => ({
        ip: `192.0.2.${port}`,
        send: (_command, done) =>
          void host.at(host.monotonicMs() + 1, () => done(`run_id:r${port}\nmaster_replid:h${port}\n${infos[port - 1]}`)),
        close() {},
      }),
  });
  const [member] = cluster.followers();
  const port = await openPort(cluster, member, { seeds, ...options });
  cluster.until(() => member.agent.redis.conflicts('cache').length > 0);
  return { member, client: await port.connect(), subscriber: await port.connect() };
}

test('a follower shows a conflict, and offers clients neither that server nor one that is not announced', async () => {
  const { client, member } = await connect();
  expect(summaryOf({ member, agent: member.agent } as never)).toMatchObject({
    redis: [{ conflicts: [{ kind: 'second-primary', server: 'redis-2:2' }] }],
  });
  expect(healthSamples(member.machine.state, member.agent)).toContainEqual(
    expect.objectContaining({ name: 'quorate_health_redis_groups_in_conflict', value: 1 }),
  );
  expect(await client.call('INFO')).toContain('status=conflict');
  expect(await client.call('SENTINEL MASTER cache')).toContain('second-primary redis-2:2');
  expect(await client.call('SENTINEL REPLICAS cache')).toEqual([expect.arrayContaining(['redis-2:2', 's_down,slave'])]);
});

test('with announce-hostnames no, answers and events have IP addresses', async () => {
  const { client, subscriber } = await connect({ announcesIps: true });
  expect(await client.call('SENTINEL GET-MASTER-ADDR-BY-NAME cache')).toEqual(['192.0.2.1', '1']);
  expect(await client.call('SENTINEL MASTER cache')).toContain('192.0.2.1');
  expect(await client.call('SENTINEL REPLICAS cache')).toEqual([expect.arrayContaining(['192.0.2.2:2', '192.0.2.2'])]);
  await subscriber.call('SUBSCRIBE +switch-master');
  expect(await client.call('SENTINEL RESOLVE cache redis-2 2')).toBe('OK');
  expect(await subscriber.read(1)).toEqual([['message', '+switch-master', 'cache 192.0.2.1 1 192.0.2.2 2']]);
});

test('an untrusted caller cannot decide a conflict', async () => {
  const { client } = await connect({ remoteAddress: '192.0.2.9' });
  expect(await client.call('SENTINEL RESOLVE cache redis-2 2')).toEqual(failure(/^NOPERM/u));
});
