import { isDeploymentDefault } from '../cli/deployment-defaults.ts';
import type { GivenFlags } from '../cli/parse-flags.ts';
import type { ServiceDefaults, ServiceParts } from '../service/service-definition.ts';
import type { MemberFlags } from './member-flags.ts';

/** What decides whether a flag has an effect. */
interface Start {
  readonly flags: MemberFlags;
  readonly parts: ServiceParts;
  readonly defaults: ServiceDefaults;
  readonly isNode: boolean;
}

/** The flags that are harmless but have no effect in some starts. The first row that applies gives the reason. */
const rules: readonly (readonly [names: readonly string[], applies: (start: Start) => boolean, reason: string])[] = [
  [
    ['protocol', 'heartbeat-interval', 'read-lease', 'max-clock-drift'],
    ({ parts }) => parts.protocol !== undefined,
    'this program has its own protocol',
  ],
  [
    ['election-timeout'],
    ({ parts }) => parts.protocol !== undefined,
    'this program has its own protocol; it sets only the timeouts of requests and of self-healing',
  ],
  [['transport'], ({ parts }) => parts.transport !== undefined, 'this program has its own transport'],
  [['storage'], ({ parts }) => parts.storage !== undefined, 'this program has its own storage'],
  [['data-dir'], ({ flags }) => flags.storage === 'memory', '--storage is memory'],
  [['max-clock-drift'], ({ flags }) => flags.lease === undefined, '--read-lease is off'],
  [['heal-after'], ({ flags, isNode }) => !isNode && flags.standbys?.length === 0, 'there are no --standbys'],
  [['listen-client-urls'], ({ defaults }) => defaults.clientDoor === false, 'this service does not listen there'],
];

/** Returns a log line for each flag that the user has given, and that has no effect in this start. */
export function ignoredFlags({ values }: GivenFlags, start: Start): string[] {
  return [...values].flatMap(([name, flag]) => {
    const reason = rules.find(([names, applies]) => names.includes(name) && applies(start))?.[2];
    return reason === undefined || isDeploymentDefault(flag) ? [] : [`ignored: ${flag.source}, because ${reason}`];
  });
}
