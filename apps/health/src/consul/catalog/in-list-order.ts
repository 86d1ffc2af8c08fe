/** Sorts instances or checks as Consul lists them: by node and then by id, in any case. */
export function inListOrder<R extends { readonly node: string; readonly id: string }>(records: readonly R[]): R[] {
  return records.toSorted((a, b) => compare(a.node, b.node) || compare(a.id, b.id));
}

function compare(one: string, other: string): number {
  const [a, b] = [one.toLowerCase(), other.toLowerCase()];
  return Number(a > b) - Number(a < b);
}
