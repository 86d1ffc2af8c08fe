import { invariantDescriptions } from '@quorate/simulator';
import type { InvariantName, Violation } from '@quorate/simulator';

/** The facts of a failure. `details` are the paragraphs that describe the run. */
export interface FuzzFailure {
  readonly subject: string;
  readonly protocol: string;
  readonly seed: number;
  readonly violation: Violation;
  readonly replay: string;
  readonly details: readonly string[];
}

/** The error with which `fuzz` rejects. Its message shows the shrunk run, and how to replay it. */
export class FuzzError extends Error {
  override readonly name = 'FuzzError';
  /** The name of the check that failed, such as `state-invariant`. */
  readonly invariant: InvariantName;
  readonly protocol: string;
  readonly seed: number;
  /** The value for the option `replay`. */
  readonly replay: string;

  constructor({ subject, protocol, seed, violation, replay, details }: FuzzFailure) {
    const { invariant, text } = violation;
    const where = `Found in ${subject} on ${protocol} with seed ${seed}, by the check ${invariant}: ${invariantDescriptions[invariant]}`;
    super([text, where, ...details].join('\n\n'));
    this.invariant = invariant;
    this.protocol = protocol;
    this.seed = seed;
    this.replay = replay;
  }
}
