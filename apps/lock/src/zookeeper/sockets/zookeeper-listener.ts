import { createServer } from 'node:net';
import type { Socket } from 'node:net';
import { hostname } from 'node:os';
import { openListenerPorts } from '@quorate/server/service';
import { descriptorCounts } from '@quorate/server/internal';
import type { ServiceListener, ServiceContext } from '@quorate/server/service';
import type { LockStateMachine } from '../../machine/lock-state-machine.ts';
import type { ZooKeeperServerOptions } from '../server-options.ts';
import { zooKeeperServer } from '../server.ts';
import type { ZooKeeperServer } from '../server.ts';
import { nodeSecrets } from './node-secrets.ts';
import { serveSocket } from './serve-socket.ts';
import { saslUsers, zooKeeperSettings } from './zookeeper-flags.ts';

/** The open ports for ZooKeeper's clients. */
export interface ZooKeeperListener extends ServiceListener, Pick<ZooKeeperServer, 'load'> {
  readonly clientUrls: readonly string[];
}

/** How long graceful shutdown waits for in-flight requests to be answered. */
const finishMs = 200;

/**
 * Listens on `--listen-client-urls`. If the flag was not given and its default port is in use, this only logs a warning, so that
 * a member that is wanted only for its HTTP API can start next to a ZooKeeper or to other members.
 */
export async function openZooKeeperListener(
  context: ServiceContext,
  machine: LockStateMachine,
  requestTimeoutMs: number,
  memory: Pick<ZooKeeperServerOptions, 'limits' | 'beforeLargeWrite'>,
): Promise<ZooKeeperListener> {
  const { replica, host, flags, logger } = context;
  const users = saslUsers(flags);
  const server = zooKeeperServer({
    replica,
    machine,
    host,
    secrets: nodeSecrets(typeof users === 'string' ? new Map() : users),
    settings: zooKeeperSettings(flags, requestTimeoutMs),
    ...memory,
    warn: (text) => logger.warn(text),
    health: () => context.health(),
    facts: factsOf(context),
  });
  const accept = (socket: Socket): void => serveSocket(server, socket.setNoDelay(true));
  const ports = openListenerPorts(flags.listenClientUrls, {
    createServer: () => createServer(accept),
    tls: flags.clientTls,
    protocols: [],
    trouble: (text) => logger.warn(text),
  });
  const { urls, servers } = await ports.catch((error: NodeJS.ErrnoException) => {
    server.close();
    // Windows answers EACCES for a port that Hyper-V has reserved.
    const isReserved = error.code === 'EACCES';
    if ((error.code !== 'EADDRINUSE' && !isReserved) || flags.given?.has('listen-client-urls') !== false) throw error;
    const taken = flags.listenClientUrls.join(',');
    logger.warn(
      `${taken} is ${isReserved ? 'reserved by the system' : 'already in use'}, so this member does not serve ZooKeeper's clients. Give --listen-client-urls with a free port.`,
    );
    return { urls: [], servers: [] };
  });
  return {
    clientUrls: urls,
    load: () => server.load(),
    async close(deadlineMs) {
      for (const port of servers) port.close();
      const untilMs = Math.min(deadlineMs, host.monotonicMs() + finishMs);
      // Connections that keep sending are closed at the deadline anyway, and their clients resume their sessions at another
      // member.
      while (server.load().requests > 0 && host.monotonicMs() < untilMs)
        await new Promise<void>((resolve) => void host.at(host.monotonicMs() + 2, resolve));
      server.close();
    },
  };
}

function factsOf({ flags, replica }: ServiceContext): NonNullable<ZooKeeperServerOptions['facts']> {
  const portOf = (scheme: string): string =>
    flags.listenClientUrls
      .find((url) => url.startsWith(scheme))
      ?.split(':')
      .at(-1) ?? '-1';
  return {
    conf: {
      clientPort: portOf('zk:'),
      secureClientPort: portOf('zks:'),
      dataDir: flags.dataDir,
      tickTime: String(flags.extra.get('tick-time')),
    },
    envi: {
      'host.name': hostname(),
      'os.name': process.platform,
      'os.arch': process.arch,
      'node.version': process.versions.node,
      get 'quorate.protocol'() {
        return replica.status().protocol ?? flags.protocol;
      },
    },
    mntr: () => {
      const counts = descriptorCounts();
      const uptime = Math.round(process.uptime() * 1000);
      return { uptime, ...(counts && { open_file_descriptor_count: counts.open, max_file_descriptor_count: counts.max }) };
    },
  };
}
