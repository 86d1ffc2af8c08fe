import type { MemoryUse } from '@quorate/interface';

/** What a platform knows about the memory of its process. */
export interface MemorySource {
  /** What the states of a member or node may use together. */
  readonly limit: MemoryUse;
  /** The result of `allocated` at which the process is about to run out of memory. Default: unknown. */
  readonly capacity?: MemoryUse;
  /** How much of the newest objects `allocated` may leave out, although they can all survive. Default: 0. */
  readonly uncountedBytes?: number;
  /** Returns what the process holds beyond an empty member, including garbage. It must be cheap. */
  allocated(): MemoryUse;
  collectGarbage(): void;
  /** Is told the size of each applied command, whose buffer will soon be garbage. It must be cheap. Default: none. */
  noteApplied?(commandBytes: number): void;
}
