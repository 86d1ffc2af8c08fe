import { invariant } from '@quorate/interface';
import type { KeyInterval } from '../key-interval.ts';
import type { Watcher } from './watcher.ts';

/** The watchers of the same keys. They get the same bytes. */
export interface WatcherGroup extends KeyInterval {
  readonly watchers: Set<Watcher>;
}

/** Finds the watchers of a key. Single keys and prefixes, which nearly all watchers name, are looked up; other ranges are tried one by one. */
export class WatcherIndex {
  size = 0;
  private readonly keys = new Map<string, WatcherGroup>();
  /** By the length of the prefix. */
  private readonly prefixes = new Map<number, Map<string, WatcherGroup>>();
  private readonly ranges = new Map<string, WatcherGroup>();

  add(watcher: Watcher): void {
    const [groups, name] = this.placeOf(watcher.keys);
    const group = groups.get(name) ?? { ...watcher.keys, watchers: new Set() };
    groups.set(name, group);
    group.watchers.add(watcher);
    this.size++;
  }

  remove(watcher: Watcher): void {
    const [groups, name] = this.placeOf(watcher.keys);
    const watchers = groups.get(name)?.watchers;
    invariant(watchers?.delete(watcher) === true, 'a removed watcher was in the index');
    if (watchers.size === 0) groups.delete(name);
    if (this.prefixes.get(name.length)?.size === 0) this.prefixes.delete(name.length);
    this.size--;
  }

  /** The lookups that one key costs. */
  get cost(): number {
    return 1 + this.prefixes.size + this.ranges.size;
  }

  groupsOf(key: string): WatcherGroup[] {
    const exact = this.keys.get(key);
    const found = exact === undefined ? [] : [exact];
    for (const [length, groups] of this.prefixes) {
      const group = groups.get(key.slice(0, length));
      if (group !== undefined) found.push(group);
    }
    for (const group of this.ranges.values()) if (group.start <= key && key < group.end) found.push(group);
    return found;
  }

  private placeOf({ start, end }: KeyInterval): readonly [groups: Map<string, WatcherGroup>, name: string] {
    if (end === `${start}\0`) return [this.keys, start];
    const endOfPrefix = start.slice(0, -1) + String.fromCharCode(start.charCodeAt(start.length - 1) + 1);
    if (end !== endOfPrefix) return [this.ranges, `${start.length} ${start}${end}`];
    const groups = this.prefixes.get(start.length) ?? new Map<string, WatcherGroup>();
    this.prefixes.set(start.length, groups);
    return [groups, start];
  }
}
