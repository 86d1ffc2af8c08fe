import type { Done } from '@quorate/replica';
import { lockCommands } from '../machine/lock-commands.ts';
import type { Connection } from './connection.ts';
import type { ProtocolServer } from './server.ts';

/**
 * The minimum interval between renewals of a session, as a fraction of its timeout. A session therefore expires 1 to 1.25
 * timeouts after its client's last frame.
 */
const renewalShare = 0.25;
/**
 * An active session is renewed at least this often. If this member crashes, activity since the last renewal is lost, and its
 * clients notice only after two thirds of their timeout. A long interval would leave them almost no time to reconnect.
 */
const maxRenewalIntervalMs = 1000;
/**
 * A connection is closed when a renewal stays unconfirmed for this fraction of the session timeout. An idle client pings after a
 * third of it, so the client is disconnected, and stops using its locks, before the leader can expire its session.
 */
const unconfirmedShare = 0.4;
const maxBatchSessions = 4096;

/**
 * Renews the sessions of all recently active clients in batched commands, and closes the connections whose renewals stay
 * unconfirmed.
 */
export function renewSessions(server: ProtocolServer, now: number): void {
  const due: Connection[] = [];
  for (const connection of server.bySession.values()) {
    const { timeoutMs } = connection;
    const isAlive = connection.wasActive || connection.isReadingPaused;
    const pauseMs = Math.min(renewalShare * timeoutMs, maxRenewalIntervalMs);
    if (now - connection.unconfirmedMs > unconfirmedShare * timeoutMs) connection.close();
    else if (isAlive && !connection.isRenewing && now - connection.renewedMs >= pauseMs) due.push(connection);
  }
  for (let from = 0; from < due.length; from += maxBatchSessions) renew(server, due.slice(from, from + maxBatchSessions), now);
}

/**
 * Renews sessions once more for the last activity on their closed connections, so that each client has its full timeout to
 * reconnect. Failures are ignored, because the client already knows that it is disconnected.
 */
export function renewDisconnected(server: ProtocolServer): void {
  while (server.disconnected.length > 0)
    server.options.replica.submit(
      lockCommands.keepAlive(server.disconnected.splice(0, maxBatchSessions)),
      server.deadlineMs,
      () => {},
      true,
      'first',
    );
}

function renew(server: ProtocolServer, connections: readonly Connection[], now: number): void {
  for (const connection of connections) {
    connection.wasActive = false;
    connection.isRenewing = true;
    connection.unconfirmedMs = Math.min(connection.unconfirmedMs, now);
  }
  const confirm: Done = (error) => {
    for (const connection of connections) {
      connection.isRenewing = false;
      if (error !== undefined) connection.wasActive = true;
      else [connection.renewedMs, connection.unconfirmedMs] = [now, Number.POSITIVE_INFINITY];
    }
  };
  server.options.replica.submit(
    lockCommands.keepAlive(connections.map(({ session }) => session)),
    server.deadlineMs,
    confirm,
    true,
    'first',
  );
}
