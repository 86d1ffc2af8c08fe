// Shared with the other packages of Quorate. Not for users: any release may change these names.
export { counterAfterRecovery } from './apply/fencing-tokens.ts';
export { memoryGateOf } from './memory/gate-of.ts';
export { limitMemory } from './memory/limit-memory.ts';
export { MemoryBudget } from './memory/memory-budget.ts';
export type { MemorySource } from './memory/memory-budget.ts';
export { addUse, lowerUse, memoryStatus, noMemory, usedShare } from './memory/memory-use.ts';
export type { MemoryLevel } from './memory/memory-use.ts';
export { isMembersOnlyRefusal } from './peers/parsed-refusals.ts';
export type { Refusal } from './membership/plan-change.ts';
export type { Contacts, RepairCheck, RepairHandler } from './membership/repair-handler.ts';
export { targetRoleOf } from './membership/steps.ts';
export { announcedRules, preferenceProblems } from './membership/announced-options.ts';
export { singleVoterKind } from './backup/initial-snapshot-mark.ts';
export { defaultScrubIntervalMs } from './replica-options.ts';
export { committedUpTo, engineKey, engineStart } from './checkpoints/engine-start.ts';
export type { StartingHead } from './checkpoints/engine-start.ts';
export { envelopeKinds, EnvelopeReader } from './apply/envelope.ts';
export { SnapshotDecoder } from './snapshots/snapshot-format.ts';
