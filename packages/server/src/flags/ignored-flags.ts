import { isDeploymentDefault } from '../cli/deployment-defaults.ts';
import type { GivenFlags } from '../cli/parse-flags.ts';
import type { OwnParts } from '../parts/own-parts.ts';
import type { ServiceDefaults } from '../service/service-definition.ts';
import type { MemberFlags } from './member-flags.ts';

/** What decides whether a flag has an effect. */
interface Start {
  readonly flags: MemberFlags;
  readonly parts: OwnParts;
  readonly defaults: ServiceDefaults;
  readonly isNode: boolean;
}

const hasOwnTimers = ({ parts }: Start): boolean => parts.protocol !== undefined && parts.coreFollows === undefined;

/** The flags that are harmless but have no effect in some starts. The first row that applies gives the reason. */
const rules: readonly (readonly [names: readonly string[], applies: (start: Start) => boolean, reason: string])[] = [
  [
    ['protocol', 'read-lease', 'max-clock-drift'],
    ({ parts }) => parts.protocol !== undefined && parts.coreFollows !== 'flags',
    'this program has its own protocol',
  ],
  [['heartbeat-interval'], hasOwnTimers, 'this program has its own protocol'],
  [
    ['election-timeout'],
    hasOwnTimers,
    'this program has its own protocol; it sets only the timeouts of requests and of self-healing',
  ],
  [['transport'], ({ parts }) => parts.transport !== undefined, 'this program has its own transport'],
  [['storage'], ({ parts }) => parts.storage !== undefined, 'this program has its own storage'],
  [['data-dir', 'scrub-interval'], ({ flags }) => flags.storage === 'memory', '--storage is memory'],
  [['max-clock-drift'], ({ flags }) => flags.lease === undefined, '--read-lease is off'],
  [['heal-after'], ({ flags, isNode }) => !isNode && flags.standbys?.length === 0, 'there are no --standbys'],
  [['self-repair-wiped'], ({ flags }) => flags.selfRepair === undefined, '--self-repair is off'],
  [['listen-client-urls'], ({ defaults }) => defaults.clientDoor === false, 'this service does not listen there'],
];

/** Returns a log line for each flag that the user has given, and that has no effect in this start. */
export function ignoredFlags({ values }: GivenFlags, start: Start): string[] {
  return [...values].flatMap(([name, flag]) => {
    const reason = rules.find(([names, applies]) => names.includes(name) && applies(start))?.[2];
    return reason === undefined || isDeploymentDefault(flag) ? [] : [`ignored: ${flag.source}, because ${reason}`];
  });
}
