import type { ConsensusError, ConsensusErrorCode, Outcome } from '@quorate/interface';

/** A failed HTTP request. All fields but `status` form the JSON body of the response. */
export interface HttpError {
  readonly status: number;
  /** The error code, such as `E_TIMEOUT`. */
  readonly code: string;
  readonly message: string;
  /** `unknown` means that the request may have taken effect, or still may. */
  readonly outcome: Outcome;
}

/** Creates an error for a request that had no effect. */
export function httpError(status: number, code: string, text: string): HttpError {
  return { status, code, message: `${code}: ${text}`, outcome: 'not-applied' };
}

const consensusStatus: Readonly<Partial<Record<ConsensusErrorCode, number>>> = {
  E_OVERLOADED: 429,
  E_TOO_LARGE: 413,
  E_TIMEOUT: 504,
  E_QUOTA: 507,
  E_NOT_MEMBER: 404,
  E_MEMBER_EXISTS: 409,
  E_NOT_LEARNER: 409,
  E_NOT_CAUGHT_UP: 409,
  E_CHANGE_IN_PROGRESS: 409,
  E_CONFIG_ID: 409,
  E_VERSION: 409,
};

/** Converts an error of the replica into an HTTP error, such as 504 for `E_TIMEOUT`. Most others get the status 503. */
export function httpErrorOf({ code, message, outcome }: ConsensusError): HttpError {
  return { status: consensusStatus[code] ?? 503, code, message, outcome };
}
