import type { Call } from '../call.ts';
import { HttpError } from '../http-error.ts';

/** Returns the name or id at the end of the path. Throws a 400 if it is empty. */
export function restOf({ rest }: Call, what: string): string {
  if (rest === '') throw new HttpError(400, `Missing ${what}`);
  return rest;
}

/** True if the query has this flag, unless its value is a spelling of false. Throws a 400 for a value that is neither true nor false. */
export function isOn({ query }: Call, name: string): boolean {
  const value = query.get(name) ?? 'false';
  if (/^(?:false|f|0|no|off)$/iu.test(value)) return false;
  if (/^(?:true|t|1|yes|on)?$/iu.test(value)) return true;
  throw new HttpError(400, `Invalid value for ${name}: use true or false.`);
}
