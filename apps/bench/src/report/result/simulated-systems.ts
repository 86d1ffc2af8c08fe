import type { CallFigures } from './cell.ts';
import type { SimulatedLoad } from './load-curve.ts';
import type { NotMeasured } from './warning.ts';
import type { Provenance } from './provenance.ts';

/** The format identifier of {@link SimulatedSystems}. */
export const simulatedSystemsFormat = 'quorate-bench-simulated-systems/1';

/** The systems and workloads of a config in virtual time: plain JSON, the same bytes for equal seeds. */
export interface SimulatedSystems {
  readonly format: typeof simulatedSystemsFormat;
  /** The version of `@quorate/bench` that produced the result. */
  readonly version: string;
  /** What produced the result. Absent in older results. */
  readonly provenance?: Provenance;
  readonly seed: number;
  readonly members: number;
  /** The one-way delay of every message. Code and disks take no time. */
  readonly delayMs: number;
  readonly rows: readonly SimulatedRow[];
  /** The systems under rising rates. Only `--simulated` measures it, and older results lack it. */
  readonly load?: SimulatedLoad;
  /** The systems and workloads that cannot run in virtual time, or that had a fault there. */
  readonly leftOut: readonly NotMeasured[];
}

/** One system under one workload. Costs are per operation, with one operation at a time at the leader. */
export interface SimulatedRow {
  readonly system: string;
  readonly workload: string;
  readonly latencyMs: number;
  /** Protocol messages between members, including heartbeats. `bytes` is their size. */
  readonly messages: number;
  readonly bytes: number;
  /** Journal syncs, of all members together. */
  readonly syncs: number;
  /** The operations by type. Present only for a workload that a config defines, and not in older results. */
  readonly calls?: readonly CallFigures[];
  /** For each trial, the time from killing the leader's process until an operation succeeds. Empty if no member can take over. */
  readonly killedPausesMs: readonly number[];
  /** The same if the leader's machine falls silent. */
  readonly silentPausesMs: readonly number[];
}
