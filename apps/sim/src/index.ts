/**
 * Runs clusters under random faults, checks invariants, and reproduces and shrinks failures.
 *
 * @packageDocumentation
 */

// Running a seed, and selecting a protocol.
export { protocolNamed } from './protocols.ts';
export type { ProtocolUnderTest } from './protocols.ts';
export { planOf, runSeed } from './run-seed.ts';
export type { SeedReport, SeedRun } from './run-seed.ts';
export type { ServiceUnderTest } from './service-under-test.ts';
export type { CheckedWorkload, HistoryCheckResult, UnknownCall } from './workloads/workload.ts';
export { shrinkPlan } from '@quorate/testing/seeds';
export type { ShrinkResult, ShrinkOptions, ShrinkStep } from '@quorate/testing/seeds';

// Coverage points and injected bugs.
export type { CoveragePoint, CoverageCounts } from './coverage.ts';
export { detectInjectedBug } from './injected-bugs/detect.ts';
export type { BugDetectionReport } from './injected-bugs/detect.ts';
export type { InjectedBug } from './injected-bugs/injected-bug.ts';
