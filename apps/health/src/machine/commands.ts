import * as nodeCommands from './catalog/node-commands.ts';
import * as serviceCommands from './catalog/service-commands.ts';
import * as keyCommands from './keys/key-commands.ts';
import * as recoveryCommands from './recovery/recover.ts';
import * as failoverCommands from './redis/failover-commands.ts';
import * as groupCommands from './redis/group-commands.ts';
import * as sessionCommands from './sessions/session-commands.ts';
import type { Sliced } from './slices.ts';

type Handlers = typeof keyCommands &
  typeof sessionCommands &
  typeof recoveryCommands &
  typeof nodeCommands &
  typeof serviceCommands &
  typeof groupCommands &
  typeof failoverCommands;

/**
 * The handlers, each `(step, command) => reply`, or a generator if its cost can grow with the state. A handler's name is its command's
 * `op`, which the log stores, so it never changes.
 * Commands and replies are JSON. The listeners validate a command before they submit it, and a handler refuses what the state does
 * not allow with a reply, never with an exception.
 */
export const handlers: Handlers = {
  ...keyCommands,
  ...sessionCommands,
  ...recoveryCommands,
  ...nodeCommands,
  ...serviceCommands,
  ...groupCommands,
  ...failoverCommands,
};

/** The name of a command. */
export type Op = keyof Handlers;

/** The command with this name. */
export type Command<O extends Op = Op> = { [K in O]: { readonly op: K } & Parameters<Handlers[K]>[1] }[O];

/** The reply to the command with this name. */
export type Reply<O extends Op> = ResultOf<ReturnType<Handlers[O]>>;

type ResultOf<Returned> = Returned extends Sliced<infer Result> ? Result : Returned;
