import type { Index, MemberId } from '@quorate/interface';

/** A step of a comparison of states, between the leader and a member that announces the feature. */
export interface StateCheck {
  readonly kind: 'state-check';
  /** 1: a member wants a comparison. 2: the leader asks for a hash. 3: a member answers. 4: the leader sends all hashes. 5, 6: lists that precede them. */
  readonly step: number;
  readonly index: Index;
  /** True after a start, an activation or a repair. Such a comparison does not wait for its turn. */
  readonly isUrgent: boolean;
  /** In an answer: the time until the member can afford another hash. */
  readonly pauseMs: number;
  /** The members that have hashed their state at `index`, in the order of `hashes`. */
  readonly members: readonly MemberId[];
  readonly hashes: readonly number[];
}

/** An order of the member whose state the others take, or the answer to it. A part of that state may follow as raw bytes. */
export interface StateRepair {
  readonly kind: 'state-repair';
  readonly step: number;
  /** Rises with each order. An answer repeats it. */
  readonly token: number;
  /** A timeout, an index or a version, depending on the step. */
  readonly value: number;
}
