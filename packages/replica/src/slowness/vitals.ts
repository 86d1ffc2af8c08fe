import type { MemberId } from '@quorate/interface';
import type { SlowMember } from '../replica-status.ts';

export type Cause = SlowMember['cause'];

/** A blocked event loop delays syncs and round trips too, so it is tested first. The wire format depends on this order. */
export const causes: readonly Cause[] = ['event-loop', 'disk', 'link'];

/** What a member tells its peers about itself. */
export interface Vitals {
  /** Its recent delays in milliseconds, or NaN where it has measured none. */
  readonly delays: Readonly<Record<Cause, number>>;
  /** Defined while it counts as slow. */
  readonly verdict: Omit<SlowMember, 'name'> | undefined;
  /** How many handovers for the cause of its verdict were needless, or 0. See `Patience`. */
  readonly handovers: number;
  /** The number of voters that it reaches, including itself. */
  readonly linkedVoters: number;
  /** How far its wall clock is ahead of the others, or 0 if it is close. */
  readonly clockOffsetMs: number;
  /** Its usual round trips to the peers that are not close by. Undefined if all are, and from a release that does not tell. */
  readonly distancesMs?: ReadonlyMap<MemberId, number> | undefined;
}

const fields = 10;

/**
 * Returns the payload of a `progress` message: little-endian f64 values. If there are distances, their number and their pairs follow the
 * fixed fields. Older releases ignore what they do not know, so later ones may append to it.
 */
export function encodeVitals(
  { delays, verdict, handovers, linkedVoters, clockOffsetMs, distancesMs }: Vitals,
  wallMs: number,
): Uint8Array {
  const slow = verdict === undefined ? [-1, 0, 0] : [causes.indexOf(verdict.cause), verdict.delayMs, verdict.othersMs];
  const numbers = [...causes.map((cause) => delays[cause]), ...slow, handovers, linkedVoters, clockOffsetMs, wallMs];
  if (distancesMs !== undefined) numbers.push(distancesMs.size, ...[...distancesMs].flat());
  const view = new DataView(new ArrayBuffer(8 * numbers.length));
  numbers.forEach((number, i) => view.setFloat64(8 * i, number, true));
  return new Uint8Array(view.buffer);
}

/** Returns undefined for the empty payload of an older release, or of a member that has just started. */
export function decodeVitals(bytes: Uint8Array): (Vitals & { readonly wallMs: number }) | undefined {
  if (bytes.length < 8 * fields) return undefined;
  const view = new DataView(bytes.buffer, bytes.byteOffset);
  const at = (i: number): number => view.getFloat64(8 * i, true);
  const cause = causes[at(3)];
  const room = Math.floor((bytes.length / 8 - fields - 1) / 2);
  const pairs = Array.from({ length: room > 0 ? Math.min(room, at(fields)) : 0 }, (_, i) => fields + 1 + 2 * i);
  return {
    delays: { 'event-loop': at(0), disk: at(1), link: at(2) },
    verdict: cause && { cause, delayMs: at(4), othersMs: at(5) },
    handovers: at(6),
    linkedVoters: at(7),
    clockOffsetMs: at(8),
    wallMs: at(9),
    distancesMs: room > 0 ? new Map(pairs.map((i) => [at(i), at(i + 1)])) : undefined,
  };
}
