import { flagValues } from '@quorate/server/internal';
import type { FlagDefinition, FlagValue } from '@quorate/server/service';

type Values = ReadonlyMap<string, FlagValue>;

/** Lets a flag for an integer take a list of them. Its bounds then apply to each. */
export function swept(flag: FlagDefinition): FlagDefinition {
  return { ...flag, kind: 'list', placeholder: 'N[,N]', help: `${flag.help}; several values are swept` };
}

/** Returns the values of a flag for one or several integers, once they are validated. */
export function numbersOf(values: Values, name: string): readonly number[] {
  return [values.get(name) ?? []].flat().map(Number);
}

/** Checks the values of a flag that {@link swept} has made. */
export function sweepProblems(flag: FlagDefinition, value: FlagValue | undefined): readonly string[] {
  if (flag.kind !== 'list' || flag.min === undefined) return [];
  const words = value as readonly string[];
  const source = `--${flag.name}`;
  const problems = (words.length === 0 ? [''] : words).flatMap((text) => {
    const values = new Map([[flag.name, { text, source, fromEnvironment: false }]]);
    return flagValues([{ ...flag, kind: 'integer', default: `${flag.min}` }], {
      values,
      asked: 'run',
      problems: [],
      warnings: [],
    }).problems;
  });
  const twice = words.find((word, i) =>
    words
      .map(Number)
      .slice(0, i)
      .some((earlier) => earlier === Number(word)),
  );
  const duplicate = twice === undefined ? [] : [`E_FLAG_VALUE: ${source} lists ${twice} twice. Remove the duplicate.`];
  return [...problems.map(({ code, text }) => `${code}: ${text}`), ...duplicate];
}

/** The flags of `compare` that put members and clients at a distance. */
export const distanceFlags: readonly FlagDefinition[] = [
  {
    name: 'round-trip',
    kind: 'text',
    default: '',
    placeholder: 'MS',
    help: 'delay messages so that a round trip between any two members takes this many milliseconds',
  },
  {
    name: 'round-trips',
    kind: 'text',
    default: '',
    placeholder: 'FILE',
    help: 'delay messages by this matrix of round trips between sites, as CSV, JSON or Markdown',
  },
  {
    name: 'placement',
    kind: 'list',
    default: '',
    placeholder: 'SITE,SITE',
    help: 'with --round-trips: the site of each member; by default one member per site, or --members over the sites in turn',
  },
  {
    name: 'leader',
    kind: 'text',
    default: '',
    placeholder: 'SITE',
    help: "with --round-trips: the site of every system's leader; by default that of the first member",
  },
  {
    name: 'client-sites',
    kind: 'list',
    default: '',
    placeholder: 'SITE[=WEIGHT],…',
    help: "with --round-trips: the sites that send the load, and their shares; by default the leader's",
  },
];
