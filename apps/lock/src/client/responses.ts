import { LockClientError } from './lock-client-error.ts';

/** The response to a call. */
export interface CallResponse {
  readonly status: number;
  readonly body: Readonly<Record<string, unknown>>;
  /** The time at which the successful attempt was sent. */
  readonly sentMs: number;
}

export function objectOf(text: string): Readonly<Record<string, unknown>> | undefined {
  try {
    const value: unknown = JSON.parse(text);
    return typeof value === 'object' && value !== null ? (value as Record<string, unknown>) : undefined;
  } catch {
    return undefined;
  }
}

/** Returns the same error with the outcome `unknown`, because an earlier attempt may still arrive and succeed. */
export function withUnknownOutcome(refusal: LockClientError): LockClientError {
  return new LockClientError(refusal.code, refusal.message, 'unknown', { cause: refusal });
}

/** Parses the error in the body of a response. */
export function refusalOf(status: number, text: string): LockClientError {
  return errorOf({ status, body: objectOf(text) ?? {}, sentMs: 0 });
}

export function errorOf({ status, body }: CallResponse): LockClientError {
  const { code, message, outcome } = body;
  const known = typeof code === 'string' && typeof message === 'string';
  // The body is not an error of the lock service; it may be a proxy's error page.
  if (!known)
    return new LockClientError('E_UNAVAILABLE', `the endpoint responded with HTTP status ${status}. Try again.`, 'unknown');
  return new LockClientError(code, message, outcome === 'not-applied' ? 'not-applied' : 'unknown');
}
