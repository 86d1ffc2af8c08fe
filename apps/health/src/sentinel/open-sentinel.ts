import { createServer, type Socket } from 'node:net';
import { openListenerPorts, type ServiceListener } from '@quorate/server/service';
import { DelayedRejections, descriptorCounts } from '@quorate/server/internal';
import { encodeResp, type RespValue } from '../resp/encode.ts';
import { urlsWith, type RunningMember } from '../running-member.ts';
import { announcedEvent } from './announce.ts';
import { catchUp } from './catch-up.ts';
import { Connection, type Execute } from './connection.ts';
import { execute } from './execute.ts';
import { deliver } from './subscriptions.ts';

/** Sentinel's port. */
export interface SentinelListener extends ServiceListener {
  /** Returns why the port still turns clients away, or undefined if it serves them. */
  notReadyReason(): string | undefined;
}

/** A client that must log in gets this long, so that clients without the password cannot occupy all connections. */
const loginMs = 10_000;
const loading =
  'LOADING This member has not reached a majority since its start, and may not know the current primaries yet. Ask another one, or try again';

/**
 * Listens at the `redis` and `rediss` URLs. It binds them at once, so that a busy port stops the start, but turns clients away until
 * the member has caught up: it would name an old primary. `maxConnections` leaves half of the file descriptors to the rest of the member.
 */
export async function openSentinel(
  running: RunningMember,
  maxConnections: number = Math.min(10_000, (descriptorCounts()?.max ?? Infinity) / 2),
): Promise<SentinelListener> {
  const { member, context, access } = running;
  const { flags, logger } = context;
  const connections = new Set<Connection>();
  const run = executor(running, connections);
  const urls = urlsWith(flags.listenClientUrls, 'redis', 'rediss');
  let [isOpen, lastId] = [urls.length === 0, 0];
  const accept = (socket: Socket): void => {
    const connection = new Connection(socket, ++lastId, member.host.monotonicMs());
    // Unlike `end`, this frees the descriptor without waiting for the client.
    if (connections.size >= maxConnections)
      return void socket.write(encodeResp({ error: 'ERR max number of clients reached' }), () => socket.destroy());
    const loginTimer = member.host.at(member.host.monotonicMs() + loginMs, () => {
      const denial = access.sentinelDenial('client', socket, connection.isLoggedIn);
      if (denial !== undefined) connection.end({ error: denial });
    });
    connections.add(connection);
    socket.once('close', () => {
      connections.delete(connection);
      loginTimer.cancel();
    });
    connection
      .serve((_, words) => (isOpen ? run(connection, words) : connection.end({ error: loading })))
      .catch((error: unknown) => logger.error(`E_INTERNAL: a command at Sentinel's port has failed: ${String(error)}`));
  };
  const { servers, urls: clientUrls } = await openListenerPorts(urls, {
    // A client may close its side after its last request, and still gets all replies.
    createServer: () => createServer({ allowHalfOpen: true }, accept),
    tls: flags.clientTls,
    protocols: [],
    trouble: (text) => logger.warn(text),
  });
  const stopCatchingUp = catchUp(member, running.sentinelConfig, () => (isOpen = true));
  const unsubscribe = running.agent.redis.subscribe((event) => {
    const told = announcedEvent(running, event);
    for (const connection of connections) deliver(connection, told);
  });
  return {
    clientUrls,
    notReadyReason: () => (isOpen ? undefined : 'SENTINEL PORT CATCHING UP'),
    async close(deadlineMs) {
      stopCatchingUp();
      unsubscribe();
      for (const server of servers) server.close();
      await Promise.all([...connections].map((connection) => connection.finish(deadlineMs - member.host.monotonicMs())));
    },
  };
}

function executor(running: RunningMember, connections: ReadonlySet<Connection>): Execute {
  const rejections = new DelayedRejections(running.member.host);
  const delayed = (reply: RespValue): Promise<RespValue> => new Promise((resolve) => rejections.add(() => resolve(reply)));
  let hasWarned = false;
  return (connection, words) => {
    if (!/^(?:post|host:)$/iu.test(words[0] ?? '')) return execute({ ...running, connection, connections, delayed }, words);
    // A web page can make a browser send HTTP to a loopback port, and the lines of the body would run as inline commands.
    if (!hasWarned)
      running.member.logger.warn("closed a connection that sent HTTP to Sentinel's port. Further ones are not logged");
    hasWarned = true;
    return void connection.socket.destroy();
  };
}
