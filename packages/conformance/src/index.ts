/**
 * Conformance suites for cores, transports, storages, codecs and state machines. Each suite has its own subpath, such as
 * `@quorate/conformance/transport`. This entry point exports what they share.
 *
 * @packageDocumentation
 */

export type { ConformanceCase, Manifest, OptionalCapability, SuiteOptions } from './conformance-case.ts';
export { ConformanceFailure } from './conformance-failure.ts';
export { plan } from './plan.ts';
export type { PlannedCase } from './plan.ts';
