import type { GroupId } from '../identifiers.ts';
import type { NodeTerms } from '../node/node-terms.ts';

// The groups of spaces have names and machine keys of their own, which no other group may take.

const namePrefix = 'partition/';
const machinePrefix = 'records/';

/** Returns the name of a partition's group. */
export function partitionName(group: GroupId): string {
  return `${namePrefix}${group}`;
}

/** Returns the key of the state machine of the partitions that hold a kind of record. */
export function partitionMachineKey(kind: string): string {
  return `${machinePrefix}${kind}`;
}

export function isPartitionName(name: string): boolean {
  return name.startsWith(namePrefix);
}

export function isPartitionMachineKey(machine: string): boolean {
  return machine.startsWith(machinePrefix);
}

/** Returns the option of a node that has a machine, and its key there. */
export function optionOf(machine: string): readonly [option: 'machines' | 'records', key: string] {
  return isPartitionMachineKey(machine) ? ['records', machine.slice(machinePrefix.length)] : ['machines', machine];
}

/** Names a machine for a message, as the program knows it. */
export function describeMachine(machine: string, terms: NodeTerms): string {
  const [option, key] = optionOf(machine);
  return option === 'records' ? terms.records(key) : `the machine "${key}"`;
}
