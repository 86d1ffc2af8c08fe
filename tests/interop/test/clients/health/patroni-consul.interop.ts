import { Resolver } from 'node:dns/promises';
import { beforeAll, expect } from 'vitest';
import type { DatabaseServer } from '../database-server.ts';
import { describePatroni, leaderPath } from '../patroni-steps.ts';
import { killMember, leaderPosition, memberAt, useHealthMembers } from './health-members.ts';

describePatroni((protocol) => {
  const cluster = useHealthMembers(protocol);
  // Patroni knows a single member, and demotes its primary if that member is lost, as with a Consul agent. So the servers use the two
  // followers, and the member that a step kills as the leader is the third.
  let spare: number;
  beforeAll(async () => void (spare = await leaderPosition(cluster())));
  return {
    settings: (position) => ({
      consul: { url: memberAt(cluster(), spare + 1 + (position % 2)).url, register_service: true, service_check_interval: '1s' },
    }),
    async leaderPlace() {
      for (let leader = await cluster().leader(); leader !== memberAt(cluster(), spare); leader = await cluster().leader()) {
        await leader.end('SIGTERM');
        await leader.restart();
      }
      return spare;
    },
    kill: (position) => killMember(cluster(), position),
    async claim(position) {
      const response = await fetch(`${memberAt(cluster(), position).url}/v1/kv${leaderPath}`);
      const [entry] = (await response.json()) as { Value: string }[];
      return { holder: atob(entry?.Value ?? ''), revision: entry };
    },
    expectDiscovery: (primary, replicas) => expectRecords(memberAt(cluster(), spare + 1).dnsPort, primary, replicas),
  };
});

async function expectRecords(dnsPort: number, primary: DatabaseServer, replicas: readonly DatabaseServer[]): Promise<void> {
  const resolver = new Resolver({ timeout: 2000, tries: 1 });
  resolver.setServers([`127.0.0.1:${dnsPort}`]);
  const portsOf = async (tag: string) => (await resolver.resolveSrv(`${tag}.shop.service.consul`)).map(({ port }) => port);
  expect(await resolver.resolve4('primary.shop.service.consul')).toEqual(['127.0.0.1']);
  expect(await portsOf('primary')).toEqual([primary.port]);
  expect(new Set(await portsOf('replica'))).toEqual(new Set(replicas.map(({ port }) => port)));
}
