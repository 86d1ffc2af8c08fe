import type { MemberId } from '@quorate/interface';
import type { TrialResult } from './application.ts';

type Hashes = TrialResult['hashes'];

/** Commands wait for the leader's runs. If one takes this long, the run of a peer stands in for the second. */
const longRunMs = 100;
const advice =
  'It must not use clocks, random numbers or settings of the process. Derive new values from the state, or fill them in with a mutation afterwards.';

/** Finds an `upgrade` that makes different states of the same state. */
export class TrialResults {
  private readonly own: Hashes[] = [];
  private readonly ofPeers = new Map<MemberId, NonNullable<Hashes>>();
  private isLong = false;

  get ownRuns(): number {
    return this.own.length;
  }

  /** The peers that report hashes. Preview 6 does not. */
  get peers(): Iterable<MemberId> {
    return this.ofPeers.keys();
  }

  get needsOwnRun(): boolean {
    return this.ownRuns < (this.isLong && this.comparable().length > 0 ? 1 : 2);
  }

  add(peer: MemberId, hashes: Hashes): void {
    if (hashes !== undefined) this.ofPeers.set(peer, hashes);
  }

  addOwn(hashes: Hashes, tookMs: number): void {
    this.own.push(hashes);
    this.isLong = tookMs >= longRunMs;
  }

  problem(nameOf: (peer: MemberId) => string): string | undefined {
    const [first, second = first] = this.own;
    if (first?.[1] !== second?.[1]) return `upgrade gave different results in two runs. ${advice}`;
    const [peer] = this.comparable().find(([, [, after]]) => after !== first?.[1]) ?? [];
    return peer === undefined ? undefined : `upgrade gave a different result on ${nameOf(peer)}. ${advice}`;
  }

  private comparable(): [MemberId, NonNullable<Hashes>][] {
    return [...this.ofPeers].filter(([, [before]]) => before === this.own[0]?.[0]);
  }
}

/** The hashes follow the answer to a trial as two little-endian 32-bit numbers. */
export function encodeHashes(hashes: Hashes): Uint8Array[] {
  const view = new DataView(new ArrayBuffer(8));
  for (const [i, hash] of (hashes ?? []).entries()) view.setUint32(4 * i, hash, true);
  return hashes === undefined ? [] : [new Uint8Array(view.buffer)];
}

export function decodeHashes(raw: Uint8Array): Hashes {
  const view = new DataView(raw.buffer, raw.byteOffset, raw.length);
  return raw.length < 8 ? undefined : [view.getUint32(0, true), view.getUint32(4, true)];
}
