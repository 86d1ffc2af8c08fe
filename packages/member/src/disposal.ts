/// <reference lib="esnext.disposable" preserve="true" />

/** Something that `await using` closes at the end of its block. */
export interface Closable {
  /** Calls `close`. */
  [Symbol.asyncDispose](): Promise<void>;
}

// A runtime without the symbol gets `await using` from a compiler, whose output looks for this registered symbol.
const asyncDispose = (Symbol.asyncDispose as symbol | undefined) ?? Symbol.for('Symbol.asyncDispose');

/** Adds the method that `await using` calls. */
export function closable<T extends { close(): Promise<void> }>(target: T): T & Closable {
  const disposal = { [asyncDispose]: () => target.close() } as unknown as Closable;
  return Object.assign(target, disposal);
}
