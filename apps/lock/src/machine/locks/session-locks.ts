import type { FinishedRecord, FinishedRequest } from '@quorate/codec-protobuf/lock';
import { lockLimits } from '../lock-limits.ts';
import type { SnapshotItem } from '../copy-on-write.ts';
import type { Lock } from './lock.ts';

/** The per-session part of the lock table: the locks that the session uses, and its recently finished requests. */
export class SessionLocks implements SnapshotItem {
  readonly born: number;
  readonly session: number;
  /**
   * The locks that the session holds or waits for, each with its number of grants and waits. This is a derived index and is not
   * stored in snapshots.
   */
  readonly locks: Map<Lock, number> = new Map();
  /** The sum of the numbers in `locks`. */
  claims = 0;
  /** The most recently finished requests, oldest first. */
  private finished: readonly FinishedRequest[] = [];
  /**
   * The highest request number that was evicted from `finished`. Clients use increasing numbers, so any new request up to this
   * one is a delayed retry.
   */
  private forgotten = 0;

  constructor(born: number, session: number) {
    this.born = born;
    this.session = session;
  }

  get remembers(): boolean {
    return this.finished.length > 0;
  }

  /** Counts a grant or a wait that begins or ends. */
  count(lock: Lock, change: 1 | -1): void {
    this.claims += change;
    const claims = (this.locks.get(lock) ?? 0) + change;
    if (claims === 0) this.locks.delete(lock);
    else this.locks.set(lock, claims);
  }

  /** True if this request number has been used up, so that it must not start a new acquire. */
  isOver(request: number): boolean {
    return request <= this.forgotten || this.endOf(request) !== undefined;
  }

  /** Returns how a request finished, if it is still remembered. `released` is true if its own session released it. */
  endOf(request: number): FinishedRequest | undefined {
    return this.finished.find((one) => one.request === request);
  }

  /** Records requests as finished. `CopyOnWrite.touch` must be called first. */
  finish(requests: readonly number[], released: boolean): void {
    const added = requests.map((request) => ({ request, released }));
    const others = this.finished.filter(({ request }) => !requests.includes(request));
    const all = [...others, ...added];
    const surplus = Math.max(all.length - lockLimits.finishedRequests, 0);
    for (const { request } of all.slice(0, surplus)) this.forgotten = Math.max(this.forgotten, request);
    this.finished = all.slice(surplus);
  }

  /** Restores the finished requests from a snapshot. */
  restore(finished: readonly FinishedRequest[], forgotten: number): void {
    this.finished = finished;
    this.forgotten = forgotten;
  }

  record(): FinishedRecord {
    return { kind: 'finished', session: this.session, requests: this.finished, forgotten: this.forgotten };
  }
}
