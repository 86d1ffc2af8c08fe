import { median } from '../../measure/statistics/median.ts';

/** The plain values within some JSON, by their paths. */
export type Fields = ReadonlyMap<string, string | number | boolean>;

const variant = ['protocol', 'option'];

/** The fields that identify a row, by the name of its list. No outcome may be among them. Rows of other lists are numbered. */
const rowKeys = new Map(
  Object.entries({
    advice: ['goal'],
    cells: ['system'],
    clients: ['region', 'site'],
    codec: ['protocol'],
    commits: [...variant, 'voters', 'together'],
    contention: ['accounts'],
    crashes: ['system', 'electionTimeoutMs', 'electionJitterMs', 'broadcastMs'],
    electability: [...variant, 'voters', 'alive'],
    failovers: [...variant, 'voters', 'loss'],
    faults: ['name', 'members'],
    hosts: ['name'],
    latencies: ['caller', 'leader'],
    loopback: ['transport'],
    partitions: ['system', 'partition'],
    placements: [...variant, 'leader'],
    points: ['system', 'electionTimeoutMs', 'heartbeatMs'],
    real: ['transport'],
    regions: ['protocol'],
    remainders: [...variant, 'remainder'],
    rows: ['system', 'workload', 'scenario', 'strategy', 'intervalMs'],
    runs: ['seed'],
    simulated: ['system'],
    staleness: variant,
    sync: ['segment', 'bytes'],
    systems: ['name'],
    terms: ['members'],
  }),
);

/** Flattens JSON. A list of numbers becomes their median, and a row is named by its keys, so that its position does not matter. */
export function fieldsOf(json: unknown): Fields {
  const fields = new Map<string, string | number | boolean>();
  const visit = (value: unknown, path: readonly string[]): void => {
    if (typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean') fields.set(path.join(' › '), value);
    else if (Array.isArray(value) && value.length > 0 && value.every((one) => typeof one === 'number'))
      visit(median(value), [...path, 'median']);
    else if (typeof value === 'object' && value !== null)
      for (const [name, part] of Array.isArray(value) ? namedRows(value, rowKeys.get(path.at(-1) ?? '')) : Object.entries(value))
        if (name !== 'timeline') visit(part, [...path, name]);
  };
  visit(json, []);
  return fields;
}

function namedRows(rows: readonly unknown[], keyFields: readonly string[] = []): (readonly [string, unknown])[] {
  const counts = new Map<string, number>();
  return rows.map((row) => {
    const keys = keyFields.flatMap((field) => {
      const value = (row as Record<string, unknown> | null)?.[field];
      if (typeof value === 'number') return `${field} ${value}`;
      return typeof value === 'string' && value !== '' ? value : [];
    });
    const count = (counts.get(keys.join()) ?? 0) + 1;
    counts.set(keys.join(), count);
    // A key is equal in all rows that match, so it must not count as a figure that has not changed.
    const figures =
      keys.length === 0 ? row : Object.fromEntries(Object.entries(row as object).filter(([field]) => !keyFields.includes(field)));
    return [[...keys, ...(count > 1 || keys.length === 0 ? [`#${count}`] : [])].join(', '), figures];
  });
}

/** Returns the paths whose values differ, or that only one side has. */
export function differingPaths(before: Fields, after: Fields): readonly string[] {
  return [...new Set([...after.keys(), ...before.keys()])].filter((path) => before.get(path) !== after.get(path));
}
