import type { StateMachine } from '../state-machine.ts';
import type { DurableState } from './durable-state.ts';

/**
 * Completes a state machine that keeps its state on disk. Such a state machine needs no `snapshot`, because the replica exports its
 * checkpoints instead.
 *
 * @example
 * ```ts
 * const stateMachine = durableStateMachine({ name: 'orders', version: 1, apply, query, restore, durable: engine });
 * ```
 */
export function durableStateMachine<Machine extends Omit<StateMachine, 'snapshot'> & { readonly durable: DurableState }>(
  machine: Machine & Omit<StateMachine, 'snapshot'>,
): Machine & StateMachine {
  return Object.assign(machine, {
    snapshot(): never {
      throw new Error(`E_USAGE: the state of ${machine.name} is on disk. Take a checkpoint and export it.`);
    },
  });
}
