import { createHash } from 'node:crypto';

const setNames = new Set(['names', 'keys', 'leases', 'alarms']);

/** Replaces a long text by its hash, which keeps the recorded answers small. */
export function shortened(value) {
  return typeof value === 'string' && value.length > 2000 ? createHash('sha256').update(value).digest('hex') : value;
}

/** Sorts items by the JSON of their keys, in an order that depends on no locale. */
export function sortedBy(items, keyOf) {
  return items.toSorted((a, b) => (JSON.stringify(keyOf(a)) < JSON.stringify(keyOf(b)) ? -1 : 1));
}

/** Returns an answer as JSON data, without what is not stored: the order of sets, and the time that a lease has left. */
export function withoutUnstored(answer) {
  const replace = (name, value) => {
    if (setNames.has(name) && value) return sortedBy(value, (item) => item);
    if (typeof value === 'bigint') return String(value);
    return name === 'TTL' && value > 0 ? 'running' : value;
  };
  return JSON.parse(JSON.stringify(answer, replace));
}
