/**
 * The parts of `fuzz` that a runner of seeds needs, such as `quorate-sim`. Tests do not need them.
 *
 * @packageDocumentation
 */

// Assembling a simulated cluster.
export { builtInProtocols, multiPaxosOptions, planOf } from './fuzz/simulation/protocols.ts';
export type { SimulatedProtocol } from './fuzz/simulation/protocols.ts';
export { assembly, simulationSetup } from './fuzz/simulation/setup.ts';
export type { SimulatedService } from './fuzz/simulation/setup.ts';

// Shrinking a failure.
export { shrinkPlan } from './fuzz/shrink/shrink-plan.ts';
export type { ShrinkOptions, ShrinkResult, ShrinkStep } from './fuzz/shrink/shrink-plan.ts';

// Running single seeds for the options of `fuzz`.
export { Fuzzer } from './fuzz/fuzzer.ts';
export type { FuzzedRun } from './fuzz/fuzzer.ts';
