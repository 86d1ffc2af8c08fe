import { sentinelChannels, type SentinelEvent } from '../agent/redis/sentinel-events.ts';
import type { RespValue } from '../resp/encode.ts';
import type { Connection } from './connection.ts';
import { glob, maxPatternLength } from './glob.ts';

/** Sentinel has about 40 channels, and a client may name each of them. */
export const maxSubscriptions = 64;

/** Executes `SUBSCRIBE` or `PSUBSCRIBE`. Returns an error, or sends one confirmation for each name. */
export function subscribe(
  connection: Connection,
  kind: 'subscribe' | 'psubscribe',
  names: readonly string[],
): RespValue | undefined {
  const known = kind === 'subscribe' ? connection.channels : connection.patterns;
  if (names.some((name) => name.length > maxPatternLength))
    return { error: `ERR A channel or pattern can have at most ${maxPatternLength} characters` };
  if (connection.subscriptions + new Set(names.filter((name) => !known.has(name))).size > maxSubscriptions)
    return { error: `ERR A connection can have at most ${maxSubscriptions} subscriptions. Use PSUBSCRIBE * to get all events` };
  for (const name of names) {
    // A pattern is matched here and never again, so it cannot slow down the events of a failover.
    const matched = kind === 'subscribe' ? [] : sentinelChannels.filter(glob(name));
    // The name is copied, because a substring would keep its whole request in memory.
    known.set(Buffer.from(name).toString(), matched);
    connection.send({ push: [kind, name, connection.subscriptions] });
  }
  return undefined;
}

/** Executes `UNSUBSCRIBE` or `PUNSUBSCRIBE`, and sends one confirmation for each name. Without names it ends all of that kind. */
export function unsubscribe(connection: Connection, kind: 'unsubscribe' | 'punsubscribe', names: readonly string[]): undefined {
  const known = kind === 'unsubscribe' ? connection.channels : connection.patterns;
  const ended = names.length > 0 ? names : [...known.keys()];
  if (ended.length === 0) connection.send({ push: [kind, null, connection.subscriptions] });
  for (const name of ended) {
    known.delete(name);
    connection.send({ push: [kind, name, connection.subscriptions] });
  }
}

/** Sends an event once for each of the connection's subscriptions that matches it. */
export function deliver(connection: Connection, { channel, text }: SentinelEvent): void {
  if (connection.channels.has(channel)) connection.publish(['message', channel, text]);
  for (const [pattern, channels] of connection.patterns) {
    if (channels.includes(channel)) connection.publish(['pmessage', pattern, channel, text]);
  }
}
