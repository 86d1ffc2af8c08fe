/**
 * Tests for your own replicated state: a cluster in virtual time, and fuzzing with faults.
 *
 * @packageDocumentation
 */

// Fuzzing a state under faults.
export { fuzz } from './fuzz/fuzz.ts';
export { FuzzError } from './fuzz/failure/fuzz-error.ts';
export type {
  FuzzCall,
  FuzzClient,
  FuzzOptions,
  FuzzProtocol,
  FuzzResult,
  MachineFuzzOptions,
  StateFuzzOptions,
} from './fuzz/options.ts';
export type { Random } from './fuzz/random.ts';
