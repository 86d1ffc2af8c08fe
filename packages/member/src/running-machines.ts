import type { StateMachine } from '@quorate/interface';

// The set is shared through a registered symbol, because a process may load two copies of this package.
const key = Symbol.for('@quorate/member.runningMachines');

/** Returns the state machines of this process's open members. Loading a backup into one of them would destroy its state. */
export function runningMachines(): WeakSet<StateMachine> {
  return ((globalThis as { [key]?: WeakSet<StateMachine> })[key] ??= new WeakSet());
}
