/**
 * Sorts names by their UTF-8 bytes, as etcd does. That is code point order, whereas JavaScript's default sort uses UTF-16 code
 * units.
 */
export function sortNames(names: Iterable<string>): string[] {
  return [...names].sort(compareNames);
}

export function compareNames(a: string, b: string): number {
  let i = 0;
  while (i < a.length && a[i] === b[i]) i++;
  return (a.codePointAt(i) ?? -1) - (b.codePointAt(i) ?? -1);
}
