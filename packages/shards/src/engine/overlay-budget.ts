/** A replica's share of the budget. */
export interface OverlayOwner {
  /** The memory of its changes that are not stored yet. */
  bytes: number;
  readonly wake: () => void;
}

/** Limits the memory that the partitions of a node need for changes that wait for the disk, and for records that were read lately. */
export class OverlayBudget {
  bytes = 0;
  private readonly limit: number;
  private readonly owners = new Set<OverlayOwner>();
  private readonly paused = new Set<OverlayOwner>();
  private readonly caches = new Set<{ clear(): void }>();
  private cachedBytes = 0;

  constructor(limit: number) {
    this.limit = limit;
  }

  /** Counts more memory, or with a negative number less. */
  add(owner: OverlayOwner, bytes: number): void {
    const wasDue = this.isDue;
    if (owner.bytes === 0) this.owners.add(owner);
    owner.bytes += bytes;
    this.bytes += bytes;
    if (owner.bytes === 0) this.owners.delete(owner);
    if (!wasDue && this.isDue) this.wake();
  }

  /** Must be called when memory has been freed. An idle replica would not notice by itself that it may go on, or should take a checkpoint. */
  wake(): void {
    const woken = [...this.paused, ...(this.isDue ? this.owners : [])];
    this.paused.clear();
    for (const owner of woken) owner.wake();
  }

  /** From half of the limit on, all but the smallest overlays are due. A restore waits only for its own bytes, which need no checkpoint. */
  pressure(owner: OverlayOwner, isRestore: boolean): number {
    const { bytes, limit } = this;
    if (isRestore ? owner.bytes >= (bytes < limit ? limit / 16 : 1) : bytes >= limit) {
      this.paused.add(owner);
      return 2;
    }
    return Number(!isRestore && this.isDue && 4 * this.owners.size * owner.bytes >= limit);
  }

  /** Must be called before a record is added to a cache. A record is mostly needed again within one command, so all are dropped together. */
  addCached(cache: { clear(): void }, bytes: number): void {
    if (this.cachedBytes > this.limit / 8) {
      for (const full of this.caches) full.clear();
      this.caches.clear();
      this.cachedBytes = 0;
    }
    this.cachedBytes += bytes;
    this.caches.add(cache);
  }

  private get isDue(): boolean {
    return 2 * this.bytes >= this.limit;
  }
}
