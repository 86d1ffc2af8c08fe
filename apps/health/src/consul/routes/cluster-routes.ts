import type { MemberId } from '@quorate/interface';
import { betweenCommands } from '../../agent/member.ts';
import { addressOf, hostAndPort } from '../../machine/catalog/records.ts';
import type { Call } from '../call.ts';
import { nodeIdOf } from '../catalog/views.ts';
import { setReadHeaders } from '../reads/result-sender.ts';
import type { Route } from '../route.ts';

/** The routes that describe the cluster. They answer from this member's view, since they are needed most when there is no leader. */
export const clusterRoutes: readonly Route[] = [
  localRoute('/v1/status/leader', (call) => peerAddress(call, call.member.replica.status().leader)),
  localRoute('/v1/status/peers', (call) => call.member.replica.status().config.voters.map((id) => peerAddress(call, id))),
  localRoute('/v1/catalog/datacenters', ({ running }) => [running.datacenter]),
  localRoute('/v1/agent/members', members),
  localRoute('/v1/agent/self', describeSelf),
];

function localRoute(path: string, valueOf: (call: Call) => unknown): Route {
  const serve = (call: Call): void => {
    setReadHeaders(call, call.member.machine.state.catalog.nodeTable.index);
    call.json(valueOf(call));
  };
  return { method: 'GET', path, serve: (call) => betweenCommands(call.member, () => call.proceed(undefined, () => serve(call))) };
}

function peerAddress({ member }: Call, id: MemberId | undefined): string {
  const url = member.replica.status().config.members.find((one) => one.id === id)?.peerUrls[0] ?? '';
  return url.replace(/^\w+:\/\/|\/$/gu, '');
}

function members({ member, running }: Call): { readonly Name: string }[] {
  const { catalog } = member.machine.state;
  return catalog.nodes().map((node) => ({
    Name: node.name,
    Addr: addressOf(node),
    Port: hostAndPort(node.peerUrls[0] ?? '')?.port ?? 0,
    // Serf's numbers for "alive" and "failed".
    Status: catalog.isAlive(node.name) ? 1 : 4,
    Tags: { role: 'consul', dc: running.datacenter, build: running.version, vsn: '2', id: nodeIdOf(node) },
  }));
}

function describeSelf(call: Call): object {
  const { self, replica } = call.member;
  const { identity, config, leader, applied } = replica.status();
  return {
    Config: {
      Datacenter: call.running.datacenter,
      NodeName: self.name,
      NodeID: nodeIdOf({ clusterId: identity?.clusterId ?? '', memberId: self.id }),
      Server: config.voters.includes(self.id),
      Version: call.running.version,
    },
    Member: members(call).find(({ Name }) => Name === self.name) ?? {},
    Meta: {},
    // `consul info` prints these.
    Stats: { consul: { leader: String(leader === self.id), protocol: identity?.protocol ?? '', applied_index: String(applied) } },
  };
}
