// Shared with the other packages of Quorate. Not for users: any release may change these names.
export { memorySamples } from './memory-samples.ts';
export { withRepairAdvice } from './repair/repair-options.ts';
export { repairSamples } from './repair/repair-samples.ts';
export type { SelfRepair } from './repair/self-repair.ts';
export { MemberStart } from './bootstrap/member-start.ts';
export { isStackOverflow, tryWithLessStack } from './state/memory/stack-trial.ts';
export { callOptionNames, executeOptionNames, reportIgnoredOptions, warnOfUnknown } from './options/ignored-options.ts';
export { hostsWithFaults, processWarnings } from './errors/process-warnings.ts';
export { withExecute } from './leader-task/while-leader.ts';
export { whenReady } from './when-ready.ts';
export { holdingParts } from './options/hold-parts.ts';
export { readyMadePart } from './options/member-options.ts';
export { callEngine } from './engine/call-engine.ts';
export { engineResult } from './engine/engine-result.ts';
export { readingContext } from './engine/reading-context.ts';
export type { OpenedEngine } from './engine/reading-context.ts';
export { sha256 } from '@noble/hashes/sha2.js';
