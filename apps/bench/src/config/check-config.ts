import { inspect } from 'node:util';
import { nearest } from '@quorate/server/service';
import { workloadNames } from '../measure/workload/workload.ts';
import { protocolNames, storageNames, transportNames } from './part-names.ts';

type Fields = Readonly<Record<string, unknown>>;

/** What a field accepts, and how an error says so. */
type Rule = readonly [words: string, accepts: (value: unknown) => boolean];

const isFunction = (value: unknown): boolean => typeof value === 'function';
const isObject = (value: unknown): value is Fields => typeof value === 'object' && value !== null && !Array.isArray(value);
const isOneOf = (names: readonly string[], value: unknown): boolean => typeof value === 'string' && names.includes(value);
const aSwitch: Rule = ['true or false', (value) => typeof value === 'boolean'];

/** True if the value is an object with all these methods. */
export function hasMethods(value: unknown, methods: readonly string[]): boolean {
  return isObject(value) && methods.every((method) => isFunction(value[method]));
}

/** The methods by which each part is recognised. */
export const partMethods = {
  core: ['create'],
  codec: ['encode', 'decode'],
  transport: ['start', 'send', 'close'],
  storage: ['open', 'close'],
  stateMachine: ['apply', 'query', 'snapshot', 'restore'],
} as const;

function namedOrCreated(names: readonly string[], example: string): Rule {
  const words = `one of ${names.join(', ')}, or a function that creates one for each member, such as ${example}`;
  return [words, (value) => isOneOf(names, value) || isFunction(value)];
}

const systemRules: Readonly<Record<string, Rule>> = {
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
};

const workloadRules: Readonly<Record<string, Rule>> = {
  state: [
    'an object with name, initial and apply, as for openMember',
    (value) =>
      isObject(value) && typeof value['name'] === 'string' && typeof value['initial'] === 'object' && isFunction(value['apply']),
  ],
  stateMachine: ['a function that creates a state machine for each member', isFunction],
  command: ['a function that returns the next command', isFunction],
  read: ['a function that returns the next request', isFunction],
  readShare: ['a number from 0 to 1', (value) => typeof value === 'number' && value >= 0 && value <= 1],
};

const byName = (example: string): Rule => [
  `an object with at least one entry, such as ${example}`,
  (value) => isObject(value) && Object.keys(value).length > 0,
];
const configRules = { systems: byName("{ raft: {}, zab: { core: 'zab' } }"), workloads: byName("{ put: 'put' }") };

/** Returns every mistake in the default export of a config. */
export function configProblems(config: unknown): readonly string[] {
  if (!isObject(config)) return [`the default export is ${shown(config)}. Write: export default { systems, workloads }.`];
  const entries = (field: string): [string, unknown][] => (isObject(config[field]) ? Object.entries(config[field]) : []);
  const path = (field: string, name: string): string => `${field}[${JSON.stringify(name)}]`;
  return [
    ...(Object.keys(config).length === 0 ? ['the default export is empty. Give it systems, workloads or both.'] : []),
    ...fieldProblems('', config, configRules),
    ...entries('systems').flatMap(([name, system]) => systemProblems(path('systems', name), system)),
    ...entries('workloads').flatMap(([name, workload]) => workloadProblems(path('workloads', name), workload)),
  ];
}

function systemProblems(path: string, system: unknown): readonly string[] {
  if (!isObject(system) || hasMethods(system, partMethods.core))
    return [
      `${path} is ${isObject(system) ? 'a core' : shown(system)}. It must be an object of parts, such as { core: raft() }.`,
    ];
  const problems = fieldProblems(`${path}.`, system, systemRules);
  if (system['scheme'] !== undefined && !isFunction(system['transport']))
    problems.push(`${path}.scheme applies only to a transport of your own. Remove it.`);
  if (system['storage'] === 'memory' && system['durable'] === true)
    problems.push(`${path}.durable is true, but the storage memory loses its data with the process. Remove it.`);
  return problems;
}

function workloadProblems(path: string, workload: unknown): readonly string[] {
  if (isOneOf(workloadNames, workload)) return [];
  if (!isObject(workload))
    return [`${path} is ${shown(workload)}. It must be one of ${workloadNames.join(', ')}, or an object with state and command.`];
  const problems = fieldProblems(`${path}.`, workload, workloadRules);
  const has = (field: string): boolean => workload[field] !== undefined;
  if (has('state') === has('stateMachine')) problems.push(`${path} needs either state or stateMachine.`);
  if (!has('command')) problems.push(`${path} needs command, a function that returns the next command.`);
  if (has('state') && has('read')) problems.push(`${path}.read applies only to a stateMachine. For a state, set readShare.`);
  if (has('stateMachine') && !has('read') && Number(workload['readShare']) > 0)
    problems.push(`${path} has a readShare, so it needs read, a function that returns the next request.`);
  return problems;
}

function fieldProblems(prefix: string, fields: Fields, rules: Readonly<Record<string, Rule>>): string[] {
  const known = Object.keys(rules);
  return Object.entries(fields).flatMap(([field, value]) => {
    const rule = Object.hasOwn(rules, field) ? rules[field] : undefined;
    if (rule !== undefined)
      return value === undefined || rule[1](value) ? [] : [`${prefix}${field} is ${shown(value)}. It must be ${rule[0]}.`];
    const close = field === 'protocol' && 'core' in rules ? 'core' : nearest(field, known);
    return [
      `${prefix}${field} is unknown. ${close === undefined ? `The fields are ${known.join(', ')}.` : `Did you mean ${close}?`}`,
    ];
  });
}

/** Describes a wrong value in a few words. */
export function shown(value: unknown): string {
  if (typeof value === 'string') return JSON.stringify(value);
  if (value === undefined) return 'missing';
  if (typeof value === 'function') return 'a function';
  if (value instanceof Promise) return 'a promise';
  if (Array.isArray(value)) return 'an array';
  if (!isObject(value)) return inspect(value);
  return Object.keys(value).length === 0 && value.constructor === Object ? 'an empty object' : 'an object';
}
