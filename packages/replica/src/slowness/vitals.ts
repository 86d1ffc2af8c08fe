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
  /** How many members in a row have given up leadership, and then recovered. */
  readonly handovers: number;
  /** The number of voters that it reaches, including itself. */
  readonly linkedVoters: number;
  /** How far its wall clock is ahead of the others, or 0 if it is close. */
  readonly clockOffsetMs: number;
}

const fields = 10;

/** Returns the payload of a `progress` message: little-endian f64 values. Older releases ignore it, and later ones may append to it. */
export function encodeVitals({ delays, verdict, handovers, linkedVoters, clockOffsetMs }: Vitals, wallMs: number): Uint8Array {
  const slow = verdict === undefined ? [-1, 0, 0] : [causes.indexOf(verdict.cause), verdict.delayMs, verdict.othersMs];
  const numbers = [...causes.map((cause) => delays[cause]), ...slow, handovers, linkedVoters, clockOffsetMs, wallMs];
  const view = new DataView(new ArrayBuffer(8 * fields));
  numbers.forEach((number, i) => view.setFloat64(8 * i, number, true));
  return new Uint8Array(view.buffer);
}

/** Returns undefined for the empty payload of an older release, or of a member that has just started. */
export function decodeVitals(bytes: Uint8Array): (Vitals & { readonly wallMs: number }) | undefined {
  if (bytes.length < 8 * fields) return undefined;
  const view = new DataView(bytes.buffer, bytes.byteOffset);
  const at = (i: number): number => view.getFloat64(8 * i, true);
  const cause = causes[at(3)];
  return {
    delays: { 'event-loop': at(0), disk: at(1), link: at(2) },
    verdict: cause && { cause, delayMs: at(4), othersMs: at(5) },
    handovers: at(6),
    linkedVoters: at(7),
    clockOffsetMs: at(8),
    wallMs: at(9),
  };
}
