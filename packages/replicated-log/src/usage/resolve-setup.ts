import { defaultCoreLimits, optionsError } from '@quorate/interface';
import type { Config, CoreLimits, CoreSetup } from '@quorate/interface';

type Given = Partial<Omit<CoreSetup, 'limits' | 'genesis'>> & {
  readonly limits?: Partial<Record<string, unknown>>;
  readonly genesis?: Partial<Config>;
};

const isId = (value: unknown): boolean => Number.isSafeInteger(value) && (value as number) > 0;

/**
 * Completes the limits of a setup from a program's own loop. Throws one `E_USAGE` error that lists whatever would keep the core from
 * working, because most such mistakes would otherwise show only as a cluster that never commits.
 */
export function resolveSetup(setup: CoreSetup): CoreSetup {
  const given = (setup ?? {}) as object as Given;
  const { self, incarnation, recovered, random, now } = given;
  const isRecovered = (['runs', 'tail', 'configs', 'damaged'] as const).every((name) => Array.isArray(recovered?.[name]));
  const problems = [
    !isId(self) && 'self must be the id of this member, an integer above 0',
    !Number.isSafeInteger(incarnation) && 'incarnation must be an integer that rises with each start, as Storage.open reports it',
    genesisProblem(given.genesis),
    !(isRecovered && Number.isSafeInteger(recovered?.commit)) &&
      'recovered must be the result of Journal.open, or emptyRecovered at the first start',
    typeof random !== 'function' && 'random must be a function, such as Math.random',
    !Number.isFinite(now) && 'now must be the monotonic time in milliseconds, such as performance.now()',
    ...limitProblems(given.limits ?? {}),
  ].filter((problem) => problem !== false);
  if (problems.length > 0) throw optionsError({ of: 'create' }, problems);
  // A replica changes its limits while the core runs, so a complete object must not be copied.
  const missing = Object.entries(defaultCoreLimits).filter(([name]) => given.limits?.[name] === undefined);
  return missing.length === 0 ? setup : { ...setup, limits: { ...setup.limits, ...Object.fromEntries(missing) } };
}

/** A member that was added later has a genesis that does not list it, or that has no members at all. */
function genesisProblem({ voters, learners, members }: Partial<Config> = {}): string | false {
  if (!Array.isArray(voters) || !Array.isArray(learners) || !Array.isArray(members))
    return 'genesis must be a configuration with the lists voters, learners and members';
  const ids: readonly unknown[] = [...(voters as unknown[]), ...(learners as unknown[])];
  return (
    (!ids.every(isId) || new Set(ids).size < ids.length) && 'the voters and learners of genesis must be distinct integers above 0'
  );
}

function limitProblems(limits: Partial<Record<string, unknown>>): readonly string[] {
  const names: readonly string[] = [...Object.keys(defaultCoreLimits), 'appliedBytes' satisfies keyof CoreLimits];
  // Beside a complete set of limits, another field cannot be a misspelt one.
  const isComplete = Object.keys(defaultCoreLimits).every((name) => limits[name] !== undefined);
  return Object.entries(limits).flatMap(([name, value]) => {
    if (value === undefined) return [];
    if (!names.includes(name)) return isComplete ? [] : `limits.${name} is unknown (allowed: ${names.join(', ')})`;
    return typeof value === 'number' && value >= 0 ? [] : `limits.${name} must be a number of at least 0`;
  });
}
