// `sentinel announce-hostnames no`: clients are told the IP addresses to which this member has resolved the servers' names.
import type { SentinelEvent } from '../agent/redis/sentinel-events.ts';
import { addressText, type Address } from '../machine/redis/group.ts';
import type { RunningMember } from '../running-member.ts';

/** Returns a server's address as clients are told it. A name that has never been resolved stays. */
export function announced({ agent, sentinelConfig }: RunningMember, { host, port }: Address): Address {
  return { host: (sentinelConfig.announcesIps ? agent.redis.ipOf({ host, port }) : undefined) ?? host, port };
}

/** Returns the event with each `host port` and `host:port` as clients are told it. */
export function announcedEvent(running: RunningMember, { channel, text }: SentinelEvent): SentinelEvent {
  const replace = (_match: string, host: string, separator: string, port: string): string => {
    const address = announced(running, { host, port: Number(port) });
    return separator === ':' ? addressText(address) : `${address.host} ${port}`;
  };
  return { channel, text: text.replaceAll(/(?<= )([\w.-]+)([ :])(\d+)(?= |$)/gu, replace) };
}
