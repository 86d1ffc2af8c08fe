import type { ConsensusError } from '@quorate/interface';

/** Thrown by a route to answer with this status and plain text. */
export class HttpError extends Error {
  readonly status: number;

  constructor(status: number, text: string) {
    super(text);
    this.status = status;
  }
}

/** Returns the answer to a write that would take the state beyond its limit. */
export function stateIsFull(): HttpError {
  return new HttpError(507, 'The state is at its limit of 100,000 records or 64 MiB. Delete keys, sessions or services first.');
}

/** Translates an error of the cluster. Consul's clients retry after 500, but not after 503. */
export function httpErrorOf({ code, outcome, message }: ConsensusError): HttpError {
  if (code === 'E_TOO_LARGE') return new HttpError(413, message);
  if (outcome === 'unknown') return new HttpError(500, `The write may or may not have been applied: ${message}`);
  if (code === 'E_QUOTA') return new HttpError(507, message);
  if (code === 'E_OVERLOADED') return new HttpError(429, message);
  return new HttpError(500, code === 'E_NO_LEADER' || code === 'E_TIMEOUT' ? 'No cluster leader' : message);
}
