import { argumentError, ConsensusError, crc32, describeValue, encodeText } from '@quorate/interface';
import type { Index } from '@quorate/interface';

/** How far a subscriber is: it has the events of all entries up to `index`, and the first `taken` of the next entry. */
export interface Position {
  /** Tells the logs apart, because a restored cluster uses the same indexes for other entries. */
  readonly log: string;
  readonly index: Index;
  readonly taken: number;
}

/** Returns the `log` of a member's positions. They may reach browsers, which need not learn the ids of the cluster. */
export function logOf(name: string): string {
  return crc32(encodeText(name), 0).toString(16);
}

/** Returns the position after all events up to an index. */
export function positionAt(log: string, index: Index): string {
  return `${log}-${index}-0`;
}

/** Returns the position after the first `taken` of the `count` events of an entry. */
export function positionIn(log: string, index: Index, taken: number, count: number): string {
  return taken === count ? positionAt(log, index) : `${log}-${index - 1}-${taken}`;
}

/** Returns how many events of the entry at `index` a subscriber has had. */
export function takenOf(position: Position | undefined, index: Index): number {
  return position?.index === index - 1 ? position.taken : 0;
}

/** Parses the option `after`. Throws `E_USAGE` if it is given, and is no position. */
export function parsePosition(after: unknown): Position | undefined {
  if (after === undefined || after === null) return undefined;
  const [, log, index, taken] = (typeof after === 'string' && /^([\da-f]{0,8})-(\d{1,15})-(\d{1,15})$/u.exec(after)) || [];
  if (log !== undefined) return { log, index: Number(index), taken: Number(taken) };
  const got = typeof after === 'string' ? 'another text' : describeValue(after);
  throw argumentError(`after must be the "position" of an item of events or follow, got ${got}.`);
}

/** Returns the error that ends `events` if some of them can no longer be delivered. */
export function gapError(after: Index): ConsensusError {
  const causes =
    'the consumer fell too far behind, the state was replaced by a snapshot or a backup, or the position is from another cluster';
  const text = `the events after entry ${after} are no longer available: ${causes}. Call follow() for a new value and the events after it, or call events() again and then read the state.`;
  return new ConsensusError('E_COMPACTED', text, 'not-applied');
}
