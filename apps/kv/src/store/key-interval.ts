/** The two fields by which etcd's requests name a key or a range. */
export interface RequestedKeys {
  readonly key: Uint8Array;
  readonly rangeEnd: Uint8Array;
}

/** The keys from `start` up to, and without, `end`. Both are texts of {@link keyText}. */
export interface KeyInterval {
  readonly start: string;
  readonly end: string;
}

// Above every byte.
const noEnd = '\u0100';
// The number of arguments of a call is limited.
const bytesAtOnce = 4096;

/** A key as a text with one character per byte. Such texts sort like their keys, and maps can look them up. */
export function keyText(key: Uint8Array): string {
  if (key.length <= bytesAtOnce) return Reflect.apply(String.fromCharCode, undefined, key) as string;
  let text = '';
  for (let start = 0; start < key.length; start += bytesAtOnce) text += keyText(key.subarray(start, start + bytesAtOnce));
  return text;
}

export function intervalOf({ key, rangeEnd }: RequestedKeys): KeyInterval {
  const start = keyText(key);
  const end = keyText(rangeEnd);
  return { start, end: end === '' ? `${start}\0` : end === '\0' ? noEnd : end };
}
