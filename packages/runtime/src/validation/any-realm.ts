// Under Jest, the errors and promises of Node's own modules belong to another realm, so `instanceof` does not recognize them.

/** Whether a value is an error of any realm. */
export function isError(value: unknown): value is Error {
  return value instanceof Error || Error.isError(value);
}

/** Whether a value is a promise of any realm, or another object that `await` would wait for. */
export function isPromise(value: unknown): value is PromiseLike<unknown> {
  return typeof value === 'object' && value !== null && 'then' in value && typeof value.then === 'function';
}
