/**
 * What only Quorate's own packages use. It may change in any release.
 *
 * @packageDocumentation
 */

export { runAimedFaults } from './core/aimed/aimed-faults.ts';
export { chaosGroup } from './core/group/chaos.ts';
export { configOf, generousLimits } from './core/group/group.ts';
export { textRun } from './core/group/text-run.ts';
export { emptyJournalModel, type JournalModel, matchesJournal, randomBatch } from './storage/journal-model.ts';
export { sampleEntries, sampleIdentity, sampleMeta, textsOf } from './storage/samples.ts';
