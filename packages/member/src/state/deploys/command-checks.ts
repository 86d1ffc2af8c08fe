import { decodeText } from '@quorate/interface';
import type { Stamp } from '@quorate/interface';
import type { ApplicationContext } from '@quorate/replica/internal';

/** The types belong to the function `apply` and not to the definition, because a program that wraps `apply` may handle others. */
const typesKey = Symbol.for('quorate.commandTypes');
const logIntervalMs = 60_000;

export function withCommandTypes<Apply extends object>(types: readonly unknown[], apply: Apply): Apply {
  return Object.assign(apply, { [typesKey]: types });
}

/** Returns the types of commands that a state declares, or undefined if `defineState` has not made its `apply`. */
export function commandTypesOf({ apply }: { readonly apply: object }): readonly string[] | undefined {
  return Reflect.get(apply, typesKey) as readonly string[] | undefined;
}

export function typeOf(command: unknown): unknown {
  return (command as { readonly type?: unknown } | null)?.type;
}

export function unknownType(type: unknown, types: Iterable<unknown>): TypeError {
  return new TypeError(`the command's type is ${JSON.stringify(type)} (allowed: ${[...types].join(', ')})`);
}

/** Makes sure that no committed command goes without its effect in silence. */
export class CommandChecks {
  /** Undefined unless `defineState` has made the function `apply`. */
  readonly types: ReadonlySet<string> | undefined;
  readonly #name: string;
  readonly #context: () => ApplicationContext | undefined;
  #nextLogMs = Number.NEGATIVE_INFINITY;
  #unlogged = 0;

  constructor(definition: { readonly name: string; readonly apply: object }, context: () => ApplicationContext | undefined) {
    const types = commandTypesOf(definition);
    this.types = types && new Set(types);
    this.#name = definition.name;
    this.#context = context;
  }

  /** Returns the type under which a command is measured. Callers choose the types, so an undeclared one gets no name. */
  nameOf(command: unknown): string {
    const type = this.types && (typeOf(command) as string);
    return type !== undefined && this.types?.has(type) === true ? type : '';
  }

  /** Throws on the leader if any member could not apply a prepared command. */
  beforeProposal(command: unknown): void {
    if (this.types === undefined) return;
    const type = typeOf(command) as string;
    if (!this.types.has(type)) throw unknownType(type, this.types);
    const member = this.#context()?.memberLacking(type);
    if (member === undefined) return;
    throw new TypeError(
      `the program of ${member} lacks the command type ${JSON.stringify(type)}. Send it once every member has started with that type, or remove ${member}`,
    );
  }

  /** Parses a committed command, if commands have types. Throws, and so stops the member, if this program lacks the type. */
  typed(bytes: Uint8Array, { index }: Stamp): unknown {
    const command = this.types && parsed(bytes);
    const type = typeOf(command);
    // No program could have a function for an entry without a type, so that entry fails alike on all members.
    if (typeof type !== 'string' || this.types?.has(type) === true) return command;
    const what = `entry ${index} is a command of the type ${JSON.stringify(type)}, which the commands of ${this.#name} lack in this program`;
    const text = `${what}. Start this member with a program that has the type. The data was not changed.`;
    throw this.#context()?.versionError(text) ?? new TypeError(text);
  }

  /** Returns the caller's text for an exception of `apply`, and logs it. Clients can cause such exceptions at any rate. */
  threw(what: string, { index }: Stamp): string {
    const text = `apply of ${this.#name} threw ${what}`;
    this.#warn(`at entry ${index}, ${text} What it had changed by then remains.`);
    return text;
  }

  /** Logs a programming error in a mutation, because its caller may take the error for a refusal. */
  mutationThrew(command: unknown, what: string): void {
    const type = this.nameOf(command);
    this.#warn(
      `${type === '' ? 'a mutation' : `the mutation ${JSON.stringify(type)}`} of ${this.#name} threw ${what} Nothing was changed. To refuse a call without this warning, throw an Error or a class of your own.`,
    );
  }

  #warn(text: string): void {
    const context = this.#context();
    if (context === undefined || context.now() < this.#nextLogMs) {
      this.#unlogged += 1;
      return;
    }
    const others = this.#unlogged === 0 ? '' : `, and ${this.#unlogged} were left out`;
    context.warn(`E_STATE_MACHINE: ${text} One exception a minute is logged${others}.`);
    this.#nextLogMs = context.now() + logIntervalMs;
    this.#unlogged = 0;
  }
}

function parsed(bytes: Uint8Array): unknown {
  try {
    return JSON.parse(decodeText(bytes) ?? '');
  } catch {
    // The state machine parses these bytes again, and reports the error to the caller.
    return undefined;
  }
}
