/** One change of a key, known from another source than watches: a log, or reads. The value `null` is a deletion. */
export interface KvChange {
  readonly revision: number;
  readonly key: string;
  readonly value: string | null;
}

/** A change as a watcher got it. */
export interface WatchEvent extends KvChange {
  /** Both are 0 for a deletion. */
  readonly createRevision: number;
  readonly version: number;
  readonly previous?: KvChange | undefined;
}

/** What a watcher asked for when it began. */
export interface WatchWish {
  readonly key: string;
  /** The first key behind the range. Default: only `key` is watched. */
  readonly end?: string;
  /** Default, and 0: after the revision at which the watch is created. */
  readonly startRevision?: number;
  readonly without?: 'puts' | 'deletes' | undefined;
  readonly previous?: boolean;
  readonly fragments?: boolean;
}

/**
 * One thing that happened to a watch. A further `created` is a resumption, which drops unfinished fragments. `ended` is an end that the
 * client did not ask for, other than a broken connection. `due` comes from the test: by now all events up to this revision must be there.
 * `compacted` is the highest revision at which the store can have been compacted by then; default 0.
 */
export type WatchRecord =
  | { readonly type: 'created' | 'progress' | 'due'; readonly revision: number }
  | { readonly type: 'events'; readonly events: readonly WatchEvent[]; readonly fragment?: boolean; readonly compacted?: number }
  | { readonly type: 'ended'; readonly reason: string; readonly compactRevision: number; readonly compacted?: number };

/** One watch as its client saw it, over all its connections. */
export interface WatchHistory {
  readonly name: string;
  readonly wish: WatchWish;
  readonly records: readonly WatchRecord[];
}

/** The events that a watcher of all keys gets for the changes of a store that began empty. */
export function eventsOf(changes: readonly KvChange[]): readonly WatchEvent[] {
  const present = new Map<string, WatchEvent>();
  return changes.map(({ revision, key, value }) => {
    const previous = present.get(key);
    const createRevision = value === null ? 0 : (previous?.createRevision ?? revision);
    const version = value === null ? 0 : (previous?.version ?? 0) + 1;
    const event = { revision, key, value, createRevision, version, previous };
    if (value === null) present.delete(key);
    else present.set(key, event);
    return event;
  });
}

export function isWished(wish: WatchWish, { key, value }: KvChange): boolean {
  if (wish.without === (value === null ? 'deletes' : 'puts')) return false;
  return wish.end === undefined ? key === wish.key : wish.key <= key && key < wish.end;
}
