/**
 * Tests for your own replicated state: a cluster in virtual time, and fuzzing with faults.
 *
 * @packageDocumentation
 */

export type { Violation } from '@quorate/simulator';
