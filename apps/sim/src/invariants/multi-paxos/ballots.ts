import type { Epoch, Index } from '@quorate/interface';
import { coreHardState } from '@quorate/replica/internal';

/** A ballot: a round and the member that owns it. */
export type Ballot = Epoch;

/** Returns a negative number if `a` is lower than `b`, zero if they are equal, and a positive number otherwise. */
export function compareBallots(a: Ballot, b: Ballot): number {
  return a.round === b.round ? a.owner - b.owner : a.round - b.round;
}

/** The text of a ballot, such as `3.2`. */
export function textOf({ round, owner }: Ballot): string {
  return `${round}.${owner}`;
}

/**
 * Decodes the promised ballot from a hard state, independently of the core's decoder. The layout is version (u8), round (u64),
 * owner (u64), little-endian.
 */
export function readPromise(stored: Uint8Array | undefined): Ballot | undefined {
  const hardState = stored && coreHardState(stored);
  if (hardState === undefined || hardState.length === 0) return undefined;
  const view = new DataView(hardState.buffer, hardState.byteOffset, hardState.byteLength);
  const read = (offset: number): number => view.getUint32(offset, true) + view.getUint32(offset + 4, true) * 0x1_0000_0000;
  return { round: read(1), owner: read(9) };
}

/** Consecutive slots with votes of one ballot, as the core traces them. */
export interface TracedRun {
  readonly from: Index;
  readonly to: Index;
  readonly ballot: Ballot;
}

/** The answer of one acceptor of a phase-1 quorum. */
export interface TracedAnswer {
  readonly member: number;
  readonly chosenUpTo: Index;
  readonly votes: readonly TracedRun[];
}

/** The core's own trace of a successful phase 1. */
export interface TracedPhase1 {
  readonly event: 'phase1';
  readonly ballot: Ballot;
  readonly fromSlot: Index;
  readonly answers: readonly TracedAnswer[];
}
