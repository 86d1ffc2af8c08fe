import type { Host } from '@quorate/interface';
import type { Replica } from '../replica.ts';
import { memoryGateOf } from './gate-of.ts';
import { MemoryBudget } from './memory-budget.ts';
import type { MemorySource } from './memory-budget.ts';

/** Keeps a plain member that has not started yet within the memory of its process, if the platform knows that. */
export function limitMemory(
  replica: Replica,
  source: MemorySource | undefined,
  host: Host,
  { isOneText = false, limitsOwnMemory = false }: { readonly isOneText?: boolean; readonly limitsOwnMemory?: boolean },
): void {
  if (source === undefined) return;
  const gate = memoryGateOf(replica);
  gate.installLimit = { source, isOneText };
  if (!limitsOwnMemory) gate.limitBy(new MemoryBudget(source, host));
}
