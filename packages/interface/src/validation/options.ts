import { describeUnknown } from './option-names.ts';

/** Options as a caller gives them. An optional one may be `undefined`, which selects its default too. */
export type GivenOptions<Options> = {
  [Name in keyof Options]: Options[Name] | (object extends Pick<Options, Name> ? undefined : never);
};

/**
 * The allowed values of one option: a number in a range, an integer in a range (`wholeFrom`), one of a list, a type, an object
 * with methods, nested options, or a custom test.
 */
export type OptionRule =
  | { readonly above: number; readonly upTo: number }
  | { readonly from: number; readonly upTo: number }
  | { readonly wholeFrom: number; readonly upTo?: number }
  | { readonly oneOf: readonly (string | boolean)[] }
  | { readonly type: 'string' | 'function' }
  /** The value must be an object with these methods. */
  | { readonly having: readonly string[] }
  /** The value is an object of nested options. */
  | { readonly options: OptionRules<object> }
  | OptionTest;

/** A custom rule, for values that no other form of {@link OptionRule} can describe. */
export interface OptionTest {
  /** Describes the allowed values. Error messages print it after "allowed: ". */
  readonly words: string;
  readonly accepts: (value: unknown) => boolean;
}

/** The rules and defaults for an object of options. */
export interface OptionRules<T extends object> {
  readonly rules: { readonly [Name in keyof T]-?: OptionRule };
  /**
   * The default of each option. An option whose default is `undefined` is optional, and one that is not listed here is required.
   */
  readonly defaults: { readonly [Name in keyof T]?: T[Name] | undefined };
  /**
   * Returns one clause for each combination of values that conflict with each other. It is called only if each value is valid by
   * itself.
   */
  contradictions?(options: T): readonly string[];
}

/** The option rules of one public function. */
export interface OptionTable<T extends object> extends OptionRules<T> {
  /** The function's name, with which error messages begin. */
  readonly of: string;
  /** Creates the error to throw. Default: a `RangeError` whose `code` is `E_USAGE`. */
  readonly error?: (text: string) => Error;
}

/**
 * Fills in defaults and validates the options. `undefined` and `null` count as absent. Unknown names are rejected, because a
 * misspelt option would otherwise be ignored silently. Throws one error (`E_USAGE`) that lists every problem.
 *
 * @example
 * ```ts
 * const table: OptionTable<{ retries: number }> = {
 *   of: 'myTransport',
 *   rules: { retries: { wholeFrom: 0, upTo: 10 } },
 *   defaults: { retries: 3 },
 * };
 * resolveOptions(table, {}); // { retries: 3 }
 * ```
 */
export function resolveOptions<T extends object>(
  table: OptionTable<T>,
  given: Partial<T> | GivenOptions<Partial<T>> | undefined,
): T {
  const problems: string[] = [];
  const options = withDefaults(table, given ?? {}, '', problems);
  if (problems.length > 0) {
    const unknown = Object.keys(given ?? {}).filter((name) => !Object.hasOwn(table.rules, name));
    throw Object.defineProperty(optionsError(table, problems), 'unknownOptions', { value: unknown });
  }
  // Adding many computed keys leaves the object in V8's slow dictionary mode. The copy has fast properties, which matters because
  // options are read in every turn.
  return { ...options };
}

/**
 * Creates the same error as {@link resolveOptions}, for problems that can be found only later, when the options are used.
 * Its field `problems` lists them.
 */
export function optionsError(
  { of, error = usageError }: Pick<OptionTable<object>, 'of' | 'error'>,
  problems: readonly string[],
): Error {
  return Object.defineProperty(error(`invalid ${of} options: ${problems.join('; ')}.`), 'problems', { value: problems });
}

function usageError(text: string): Error {
  return Object.assign(new RangeError(`E_USAGE: ${text}`), { code: 'E_USAGE', outcome: 'not-applied' });
}

/**
 * Returns the options with their defaults, and appends any problems to `problems`. `path` is the prefix for nested names, such as
 * `limits.`, and is empty at the top level.
 */
function withDefaults<T extends object>(table: OptionRules<T>, given: Partial<T>, path: string, problems: string[]): T {
  const { rules, defaults } = table;
  const before = problems.length;
  if (typeof given !== 'object') {
    problems.push(`${path === '' ? '' : `${path.slice(0, -1)} is `}${formatValue(given)} (allowed: an object)`);
    return given;
  }
  problems.push(...unknownNames(rules, given).map((name) => `unknown option ${path}${name}`));
  const options: Partial<T> = {};
  for (const name of Object.keys(rules) as (keyof T & string)[]) {
    const rule = rules[name];
    const value = given[name] ?? defaults[name] ?? undefined;
    if ('options' in rule) {
      options[name] = withDefaults(rule.options, value ?? {}, `${path}${name}.`, problems) as T[typeof name];
      continue;
    }
    if (value !== undefined) options[name] = value;
    else if (Object.hasOwn(defaults, name)) continue;
    const { words, accepts } = testOf(rule);
    if (value === undefined) problems.push(`${path}${name} is missing (allowed: ${words})`);
    else if (!accepts(value)) problems.push(`${path}${name} is ${formatValue(value)} (allowed: ${words})`);
  }
  if (problems.length === before) problems.push(...(table.contradictions?.(options as T) ?? []));
  return options as T;
}

function unknownNames<T extends object>(rules: OptionRules<T>['rules'], given: Partial<T>): readonly string[] {
  const known = Object.keys(rules);
  const unknown = Object.entries(given).filter(([name, value]) => value !== undefined && !known.includes(name));
  return unknown.map(([name]) => describeUnknown(name, known));
}

/** Describes a value for an error message: an object by its type, everything else by its value. */
function formatValue(value: unknown): string {
  if (typeof value === 'string') return JSON.stringify(value);
  if (typeof value === 'function') return 'a function';
  if (Array.isArray(value)) return `[${value.map((item) => (Array.isArray(item) ? '[…]' : formatValue(item))).join(', ')}]`;
  return typeof value === 'object' && value !== null ? 'an object' : String(value);
}

function testOf(rule: Exclude<OptionRule, { readonly options: unknown }>): OptionTest {
  if ('accepts' in rule) return rule;
  if ('oneOf' in rule)
    return { words: rule.oneOf.join(', '), accepts: (value) => rule.oneOf.includes(value as string | boolean) };
  if ('type' in rule) return { words: `a ${rule.type}`, accepts: (value) => typeof value === rule.type };
  if ('having' in rule) {
    const has = (value: unknown, name: string): boolean => typeof (value as Record<string, unknown>)[name] === 'function';
    return {
      words: `an object with ${rule.having.join(', ')}`,
      accepts: (value) => rule.having.every((name) => has(value, name)),
    };
  }
  return numberTest(rule);
}

function numberTest(rule: Extract<OptionRule, { readonly upTo?: number }>): OptionTest {
  const { upTo = Number.MAX_SAFE_INTEGER } = rule;
  const isNumber = (value: unknown): value is number => typeof value === 'number' && value <= upTo;
  if ('above' in rule)
    return { words: `above ${rule.above}, up to ${upTo}`, accepts: (value) => isNumber(value) && value > rule.above };
  if ('from' in rule)
    return { words: `from ${rule.from}, up to ${upTo}`, accepts: (value) => isNumber(value) && value >= rule.from };
  const words = `an integer from ${rule.wholeFrom}${rule.upTo === undefined ? '' : ` to ${upTo}`}`;
  return { words, accepts: (value) => isNumber(value) && Number.isInteger(value) && value >= rule.wholeFrom };
}
