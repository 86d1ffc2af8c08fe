import type { Host } from '@quorate/interface';
import type { Replica } from '@quorate/replica';
import type { MemberRecord, SimulationContext } from '@quorate/simulator';
import type { MutationMark } from '../../../coverage.ts';
import type { BankMachine } from '../bank-machine.ts';

/** One process of the bank's program, before its replica starts. */
export interface BankProcess {
  readonly scene: SimulationContext;
  readonly record: MemberRecord;
  readonly host: Host;
  readonly replica: Replica;
  readonly machine: BankMachine;
  readonly count: (mark: MutationMark) => void;
}
