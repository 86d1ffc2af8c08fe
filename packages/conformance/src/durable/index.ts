/**
 * The conformance suite for state machines that keep their state on disk.
 *
 * @packageDocumentation
 */

export type { DurableCapability, DurableHarness, DurableSubject } from './durable-subject.ts';
export { durableSuite } from './durable-suite.ts';
