import type { Index } from '@quorate/interface';

/**
 * Why a member serves only local reads.
 *
 * - `differs`: a quorum has another state, or no quorum can agree.
 * - `unreproduced`: the replay of its log has not led to the stored hash.
 * - `superseded`: another member's state was imposed, which a state on disk cannot take.
 */
export type Verdict = 'differs' | 'unreproduced' | 'superseded';

/** What a member stores of the checks of its state. It is no part of the replicated state. */
export interface CheckedState {
  /** A replay must reach one of these hashes at this index. There are several only while no quorum agrees. */
  readonly expected?: { readonly index: Index; readonly hashes: readonly number[] } | undefined;
  readonly verdict?: Verdict | undefined;
  /** The applied index when this record was written. */
  readonly index?: Index;
}
