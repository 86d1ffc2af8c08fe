import { availableParallelism } from 'node:os';
import { resolve } from 'node:path';
import process from 'node:process';
import { parseArgs } from 'node:util';

export const usage = `npm run mutate -- [flags]: applies mutants one at a time, and checks that the tests kill each. No file changes.

Random mutants: --sample N [--since COMMIT] [PATH…]
  --sample N          draws N mutants of the conditions and statements below the paths (default: all packages and apps)
  --since COMMIT      only in lines that differ from that commit
  --seed N            draws another sample (default 1)
  --full              also uses the large tests and *.full.test.ts

Without --sample, the known bugs of the catalogue:
  --area NAME[,…]     only the mutants of these packages
  --check             only reports stale mutants
  --refresh           the same, and updates renamed identifiers in the catalogue

Both:
  --only ID[,ID…]     only these mutants
  --jobs N            mutants at a time (default: the number of processors)
  --limit SECONDS     for one test file (default 120). A sample selects tests for that long (default 45)
  --list              lists the mutants
  --json FILE         writes every result
  --help              prints this

Exit code 1: a mutant survived or is stale, or a harmless change was not accepted. 64: wrong usage.`;

/** A mistake on the command line. It is shown without a stack trace. */
export class UsageError extends Error {}

const text = { type: 'string' };
const flag = { type: 'boolean', default: false };
const flags = {
  sample: text,
  since: text,
  seed: text,
  full: flag,
  only: text,
  area: text,
  jobs: text,
  limit: text,
  json: text,
  list: flag,
  check: flag,
  refresh: flag,
  help: flag,
};

/** Parses the command line. Throws `UsageError`. */
export function parseOptions(args) {
  let values, positionals;
  try {
    // Some package managers pass the `--` separator on.
    ({ values, positionals } = parseArgs({ args: args.filter((arg) => arg !== '--'), options: flags, allowPositionals: true }));
  } catch (error) {
    throw new UsageError(error.message);
  }
  const isSample = values.sample !== undefined;
  const misplaced = (isSample ? ['area', 'check', 'refresh'] : ['since', 'seed', 'full']).find((name) => values[name]);
  if (misplaced !== undefined) throw new UsageError(`--${misplaced} ${isSample ? 'does not go with' : 'needs'} --sample`);
  if (!isSample && positionals.length > 0) throw new UsageError(`the path ${positionals[0]} needs --sample`);
  const { only, area, sample, seed = 1, jobs = availableParallelism(), limit = isSample ? 45 : 120, ...others } = values;
  return {
    ...others,
    only: only?.split(','),
    areas: area?.split(','),
    jobs: wholeNumber('--jobs', jobs),
    limitMs: wholeNumber('--limit', limit) * 1000,
    sample: isSample ? wholeNumber('--sample', sample) : undefined,
    seed: wholeNumber('--seed', seed),
    // npm runs scripts in the root, and passes the caller's directory in this variable.
    paths: positionals.map((path) => resolve(process.env.INIT_CWD ?? '.', path)),
  };
}

function wholeNumber(name, value) {
  const number = Number(value);
  if (Number.isSafeInteger(number) && number >= 1) return number;
  throw new UsageError(`${name} must be a whole number of at least 1 (got=${value})`);
}

/**
 * Selects the mutants that the flags name. Throws `UsageError` for an unknown id or package.
 *
 * @param {import('./catalogue.mjs').Mutant[]} mutants
 * @param {{ only?: string[], areas?: string[] }} choice
 */
export function choose(mutants, { only, areas }) {
  const unknownId = only?.find((id) => !mutants.some((mutant) => mutant.id === id));
  const unknownArea = areas?.find((area) => !mutants.some((mutant) => mutant.area === area));
  if (unknownId !== undefined) throw new UsageError(`there is no mutant called ${unknownId}; --list shows them`);
  if (unknownArea !== undefined) throw new UsageError(`there is no mutant for ${unknownArea}; --list shows the packages`);
  return mutants.filter(({ id, area }) => (only?.includes(id) ?? true) && (areas?.includes(area) ?? true));
}
