import type { Index } from '@quorate/interface';
import type { CheckedState } from './checked-state.ts';
import type { DivergenceParts } from './divergence-parts.ts';
import { StateHasher } from './state-hasher.ts';

/** Interrupts the replay of a start at the index of the stored hash, and compares the state with it. */
export class ReplayCheck<M> {
  /** Undefined if the state was not compared, as when a snapshot covers that index. */
  isReproduced: boolean | undefined;
  private hasher: StateHasher<M> | undefined;

  /** `commit` is the index up to which the start replays. */
  constructor(parts: DivergenceParts<M>, { expected }: CheckedState, commit: Index) {
    if (expected === undefined || expected.index <= parts.apply.applied || expected.index > commit) return;
    this.hasher = new StateHasher(parts);
    this.hasher.begin(expected.index, true, (hash) => {
      this.isReproduced = hash === undefined ? undefined : expected.hashes.includes(hash);
      this.hasher = undefined;
    });
  }

  /** Called after each slice of the replay. Returns true once nothing is left to compare. */
  proceed(): boolean {
    this.hasher?.proceed();
    return this.hasher === undefined;
  }
}
