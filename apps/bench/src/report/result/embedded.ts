import type { Slice } from './scorecard.ts';

/** The raw measurements of `versus --embedded`. The report computes every figure from the samples. */
export interface EmbeddedComparison {
  /** The numbers of commands in flight. */
  readonly depths: readonly number[];
  /** The number of rounds, over all starts. */
  readonly rounds: number;
  readonly starts: number;
  readonly sliceMs: number;
  /** How long each new cluster is loaded at each depth before it is measured. */
  readonly warmUpMs: number;
  readonly commandBytes: number;
  readonly snapshotEntries: number;
  /** Quorate first. */
  readonly libraries: { readonly name: string; readonly version: string; readonly configuration: string }[];
  /** For each round and depth, one slice of every library, by its name. */
  readonly samples: { readonly inFlight: number; readonly slices: Record<string, Slice> }[];
  /** The shares of the CPU that other processes and the hypervisor took during each start. */
  readonly disturbances: { readonly foreignCpuShare: number; readonly stealShare: number | undefined }[];
}
