import { describe, expect, test } from 'vitest';
import type { RespReply } from '../../src/resp/parser.ts';
import type { Seed } from '../../src/sentinel/config-file.ts';
import { protocols, startCluster, type TestMember } from '../support/cluster.ts';
import { bindPort, failure, openPort } from './port.ts';

const [primary, replica] = [
  { host: 'redis-1', port: 6379 },
  { host: 'redis-2', port: 6380 },
];
const seed: Seed = { name: 'cache', primary, replicas: [replica], settings: { quorum: 2, authPass: 'hunter2' } };
const address = 'SENTINEL GET-MASTER-ADDR-BY-NAME cache';

function fields(record: RespReply | undefined): Record<string, string> {
  const items = record as string[];
  return Object.fromEntries(items.flatMap((item, i) => (i % 2 === 0 ? [[item, items[i + 1] ?? '']] : [])));
}

function switchToReplica(leader: TestMember): void {
  const basis = () => ({ name: 'cache', revision: leader.machine.state.redis.get('cache')?.revision ?? 0 });
  leader.execute({ op: 'planFailover', ...basis(), plan: { candidate: replica, runId: 'b', reason: 'requested' } });
  leader.execute({ op: 'switchPrimary', ...basis() });
}

describe.each(protocols)('with %s', (protocol) => {
  test('a follower answers a pipeline in order, and each read sees the write before it', async () => {
    const cluster = await startCluster({ protocol });
    const client = await (await openPort(cluster, cluster.followers()[0])).connect();
    const monitor = 'SENTINEL MONITOR cache redis-1 6379 2';
    const replies = await client.send(
      address,
      monitor,
      address,
      monitor,
      'sentinel set cache QUORUM 4 parallel-syncs 2',
      'SENTINEL CKQUORUM cache',
      'SENTINEL RESET c[a-e]*',
      'SENTINEL REMOVE cache',
      address,
    );
    const duplicate = { error: 'ERR Duplicate master name' };
    expect(replies).toEqual([null, 'OK', ['redis-1', '6379'], duplicate, 'OK', failure(/^NOQUORUM 3 usable/u), 1, 'OK', null]);
  });

  test('a subscriber learns of a switch that its member gets in a snapshot', async () => {
    const cluster = await startCluster({ protocol, snapshotCount: 10 });
    const [[follower], leader] = [cluster.followers(), cluster.leader()];
    const client = await (await openPort(cluster, follower, { seeds: [seed] })).connect();
    await client.send('SUBSCRIBE +switch-master', 'PSUBSCRIBE [-+]slave');
    cluster.isolate(follower.name);
    // Entries that are already on their way would arrive after the partition.
    cluster.until(() => !leader.machine.state.catalog.isAlive(follower.name));
    switchToReplica(leader);
    for (let i = 0; i < 20; i++) leader.http('PUT /v1/kv/filler', 'x'.repeat(1000));
    cluster.isolate();
    expect(await client.read(2)).toEqual([
      ['message', '+switch-master', 'cache redis-1 6379 redis-2 6380'],
      ['pmessage', '[-+]slave', '+slave', 'slave redis-1:6379 redis-1 6379 @ cache redis-2 6380'],
    ]);
    expect(follower.replica.status().counters.snapshotsReceived).toBe(1);
  });
});

test('records describe the group and the other members, and never show the password', async () => {
  const cluster = await startCluster();
  const client = await (await openPort(cluster, cluster.member('n1'), { seeds: [seed] })).connect();
  const secondId = await (await (await openPort(cluster, cluster.member('n2'))).connect()).call('SENTINEL MYID');
  expect(await client.call('SENTINEL CKQUORUM cache')).toMatch(/^OK 3 usable Sentinels\. /u);
  cluster.crash('n3');
  cluster.until(() => !cluster.member('n1').machine.state.catalog.isAlive('n3'));
  const lists = ['MASTERS', 'SLAVES cache', 'SENTINELS cache'].map((words) => `SENTINEL ${words}`);
  const [masters, replicas, sentinels, master, role, info] = await client.send(...lists, 'SENTINEL MASTER cache', 'ROLE', 'INFO');
  expect(client.raw).not.toContain('hunter2');
  expect(masters).toEqual([master]);
  expect(fields(master)).toEqual({
    name: 'cache',
    ip: 'redis-1',
    port: '6379',
    runid: '',
    flags: 'master,disconnected',
    'role-reported': 'master',
    'config-epoch': '0',
    'num-slaves': '1',
    'num-other-sentinels': '2',
    quorum: '2',
    'down-after-milliseconds': '30000',
    'failover-timeout': '180000',
    'parallel-syncs': '1',
  });
  expect((replicas as RespReply[]).map(fields)).toMatchObject([
    { name: 'redis-2:6380', flags: 'slave,disconnected', 'master-link-status': 'err' },
  ]);
  expect(secondId).toMatch(/^[\da-f]{40}$/u);
  expect((sentinels as RespReply[]).map(fields)).toMatchObject([
    { ip: '127.0.0.2', port: '26379', runid: secondId, flags: 'sentinel' },
    { ip: '127.0.0.3', flags: 's_down,sentinel' },
  ]);
  expect(role).toEqual(['sentinel', ['cache']]);
  expect(info).toMatch(/redis_mode:sentinel\r\n.*master0:name=cache,status=ok,address=redis-1:6379,slaves=1,sentinels=3\r\n/su);

  await client.call('SENTINEL SET cache down-after-milliseconds 100');
  cluster.advance(500);
  expect(fields(await client.call('SENTINEL MASTER cache'))['flags']).toBe('s_down,o_down,master,disconnected');
  expect(await client.send(address, 'INFO sentinel', 'SENTINEL FAILOVER cache COORDINATED')).toEqual([
    ['redis-1', '6379'],
    expect.stringMatching(/^# Sentinel.*status=odown/su),
    failure(/^NOGOODSLAVE /u),
  ]);
});

test('HELLO switches between the two versions of the protocol', async () => {
  const cluster = await startCluster({ size: 1 });
  const client = await (await openPort(cluster, cluster.leader())).connect();
  await client.send(address, 'SUBSCRIBE a', 'PING', 'ROLE', 'UNSUBSCRIBE', 'PUNSUBSCRIBE', 'HELLO 4');
  expect(client.raw.replaceAll(/(-[A-Z]+) [^|]*/gu, '$1')).toBe(
    '*-1|*3|$9|subscribe|$1|a|:1|*2|$4|pong|$0||-ERR|*3|$11|unsubscribe|$1|a|:0|*3|$12|punsubscribe|$-1|:0|-NOPROTO|',
  );
  expect(fields(await client.call('HELLO 3 SETNAME me'))).toMatchObject({ proto: 3, id: 1, mode: 'sentinel', modules: [] });
  expect(client.raw).toMatch(/^%6\|/u);
  await client.send(address, 'SUBSCRIBE a', 'PING', 'ROLE');
  expect(client.raw).toBe('_|>3|$9|subscribe|$1|a|:1|+PONG|*2|$8|sentinel|*0|');
  expect(fields(await client.call('HELLO'))).toMatchObject({ proto: 3 });
  expect(fields(await client.call('HELLO 2'))).toMatchObject({ proto: 2 });
});

test('CLIENT describes the connections, and no name can forge a line', async () => {
  const cluster = await startCluster({ size: 1 });
  const port = await openPort(cluster, cluster.leader());
  const [client, other] = [await port.connect(), await port.connect()];
  await other.send('HELLO 3 SETNAME "a b\\nid=9"', 'CLIENT SETINFO LIB-NAME mine', 'SUBSCRIBE a');
  cluster.advance(60_000);
  expect(await client.send('CLIENT ID', 'CLIENT GETNAME', `CLIENT SETNAME ${'n'.repeat(200)}`, 'CLIENT GETNAME')).toEqual([
    1,
    null,
    'OK',
    'n'.repeat(128),
  ]);
  const first = `id=1 addr=127.0.0.1:${client.socket.localPort} .* idle=0 flags=N .* cmd=client.list .*\n`;
  const second = 'id=2 .* name=a\\?b\\?id=9 age=\\d\\d+ idle=\\d\\d+ flags=P db=0 sub=1 .* resp=3 lib-name=mine lib-ver=\n';
  expect(await client.send('CLIENT LIST', 'CLIENT LIST TYPE normal', 'CLIENT LIST ID 2 7', 'CLIENT LIST TYPE master')).toEqual(
    [first + second, first, second, ''].map((lines) => expect.stringMatching(`^${lines}$`) as unknown),
  );
});

test('CONFIG GET tells what the member announces, and INFO-CACHE has no text for a server that has not answered', async () => {
  const cluster = await startCluster({ size: 1 });
  const client = await (await openPort(cluster, cluster.leader(), { seeds: [seed], announcesIps: true })).connect();
  expect(fields(await client.call('SENTINEL CONFIG GET ANNOUNCE-* *port'))).toEqual({
    'announce-hostnames': 'no',
    'announce-ip': '127.0.0.1',
    'announce-port': '26379',
  });
  expect(await client.call('SENTINEL INFO-CACHE cache other cache')).toEqual([
    'cache',
    [
      [0, null],
      [0, null],
    ],
  ]);
});

test('a bad command gets one line that quotes no argument, and the connection stays open', async () => {
  const cluster = await startCluster({ size: 1 });
  const client = await (await openPort(cluster, cluster.leader(), { seeds: [seed] })).connect();
  const cases: Record<string, RegExp> = {
    '"a\\r\\n+OK" hunter2': /^ERR unknown command 'a {2}\+OK'$/u,
    constructor: /^ERR unknown command/u,
    'sentinel|myid': /^ERR unknown command/u,
    'CLIENT MAINT_NOTIFICATIONS on': /^ERR unknown subcommand 'MAINT_NOTIFICATIONS'/u,
    SENTINEL: /^ERR wrong number of arguments/u,
    'SENTINEL MASTER': /^ERR wrong number of arguments for 'sentinel\|master'/u,
    'SENTINEL MASTER __proto__': /^ERR No such master with that name$/u,
    'SENTINEL FAILOVER other': /^ERR No such master with that name$/u,
    'SENTINEL FAILOVER cache FORCE': /^ERR Unknown failover option/u,
    'SENTINEL MONITOR a b 0x50 1': /^ERR An address/u,
    'SENTINEL SET cache parallel-syncs 5 quorum 1e1': /^ERR quorum must be a whole number/u,
    'SENTINEL SET cache auth-pass my hunter2': /^ERR Unknown option/u,
    'SENTINEL SET cache notification-script /bin/sh': /^ERR Unknown option/u,
    'SENTINEL CONFIG SET sentinel-pass hunter2': /^ERR Only SENTINEL CONFIG GET/u,
    [`SENTINEL CONFIG GET ${'*'.repeat(257)}`]: /at most 256 characters/u,
    'CLIENT LIST ID hunter2': /^ERR Invalid client ID/u,
    'CLIENT LIST TYPE hunter2': /^ERR syntax error/u,
    'HELLO 3 SETNAME': /^ERR Syntax error/u,
    'HELLO 3 AUTH hunter2': /^ERR Syntax error/u,
    [`SENTINEL RESET ${'*'.repeat(257)}`]: /at most 256 characters/u,
    [`PSUBSCRIBE ${'*'.repeat(257)}`]: /at most 256 characters/u,
  };
  const replies = await client.send(...Object.keys(cases), 'CLIENT SETINFO lib-name a', 'PING');
  expect(replies).toEqual([...Object.values(cases).map(failure), 'OK', 'PONG']);
  expect(client.raw).not.toContain('hunter2');
  expect(cluster.leader().machine.state.redis.get('cache')?.settings.parallelSyncs).toBe(1);
});

test('a member that is behind turns clients away until it has caught up', async () => {
  const cluster = await startCluster();
  const [[follower], leader] = [cluster.followers(), cluster.leader()];
  await openPort(cluster, follower, { seeds: [seed] });
  cluster.isolate(follower.name);
  switchToReplica(leader);
  const port = await bindPort(cluster, follower, { seeds: [seed] });
  cluster.advance(8000);
  expect(port.notReadyReason()).toBe('SENTINEL PORT CATCHING UP');
  expect(await (await port.connect()).send(address, address)).toEqual([failure(/^LOADING /u)]);
  cluster.isolate();
  cluster.until(() => port.notReadyReason() === undefined);
  expect(await (await port.connect()).call(address)).toEqual(['redis-2', '6380']);
  expect(port.warnings).toEqual([]);
});

test('without a majority the port stays closed, and the file is applied once there is one', async () => {
  const cluster = await startCluster();
  const [follower] = cluster.followers();
  await openPort(cluster, follower, { seeds: [seed] });
  cluster.isolate(follower.name);
  const port = await bindPort(cluster, follower, { seeds: [{ ...seed, name: 'late' }] });
  cluster.advance(30_000);
  expect(await (await port.connect()).send(address)).toEqual([failure(/^LOADING /u)]);
  cluster.isolate();
  cluster.until(() => cluster.members.every(({ machine }) => machine.state.redis.get('late') !== undefined));
  cluster.until(() => port.notReadyReason() === undefined);
});

test('a member that loses its majority after catching up serves reads, and no changes', async () => {
  const cluster = await startCluster();
  const [follower] = cluster.followers();
  const port = await openPort(cluster, follower, { seeds: [seed] });
  cluster.isolate(follower.name);
  cluster.advance(10_000);
  expect(await (await port.connect()).send(address, 'SENTINEL CKQUORUM cache', 'SENTINEL REMOVE cache')).toEqual([
    ['redis-1', '6379'],
    failure(/^NOQUORUM .* no leader/u),
    failure(/^ERR Nothing has changed: /u),
  ]);
});

test('the file changes no group that exists, and brings back none that was removed', async () => {
  const cluster = await startCluster({ size: 1 });
  const client = await (await openPort(cluster, cluster.leader(), { seeds: [seed, { ...seed, name: 'old' }] })).connect();
  await client.send('SENTINEL REMOVE old', 'SENTINEL SET cache quorum 1 auth-pass hunter3 parallel-syncs 2');
  const port = await openPort(cluster, await cluster.restart('n1'), { seeds: [seed, { ...seed, name: 'old' }] });
  expect(port.warnings).toEqual([
    expect.stringMatching(/send SENTINEL SET cache quorum 2$/u),
    expect.stringMatching(/send SENTINEL SET cache auth-pass PASSWORD$/u),
    expect.stringMatching(/group old .* was removed\. SENTINEL MONITOR adds it again$/u),
  ]);
  expect(port.warnings.join()).not.toContain('hunter');
  expect([...cluster.leader().machine.state.redis.values()]).toMatchObject([{ name: 'cache', settings: { quorum: 1 } }]);
});
