/** Creates the error for a mistake of a protocol's author. `text` says what is wrong, and what to do instead. */
export function misuse(text: string): Error {
  return Object.assign(new TypeError(`E_USAGE: ${text}`), { code: 'E_USAGE' });
}

/** Throws unless an argument is a safe integer from 0 on. */
export function checkCount(what: string, value: number): void {
  if (!Number.isSafeInteger(value) || value < 0) throw misuse(`${what} is ${String(value)}. Pass an integer from 0 on.`);
}
