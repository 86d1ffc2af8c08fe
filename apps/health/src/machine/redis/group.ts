/** Where a Redis server listens. A host name is kept as it was given, and an IPv6 address has no brackets. */
export interface Address {
  readonly host: string;
  readonly port: number;
}

/** What `sentinel.conf` and `SENTINEL SET` configure. An empty `authUser` or `authPass` means none. */
export interface GroupSettings {
  readonly quorum: number;
  readonly downAfterMs: number;
  readonly failoverTimeoutMs: number;
  readonly parallelSyncs: number;
  /** For how long a restarted primary may load its data before it counts as down. Absent or 0 means without a limit. */
  readonly rebootDownAfterMs?: number;
  readonly authUser: string;
  /** It must never appear in an answer, a log or a page. */
  readonly authPass: string;
}

/**
 * A replica. Only a `current` one is promoted. It is `stale` if the primary has not listed it as online for a long time, or if it is
 * in a conflict. It is `deposed` if a failover or an operator has given its data up, and it has not yet confirmed its demotion.
 */
export interface KnownReplica extends Address {
  readonly status: 'current' | 'stale' | 'deposed';
}

/** A failover in progress. */
export interface Plan {
  readonly candidate: Address;
  /** The candidate's `run_id` when it was chosen. After a restart it may no longer have the data for which it was chosen. */
  readonly runId: string;
  /**
   * A quorum calls the primary down, the primary has restarted with less data than a replica, or a client has asked. A candidate is
   * `adopted` if an operator has chosen it in a conflict, or if the server that was given as the primary follows it.
   */
  readonly reason: 'down' | 'restarted' | 'requested' | 'adopted';
}

/** A primary with its replicas. */
export interface Group {
  readonly name: string;
  /** Distinguishes this group from earlier ones of the same name. */
  readonly id: number;
  /** Changes with the plan, the primary and a reset, and never repeats. A decision names the revision on which it was based. */
  readonly revision: number;
  readonly settings: GroupSettings;
  /** Sentinel's `config-epoch`: the number of switches. */
  readonly epoch: number;
  readonly primary: Address;
  /** The primary's `run_id`, or empty until the leader has seen it as a primary, also after a restore. */
  readonly runId: string;
  readonly replicas: readonly KnownReplica[];
  /** The names of the nodes that call the primary down. */
  readonly verdicts: readonly string[];
  readonly plan?: Plan | undefined;
}

/** The group with this name was added, changed or removed. */
export interface RedisEvent {
  readonly kind: 'redis';
  readonly name: string;
}

/** Sentinel's defaults. The quorum has none. */
export const defaultSettings: Omit<GroupSettings, 'quorum'> = {
  downAfterMs: 30_000,
  failoverTimeoutMs: 180_000,
  parallelSyncs: 1,
  authUser: '',
  authPass: '',
};

/** Every member keeps up to three connections to each server, so their number is limited. */
export const redisLimits: { readonly groups: number; readonly replicas: number } = { groups: 256, replicas: 16 };

const maxNumber = 2 ** 31 - 1;
const maxCredentialLength = 1024;
const minimums = [
  ['quorum', 'quorum', 1],
  ['downAfterMs', 'down-after-milliseconds', 100],
  ['failoverTimeoutMs', 'failover-timeout', 100],
  ['parallelSyncs', 'parallel-syncs', 1],
] as const;

/** Returns `host:port`, with an IPv6 address in brackets. */
export function addressText({ host, port }: Address): string {
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`;
}

/** True if both are written alike. One server can still have several addresses. */
export function isSameAddress(one: Address, other: Address | undefined): boolean {
  return one.host === other?.host && one.port === other.port;
}

/** True if the address can be dialed, and can be part of an event's text. */
export function isValidAddress({ host, port }: Address): boolean {
  return /^[\w.:%-]{1,253}$/u.test(host) && Number.isInteger(port) && port >= 1 && port <= 65_535;
}

/** Sentinel's `o_down`: a quorum of members calls the primary down. */
export function isObjectivelyDown(group: Group): boolean {
  return group.verdicts.length >= group.settings.quorum;
}

/** Returns what is wrong with a group's name, addresses or settings, or undefined if they are valid. */
export function groupProblem(name: string, servers: readonly Address[], settings: GroupSettings): string | undefined {
  if (!/^[^\s\p{Cc}]{1,256}$/u.test(name))
    return "A group's name must have 1 to 256 characters, without spaces or control characters";
  if (!servers.every(isValidAddress)) return 'An address must be a host name or an IP address, and a port from 1 to 65535';
  if (servers.length > redisLimits.replicas + 1) return `A group can have at most ${redisLimits.replicas} replicas`;
  for (const [field, option, minimum] of minimums) {
    const value = settings[field];
    if (!Number.isInteger(value) || value < minimum || value > maxNumber) {
      return `${option} must be a whole number from ${minimum} to ${maxNumber}`;
    }
  }
  if (Math.max(settings.authUser.length, settings.authPass.length) <= maxCredentialLength) return undefined;
  return `auth-user and auth-pass can have at most ${maxCredentialLength} characters`;
}
