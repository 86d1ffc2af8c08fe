import type { Slice } from './scorecard.ts';

/** The raw measurements of `versus --embedded`. The report computes every figure from the samples. */
export interface EmbeddedComparison {
  /** The numbers of commands in flight. */
  readonly depths: readonly number[];
  /** The number of rounds, over all starts. */
  readonly rounds: number;
  readonly starts: number;
  readonly sliceMs: number;
  /** How long a load of the warm-up may take. Without `warmUpCommands`, how long it took. */
  readonly warmUpMs: number;
  /** The commands that each new cluster gets with one in flight before it is measured. At other depths it gets ten times as many. */
  readonly warmUpCommands?: number;
  /** For each start, the first fifth of the warm-up at the first depth. */
  readonly cold?: EmbeddedComparison['samples'];
  readonly commandBytes: number;
  readonly snapshotEntries: number;
  /** Quorate first. */
  readonly libraries: { readonly name: string; readonly version: string; readonly configuration: string }[];
  /** For each round and depth, one slice of every library, by its name. */
  readonly samples: { readonly inFlight: number; readonly slices: Record<string, Slice> }[];
  /** The shares of the CPU that other processes and the hypervisor took during each start. */
  readonly disturbances: { readonly foreignCpuShare: number; readonly stealShare: number | undefined }[];
}
