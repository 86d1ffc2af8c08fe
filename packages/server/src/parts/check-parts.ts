import { isRecord } from '@quorate/runtime/internal';
import { protocolsRule } from '@quorate/member/internal';
import { resolveLimits } from '@quorate/replica/internal';
import { protocolNames, storageNames, transportNames } from '../bootstrap/load-parts.ts';
import { fieldProblems, hasMethods, isFunction, isOneOf, shown } from './field-rules.ts';
import type { FieldRule } from './field-rules.ts';
import type { Parts } from './parts.ts';

/** The methods by which each part is recognised. */
export const partMethods = {
  core: ['create'],
  codec: ['encode', 'decode'],
  transport: ['start', 'send', 'close'],
  storage: ['open', 'close'],
  stateMachine: ['apply', 'query', 'snapshot', 'restore'],
} as const;

const aSwitch: FieldRule = ['true or false', (value) => typeof value === 'boolean'];

function namedOrCreated(names: readonly string[], example: string): FieldRule {
  const words = `one of ${names.join(', ')}, or a function that creates one for each member, such as ${example}`;
  return [words, (value) => isOneOf(names, value) || isFunction(value)];
}

/** What each field of `Parts` accepts. */
export const partRules: Readonly<Record<keyof Parts, FieldRule>> = {
  core: [
    `one of ${protocolNames.join(', ')}, a core such as raft({ preVote: false }), or a function that creates one`,
    (value) => isOneOf(protocolNames, value) || hasMethods(value, partMethods.core) || isFunction(value),
  ],
  codec: [
    'an object with encode and decode, or a function that creates one',
    (value) => hasMethods(value, partMethods.codec) || isFunction(value),
  ],
  transport: namedOrCreated(transportNames, '({ url }) => tcpTransport({ listen: [url] })'),
  scheme: ['a URL scheme such as ws', (value) => typeof value === 'string' && /^[a-z][a-z0-9+.-]*$/u.test(value)],
  storage: namedOrCreated(storageNames, '({ directory, disk, host }) => fileStorage({ directory, disk, host })'),
  durable: aSwitch,
  pure: aSwitch,
  limits: ['an object such as { core: { windowMessages: 1 } }', isRecord],
  protocols: [protocolsRule.words, (value) => protocolsRule.accepts(value)],
};

/** Returns every mistake in a description of parts. `path` names it in the sentences, and `prefix` stands before its fields. */
export function partsProblems(parts: unknown, path: string, prefix: string): readonly string[] {
  if (!isRecord(parts) || hasMethods(parts, partMethods.core))
    return [`${path} is ${isRecord(parts) ? 'a core' : shown(parts)}. It must be an object of parts, such as { core: raft() }.`];
  const problems = fieldProblems(prefix, parts, partRules);
  if (parts['scheme'] !== undefined && !isFunction(parts['transport']))
    problems.push(`${prefix}scheme applies only to a transport of your own. Remove it.`);
  if (parts['storage'] === 'memory' && parts['durable'] === true)
    problems.push(`${prefix}durable is true, but the storage memory loses its data with the process. Remove it.`);
  return [...problems, ...limitProblems(parts['limits'], prefix)];
}

function limitProblems(limits: unknown, prefix: string): readonly string[] {
  try {
    if (isRecord(limits)) resolveLimits(limits, undefined, `${prefix}limits`);
    return [];
  } catch (error) {
    const { problems = [String(error)] } = error as { readonly problems?: readonly string[] };
    return [`${problems.join('; ')}.`];
  }
}
