import type { HttpError } from '@quorate/server/service';
import { refusalOf, refusalTexts, type RefusalCode } from '../machine/refusal.ts';
import type { JsonSchema } from './json-schema.ts';

/** The body of every response with a status of 400 or more. */
export const errorSchema: JsonSchema = {
  type: 'object',
  properties: {
    code: { type: 'string', description: 'the stable error code, which programs should test' },
    message: { type: 'string', description: 'what is wrong, and what to do' },
    outcome: {
      type: 'string',
      enum: ['not-applied', 'unknown'],
      description: 'unknown means that the request may have taken effect, or still may',
    },
  },
  required: ['code', 'message', 'outcome'],
};

/** Creates an error for a request that had no effect. */
export function apiError(status: number, code: string, text: string): HttpError {
  return { status, code, message: `${code}: ${text}`, outcome: 'not-applied' };
}

const refusalStatus: Readonly<Record<RefusalCode, number>> = {
  E_MALFORMED: 400,
  E_NO_SESSION: 410,
  E_TTL: 400,
  E_NAME: 400,
  E_METADATA: 400,
  E_DELAY: 400,
  E_PERMITS: 400,
  E_REQUEST: 400,
  E_TOO_MANY_SESSIONS: 429,
  E_TOO_MANY_LOCKS: 429,
  E_TOO_MANY_WAITERS: 429,
  E_TOO_MANY_CLAIMS: 429,
  E_TOO_MANY_SHARES: 429,
  E_LOCK_HELD: 409,
  E_LOCK_USE: 409,
  E_PERMITS_DIFFER: 409,
  E_UPGRADE: 409,
  E_ALREADY_WAITING: 409,
  E_REQUEST_OVER: 409,
  E_NOT_HELD: 409,
  E_PATH: 400,
  E_ACL: 403,
  E_QUOTA: 409,
  E_MEMORY: 409,
};

/** Converts a refusal by the state machine into an HTTP error. `number` is the refusal code in its reply. */
export function refusalError(number: number): HttpError {
  const code = refusalOf(number);
  if (code === undefined)
    return apiError(500, 'E_VERSION', 'the reply contains an error code that only a newer version knows. Upgrade this member.');
  return apiError(refusalStatus[code], code, refusalTexts[code]);
}
