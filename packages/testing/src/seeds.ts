/**
 * The parts of `fuzz` that a runner of seeds needs, such as `quorate-sim`. Tests do not need them.
 *
 * @packageDocumentation
 */

// The protocol and the service of a simulated cluster.
export type { SimulatedProtocol } from './fuzz/simulation/protocols.ts';
export type { SimulatedService } from './fuzz/simulation/setup.ts';

// Shrinking a failure.
export { shrinkPlan } from './fuzz/shrink/shrink-plan.ts';
export type { ShrinkOptions, ShrinkResult, ShrinkStep } from './fuzz/shrink/shrink-plan.ts';
