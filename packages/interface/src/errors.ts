import { recognizeCopies } from './recognize-copies.ts';
import type { MemberId } from './identifiers.ts';

/**
 * All error codes of the public API. A code's position in this list is its number on the wire, so new codes may only be appended.
 */
export const consensusErrorCodes = [
  'E_NOT_LEADER',
  'E_NOT_READY',
  'E_NO_LEADER',
  'E_OVERLOADED',
  'E_TRANSFERRING',
  'E_TIMEOUT',
  'E_LINK_LOST',
  'E_COMPACTED',
  'E_SESSION_EXPIRED',
  'E_OUT_OF_SEQUENCE',
  'E_TOO_LARGE',
  'E_STOPPED',
  'E_ABORTED',
  'E_UNAVAILABLE',
  'E_USAGE',
  'E_CLUSTER_ID',
  'E_NOT_MEMBER',
  'E_REMOVED',
  'E_DUP_NODE',
  'E_MEMBER_WIPED',
  'E_PROTOCOL',
  'E_VERSION',
  'E_SERVICE',
  'E_STATE_MACHINE',
  'E_CHANGE_IN_PROGRESS',
  'E_NOT_CAUGHT_UP',
  'E_NO_QUORUM',
  'E_CONFIG_ID',
  'E_MEMBER_EXISTS',
  'E_NOT_LEARNER',
  'E_UNAUTHENTICATED',
  'E_PERMISSION',
  'E_NO_GROUP',
  'E_GROUP_EXISTS',
  'E_PLACEMENT',
  'E_NO_SPACE',
  'E_SPACE_EXISTS',
  'E_REFUSED',
  'E_CONFLICT',
  'E_QUOTA',
  'E_ID_USED',
] as const;

/** One of {@link consensusErrorCodes}. */
export type ConsensusErrorCode = (typeof consensusErrorCodes)[number];

/**
 * What a failed operation may have done. `not-applied` means that it never entered a log and will never take effect, so it is
 * safe to retry. `unknown` means that it may have taken effect, or still may.
 */
export type Outcome = 'not-applied' | 'unknown';

/**
 * The error that commands, reads and membership changes fail with. `instanceof` also accepts the errors of another copy of this
 * package, whose `code` may be one that a newer version has added.
 *
 * @example
 * ```ts
 * try {
 *   await member.execute(command);
 * } catch (error) {
 *   if (error instanceof ConsensusError && error.outcome === 'not-applied') retryLater(command);
 *   else throw error;
 * }
 * ```
 */
export class ConsensusError extends Error {
  static {
    recognizeCopies(this, '@quorate/interface.ConsensusError');
  }

  override readonly name = 'ConsensusError';
  /** What went wrong. The message begins with this code. */
  readonly code: ConsensusErrorCode;
  /** Whether the operation may have taken effect. */
  readonly outcome: Outcome;
  /** The leader at the time of the error, if one was known. */
  readonly leaderHint: MemberId | undefined;
  /**
   * Tells apart the causes of one code, at the member that has failed the call. `unconfirmed` is a read that no leader has confirmed in
   * time, and `full-nodes` an `E_PLACEMENT` that the nodes could meet if they had room.
   */
  declare readonly reason?: 'unconfirmed' | 'full-nodes';
  /** What the schema of `withInput` has found wrong with the call, up to 20 issues. `path` leads to the field. Absent for other errors. */
  declare readonly issues?: readonly { readonly message: string; readonly path: readonly (string | number)[] }[];

  constructor(code: ConsensusErrorCode, text: string, outcome: Outcome, leaderHint?: MemberId) {
    super(`${code}: ${text}`);
    this.code = code;
    this.outcome = outcome;
    this.leaderHint = leaderHint;
  }
}

/**
 * A process exit code, as in sysexits.h: 64 for wrong usage, 65 for bad data, 70 for an internal error or diverged replicas, 74
 * for an I/O error, and 78 for a configuration error.
 */
export type ExitCode = 64 | 65 | 70 | 74 | 78;

/**
 * An error of the storage or of a whole member, usually fatal. It is a plain value that is passed to callbacks instead of being
 * thrown. Create one with {@link failure}, and detect one with {@link isFailure}.
 */
export interface Failure {
  /** Distinguishes a failure from the other values that a callback can receive. */
  readonly failure: true;
  /** The error code, such as `E_DATA_LOCKED`. */
  readonly code: string;
  /** A message for the operator, which says what is wrong and what to do. */
  readonly text: string;
  /** The code that the process should exit with. */
  readonly exit: ExitCode;
  /** What is wrong, if the failure has that apart from its advice. `text` is then this, followed by `advice`. */
  readonly fact?: string;
  readonly advice?: string;
  /**
   * Lets the runtime replace `advice` by one that names the options of a program, or the flags of a service. A part knows neither. It is
   * absent once that has happened.
   */
  readonly reason?: FailureReason;
  /** What the advice for `reason` refers to. */
  readonly fields?: Readonly<Record<string, string>>;
}

/**
 * The causes of failures for which the runtime has advice of its own.
 *
 * - `lost-data`: data is corrupt or missing.
 * - `other-protocol`, `other-cluster`, `other-member`: the data was created with other settings. The field `owner` has its member's name.
 * - `other-service`: the data belongs to another state machine. The field `more` has further sentences of advice.
 * - `other-engine`: the data is in the engine of the field `engine`.
 * - `unwritable-directory`: the data directory cannot be created.
 * - `locked-by-self`, `locked-by-other`: this process or another one uses the data.
 * - `missing-transport`: a transport's library cannot be loaded. The field `install` says what may help, or is empty.
 */
export type FailureReason =
  | 'lost-data'
  | 'other-protocol'
  | 'other-cluster'
  | 'other-member'
  | 'other-service'
  | 'other-engine'
  | 'unwritable-directory'
  | 'locked-by-self'
  | 'locked-by-other'
  | 'missing-transport';

/**
 * The advice of {@link lostData}. Only a copy made after the member last ran is safe, because an earlier one lacks votes and entries that
 * the member has acknowledged since.
 */
export const lostDataAdvice: string =
  'Start the member with a copy of its data directory that was made since it last ran. If there is none, replace the member: remove it from the cluster, and add it again with an empty directory.';

/** Creates a {@link Failure}. Pass `fact` and `advice` in place of a text, so that the runtime can give other advice. */
export function failure(
  code: string,
  text: string | (Required<Pick<Failure, 'fact' | 'advice'>> & Pick<Failure, 'reason' | 'fields'>),
  exit: ExitCode,
): Failure {
  if (typeof text === 'string') return { failure: true, code, text, exit };
  return { failure: true, code, text: `${text.fact} ${text.advice}`, exit, ...text };
}

/** Creates the failure for corrupt or missing data, with the exit code 65. `fact` says in whole sentences what was found. */
export function lostData(code: string, fact: string): Failure {
  return failure(code, { fact, advice: lostDataAdvice, reason: 'lost-data' }, 65);
}

/** True if the value is a {@link Failure}. */
export function isFailure(value: unknown): value is Failure {
  return typeof value === 'object' && value !== null && (value as { failure?: unknown }).failure === true;
}
