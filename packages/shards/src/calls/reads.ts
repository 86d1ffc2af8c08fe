import { at } from '@quorate/interface';
import type { ConsensusError } from '@quorate/interface';
import { joinCallbacks } from '@quorate/groups/internal';
import type { SpaceId, Until } from '@quorate/groups/assembly';
import { finalError } from '../errors.ts';
import type { Done } from '../errors.ts';
import type { StepResult } from '../format/fields.ts';
import type { PageQuery } from '../format/queries.ts';
import type { Reply } from '../format/replies.ts';
import type { Answer } from '../routing/partition-client.ts';
import type { SpaceKey } from '../routing/range-table.ts';
import type { RoutingContext } from '../routing/routing-context.ts';

export interface ReadSettings {
  readonly until: Until;
  readonly isLocal: boolean;
}

/** One reading of several keys. */
export interface Reading {
  readonly results: readonly StepResult[];
  /** For each key, a number that changes whenever the key does: its version, or the negative of its partition's last deletion. */
  readonly marks: readonly number[];
  /** True if one partition has answered for all keys, at one moment. */
  readonly isAtomic: boolean;
}

export type Page = Extract<Reply, { is: 'page' }>;

/** Reads keys, with one query for each of their partitions. Passes on undefined if the keys in one of them are never all free. */
export function readKeys(
  context: RoutingContext,
  keys: readonly SpaceKey[],
  { until, isLocal }: ReadSettings,
  done: Done<Reading>,
): void {
  const { ranges, client } = context;
  const results: StepResult[] = [];
  const marks: number[] = [];
  let [replies, isBlocked] = [0, false];
  let error: ConsensusError | undefined;
  const read = (wanted: Iterable<number>, finished: () => void): void => {
    const parts = ranges.divide(keys, wanted);
    if (parts === undefined) error ??= finalError('shut');
    const queries = (parts ?? []).map(({ group, items, positions }) => (next: () => void): void => {
      client.read(group, { ask: 'get', isLocal, keys: items.map(({ key }) => key) }, until, (answer) => {
        if (answer.is === 'moved') {
          ranges.learn(at(items, 0).space, group, answer);
          return read(positions, next);
        }
        if (answer.is === 'shut' && ranges.wasMerged(at(items, 0).space, group)) return read(positions, next);
        replies += 1;
        if (answer.is === 'blocked') isBlocked = true;
        else if (answer.is !== 'read') error ??= errorOf(answer);
        else
          for (const [i, result] of answer.results.entries()) {
            results[at(positions, i)] = result;
            marks[at(positions, i)] = result.version || -answer.lastDeletion;
          }
        return next();
      });
    });
    joinCallbacks(queries, finished);
  };
  read(keys.keys(), () =>
    error === undefined && !isBlocked ? done(undefined, { results, marks, isAtomic: replies === 1 }) : done(error),
  );
}

/**
 * Reads keys at one moment without writing anything, and passes on undefined if they keep changing. If two readings in a row agree, the keys
 * had these values between them: a transaction that took effect before the second has either changed a version or made it wait for a lock.
 */
export function readTwice(
  context: RoutingContext,
  keys: readonly SpaceKey[],
  until: Until,
  done: Done<readonly StepResult[]>,
): void {
  const read = (before: Reading | undefined, left: number): void =>
    readKeys(context, keys, { until, isLocal: false }, (error, reading) => {
      if (reading === undefined) done(error);
      else if (reading.isAtomic || reading.marks.every((mark, i) => mark === before?.marks[i])) done(undefined, reading.results);
      else if (left > 0) read(reading, left - 1);
      else done(undefined, undefined);
    });
  read(undefined, 2);
}

/** Reads the next page of a scan, which lies within one partition and may be empty. The range must not be empty. */
export function readPage(context: RoutingContext, space: SpaceId, page: PageQuery & ReadSettings, done: Done<Page>): void {
  const { ranges, client } = context;
  const group = ranges.find(space, page.isReverse ? page.end : page.start, page.isReverse);
  if (group === undefined) return done(finalError('shut'));
  return client.read(group, { ask: 'page', ...page }, page.until, (answer) => {
    if (answer.is === 'page') return done(undefined, answer);
    if (answer.is === 'shut' && ranges.wasMerged(space, group)) return readPage(context, space, page, done);
    if (answer.is !== 'moved') return done(errorOf(answer));
    ranges.learn(space, group, answer);
    return readPage(context, space, page, done);
  });
}

/** Returns the error for an answer to a query that has no result. */
function errorOf(answer: Answer): ConsensusError {
  return answer.is === 'error' ? answer.error : finalError(answer.is === 'too-large' ? answer.is : 'shut');
}
