import { LockClientError } from './lock-client-error.ts';

export type Call = 'acquire' | 'withLock' | 'acquireNodeLock' | 'campaign' | 'observe';

const waitOptions = ['timeoutMs', 'signal'];
const acquireOptions = [...waitOptions, 'mode', 'permits', 'tryOnly', 'lockDelayMs', 'metadata'];
const knownOptions: Readonly<Record<Call, readonly string[]>> = {
  acquire: acquireOptions,
  withLock: acquireOptions,
  acquireNodeLock: [...waitOptions, 'mode', 'tryOnly', 'metadata'],
  campaign: [...waitOptions, 'value', 'lockDelayMs'],
  observe: ['signal'],
};
/** The service checks the other options. */
const rules: Readonly<Record<string, readonly [accepts: (value: unknown) => boolean, allowed: string]>> = {
  timeoutMs: [(value) => typeof value === 'number' && value >= 0, '0 or more'],
  tryOnly: [(value) => typeof value === 'boolean', 'true or false'],
  signal: [(value) => 'aborted' in Object(value), 'an AbortSignal'],
};
const warned = new Set<string>();

/** Returns the text under which the service knows a name. Throws `E_NAME` if that may be another lock than was meant, or fits no URL path. */
export function nameOf(call: string, given: unknown): string {
  const name = ownTextOf(given);
  if (name === undefined) {
    const advice = Array.isArray(given) ? ' To hold several locks, give withLock a list of strings.' : '';
    throw new LockClientError('E_NAME', `${call} got ${kindOf(given)} as a name. Pass a string.${advice}`, 'not-applied');
  }
  // URL parsers remove the segments "." and "..", percent-encoded or not, and half of a surrogate pair cannot be encoded as UTF-8.
  if (['', '.', '..'].includes(name) || !name.isWellFormed()) {
    const text = `the name ${JSON.stringify(name)} cannot be used in a URL path. Choose another name.`;
    throw new LockClientError('E_NAME', text, 'not-applied');
  }
  return name;
}

/** Numbers and ids of databases have a text of their own. That of a list, a function or a plain object is an accident. */
function ownTextOf(given: unknown): string | undefined {
  if (typeof given === 'string') return given;
  if (given === undefined || given === null || Array.isArray(given)) return undefined;
  if (typeof given === 'number' && !Number.isFinite(given)) return undefined;
  if (['function', 'symbol', 'boolean'].includes(typeof given) || typeof given.toString !== 'function') return undefined;
  // oxlint-disable-next-line typescript/no-base-to-string -- The default text is recognized below.
  const text = String(given);
  return /^\[object \w+\]$/u.test(text) ? undefined : text;
}

/** Throws `E_OPTIONS` for an option that the call does not know, or cannot use. */
export function checkOptions(call: Call, options: unknown): void {
  const refuse = (what: string): never => {
    throw new LockClientError('E_OPTIONS', `${call} got ${what}.`, 'not-applied');
  };
  if (typeof options !== 'object' || options === null) return refuse(`${kindOf(options)} as its options. Pass {} for no options`);
  const known = knownOptions[call];
  for (const [key, value] of Object.entries(options)) {
    if (value === undefined) continue;
    if (!known.includes(key)) refuse(`the unknown option "${key}" (known options: ${known.join(', ')})`);
    const [accepts, allowed] = rules[key] ?? [];
    if (accepts?.(value) === false)
      refuse(`${typeof value === 'number' ? value : kindOf(value)} as ${key} (it must be ${allowed})`);
  }
}

function kindOf(value: unknown): string {
  if (value === undefined || value === null || Number.isNaN(value)) return String(value);
  return Array.isArray(value) ? 'a list' : typeof value === 'object' ? 'an object' : `a ${typeof value}`;
}

/** Warns once of each text. */
export function warn(text: string): void {
  if (warned.has(text)) return;
  warned.add(text);
  const runtime = (globalThis as { readonly process?: { emitWarning?(text: string, type: string): void } })['process'];
  // oxlint-disable-next-line no-console
  if (runtime?.emitWarning === undefined) console.warn(text);
  else runtime.emitWarning(text, 'QuorateWarning');
}
