import type { ReplicaStatus } from '@quorate/replica';
import type { Connection } from './connection.ts';
import type { Desk } from './desk.ts';
import { memberListText, serverNumbers } from './member-list.ts';

/** Clients choose their features by the number in front. */
const version = '3.9.0-quorate, built on 1970-01-01 00:00 UTC';

const hex = (number: number): string => `0x${number.toString(16)}`;

function lines(values: Readonly<Record<string, string | number>>, between: string, prefix = ''): string {
  return Object.entries(values)
    .map(([name, value]) => `${prefix}${name}${between}${value}\n`)
    .join('');
}

function modeOf({ standing }: Desk, { config, leader, identity }: ReplicaStatus): string {
  if (standing.isCutOff) return 'read-only';
  if (config.members.length === 1) return 'standalone';
  if (leader === identity?.member) return 'leader';
  return config.voters.includes(identity?.member ?? 0) ? 'follower' : 'observer';
}

/** `srvr`, and with the clients `stat`. */
export function summary(desk: Desk, clients: string): string {
  const { traffic, tree } = desk;
  const { min, avg, max } = traffic.latency;
  const { connections, requests } = desk.load();
  const facts = {
    'Latency min/avg/max': `${min}/${avg}/${max}`,
    Received: traffic.received,
    Sent: traffic.sent,
    Connections: connections,
    Outstanding: requests,
    Zxid: hex(tree.zxid),
    Mode: modeOf(desk, desk.options.replica.status()),
    'Node count': tree.size,
  };
  return `Zookeeper version: ${version}\n${clients}${lines(facts, ': ')}`;
}

/** `mntr`. */
export function monitor(desk: Desk): string {
  const { traffic, tree } = desk;
  const status = desk.options.replica.status();
  const mode = modeOf(desk, status);
  const { connections, requests, watches } = desk.load();
  const { min, avg, max } = traffic.latency;
  const linked = status.links.filter(({ kind }) => kind === 'member');
  const ofLeader = {
    learners: linked.length,
    followers: linked.length,
    synced_followers: linked.filter(({ peer }) => status.config.voters.includes(peer)).length,
    pending_syncs: status.queues.reads,
  };
  const facts = {
    version,
    server_state: mode,
    avg_latency: avg,
    max_latency: max,
    min_latency: min,
    packets_received: traffic.received,
    packets_sent: traffic.sent,
    num_alive_connections: connections,
    outstanding_requests: requests,
    znode_count: tree.size,
    watch_count: watches,
    ephemerals_count: tree.ephemeralCount,
    approximate_data_size: tree.bytes,
    global_sessions: desk.options.machine.attachments.size,
    quorum_size: status.config.voters.length,
    ...(mode === 'leader' && ofLeader),
  };
  return lines(facts, '\t', 'zk_');
}

/** `envi`. */
export function environment({ options }: Desk): string {
  return `Environment:\n${lines({ 'zookeeper.version': version, ...options.facts?.envi }, '=')}`;
}

/** `conf`. */
export function configuration({ options: { settings, replica, facts } }: Desk): string {
  const { config, identity } = replica.status();
  const own = {
    ...facts?.conf,
    maxClientCnxns: settings.maxConnectionsPerAddress,
    minSessionTimeout: settings.minSessionMs,
    maxSessionTimeout: settings.maxSessionMs,
    serverId: serverNumbers(config).get(identity?.member ?? 0) ?? 0,
  };
  return `${lines(own, '=')}membership: \n${memberListText(config)}\n`;
}

/** `cons`, and without the sessions a part of `stat`. */
export function connectionList({ connections, options: { host } }: Desk, withSessions: boolean): string {
  const startMs = host.wallMs() - host.monotonicMs();
  const describe = ({ wire, line, receivedFrames, sentFrames, session, openedMs, timeoutMs }: Connection): string => {
    const more =
      withSessions && session !== 0 ? `,sid=${hex(session)},est=${Math.round(startMs + openedMs)},to=${timeoutMs}` : '';
    return ` /${wire.address}:${wire.port}[${session === 0 ? 0 : 1}](queued=${line.length},recved=${receivedFrames},sent=${sentFrames}${more})\n`;
  };
  return `${Array.from(connections, describe).join('')}\n`;
}

/** `dump`. */
export function ephemeralList({ tree }: Desk): string {
  const owners = Array.from(tree.owners(), (session) =>
    block(
      `${hex(session)}:`,
      Array.from(tree.ephemeralsOf(session), ({ path }) => path),
    ),
  );
  return `ephemeral nodes dump:\nSessions with Ephemerals (${owners.length}):\n${owners.join('')}`;
}

/** `wchs`. */
export function watchSummary(desk: Desk): string {
  return `${watchers(desk).length} connections watching ${desk.watches.byPath.size} paths\nTotal watches:${desk.watches.count}\n`;
}

/** `wchc`. */
export function watchesBySession(desk: Desk): string {
  return `${watchers(desk)
    .map(({ session, watched = [] }) => block(hex(session), [...watched]))
    .join('')}\n`;
}

/** `wchp`. */
export function watchesByPath({ watches }: Desk): string {
  const blocks = Array.from(watches.byPath, ([path, all]) =>
    block(
      path,
      Array.from(all.keys(), ({ session }) => hex(session)),
    ),
  );
  return `${blocks.join('')}\n`;
}

function watchers({ connections }: Desk): readonly Connection[] {
  return [...connections].filter(({ watched }) => (watched?.size ?? 0) > 0);
}

function block(title: string, items: readonly string[]): string {
  return `${title}\n${items.map((item) => `\t${item}\n`).join('')}`;
}
