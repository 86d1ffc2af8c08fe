import { compareEpochs, noEpoch } from '@quorate/interface';
import type { Config, Epoch, MemberId } from '@quorate/interface';

/** A ballot number (Paxos Made Simple §2.2): a round and the member that owns it, compared in this order. No two members ever share one. */
export type Ballot = Epoch;

/** Returns the lowest ballot of `owner` above `seen`. An owner with a higher id can reuse the same round. */
export function nextBallot(seen: Ballot, owner: MemberId): Ballot {
  return { round: seen.owner < owner && seen.round > 0 ? seen.round : seen.round + 1, owner };
}

/** Returns the higher of two ballots. */
export function higherBallot(a: Ballot, b: Ballot): Ballot {
  return compareEpochs(a, b) >= 0 ? a : b;
}

const formatVersion = 1;
const hardStateBytes = 17;

/**
 * Encodes an acceptor's promise for the journal: version (u8), round (u64) and owner (u64), little-endian. The promise covers all
 * slots. The ballots of votes are stored separately with their entries, because using one variable for both is unsafe (Sutra
 * 2019).
 */
export function encodePromised({ round, owner }: Ballot): Uint8Array {
  const bytes = new Uint8Array(hardStateBytes);
  const view = new DataView(bytes.buffer);
  bytes[0] = formatVersion;
  writeU64(view, 1, round);
  writeU64(view, 9, owner);
  return bytes;
}

/** Decodes the hard state. Returns undefined if it is malformed or has an unknown version. */
export function decodePromised(bytes: Uint8Array | undefined): Ballot | undefined {
  if (bytes === undefined) return noEpoch;
  if (bytes.length !== hardStateBytes || bytes[0] !== formatVersion) return undefined;
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const round = readU64(view, 1);
  const owner = readU64(view, 9);
  return Number.isSafeInteger(round) && Number.isSafeInteger(owner) ? { round, owner } : undefined;
}

function writeU64(view: DataView, offset: number, value: number): void {
  view.setUint32(offset, value % 0x1_0000_0000, true);
  view.setUint32(offset + 4, Math.floor(value / 0x1_0000_0000), true);
}

function readU64(view: DataView, offset: number): number {
  return view.getUint32(offset, true) + view.getUint32(offset + 4, true) * 0x1_0000_0000;
}

/**
 * Each configuration has its own range of rounds, so a ballot identifies the acceptors that it uses. The range is a power of ten
 * to keep ballots readable in logs.
 */
const roundsPerInstance = 1_000_000_000;

/**
 * Returns the Paxos instance that a ballot belongs to. Instances are numbered by the membership changes (stop-signs) before them.
 */
export function instanceOf({ round }: Ballot): number {
  return Math.floor(round / roundsPerInstance);
}

/** Returns a ballot above all ballots of earlier instances, and below every ballot that is prepared in this one. */
export function openingBallot(instance: number, owner: MemberId): Ballot {
  return { round: instance * roundsPerInstance, owner };
}

/** Returns the ballot of a log that begins with this configuration: the first that a voter could have prepared in its instance. */
export function baseBallot({ id, voters }: Config): Ballot {
  return { round: Math.max(0, id - 1) * roundsPerInstance + 1, owner: Math.min(...voters) };
}
