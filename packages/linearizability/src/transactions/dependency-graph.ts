import type { ListTransaction } from './list-history.ts';
import type { ListDependency } from './list-violation.ts';
import type { Append, VersionOrder } from './version-order.ts';

export type EdgeType = ListDependency['type'];

export interface Edge {
  readonly type: EdgeType;
  readonly from: number;
  readonly to: number;
  /** The append of `from` that `to` read or followed. */
  readonly earlier: Append | undefined;
  /** The append of `to` that `from` missed or preceded. */
  readonly later: Append | undefined;
}

/**
 * The first nodes are the transactions, by their positions in the history. The others are junctions, which keep the graph linear in size
 * where each of many transactions precedes each of many others. All edges into and out of one junction have the same type.
 */
export class DependencyGraph {
  /** The outgoing edges of each node. */
  readonly edges: Edge[][];
  private readonly transactions: number;

  constructor(history: readonly ListTransaction[], lists: readonly VersionOrder[]) {
    this.edges = history.map(() => []);
    this.transactions = history.length;
    for (const list of lists) {
      if (list.violation !== undefined) continue;
      this.addOrder(list);
      this.addUnread(history, list);
    }
    this.addRealTime(history);
  }

  isJunction(node: number): boolean {
    return node >= this.transactions;
  }

  private addJunction(): number {
    return this.edges.push([]) - 1;
  }

  private add(type: EdgeType, from: number, to: number, earlier?: Append, later?: Append): void {
    if (from !== to) this.edges[from]?.push({ type, from, to, earlier, later });
  }

  private addOrder({ order, reads }: VersionOrder): void {
    for (const [i, later] of order.entries()) {
      const earlier = order[i - 1];
      if (earlier !== undefined) this.add('ww', earlier.writer, later.writer, earlier, later);
    }
    for (const [reader, length] of reads) {
      const [seen, missed] = [order[length - 1], order[length]];
      if (seen !== undefined) this.add('wr', seen.writer, reader, seen);
      if (missed !== undefined) this.add('rw', reader, missed.writer, undefined, missed);
    }
  }

  /**
   * Appends that nobody read come after all reads of the list, in any order among themselves. That is harmless for a transaction with
   * unknown outcome: unless one of its appends was read, no edge leaves it, so it is on no cycle.
   */
  private addUnread(history: readonly ListTransaction[], { appends, order, reads }: VersionOrder): void {
    const unread = new Map<number, Append>();
    for (const append of appends.values())
      if (append.position === Infinity && history[append.writer]?.outcome !== 'failed') unread.set(append.writer, append);
    if (unread.size === 0) return;
    const last = order.at(-1);
    const junction = this.addJunction();
    for (const [writer, append] of unread) {
      if (last !== undefined) this.add('ww', last.writer, writer, last, append);
      this.add('rw', junction, writer, undefined, append);
    }
    // A reader that is also one of these writers would reach itself through the junction. The first such reader gets direct edges, and
    // any further one has a cycle with the first.
    let first: Append | undefined;
    for (const [reader, length] of reads) {
      if (length < order.length) continue;
      if (!unread.has(reader)) this.add('rw', reader, junction);
      else if (first !== undefined) this.add('rw', reader, first.writer, undefined, first);
      else {
        first = unread.get(reader);
        for (const [writer, append] of unread) this.add('rw', reader, writer, undefined, append);
      }
    }
  }

  /** Junctions form a timeline, which a transaction enters at its return, and which leads to every transaction that is called later. */
  private addRealTime(history: readonly ListTransaction[]): void {
    const at = (id: number): ListTransaction => history[id] as ListTransaction;
    const byCall = [...history.keys()].filter((id) => at(id).outcome !== 'failed').sort((a, b) => at(a).call - at(b).call);
    const byReturn = byCall.filter((id) => at(id).outcome === 'ok').sort((a, b) => at(a).return - at(b).return);
    let now = this.addJunction();
    let returned = 0;
    for (const id of byCall) {
      const hasReturned = (): boolean => returned < byReturn.length && at(byReturn[returned] as number).return < at(id).call;
      if (hasReturned()) {
        const next = this.addJunction();
        this.add('realtime', now, next);
        now = next;
        while (hasReturned()) this.add('realtime', byReturn[returned++] as number, now);
      }
      this.add('realtime', now, id);
    }
  }
}
