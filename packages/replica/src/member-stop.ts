import { failure } from '@quorate/interface';
import type { Failure } from '@quorate/interface';
import { splitCode } from '@quorate/runtime/internal';

/** Thrown inside a turn to stop the member with a {@link Failure}. Only `Turn` catches it. */
export class MemberStop extends Error {
  override readonly name = 'MemberStop';
  readonly failure: Failure;

  constructor(failure: Failure) {
    super(failure.text);
    this.failure = failure;
  }
}

/**
 * Turns a core's `diverged` report into a failure. A report with its own code, such as `E_LOG_LOST`, blames one member; any other
 * means that the members disagree.
 */
export function diverged(evidence: string): Failure {
  const { code = 'E_DIVERGED', text } = splitCode(evidence);
  if (code !== 'E_DIVERGED') return failure(code, text, 70);
  const advice = 'Keep the data directories and stop the cluster.';
  return failure(
    code,
    `this member and the cluster disagree on what was committed: ${text.replace(/[.]?$/u, '.')} ${advice}`,
    70,
  );
}
