/** The key of a host's function that queues a trivial job in the thread pool, and calls `done` once the job has run. */
export const poolProbeKey: unique symbol = Symbol.for('quorate.probePool');

/** A host that can tell whether jobs wait in the thread pool. */
export interface PoolProbe {
  readonly [poolProbeKey]?: (done: () => void) => void;
}
