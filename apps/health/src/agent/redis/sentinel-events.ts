import { addressText, isObjectivelyDown, isSameAddress, type Address, type Group } from '../../machine/redis/group.ts';

/** The channels on which events are published. */
export const sentinelChannels = [
  '+monitor',
  '-monitor',
  '+slave',
  '+sdown',
  '-sdown',
  '+odown',
  '-odown',
  '+try-failover',
  '+selected-slave',
  '+promoted-slave',
  '+failover-end',
  '-failover-abort',
  '+switch-master',
  '+conflict',
  '-conflict',
] as const;

/** A message on one of Sentinel's channels. */
export interface SentinelEvent {
  readonly channel: (typeof sentinelChannels)[number];
  readonly text: string;
}

/** Returns an event about one server of a group. */
export function serverEvent(
  channel: SentinelEvent['channel'],
  { name, primary }: Group,
  server: Address = primary,
): SentinelEvent {
  const group = `${name} ${primary.host} ${primary.port}`;
  if (isSameAddress(server, primary)) return { channel, text: `master ${group}` };
  return { channel, text: `slave ${addressText(server)} ${server.host} ${server.port} @ ${group}` };
}

/** Returns the events that lead from one state of a group to a later one. Comparing states also covers the changes in a snapshot. */
export function eventsBetween(before: Group, after: Group): SentinelEvent[] {
  const events: SentinelEvent[] = [];
  const hasSwitched = after.epoch !== before.epoch;
  const [wasDown, isDown] = [isObjectivelyDown(before), isObjectivelyDown(after)];
  if (wasDown && (hasSwitched || !isDown)) events.push(serverEvent('-odown', before));
  if (hasSwitched) {
    const text = [after.name, before.primary.host, before.primary.port, after.primary.host, after.primary.port].join(' ');
    events.push(serverEvent('+promoted-slave', before, after.primary), serverEvent('+failover-end', before));
    events.push({ channel: '+switch-master', text });
  } else if (before.plan && after.revision !== before.revision) events.push(serverEvent('-failover-abort', before));
  for (const replica of after.replicas) {
    // node-redis learns of a switch only from these.
    const isNew = hasSwitched || !before.replicas.some((known) => isSameAddress(known, replica));
    if (isNew) events.push(serverEvent('+slave', after, replica));
  }
  if (isDown && (hasSwitched || !wasDown)) {
    const { channel, text } = serverEvent('+odown', after);
    events.push({ channel, text: `${text} #quorum ${after.verdicts.length}/${after.settings.quorum}` });
  }
  if (after.plan && after.revision !== before.revision) {
    events.push(serverEvent('+try-failover', after), serverEvent('+selected-slave', after, after.plan.candidate));
  }
  return events;
}
