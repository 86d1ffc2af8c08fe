import { argumentError, at, checkOptionNames, describeValue } from '@quorate/interface';
import { anyValue, consistencyOf, untilOf } from '@quorate/groups/internal';
import type { Closable } from '@quorate/member';
import { closable } from '@quorate/member/internal';
import { toPromise } from '@quorate/replica/internal';
import type { CallOptions } from '@quorate/replica';
import type { Page } from '../calls/reads.ts';
import { covers, successor } from '../keys.ts';
import type { RangeImage, SpaceImage, SpaceImages } from '../snapshots/space-image.ts';
import type { Shards } from '../start-shards.ts';
import { checkOptions } from './check-options.ts';
import { scan } from './scan.ts';
import type { PageReader } from './scan.ts';
import { ownerOf, readOptions } from './space.ts';
import type { Space } from './space.ts';
import { spaceInfoOf } from './space-info.ts';
import { recordUntil } from './steps.ts';
import type { StepOwner } from './steps.ts';

/** The options of `snapshot`. `timeoutMs` (default 30 000, or 30 election timeouts if that is longer) and `signal` are for taking it. */
export interface SnapshotOptions extends CallOptions {
  /** The snapshot expires once nothing has been read from it for so long. Default: 300 000. */
  readonly idleTimeoutMs?: number | undefined;
}

/**
 * A space as it was at the moment of a snapshot. Its reads need no quorum and never wait for locks, so both consistencies give the same
 * result. They reject with `E_COMPACTED` if the snapshot has expired or a node has lost its part, with `E_UNAVAILABLE` while such a
 * node cannot be reached, and with `E_USAGE` once the snapshot is closed.
 */
export type SpaceSnapshot<RecordKey = string, Value = unknown> = Pick<Space<RecordKey, Value>, 'name' | 'info' | 'read' | 'scan'>;

/** Several spaces as they all were at one moment. Close it, because nodes keep old records for it. */
export interface Snapshot<Spaces extends readonly Space<unknown>[]> extends Closable {
  /** The spaces in the order in which they were given. */
  readonly spaces: { readonly [I in keyof Spaces]: Pick<Spaces[I], keyof SpaceSnapshot> };
  /** Lets all nodes free the snapshot's memory. It may be called more than once. */
  close(): Promise<void>;
}

const rules = { idleTimeoutMs: { wholeFrom: 1 }, timeoutMs: anyValue, signal: anyValue };

export async function snapshot(
  shards: Shards,
  spaces: unknown,
  given: SnapshotOptions | undefined,
): Promise<Snapshot<Space<unknown>[]>> {
  const options = checkOptions('snapshot', rules, given);
  if (!Array.isArray(spaces)) throw argumentError(`the spaces must be an array, got ${describeValue(spaces)}.`);
  const owners = Array.from(spaces, (space: unknown, i) => {
    const owner = ownerOf.get(space as object);
    if (owner?.shards === shards) return owner;
    throw argumentError(`space ${i} must come from createSpace or openSpace at this node, got ${describeValue(space)}.`);
  });
  const ids = [...new Set(owners.map(({ id }) => id))];
  const until = { ...untilOf(shards.node, options), idleTimeoutMs: options.idleTimeoutMs };
  const taken = await toPromise<SpaceImages>((done) => shards.snapshots.take(ids, until, done), false, options);
  return closable({
    spaces: owners.map((owner) => spaceSnapshot(owner, at(taken.images, ids.indexOf(owner.id)))),
    close: () => Promise.resolve(taken.close()),
  });
}

function spaceSnapshot(owner: StepOwner, { space, ranges }: SpaceImage): SpaceSnapshot<unknown> {
  const { shards, name, encoding } = owner;
  const readPage: PageReader = ({ until, ...query }, done) => {
    const { start, end, isReverse } = query;
    const range = ranges.find((one) => covers(one, isReverse ? end : start, isReverse)) as RangeImage;
    const within = { start: start > range.start ? start : range.start, end: end < range.end ? end : range.end };
    range.readPage({ ...query, ...within }, done, until);
  };
  return {
    name,
    info: () => spaceInfoOf(space),
    scan: (options) => scan(owner, readPage, options),
    async read(key, options) {
      checkOptionNames('read', options, readOptions);
      const start = encoding.encodeKey(key, 'the key');
      const page = { start, end: successor(start), isReverse: false, maxEntries: 1, maxBytes: 1 };
      const settings = { until: recordUntil(shards, options), isLocal: consistencyOf(options) === 'local' };
      const { entries } = await toPromise<Page>((done) => readPage({ ...page, ...settings }, done), false, options);
      const found = entries[0]?.[1];
      return { record: encoding.decodeValue(found?.bytes), version: found?.version ?? 0 };
    },
  };
}
