import { argumentError } from '@quorate/interface';
import type { StateMachine } from '@quorate/interface';
import type { StateDefinition } from '@quorate/member';
import { commandTypesOf, emitWarning } from '@quorate/member/internal';
import type { Plan, Violation } from '@quorate/simulator';
import { FuzzError } from './failure/fuzz-error.ts';
import { replayToken } from './failure/replay-token.ts';
import { counted } from './failure/run-text.ts';
import { valueText } from './failure/value-text.ts';
import { Fuzzer } from './fuzzer.ts';
import type { FuzzedRun } from './fuzzer.ts';
import type { FuzzResult, MachineFuzzOptions, StateFuzzOptions } from './options.ts';
import { shrinkPlan } from './shrink/shrink-plan.ts';
import type { SimulatedProtocol } from './simulation/protocols.ts';

/** Runs a state machine, whose commands and replies are bytes, as the next form runs a plain state. */
export function fuzz<Machine extends StateMachine>(options: MachineFuzzOptions<Machine>): Promise<FuzzResult>;
/**
 * Runs a state on simulated clusters under random faults, with commands from `command`. Beside your `invariant` and `history`, it
 * checks that `apply` is deterministic and never throws, that the state survives snapshots, and that no command is lost or repeated.
 * A mutation may be random, and may throw: its call is then `not-applied`. `fuzz` uses no real timer, and runs the same seeds each time.
 *
 * Rejects with a {@link FuzzError} at the first failure, after shrinking it, and with `E_USAGE` if an option is invalid or no
 * command was ever applied.
 *
 * @example
 * ```ts
 * await fuzz({
 *   state: account,
 *   command: (random) => ({ type: random.pick(['deposit', 'withdraw']), amount: random.integer(1, 100) }),
 *   invariant: (state) => state.balance >= 0,
 * });
 * ```
 */
export function fuzz<State extends object, Command, Reply>(
  options: { readonly state: StateDefinition<State, Command, Reply> } & NoInfer<StateFuzzOptions<State, Command, Reply>>,
): Promise<FuzzResult>;
export async function fuzz(options: unknown): Promise<FuzzResult> {
  const fuzzer = new Fuzzer(options);
  const { replay, firstSeed, seeds, seconds } = fuzzer.options;
  if (replay !== undefined) return replayed(fuzzer, replay);
  let total = nothing;
  let thrown: unknown;
  let misspelling: string | undefined;
  let warning: string | undefined;
  for (let i = 0; i < seeds; i++) {
    const protocol = fuzzer.protocolOf(firstSeed + i);
    const plan = fuzzer.planOf(protocol, firstSeed + i, seconds);
    const run = fuzzer.run(protocol, plan);
    if (run.violations.length > 0) throw await shrunkFailure(fuzzer, { protocol, plan, run });
    total = added(total, run);
    thrown ??= run.calls.find(({ cause }) => cause !== undefined)?.cause;
    misspelling ??= unknownTypeIn(run, fuzzer);
    warning ??= run.warning;
  }
  if (total.commands === 0) {
    const why =
      thrown instanceof Error
        ? `The first mutation threw ${String(thrown)}`
        : 'Let command return commands that prepare accepts.';
    throw argumentError(`no command was applied, so nothing was tested. ${misspelling ?? why}`);
  }
  // A test may send such a type on purpose, so the run does not fail.
  if (misspelling !== undefined) emitWarning(`some calls of fuzz tested nothing. ${misspelling}`);
  if (warning !== undefined) emitWarning(warning);
  const leftOut = fuzzer.leftOut();
  return { ...total, ...(leftOut.length > 0 && { leftOut }) };
}

/** Describes the first call whose type the state does not declare. The leader refuses such a call before any code of the state runs. */
function unknownTypeIn({ calls }: FuzzedRun, { name, options: { state } }: Fuzzer): string | undefined {
  const types: readonly unknown[] | undefined = state && commandTypesOf(state);
  const call = types && calls.find(({ type }) => !types.includes(type));
  return call && `The function command returned ${valueText(call.command)}, but ${name} has only the types ${types.join(', ')}.`;
}

const nothing: FuzzResult = { seeds: 0, commands: 0, unknown: 0, faults: 0 };

function added(total: FuzzResult, { applied, calls, faults }: FuzzedRun): FuzzResult {
  return {
    seeds: total.seeds + 1,
    commands: total.commands + applied,
    unknown: total.unknown + calls.filter(({ outcome }) => outcome === 'unknown').length,
    faults: Object.values(faults).reduce((sum, count) => sum + count, total.faults),
  };
}

async function replayed(fuzzer: Fuzzer, replay: string): Promise<FuzzResult> {
  const { protocol, plan } = await fuzzer.replayed(replay);
  const run = fuzzer.run(protocol, plan);
  const [violation] = run.violations;
  if (violation === undefined && run.warning !== undefined) emitWarning(run.warning);
  if (violation === undefined) return added(nothing, run);
  const details = [run.describe(), 'Only this run was replayed. Remove the option replay to run all seeds again.'];
  throw new FuzzError({ subject: fuzzer.name, protocol: protocol.name, seed: plan.seed, violation, replay, details });
}

async function shrunkFailure(
  fuzzer: Fuzzer,
  { protocol, plan, run }: { readonly protocol: SimulatedProtocol; readonly plan: Plan; readonly run: FuzzedRun },
): Promise<FuzzError> {
  const { invariant, atMs: failedAtMs } = run.violations[0] as Violation;
  const failsAlike = ({ violations }: FuzzedRun): boolean => violations[0]?.invariant === invariant;
  const answers: boolean[] = [];
  let smallest = run;
  const shrunk = await shrinkPlan(plan, {
    mostRuns: fuzzer.options.shrinkRuns,
    failedAtMs,
    stillFails(candidate) {
      const tried = fuzzer.run(protocol, candidate);
      answers.push(failsAlike(tried));
      if (failsAlike(tried)) smallest = tried;
      return failsAlike(tried);
    },
  });
  const failure = { subject: fuzzer.name, protocol: protocol.name, seed: plan.seed };
  const replay = replayToken({ ...failure, seconds: fuzzer.options.seconds, failedAtMs, answers }, shrunk.plan);
  const again = fuzzer.run(protocol, shrunk.plan);
  const isRepeatable = failsAlike(again) && commandsOf(again) === commandsOf(smallest);
  const limit = shrunk.minimal ? '' : ' (the limit of shrinkRuns)';
  const details = [
    `Shrunk in ${counted(shrunk.runs, 'run')}${limit} from ${counted(run.calls.length, 'command')} to ${smallest.describe()}`,
    ...(isRepeatable
      ? []
      : ['A second run differed: command, apply or a check uses the clock, Math.random or an outside variable.']),
    `To run only this case, add to the options:\n  replay: ${JSON.stringify(replay)},`,
  ];
  return new FuzzError({ ...failure, violation: smallest.violations[0] as Violation, replay, details });
}

function commandsOf({ calls }: FuzzedRun): string {
  return valueText(
    calls.map(({ command }) => command),
    Infinity,
  );
}
