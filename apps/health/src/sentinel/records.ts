// What Sentinel's port says about servers and members. All of it comes from this member's state and probes.
import { createHash } from 'node:crypto';
import type { Member } from '../agent/member.ts';
import { hostAndPort, type NodeRecord } from '../machine/catalog/records.ts';
import { addressText, isObjectivelyDown, isSameAddress, type Address, type Group } from '../machine/redis/group.ts';
import type { RespValue } from '../resp/encode.ts';
import { urlsWith, type RunningMember } from '../running-member.ts';
import { announced } from './announce.ts';

/** Another member that serves Sentinel's port. */
export interface OtherSentinel extends Address {
  readonly node: NodeRecord;
}

/** Returns a member's `runid`: 40 hexadecimal digits, which stay the same across restarts. */
export function runIdOf(clusterId: string, name: string): string {
  return createHash('sha256').update(`${clusterId} ${name}`).digest('hex').slice(0, 40);
}

/** Returns the other members that advertise this scheme. A record has no field for TLS, so a client dials them as it dialed this one. */
export function otherSentinels({ machine, self }: Member, scheme: string): OtherSentinel[] {
  return machine.state.catalog.nodes().flatMap((node) => {
    const address = node.name === self.name ? undefined : hostAndPort(urlsWith(node.clientUrls, scheme)[0] ?? '');
    return address ? [{ ...address, node }] : [];
  });
}

/** The record of `SENTINEL MASTER`. */
export function primaryRecord(running: RunningMember, group: Group, otherSentinelCount: number): RespValue {
  const { info, isDown, isConnected } = running.agent.redis.view(group.name, group.primary);
  const { settings } = group;
  const conflicts = running.agent.redis.conflicts(group.name).map(({ kind, server }) => `${kind} ${addressText(server)}`);
  const flags = {
    s_down: isDown,
    o_down: isObjectivelyDown(group),
    master: true,
    disconnected: !isConnected,
    failover_in_progress: group.plan !== undefined,
  };
  return record(group.name, announced(running, group.primary), flags, {
    runid: info?.runId ?? group.runId,
    'role-reported': info?.role ?? 'master',
    'config-epoch': group.epoch,
    'num-slaves': group.replicas.length,
    'num-other-sentinels': otherSentinelCount,
    quorum: settings.quorum,
    'down-after-milliseconds': settings.downAfterMs,
    'failover-timeout': settings.failoverTimeoutMs,
    'parallel-syncs': settings.parallelSyncs,
    ...(conflicts.length > 0 && { conflicts: conflicts.join(',') }),
  });
}

/** A record of `SENTINEL REPLICAS`. Until the replica has answered, it has Sentinel's placeholders. */
export function replicaRecord(running: RunningMember, group: Group, replica: Address): RespValue {
  const { info, isDown, isConnected } = running.agent.redis.view(group.name, replica);
  // The flag keeps clients from reading other data than the primary's.
  const isInConflict = running.agent.redis.conflicts(group.name).some(({ server }) => isSameAddress(server, replica));
  const address = announced(running, replica);
  const flags = { s_down: isDown || isInConflict, slave: true, disconnected: !isConnected };
  return record(addressText(address), address, flags, {
    runid: info?.runId ?? '',
    'role-reported': info?.role ?? 'slave',
    'master-link-status': info?.isLinkUp === true ? 'ok' : 'err',
    'master-host': info?.primary?.host ?? '?',
    'master-port': info?.primary?.port ?? 0,
    'slave-priority': info?.priority ?? 100,
    'slave-repl-offset': info?.offset ?? 0,
  });
}

/** A record of `SENTINEL SENTINELS`. */
export function sentinelRecord({ machine }: Member, other: OtherSentinel): RespValue {
  const runid = runIdOf(other.node.clusterId, other.node.name);
  return record(runid, other, { s_down: !machine.state.catalog.isAlive(other.node.name), sentinel: true }, { runid });
}

/** The answer to `INFO`, with the named sections or with all. */
export function infoText(running: RunningMember, otherSentinelCount: number, names: readonly string[]): string {
  const { member, agent, context, version } = running;
  const statusOf = (group: Group): string => {
    if (isObjectivelyDown(group)) return 'odown';
    if (agent.redis.view(group.name, group.primary).isDown) return 'sdown';
    return agent.redis.conflicts(group.name).length > 0 ? 'conflict' : 'ok';
  };
  const groups = [...member.machine.state.redis.values()].map(
    (group, i) =>
      `master${i}:name=${group.name},status=${statusOf(group)},address=${addressText(announced(running, group.primary))},` +
      `slaves=${group.replicas.length},sentinels=${otherSentinelCount + 1}`,
  );
  const server = [`redis_version:${redisVersion}`, 'redis_mode:sentinel', `quorate_version:${version}`];
  const sections = {
    Server: [...server, `run_id:${runIdOf(context.clusterId, member.self.name)}`],
    Sentinel: [`sentinel_masters:${groups.length}`, 'sentinel_tilt:0', ...groups],
  };
  const wanted = new Set(names.length === 0 ? ['all'] : names.map((name) => name.toLowerCase()));
  return Object.entries(sections)
    .filter(([title]) => [title.toLowerCase(), 'all', 'default', 'everything'].some((name) => wanted.has(name)))
    .map(([title, lines]) => `# ${title}\r\n${lines.join('\r\n')}\r\n`)
    .join('\r\n');
}

/** The version of Sentinel whose protocol the port speaks. Clients choose their commands by it. */
export const redisVersion = '7.2.0';

function record(
  name: string,
  { host, port }: Address,
  flags: Readonly<Record<string, boolean>>,
  { runid = '', ...others }: Readonly<Record<string, string | number>>,
): RespValue {
  const set = Object.keys(flags).filter((flag) => flags[flag]);
  const fields = Object.entries({ name, ip: host, port, runid, flags: set.join(','), ...others });
  return { map: Object.fromEntries(fields.map(([field, value]) => [field, String(value)])) };
}
