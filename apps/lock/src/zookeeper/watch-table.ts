import { eventTypes } from '../jute/codes.ts';
import type { NodeEvent } from '../machine/nodes/tree-event.ts';
import type { TreeNode } from '../machine/nodes/tree-node.ts';
import { deskLimits } from './desk-options.ts';

/** The kinds of watches, as bits: one connection can have several on a path. */
export const watchKinds = { data: 1, children: 2, persistent: 4, recursive: 8, any: 15 } as const;

const oneShot = watchKinds.data | watchKinds.children;
/** About what a watch needs in memory beside its path. */
const overheadBytes = 320;

/** A connection that watches. */
export interface Watcher {
  readonly session: number;
  /** The paths of its watches, which only the table changes. */
  watched: Set<string> | undefined;
  notify(type: number, node: TreeNode): void;
}

/** The watches of this member's connections. They are not replicated: a client sets them again wherever it reconnects. */
export class WatchTable {
  /** The number of pairs of a path and a connection. */
  count = 0;
  readonly byPath: Map<string, Map<Watcher, number>> = new Map();
  private bytes = 0;
  private recursive = 0;

  /** Returns false where there is no room. */
  add(watcher: Watcher, path: string, kind: number): boolean {
    if (this.bytes > deskLimits.watchBytes) return false;
    this.set(watcher, path, this.kindsOf(watcher, path) | kind);
    return true;
  }

  has(watcher: Watcher, path: string, kinds: number): boolean {
    return (this.kindsOf(watcher, path) & kinds) !== 0;
  }

  remove(watcher: Watcher, path: string, kinds: number): void {
    this.set(watcher, path, this.kindsOf(watcher, path) & ~kinds);
  }

  removeAll(watcher: Watcher): void {
    for (const path of watcher.watched ?? []) this.set(watcher, path, 0);
  }

  /** Notifies the watchers of a change: those of the node first, then those of its parent's children. */
  fire({ type, node }: NodeEvent): void {
    if (this.count === 0) return;
    const lasting = watchKinds.persistent | watchKinds.recursive;
    if (type === 'node-changed') return this.notify(eventTypes.dataChanged, node, watchKinds.data | lasting);
    if (type === 'node-created') this.notify(eventTypes.created, node, watchKinds.data | lasting);
    else this.notify(eventTypes.deleted, node, watchKinds.any);
    if (node.parent !== undefined)
      this.notify(eventTypes.childrenChanged, node.parent, watchKinds.children | watchKinds.persistent);
  }

  /** A connection gets one event, however many of its watches match. */
  private notify(type: number, node: TreeNode, kinds: number): void {
    const climbs = this.recursive > 0 && (kinds & watchKinds.recursive) !== 0;
    const here = this.byPath.get(node.path);
    if (here === undefined && !climbs) return;
    const told = new Set<Watcher>();
    for (const [watcher, has] of here ?? []) {
      if ((has & kinds) === 0) continue;
      told.add(watcher);
      this.set(watcher, node.path, has & ~(kinds & oneShot));
    }
    for (let above = climbs ? node.parent : undefined; above !== undefined; above = above.parent) {
      for (const [watcher, has] of this.byPath.get(above.path) ?? []) if ((has & watchKinds.recursive) !== 0) told.add(watcher);
    }
    for (const watcher of told) watcher.notify(type, node);
  }

  private kindsOf(watcher: Watcher, path: string): number {
    return this.byPath.get(path)?.get(watcher) ?? 0;
  }

  private set(watcher: Watcher, path: string, kinds: number): void {
    const watchers = this.byPath.get(path);
    const before = watchers?.get(watcher) ?? 0;
    if (kinds === before) return;
    this.recursive += Math.sign(kinds & watchKinds.recursive) - Math.sign(before & watchKinds.recursive);
    const more = Math.sign(kinds) - Math.sign(before);
    this.count += more;
    this.bytes += more * (overheadBytes + path.length);
    if (kinds !== 0) {
      this.byPath.set(path, (watchers ?? new Map<Watcher, number>()).set(watcher, kinds));
      (watcher.watched ??= new Set()).add(path);
      return;
    }
    watcher.watched?.delete(path);
    watchers?.delete(watcher);
    if (watchers?.size === 0) this.byPath.delete(path);
  }
}
