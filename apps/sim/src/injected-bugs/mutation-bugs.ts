import { decodeText } from '@quorate/interface';
import { applicationKey } from '@quorate/replica/internal';
import type { Application } from '@quorate/replica/internal';
import type { Action, Plan } from '@quorate/simulator';
import { mutationsUnderTest } from '../services.ts';
import { rollingRestart } from '../workloads/mutations/bank-plan.ts';
import { lastLine } from '../workloads/mutations/bank.ts';
import { baselinePlan } from './baseline-plan.ts';
import type { KnownBug } from './injected-bug.ts';

/** In most seeds the cores reject some proposals, so a leader runs mutations on patches that never commit. */
const common = {
  workload: 'mutations',
  seconds: 2,
  // Long turns let a leader propose again before it learns of a rejection.
  change: (plan) =>
    baselinePlan(plan, {
      loop: { inputsPerTurn: 64, turnMs: 5, lookMs: 0 },
      workload: { clients: 4, operationsPerSecond: 400, keys: 5 },
    }),
} satisfies Partial<KnownBug>;

const uncheckedBase: KnownBug = {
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

const earlyRefusal: KnownBug = {
  ...common,
  name: 'early-refusal',
  text: 'a leader reports the exception of a mutation at once, without an entry in the log',
  plants: () => ({}),
  service: mutationsUnderTest({
    earlyAnswer({ parts }, command) {
      const answer = lastLine(parts?.stateMachine.prepare?.(command, { clusterMs: 0, wallMs: 0 }) ?? command);
      return decodeText(answer)?.startsWith('{"error"') === true ? answer : undefined;
    },
  }),
};

const program = { releases: [], hasLeaderTask: false, memoryLimitBytes: 0 };
const first = { fromMs: 0, version: 1, hasCommands: false };
const fault = { atMs: 600, member: 0, peer: 1, forMs: 700, amount: 0 } satisfies Partial<Action>;

const commandsSkipBase: KnownBug = {
  ...common,
  name: 'commands-skip-base',
  text: 'during the move to mutations, a member with commands applies a patch that was made on another state',
  plants: () => ({
    machine(machine) {
      const { patches } = Reflect.get(machine, applicationKey) as Application;
      if (!patches.areMade) patches.follows = () => true;
      return machine;
    },
  }),
  change: (plan) => ({
    ...common.change(plan),
    program: {
      ...program,
      releases: [
        { ...first, hasCommands: true },
        { ...first, fromMs: 500 },
      ],
    },
    actions: [
      { ...fault, kind: 'stop', member: 2, forMs: 50 },
      { ...fault, kind: 'transfer', atMs: 1200, peer: 2 },
    ],
  }),
};

const upgradeRepeated: KnownBug = {
  ...common,
  name: 'upgrade-repeated',
  text: 'a member forgets the version of a snapshot, and upgrades its state again',
  plants: () => ({ machine: (machine) => ({ ...machine, restore: () => machine.restore(1) }) }),
  seconds: 3,
  change: (plan) =>
    baselinePlan(plan, {
      program: { ...program, releases: [first, { ...first, fromMs: 500, version: 2 }] },
      actions: [500, 2000].flatMap((fromMs) => rollingRestart(baselinePlan(plan), fromMs, 600)),
    }),
};

const unfencedTask: KnownBug = {
  ...common,
  name: 'unfenced-task',
  text: 'a command of a leader task is passed on to the next leader',
  plants: () => ({}),
  service: mutationsUnderTest({
    replica({ hooks }) {
      const execute = hooks.execute.bind(hooks);
      const unfenced: typeof execute = (command, deadlineMs, options, done) => {
        execute(command, deadlineMs, options?.signal === undefined ? options : undefined, done);
        return () => undefined;
      };
      Object.assign(hooks, { execute: unfenced });
    },
  }),
  seconds: 3,
  change: (plan) =>
    baselinePlan(plan, {
      program: { ...program, hasLeaderTask: true },
      actions: [600, 1400, 2200].map((atMs) => ({ ...fault, atMs, kind: 'pause' })),
    }),
};

const unreportedSnapshot: KnownBug = {
  ...common,
  name: 'unreported-snapshot',
  text: 'watchers are not told that a snapshot has replaced the state',
  plants: () => ({}),
  service: mutationsUnderTest({
    replica({ hooks }) {
      const observe = hooks.observe.bind(hooks);
      const deaf: typeof observe = (observer) => observe(Object.assign(observer, { restored: () => undefined }));
      Object.assign(hooks, { observe: deaf });
    },
  }),
  change: (plan) =>
    baselinePlan(plan, {
      snapshotCount: 5,
      segmentBytes: 4096,
      limits: plan.limits,
      idleMs: 500,
      actions: [{ ...fault, kind: 'isolate' }],
    }),
};

function memoryBug(name: string, text: string, grows: boolean): KnownBug {
  const change = (plan: Plan): Plan => baselinePlan(plan, { program: { ...program, memoryLimitBytes: 8192 } });
  return {
    ...common,
    name,
    text,
    seconds: 3,
    change,
    plants: () => ({ machine: (machine) => ({ ...machine, grows: () => grows }) }),
  };
}

const callsInOneTurn: KnownBug = {
  ...common,
  name: 'calls-in-one-turn',
  text: 'a leader runs all waiting mutations in one turn, and sends no heartbeats meanwhile',
  seconds: 8,
  plants: () => ({ limits: (limits) => ({ ...limits, sliceMs: 3_600_000 }) }),
  change: (plan) =>
    baselinePlan(plan, {
      electionTimeoutMs: 1000,
      heartbeatMs: 100,
      workload: { clients: 2, operationsPerSecond: 20, keys: 5 },
      program: { ...program, slowCalls: { atMs: 3000, forMs: 1000, callMs: 300 } },
    }),
};

export const mutationBugs: readonly KnownBug[] = [
  uncheckedBase,
  earlyRefusal,
  commandsSkipBase,
  upgradeRepeated,
  unfencedTask,
  unreportedSnapshot,
  memoryBug('unlimited-growth', 'a full state takes commands that make it grow', false),
  memoryBug('deletes-refused', 'a full state refuses the commands that free memory', true),
  callsInOneTurn,
];
