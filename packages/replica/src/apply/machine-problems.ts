import type { StateMachine } from '@quorate/interface';

const methods = [
  'prepare',
  'apply',
  'recognizes',
  'query',
  'read',
  'tidy',
  'duties',
  'snapshot',
  'restore',
  'memoryUse',
  'grows',
  'stateHashInSteps',
] as const;
const engineMethods = ['open', 'pressure', 'checkpoint', 'export', 'close', 'clear'];

/** Returns the problems of a state machine that can be found without calling it, as clauses for an options error. */
export function machineProblems(machine: StateMachine): readonly string[] {
  const { name, version } = machine as Partial<Record<keyof StateMachine, unknown>>;
  const problems: string[] = [];
  if (typeof name !== 'string') problems.push(`stateMachine.name must be a string, but is ${shown(name)}`);
  if (!isVersion(version)) problems.push(`stateMachine.version must be a non-negative integer, but is ${shown(version)}`);
  for (const method of methods) {
    const value: unknown = machine[method];
    if (value !== undefined && typeof value !== 'function')
      problems.push(`stateMachine.${method} must be a function, but is ${shown(value)}`);
    // A transpiler may hide that a function is async. `GuardedMachine` then detects it when the function returns a promise.
    const kind = Object.prototype.toString.call(machine[method]);
    if (/Async|Generator/u.test(kind)) problems.push(`stateMachine.${method} must be a synchronous function, but is async`);
  }
  if (machine.compareStates === true && machine.stateHash === undefined && machine.stateHashInSteps === undefined)
    problems.push('stateMachine.compareStates needs stateMachine.stateHash, which is missing');
  const durable: object | null | undefined = machine.durable;
  for (const method of durable === undefined ? [] : engineMethods)
    if (typeof (durable as Record<string, unknown> | null)?.[method] !== 'function')
      problems.push(`stateMachine.durable.${method} must be a function`);
  return problems;
}

/** Returns the end of an error text about a state machine version that this member does not support. */
export function upgradeAdvice({ version }: Pick<StateMachine, 'version'>): string {
  return `, but this program supports only versions up to ${version}. Upgrade this member and start it again. The data was not changed.`;
}

function isVersion(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0;
}

function shown(value: unknown): string {
  return typeof value === 'string' ? JSON.stringify(value) : String(value);
}
