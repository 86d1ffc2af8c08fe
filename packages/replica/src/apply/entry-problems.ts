import { failure, lostData } from '@quorate/interface';
import type { Index, StateMachine } from '@quorate/interface';
import { MemberStop } from '../member-stop.ts';
import type { ReplicaContext } from '../replica-context.ts';
import { upgradeAdvice } from './machine-problems.ts';

const malformedAdvice = 'An earlier release wrote such entries when a command was not a Uint8Array. No action is needed.';

export function logMalformed<M>(member: ReplicaContext<M>, count: number, before: Index): void {
  member.counters.voided += count;
  const what = count === 1 ? 'an entry that is not a valid command was' : `${count} entries that are not valid commands were`;
  member.log('error', `E_ENVELOPE: ${what} skipped before entry ${before}, as on every other member. ${malformedAdvice}`);
}

export function compactedEntry(index: Index): MemberStop {
  return new MemberStop({ ...lostData('E_COMPACTED', `entry ${index} was compacted before it was applied.`), exit: 70 });
}

export function damagedEntry(index: Index): MemberStop {
  const why = 'the stored entry is corrupt, or this host has faulty hardware';
  return new MemberStop({ ...lostData('E_CHECKSUM', `entry ${index} does not match its checksum: ${why}.`), exit: 70 });
}

export function newerEntry(index: Index): MemberStop {
  const advice = 'Upgrade this member and start it again. The data was not changed.';
  return stop('E_VERSION', `entry ${index} was written by a newer release of this program. ${advice}`);
}

export function newerVersion(index: Index, version: number, machine: StateMachine): MemberStop {
  return stop('E_VERSION', activationText(index, version, machine) + upgradeAdvice(machine));
}

export function activationText(index: Index, version: number, { name }: StateMachine): string {
  return `entry ${index} activates version ${version} of the state machine ${name}`;
}

function stop(code: string, text: string): MemberStop {
  return new MemberStop(failure(code, text, 70));
}
