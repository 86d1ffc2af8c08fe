import { type Application, type ApplicationContext, applicationKey, type CallKind } from '@quorate/replica/internal';
import { encodeAnswer, storedReply } from '../answers.ts';
import type { CurrentState } from '../current-state.ts';
import type { Definition } from '../shape/program-initial.ts';
import type { PatchedState } from '../mutations/patched-state.ts';
import type { StateDefinition } from '../state-definition.ts';
import type { Timers } from '../timers.ts';
import { trialOf } from '../upgrades/trial-of.ts';
import { tryUpgrade } from '../upgrades/try-upgrade.ts';
import { CommandChecks } from './command-checks.ts';
import { StateRules } from './state-rules.ts';

/** Runs one of the program's functions, and records its duration. */
export type Timed = <T>(kind: CallKind, type: string, run: () => T) => T;

const timedKey = Symbol('timed');

/** Returns the function that measures the selectors and listeners of a plain state machine. */
export function timedOf(machine: object): Timed {
  return Reflect.get(machine, timedKey) as Timed;
}

export interface PlainDeploys {
  readonly time: ApplicationContext['time'];
  readonly timed: Timed;
  readonly rules: StateRules;
  readonly checks: CommandChecks;
  /** The properties by which the replica finds the {@link Application} of the state machine. */
  readonly hooks: object;
}

/** Creates the parts of a plain state machine that protect it from changes of the application, and of Quorate. */
export function plainDeploys<State extends object>(
  definition: Pick<
    StateDefinition<State, never, unknown, never>,
    keyof Definition | 'apply' | 'queries' | 'undefinedInOldEntries'
  >,
  current: CurrentState<State>,
  patches: PatchedState,
  timers: Timers<State> | undefined,
): PlainDeploys {
  let context: ApplicationContext | undefined;
  const rules = new StateRules(definition, () => context);
  const checks = new CommandChecks(definition, () => context);
  const application: Application = {
    name: definition.name,
    patches,
    shape: current.shape,
    storedReply,
    failingTimers: () => timers?.failing() ?? [],
    refusalReply: ({ code, text }) => encodeAnswer({ error: text, refusal: { code } }),
    commandTypes: checks.types && [...checks.types],
    callTypes: [...(checks.types ?? []), ...Object.keys(definition.queries ?? {})],
    // A generator looks at the state only at its first step.
    *tryUpgrade(to, isWatched) {
      return yield* tryUpgrade(trialOf(definition, current, patches, to), isWatched);
    },
    attach: (given) => void (context = current.shape.context = given),
  };
  const timed: Timed = (kind, type, run) => {
    const startMs = context?.now() ?? 0;
    try {
      return run();
    } finally {
      context?.recordCall(kind, type, startMs);
    }
  };
  const time: PlainDeploys['time'] = () => context?.time() ?? { clusterMs: 0, wallMs: 0 };
  return { rules, checks, timed, time, hooks: { [applicationKey]: application, [timedKey]: timed } };
}
