import { describe, expect, it } from 'vitest';
import { lookUp } from '../../src/dns/zone.ts';
import type { CheckResult } from '../../src/machine/catalog/records.ts';
import { protocols, startCluster, type TestMember } from '../support/cluster.ts';

const isOffered = ({ machine }: TestMember, name = 'web'): boolean =>
  lookUp({ catalog: machine.state.catalog, datacenter: 'dc1' }, `${name}.service.consul`, 'A') !== 'unknown-name';

function register({ http }: TestMember, check: object, Name = 'web'): void {
  expect(http('PUT /v1/agent/service/register', { Name, Check: { Status: 'passing', ...check } }).status).toBe(200);
}

describe('after a restart', () => {
  it.each(protocols)('services that died meanwhile are not offered for a moment, under %s', async (protocol) => {
    const passing: CheckResult = { status: 'passing', output: '' };
    const results = new Map([1, 2, 3].map((port) => [port, passing]));
    const cluster = await startCluster({
      protocol,
      prober: () => (probe, done) => {
        const result = probe.kind === 'tcp' && results.get(probe.port);
        if (result) done(result);
        return () => undefined;
      },
    });
    const [leader, [member]] = [cluster.leader(), cluster.followers()];
    const probed = ['alive', 'refusing', 'silent'];
    for (const [i, name] of probed.entries()) register(member, { TCP: `db:${i + 1}`, Interval: '1h', Timeout: '1h' }, name);
    register(member, { TTL: '6s' });
    cluster.crash(member.name);
    results.set(2, { status: 'critical', output: '' }).delete(3);
    cluster.advance(7000);
    const offered = new Set<string>();
    leader.machine.subscribe(() => {
      for (const name of [...probed, 'web']) if (isOffered(leader, name)) offered.add(name);
    });
    await cluster.restart(member.name);
    cluster.advance(5000);
    expect([...offered]).toEqual(['alive']);
  });

  it.each([
    ['its last heartbeat', 12_000],
    ['its last registration', 12_000],
    ['the first start, if an older release stored it', 16_000],
    ['the first start, if the stored deadline is of another registration', 16_000],
    ['the first start, if the clock was set back', 16_000],
    ['the backup, if it was restored', 12_000],
  ])('a TTL counts from %s', async (what, leftMs) => {
    const cluster = await startCluster({ size: 1 });
    const member = cluster.leader();
    register(member, { TTL: '20s' });
    cluster.advance(10_000);
    if (what.includes('last registration')) register(member, { TTL: '20s' });
    else member.http('PUT /v1/agent/check/pass/service:web');
    if (what.includes('backup')) {
      member.http('PUT /v1/kv/a');
      member.execute({ op: 'recover' });
    }
    cluster.crash('n1');
    if (/release|backup/u.test(what)) cluster.deadlines.clear();
    for (const stored of cluster.deadlines.get('n1')?.values() ?? [])
      Object.assign(stored, what.includes('clock') && { atMs: 9e15 }, what.includes('another') && { registration: 1 });
    cluster.advance(4000);
    await cluster.restart('n1');
    cluster.advance(4000);
    const restarted = await cluster.restart('n1');
    cluster.until(() => restarted.agent.node.notReadyReason() === undefined);
    expect(cluster.until(() => !isOffered(restarted))).toBeCloseTo(leftMs, -3);
    restarted.http('PUT /v1/agent/service/deregister/web');
    expect(cluster.deadlines.get('n1')?.size).toBe(0);
  });

  it('a member that finds no leader for a while still becomes ready', async () => {
    const cluster = await startCluster();
    cluster.isolate('n1');
    const { agent } = await cluster.restart('n1');
    cluster.advance(8000);
    cluster.isolate();
    cluster.advance(8000);
    expect(agent.node.notReadyReason()).toBeUndefined();
  });
});
