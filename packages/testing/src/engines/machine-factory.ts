import type { StateMachine } from '@quorate/interface';

/** Returns a new state machine at each call. One that has `durable` declares the parameter, and derives its path from the name. */
export type StateMachineFactory<Machine extends StateMachine = StateMachine> =
  | (() => Machine)
  | ((member: { readonly name: string }) => Machine);

/** Calls a factory. A parameter with a default is the factory's own business, so it gets no argument then. */
export function createFor(create: StateMachineFactory, name: string): StateMachine {
  return create.length === 0 ? (create as () => StateMachine)() : create({ name });
}
