import { setFlagsFromString } from 'node:v8';

/**
 * Makes V8 optimise later and inline less. Each test file uses the code differently, so V8 keeps discarding and recompiling it, which took a
 * quarter of a worker's CPU time. The processes that tests start keep V8's defaults.
 */
export function delayOptimizer(): void {
  setFlagsFromString('--max-inlined-bytecode-size-cumulative=200');
}
