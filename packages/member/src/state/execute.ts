import type { CallOptions } from '@quorate/replica';

/** The reply to a command of `defineState`, by its type. */
export type ReplyTo<Command, Type> = Command extends { readonly type: Type; readonly '~reply'?: readonly [infer Reply] }
  ? Reply
  : never;

/** `unknown` for the commands of `defineState`, and `never` for any others, so that no such command matches the first signature. */
type IfDefined<Command> = [Required<Command>] extends [{ readonly '~reply': unknown }] ? unknown : never;

/** The signatures are declared as methods, so that a member of narrower commands is assignable to one of wider commands. */
interface Signatures<Command, Reply, Options> {
  execute<Type extends string>(
    command: Command & { readonly type: Type } & IfDefined<Command>,
    options?: Options,
  ): Promise<[IfDefined<Command>] extends [never] ? Reply : ReplyTo<Command, Type>>;
  execute(command: Command, options?: Options): Promise<Reply>;
}

/** The type of `execute`. For a state from `defineState`, the reply's type follows from the command's. */
export type Execute<Command, Reply, Options = CallOptions> = Signatures<Command, Reply, Options>['execute'];
