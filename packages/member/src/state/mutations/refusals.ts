import type { Thrown } from '@quorate/runtime/internal';

/** The part of an answer that tells a mutation which has changed nothing from an `apply` that has thrown halfway. */
export interface Refusal {
  readonly code: 'E_STATE_MACHINE' | 'E_TOO_LARGE' | 'E_TIMEOUT';
  /** What the mutation threw. */
  readonly thrown?: Thrown;
}
