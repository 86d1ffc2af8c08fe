import type { Hello } from '@quorate/runtime';
import type { Operation, Reason } from './operation.ts';
import { reasonOf } from './reasons.ts';

/** A frame ends at this size, so that on a slow link the first requests of a burst are served while the others still travel. */
export const runBytes = 65_536;
/** The default of `limits.clientBytes`, which is assumed of a member that states no limits. */
const assumedBytes = 16 * 1024 * 1024;

/**
 * Says why a request must not be sent to a member with these limits. The member cannot refuse a request that exceeds a frame, and would
 * close the link at each attempt.
 */
export function sizeRefusal({ body, consistency }: Operation, limits: Hello['requestLimits']): Reason | undefined {
  const kind = consistency === undefined ? 'command' : 'read';
  const maxBytes = (kind === 'command' ? limits?.commandBytes : limits?.readBytes) ?? assumedBytes;
  if (body.length <= maxBytes) return undefined;
  const advice = limits === undefined ? 'Split it, or upgrade the member, which does not state its own limit' : 'Split it';
  return reasonOf('E_TOO_LARGE', `the ${kind} has ${body.length} bytes, but the limit is ${maxBytes}. ${advice}.`);
}
