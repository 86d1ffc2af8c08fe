import { failure, isFailure } from '@quorate/interface';
import type { Failure, StateMachine } from '@quorate/interface';
import type { PlainMachine } from '@quorate/member/internal';
import { isPartitionMachineKey, optionOf } from '../directory/partition-names.ts';
import type { NodeRuntimeOptions } from '../node/runtime-options.ts';
import type { ReplicaDescription } from './replica-description.ts';

type Options = Pick<NodeRuntimeOptions, 'machines'>;

/** Calls the program's factory for the state machine of a group. */
export function createMachine(
  { machines }: Options,
  { name, machine }: Pick<ReplicaDescription, 'name' | 'machine'>,
): StateMachine | Failure {
  const factory = machines.get(machine);
  if (factory === undefined) {
    const [option, key] = optionOf(machine);
    return failure(
      'E_SERVICE',
      `the group ${name} needs ${option}.${key}, which this node lacks. Add it to the option "${option}".`,
      78,
    );
  }
  try {
    const created = factory({ name }) as Partial<StateMachine> | undefined;
    if (typeof created?.apply === 'function' && typeof created.name === 'string' && Number.isSafeInteger(created.version))
      return created as StateMachine;
    return failure(
      'E_USAGE',
      `machines.${machine} must return a state machine, with name, version, apply, query, snapshot and restore.`,
      64,
    );
  } catch (error) {
    return failure('E_STATE_MACHINE', `machines.${machine} threw ${String(error)}.`, 70);
  }
}

/** Creates the state machine of a stored replica, and checks that it is the one that wrote the data. */
export function machineFor(options: Options, description: ReplicaDescription): StateMachine | Failure {
  const machine: (StateMachine & Partial<PlainMachine<object>>) | Failure = createMachine(options, description);
  if (isFailure(machine)) return machine;
  const written = description.stateMachine.name;
  if (machine.name === written || machine.adoptName?.(written) === true) return machine;
  if (isPartitionMachineKey(description.machine))
    return failure(
      'E_SERVICE',
      `the group ${description.name} holds ${written}, not ${machine.name}. Undo the change of the encoding. The data was not changed.`,
      78,
    );
  const what = `the group ${description.name} holds the state machine ${written}, but machines.${description.machine} is ${machine.name}`;
  return failure(
    'E_SERVICE',
    `${what}. Undo the change of its name or initial state, and raise its version instead. Only a state with mutations may edit its initial. The data was not changed.`,
    78,
  );
}
