/// <reference lib="esnext.disposable" preserve="true" />

/** Something that `await using` closes at the end of its block. */
export interface Closable {
  /** Calls `close`. */
  [Symbol.asyncDispose](): Promise<void>;
}

/** Adds the method that `await using` calls. */
export function closable<T extends { close(): Promise<void> }>(target: T): T & Closable {
  return Object.assign(target, { [Symbol.asyncDispose]: () => target.close() });
}
