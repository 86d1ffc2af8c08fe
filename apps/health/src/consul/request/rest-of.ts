import type { Call } from '../call.ts';
import { HttpError } from '../http-error.ts';

/** Returns the name or id at the end of the path. Throws a 400 if it is empty. */
export function restOf({ rest }: Call, what: string): string {
  if (rest === '') throw new HttpError(400, `Missing ${what}`);
  return rest;
}
