import { median } from '../../measure/statistics/median.ts';

/** The plain values within some JSON, by their paths. */
export type Fields = ReadonlyMap<string, string | number | boolean>;

/** The numeric fields that say what a row is about, like its texts. */
const keyFields = new Set(['voters', 'members', 'together', 'accounts', 'intervalMs']);

/** Flattens JSON. A list of numbers becomes their median, and a row is named by its keys, so that its position does not matter. */
export function fieldsOf(json: unknown): Fields {
  const fields = new Map<string, string | number | boolean>();
  const visit = (value: unknown, path: readonly string[]): void => {
    if (typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean') fields.set(path.join(' › '), value);
    else if (Array.isArray(value) && value.length > 0 && value.every((one) => typeof one === 'number'))
      visit(median(value), [...path, 'median']);
    else if (typeof value === 'object' && value !== null)
      for (const [name, part] of Array.isArray(value) ? namedRows(value) : Object.entries(value))
        if (name !== 'timeline') visit(part, [...path, name]);
  };
  visit(json, []);
  return fields;
}

function namedRows(rows: readonly unknown[]): (readonly [string, unknown])[] {
  const counts = new Map<string, number>();
  return rows.map((row) => {
    const fields = typeof row === 'object' ? (row ?? {}) : {};
    const keys = Object.entries(fields).flatMap(([field, value]) => {
      // Bytes are a setting only of a calibrated sync.
      if (keyFields.has(field) || (field === 'bytes' && 'segment' in fields)) return `${field} ${String(value)}`;
      return typeof value === 'string' && value !== '' ? value : [];
    });
    const count = (counts.get(keys.join()) ?? 0) + 1;
    counts.set(keys.join(), count);
    return [[...keys, ...(count > 1 || keys.length === 0 ? [`#${count}`] : [])].join(', '), row];
  });
}

/** Returns the paths whose values differ, or that only one side has. */
export function differingPaths(before: Fields, after: Fields): readonly string[] {
  return [...new Set([...after.keys(), ...before.keys()])].filter((path) => before.get(path) !== after.get(path));
}
