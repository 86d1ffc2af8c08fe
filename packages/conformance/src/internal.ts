/**
 * What only Quorate's own packages use. It may change in any release.
 *
 * @packageDocumentation
 */

export { runAimedFaults } from './core/aimed/aimed-faults.ts';
export type { AimedSubject } from './core/aimed/aimed-faults.ts';
