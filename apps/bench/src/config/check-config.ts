import { isRecord } from '@quorate/runtime/internal';
import { fieldProblems, isFunction, isOneOf, partsProblems, shown } from '@quorate/server/internal';
import type { FieldRule as Rule } from '@quorate/server/internal';
import { workloadNames } from '../measure/workload/workload.ts';
import { defaultScenario, faultTable, scenarioProblem } from '@quorate/playground/internal';
import { faultCases, faultUnits } from '../studies/faults/fault-cases.ts';
import type { FaultStep } from './bench-config.ts';

export { shown };

const workloadRules: Readonly<Record<string, Rule>> = {
  state: [
    'an object with name, initial and apply, as for openMember',
    (value) =>
      isRecord(value) && typeof value['name'] === 'string' && typeof value['initial'] === 'object' && isFunction(value['apply']),
  ],
  stateMachine: ['a function that creates a state machine for each member', isFunction],
  command: ['a function that returns the next command', isFunction],
  read: ['a function that returns the next request', isFunction],
  readShare: ['a number from 0 to 1', (value) => typeof value === 'number' && value >= 0 && value <= 1],
};

const byName = (example: string): Rule => [
  `an object with at least one entry, such as ${example}`,
  (value) => isRecord(value) && Object.keys(value).length > 0,
];
const exampleSteps = "[[0, 'kill', 'leader'], [2000, 'restart']]";
const configRules = {
  systems: byName("{ raft: {}, zab: { core: 'zab' } }"),
  workloads: byName("{ put: 'put' }"),
  faults: byName(`{ crash: ${exampleSteps} }`),
};

/** Returns every mistake in the default export of a config. */
export function configProblems(config: unknown): readonly string[] {
  if (!isRecord(config)) return [`the default export is ${shown(config)}. Write: export default { systems, workloads }.`];
  const entries = (field: string): [string, unknown][] => (isRecord(config[field]) ? Object.entries(config[field]) : []);
  const path = (field: string, name: string): string => `${field}[${JSON.stringify(name)}]`;
  return [
    ...(Object.keys(config).length === 0 ? ['the default export is empty. Give it systems, workloads or both.'] : []),
    ...fieldProblems('', config, configRules),
    ...entries('systems').flatMap(([name, system]) => partsProblems(system, path('systems', name), `${path('systems', name)}.`)),
    ...entries('workloads').flatMap(([name, workload]) => workloadProblems(path('workloads', name), workload)),
    ...entries('faults').flatMap(([name, steps]) => faultProblems(name, steps).map((text) => `${path('faults', name)} ${text}`)),
  ];
}

function workloadProblems(path: string, workload: unknown): readonly string[] {
  if (isOneOf(workloadNames, workload)) return [];
  if (!isRecord(workload))
    return [`${path} is ${shown(workload)}. It must be one of ${workloadNames.join(', ')}, or an object with state and command.`];
  const problems = fieldProblems(`${path}.`, workload, workloadRules);
  const has = (field: string): boolean => workload[field] !== undefined;
  if (has('state') === has('stateMachine')) problems.push(`${path} needs either state or stateMachine.`);
  if (!has('command')) problems.push(`${path} needs command, a function that returns the next command.`);
  const { state } = workload;
  const hasQueries = isRecord(state) && isRecord(state['queries']) && Object.keys(state['queries']).length > 0;
  if (has('state') && has('read') && !hasQueries)
    problems.push(`${path} has read, but its state has no queries. Add the query to the state, or leave out read.`);
  if (has('stateMachine') && !has('read') && Number(workload['readShare']) > 0)
    problems.push(`${path} has a readShare, so it needs read, a function that returns the next request.`);
  return problems;
}

function faultProblems(fault: string, steps: unknown): readonly string[] {
  if (Object.hasOwn(faultCases, fault)) return ['has the name of a built-in fault. Choose another name.'];
  if (!Array.isArray(steps) || steps.length === 0 || !steps.every((step) => Array.isArray(step)))
    return [`is ${shown(steps)}. It must be a list of steps, such as ${exampleSteps}.`];
  const faults = (steps as unknown as FaultStep[]).map(([atMs, name, ...targets]) => ({
    atMs,
    name,
    targets: targets.map(String),
  }));
  for (const { atMs, name } of faults) {
    if (!Number.isInteger(atMs) || atMs < 0 || atMs > 1000 * faultUnits)
      return [`has a step at ${shown(atMs)}. A step begins with whole milliseconds from 0 to ${1000 * faultUnits}.`];
    if (!Object.hasOwn(faultTable, name))
      return [`has the action ${shown(name)}. The actions are ${Object.keys(faultTable).join(', ')}.`];
  }
  const problem = scenarioProblem({ ...defaultScenario, faults });
  return problem === undefined ? [] : [`cannot run. ${problem}`];
}
