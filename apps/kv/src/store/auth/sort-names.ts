/** Sorts as etcd does, by the bytes of UTF-8. That is the order of code points, where JavaScript's own is that of UTF-16. */
export function sortNames(names: Iterable<string>): string[] {
  return [...names].sort((a, b) => {
    let place = 0;
    while (place < a.length && a[place] === b[place]) place++;
    return (a.codePointAt(place) ?? -1) - (b.codePointAt(place) ?? -1);
  });
}
