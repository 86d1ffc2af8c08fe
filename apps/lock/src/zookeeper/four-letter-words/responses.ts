import type { ReplicaStatus } from '@quorate/replica';
import type { Connection } from '../connection.ts';
import type { ProtocolServer } from '../server.ts';

/**
 * The version that the four-letter words report. It starts with a ZooKeeper version, because clients enable features by that
 * number.
 */
const version = '3.9.0-quorate, built on 1970-01-01 00:00 UTC';

const hex = (number: number): string => `0x${number.toString(16)}`;

function lines(values: Readonly<Record<string, string | number>>, between: string, prefix = ''): string {
  return Object.entries(values)
    .map(([name, value]) => `${prefix}${name}${between}${value}\n`)
    .join('');
}

function modeOf({ availability }: ProtocolServer, { config, leader, identity }: ReplicaStatus): string {
  if (availability.isLeaderless) return 'read-only';
  if (config.members.length === 1) return 'standalone';
  if (leader === identity?.member) return 'leader';
  return config.voters.includes(identity?.member ?? 0) ? 'follower' : 'observer';
}

/** Formats the response to `srvr` or, with the list of clients, to `stat`. */
export function summary(server: ProtocolServer, clients: string): string {
  const { traffic, tree } = server;
  const { min, avg, max } = traffic.latency;
  const { connections, requests } = server.load();
  const facts = {
    'Latency min/avg/max': `${min}/${avg}/${max}`,
    Received: traffic.received,
    Sent: traffic.sent,
    Connections: connections,
    Outstanding: requests,
    Zxid: hex(tree.zxid),
    Mode: modeOf(server, server.options.replica.status()),
    'Node count': tree.size,
  };
  return `Zookeeper version: ${version}\n${clients}${lines(facts, ': ')}`;
}

/**
 * The `zk_peer_state` for each mode. A member answers `mntr` only while it serves, which in ZAB is the broadcast phase. A
 * standalone ZooKeeper omits this line.
 */
const peerStates: Readonly<Record<string, string>> = {
  leader: 'leading - broadcast',
  follower: 'following - broadcast',
  observer: 'observing - broadcast',
  'read-only': 'looking',
};

/** Formats the response to `mntr`. */
export function monitor(server: ProtocolServer): string {
  const { traffic, tree } = server;
  const status = server.options.replica.status();
  const mode = modeOf(server, status);
  const { connections, requests, watches } = server.load();
  const { min, avg, max } = traffic.latency;
  const linked = status.links.filter(({ kind }) => kind === 'member');
  const voting = linked.filter(({ peer }) => status.config.voters.includes(peer)).length;
  const peerState = peerStates[mode];
  const ofLeader = {
    learners: linked.length,
    followers: linked.length,
    synced_followers: voting,
    synced_observers: linked.length - voting,
    pending_syncs: status.queues.reads,
  };
  const facts = {
    version,
    server_state: mode,
    ...(peerState !== undefined && { peer_state: peerState }),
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
    global_sessions: server.options.machine.attachments.size,
    quorum_size: status.config.voters.length,
    ...server.options.facts?.mntr?.(),
    ...(mode === 'leader' && ofLeader),
  };
  return lines(facts, '\t', 'zk_');
}

/** Formats the response to `envi`. */
export function environment({ options }: ProtocolServer): string {
  return `Environment:\n${lines({ 'zookeeper.version': version, ...options.facts?.envi }, '=')}`;
}

/** Formats the response to `conf`. */
export function configuration({ options: { settings, replica, facts }, memberList, availability }: ProtocolServer): string {
  // Store the server numbers before showing them, so that they do not change afterwards.
  if (availability.hasTree() && !availability.isLeaderless) memberList.publish();
  const { config, identity } = replica.status();
  const own = {
    ...facts?.conf,
    maxClientCnxns: settings.maxConnectionsPerAddress,
    minSessionTimeout: settings.minSessionMs,
    maxSessionTimeout: settings.maxSessionMs,
    serverId: memberList.numbers(config).get(identity?.member ?? 0) ?? 0,
  };
  return `${lines(own, '=')}membership: \n${memberList.text(config)}\n`;
}

/** Formats the response to `cons` or, without session details, the client list of `stat`. */
export function connectionList({ connections, options: { host } }: ProtocolServer, withSessions: boolean): string {
  const startMs = host.wallMs() - host.monotonicMs();
  const describe = ({ socket, pipeline, stats, session, openedMs, timeoutMs }: Connection): string => {
    const { min, avg, max } = stats.latency;
    const ofSession = {
      sid: hex(session),
      lop: stats.lastOperation,
      est: Math.round(startMs + openedMs),
      to: timeoutMs,
      lcxid: hex(stats.lastXid),
      lzxid: hex(stats.lastZxid),
      lresp: Math.round(startMs + stats.lastReplyMs),
      llat: Math.round(stats.lastLatencyMs),
      minlat: min,
      avglat: Math.round(Number(avg)),
      maxlat: max,
    };
    const fields = {
      queued: pipeline.length,
      recved: stats.received,
      sent: stats.sent,
      ...(withSessions && session !== 0 && ofSession),
    };
    const text = Object.entries(fields).map((field) => field.join('='));
    return ` /${socket.address}:${socket.port}[${session === 0 ? 0 : 1}](${text.join(',')})\n`;
  };
  return `${Array.from(connections, describe).join('')}\n`;
}

/** Formats the response to `dump`. */
export function ephemeralList({ tree }: ProtocolServer): string {
  const owners = [...tree.owners()];
  const list = blocks(owners, (session) => [
    `${hex(session)}:`,
    Iterator.from(tree.ephemeralsOf(session)).map(({ path }) => path),
  ]);
  return `ephemeral nodes dump:\nSessions with Ephemerals (${owners.length}):\n${list}`;
}

/** Formats the response to `wchs`. */
export function watchSummary(server: ProtocolServer): string {
  return `${watchers(server).length} connections watching ${server.watches.byPath.size} paths\nTotal watches:${server.watches.count}\n`;
}

/** Formats the response to `wchc`. */
export function watchesBySession(server: ProtocolServer): string {
  return `${blocks(watchers(server), ({ session, watched = [] }) => [hex(session), Array.from(watched, ({ path }) => path)])}\n`;
}

/** Formats the response to `wchp`. */
export function watchesByPath({ watches }: ProtocolServer): string {
  return `${blocks(watches.byPath, ([path, all]) => [path, Array.from(all.keys(), ({ session }) => hex(session))])}\n`;
}

const maxListLength = 4 * 1024 * 1024;

function watchers({ connections }: ProtocolServer): readonly Connection[] {
  return [...connections].filter(({ watched }) => (watched?.size ?? 0) > 0);
}

/** Formats a title and its items for each group. All paths together can exceed the heap and V8's longest string, so the list is limited. */
function blocks<T>(groups: Iterable<T>, describe: (group: T) => readonly [title: string, items: Iterable<string>]): string {
  let text = '';
  for (const group of groups) {
    const [title, items] = describe(group);
    text += `${title}\n`;
    for (const item of items) {
      if (text.length > maxListLength)
        return `${text}The rest is left out, because the list exceeds ${maxListLength} characters.\n`;
      text += `\t${item}\n`;
    }
  }
  return text;
}
