import type { MemberId } from '@quorate/interface';

/** What the checks have shown about the members' states, for the components that serve callers or choose a leader. */
export interface Standing {
  /** Set while this member knows that its state is wrong. It is the text for callers. */
  problem: string | undefined;
  /** The members whose state is known to be wrong, in the order of their ids. */
  wrong: readonly MemberId[];
  /** The voters that took part in the last comparison, and against which nothing is known. */
  healthy: readonly MemberId[];
  /** Called inside a turn when `problem` or `wrong` has changed, or `healthy` while somebody is wrong. */
  onChange: (() => void) | undefined;
}

const nobody: readonly MemberId[] = [];

export function newStanding(): Standing {
  return { problem: undefined, wrong: nobody, healthy: nobody, onChange: undefined };
}
