/**
 * Creates the `TypeError` that a public function throws for an invalid argument. Its `code` is `E_USAGE`, and its `outcome` is
 * `not-applied`.
 */
export function argumentError(text: string): TypeError {
  return Object.assign(new TypeError(text), { code: 'E_USAGE', outcome: 'not-applied' } as const);
}

/** Describes the type of a value for an error message, such as `a string`, `undefined`, `an ArrayBuffer` or `a Map`. */
export function describeValue(value: unknown): string {
  if (value === null || value === undefined) return String(value);
  if (typeof value === 'string') return 'a string';
  if (typeof value === 'function') return 'a function';
  const name = typeof value === 'object' ? Object.prototype.toString.call(value).slice(8, -1) : typeof value;
  return `${/^[aeio]/iu.test(name) ? 'an' : 'a'} ${name}`;
}

const typeProperty = Object.getOwnPropertyDescriptor(Object.getPrototypeOf(Uint8Array.prototype) as object, Symbol.toStringTag);

/**
 * True if the value is a `Uint8Array`. Unlike `instanceof`, this also works for arrays from another realm, such as a `node:vm`
 * context or a test runner's sandbox.
 */
export function isBytes(value: unknown): value is Uint8Array {
  return typeProperty?.get?.call(value) === 'Uint8Array';
}
