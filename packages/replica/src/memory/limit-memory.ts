import type { Host } from '@quorate/interface';
import { applicationOf } from '../deploys/application.ts';
import type { Replica } from '../replica.ts';
import { memoryGateOf } from './gate-of.ts';
import { MemoryBudget } from './memory-budget.ts';
import type { MemorySource } from './memory-source.ts';

/** Keeps a plain member that has not started yet within the memory of its process, if the platform knows that. */
export function limitMemory(
  replica: Replica,
  source: MemorySource | undefined,
  host: Host,
  { stateMachine, limitsOwnMemory = false }: { readonly stateMachine?: object; readonly limitsOwnMemory?: boolean },
): void {
  if (source === undefined) return;
  const gate = memoryGateOf(replica);
  const patches = stateMachine && applicationOf(stateMachine)?.patches;
  gate.installLimit = { source, isOneText: () => patches?.restoresOneText === true };
  if (!limitsOwnMemory) gate.limitBy(new MemoryBudget(source, host));
}
