import { weightOf } from '../tree-limits.ts';
import { doubled, Flag, Int, Long, noRow } from './znode-rows.ts';
import type { ZnodeRows, Row } from './znode-rows.ts';
import type { ZnodeStore } from './znode-store.ts';

/**
 * Links the rows of a store into a tree. All lists keep the order in which rows were linked, so parents precede their children. A
 * member that restores a snapshot links them in the same order, so iteration order is the same on all members.
 */
export class ZnodeLinks {
  size = 0;
  ephemeralCount = 0;
  /** The head of the list of containers and TTL znodes. */
  firstPerishable: Row = noRow;
  /** The first ephemeral znode of each session that has one. */
  readonly firstOwned: Map<number, Row> = new Map();
  /** The weight of those sessions' ephemeral znodes. */
  readonly ownedWeights: Map<number, number> = new Map();
  private readonly store: ZnodeStore;
  private readonly rows: ZnodeRows;
  /** All rows by `Int.position`, with `noRow` for those that were unlinked. */
  private order: Int32Array = new Int32Array(16);
  private orderEnd = 0;

  constructor(store: ZnodeStore) {
    this.store = store;
    this.rows = store.rows;
  }

  /** Returns a copy of the list of all rows in linking order, with `noRow` in place of unlinked ones. */
  copyOrder(): Int32Array {
    return this.order.slice(0, this.orderEnd);
  }

  /** Adds a row without children. */
  link(row: Row): void {
    const { rows, store } = this;
    const parent = rows.int(row, Int.parent);
    if (this.orderEnd === this.order.length) this.makeRoom();
    rows.setInt(row, Int.position, this.orderEnd);
    this.order[this.orderEnd++] = row;
    if (parent === noRow) store.root = row;
    else {
      store.index.add(row);
      rows.setInt(parent, Int.firstChild, rows.append(rows.int(parent, Int.firstChild), row, Int.siblingLinks));
    }
    const owner = rows.long(row, Long.owner);
    if (owner !== 0) this.firstOwned.set(owner, rows.append(this.firstOwned.get(owner) ?? noRow, row, Int.groupLinks));
    else if (this.isPerishable(row)) this.firstPerishable = rows.append(this.firstPerishable, row, Int.groupLinks);
    this.count(row, 1);
  }

  /** Removes a row without children. It keeps its content, so that it can be read and linked again. */
  unlink(row: Row): void {
    const { rows } = this;
    const parent = rows.int(row, Int.parent);
    this.order[rows.int(row, Int.position)] = noRow;
    this.store.index.remove(row);
    rows.setInt(parent, Int.firstChild, rows.detach(rows.int(parent, Int.firstChild), row, Int.siblingLinks));
    const owner = rows.long(row, Long.owner);
    if (owner !== 0) {
      const first = rows.detach(this.firstOwned.get(owner) ?? noRow, row, Int.groupLinks);
      if (first === noRow) this.firstOwned.delete(owner);
      else this.firstOwned.set(owner, first);
    } else if (this.isPerishable(row)) this.firstPerishable = rows.detach(this.firstPerishable, row, Int.groupLinks);
    this.count(row, -1);
  }

  /** Updates the descendant counters of all ancestors of a row, so that a subtree's size is known without walking it. */
  countAbove(row: Row, nodes: number, bytes: number): void {
    const { rows } = this;
    for (let above = rows.int(row, Int.parent); above !== noRow; above = rows.int(above, Int.parent)) {
      rows.addInt(above, Int.descendants, nodes);
      rows.setLong(above, Long.descendantBytes, rows.long(above, Long.descendantBytes) + bytes);
    }
  }

  private count(row: Row, change: 1 | -1): void {
    const { rows } = this;
    const parent = rows.int(row, Int.parent);
    this.size += change;
    const owner = rows.long(row, Long.owner);
    if (owner !== 0) {
      this.ephemeralCount += change;
      const weight = (this.ownedWeights.get(owner) ?? 0) + change * weightOf(rows.int(row, Int.pathLength));
      if (weight === 0) this.ownedWeights.delete(owner);
      else this.ownedWeights.set(owner, weight);
    }
    if (parent !== noRow) rows.addInt(parent, Int.childCount, change);
    this.countAbove(row, change, change * rows.int(row, Int.dataBytes));
  }

  private isPerishable(row: Row): boolean {
    return this.rows.has(row, Flag.container) || this.rows.long(row, Long.ttlMs) > 0;
  }

  private makeRoom(): void {
    const { order } = this;
    if (2 * this.size > order.length) {
      this.order = doubled(order);
      return;
    }
    this.orderEnd = 0;
    for (const row of order) {
      if (row === noRow) continue;
      this.rows.setInt(row, Int.position, this.orderEnd);
      order[this.orderEnd++] = row;
    }
  }
}
