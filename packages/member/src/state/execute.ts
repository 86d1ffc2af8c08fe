import type { CallOptions } from '@quorate/replica';

/** The signature for a state with one `apply`. It is declared as a method, so that members of narrower commands stay assignable. */
interface PlainExecute<Command, Reply> {
  execute(command: Command, options?: CallOptions): Promise<Reply>;
}

/** The reply to a command of `defineState`, by its type. */
export type ReplyTo<Command, Type> = Command extends { readonly type: Type; readonly '~reply'?: readonly [infer Reply] }
  ? Reply
  : never;

/** The signature for a state from `defineState`, and `unknown` for any other, which leaves only the plain signature. */
type TypedExecute<Command> = string extends keyof Command
  ? unknown
  : '~reply' extends keyof Command
    ? <Type extends Command[keyof Command & 'type']>(
        command: Command & { readonly type: Type },
        options?: CallOptions,
      ) => Promise<ReplyTo<Command, Type>>
    : unknown;

/** The type of `execute`. For a state from `defineState`, the reply's type follows from the command's. */
export type Execute<Command, Reply> = TypedExecute<Command> & PlainExecute<Command, Reply>['execute'];
