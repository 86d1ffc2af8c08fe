import { decodeText } from '@quorate/interface';
import { applicationKey } from '@quorate/replica/internal';
import type { Application } from '@quorate/replica/internal';
import { mutationsUnderTest } from '../services.ts';
import { lastLine } from '../workloads/mutations/bank.ts';
import { baselinePlan } from './baseline-plan.ts';
import type { InjectedBug } from './injected-bug.ts';

/** The cores of these seeds reject some proposals, so a leader runs mutations on patches that never commit. */
const common = {
  workload: 'mutations',
  seeds: [1, 2, 4, 5],
  seconds: 2,
  // Long turns let a leader propose again before it learns of a rejection.
  change: (plan) =>
    baselinePlan(plan, {
      loop: { inputsPerTurn: 64, turnMs: 5, lookMs: 0 },
      workload: { clients: 4, operationsPerSecond: 400, keys: 5 },
    }),
} satisfies Partial<InjectedBug>;

const uncheckedBase: InjectedBug = {
  ...common,
  name: 'unchecked-base',
  text: 'members apply a patch that was made on another state',
  plants: () => ({
    machine(machine) {
      const { patches } = Reflect.get(machine, applicationKey) as Application;
      patches.follows = () => true;
      return machine;
    },
  }),
};

const earlyRefusal: InjectedBug = {
  ...common,
  name: 'early-refusal',
  text: 'a leader reports the exception of a mutation at once, without an entry in the log',
  plants: () => ({}),
  service: mutationsUnderTest(({ parts }, command) => {
    const answer = lastLine(parts?.stateMachine.prepare?.(command, { clusterMs: 0, wallMs: 0 }) ?? command);
    return decodeText(answer)?.startsWith('{"error"') === true ? answer : undefined;
  }),
};

export const mutationBugs: readonly InjectedBug[] = [uncheckedBase, earlyRefusal];
