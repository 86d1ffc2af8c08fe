import type { StateMachine } from '@quorate/interface';

/** Returns a new state machine at each call. One that has `durable` declares the parameter, and derives its path from the name. */
export type StateMachineFactory<Machine extends StateMachine = StateMachine> =
  | (() => Machine)
  | ((member: { readonly name: string }) => Machine);

/**
 * Calls a factory. An optional parameter, such as an initial value, is the factory's own business. So it gets the name only if it throws
 * without one, or has a state on disk. Creating such a state machine opens nothing.
 */
export function createFor(create: StateMachineFactory, name: string): StateMachine {
  const withoutName = create as () => StateMachine;
  if (create.length === 0) return withoutName();
  try {
    const machine = withoutName();
    if (machine.durable === undefined) return machine;
  } catch {
    // Any error that is not about the missing argument comes again.
  }
  return create({ name });
}
