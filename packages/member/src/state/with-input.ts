import { argumentError } from '@quorate/interface';
import type { ConsensusError } from '@quorate/interface';
import { invalidInputCode, isPromise } from '@quorate/runtime/internal';
import { withoutStack } from './plain-values.ts';

interface SchemaIssue {
  readonly message: string;
  readonly path?: readonly (PropertyKey | { readonly key: PropertyKey })[] | undefined;
}

type SchemaResult<Output> = { readonly value: Output; readonly issues?: undefined } | { readonly issues: readonly SchemaIssue[] };

/** What Quorate uses of version 1 of Standard Schema, which zod, Valibot and ArkType implement. */
interface Schema<Input, Output> {
  readonly '~standard': {
    readonly validate: (value: unknown) => SchemaResult<Output> | Promise<SchemaResult<Output>>;
    readonly types?: { readonly input: Input; readonly output: Output } | undefined;
  };
}

/** The type of an empty object in zod forbids every key, and so also `type`. */
type CallOf<Input> = Input extends Record<string, never> ? unknown : Input;

const schemaKey = Symbol.for('quorate.input');
/** The issues come from a caller's data and travel back in a reply, so their size has a bound. */
const limits = { issues: 20, characters: 200, keys: 10, keyCharacters: 40 } as const;

/**
 * Declares the input of a mutation or a query with a Standard Schema. The schema gets the call without its `type`, at the member that runs
 * the function, and `run` gets the schema's output. An invalid call rejects with `E_STATE_MACHINE`, the outcome `not-applied`, and `issues`.
 * Throws `E_USAGE` if `schema` is none, or `run` is no synchronous function.
 *
 * @example
 * ```ts
 * mutations: { add: withInput(z.strictObject({ amount: z.int() }), (state, { amount }) => (state.total += amount)) }
 * ```
 */
export function withInput<State, Input, Output, Others extends readonly unknown[], Result>(
  schema: Schema<Input, Output>,
  run: (state: State, input: Output, ...others: Others) => Result,
): (state: State, call: CallOf<Input>, ...others: Others) => Result {
  if (typeof (schema as Partial<typeof schema> | undefined)?.['~standard']?.validate !== 'function')
    throw argumentError('withInput needs a Standard Schema as its first argument, such as z.object({ … }) of zod.');
  if (Object.prototype.toString.call(run) !== '[object Function]')
    throw argumentError('withInput needs a synchronous function as its second argument.');
  const checked = (state: State, call: unknown, ...others: Others): Result => {
    const { type: _, ...input } = call as { readonly type?: unknown };
    const result = schema['~standard'].validate(input);
    if (isPromise(result)) {
      // The caller is told below. Unhandled, a rejection would end the process.
      result.then(undefined, () => undefined);
      throw withoutStack(new TypeError('the schema of an input must be synchronous, but returned a promise'));
    }
    if (result.issues !== undefined) throw invalidInput(result.issues);
    return run(state, result.value, ...others);
  };
  return Object.assign(checked, { [schemaKey]: schema });
}

/** True for a function that {@link withInput} has made. */
export function hasInput(run: object): boolean {
  return schemaKey in run;
}

function invalidInput(found: readonly SchemaIssue[]): Error {
  const issues: NonNullable<ConsensusError['issues']> = found.slice(0, limits.issues).map(({ message, path = [] }) => ({
    message: message.slice(0, limits.characters),
    path: path.slice(0, limits.keys).map((part) => {
      const key = typeof part === 'object' ? part.key : part;
      return typeof key === 'number' ? key : String(key).slice(0, limits.keyCharacters);
    }),
  }));
  const clauses = issues.slice(0, 3).map(({ message, path }) => (path.length === 0 ? message : `${path.join('.')}: ${message}`));
  return Object.assign(withoutStack(new Error(clauses.join('; '))), { name: 'InvalidInput', code: invalidInputCode, issues });
}
