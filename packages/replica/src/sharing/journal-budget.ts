/** The part of the limit that is kept for the entries before snapshots, which serve followers that lag a little. */
const tailShare = 0.25;
/** Once the rest is exceeded, snapshots are ordered until this part of it is left, so that the replicas are seldom sorted. */
const refillShare = 0.8;

/** One replica's use of the journal. */
export interface JournalUse {
  /** The size of the entries that a snapshot would be worth taking for. It is 0 while one is ordered. */
  bytes: number;
  /** An upper bound on the size of the entries that were kept before the last snapshot. */
  tailBytes: number;
  isOrdered: boolean;
  /** Schedules the replica's next turn. */
  readonly request: () => void;
}

/**
 * Bounds the entries that many replicas keep in one journal. Each of them may stay below its own threshold for ever, so the
 * largest are ordered to take a snapshot once their sum is too large.
 */
export class JournalBudget {
  private readonly maxBytes: number;
  private readonly maxTailBytes: number;
  private readonly uses = new Set<JournalUse>();
  private readonly failing = new Set<JournalUse>();
  private bytes = 0;
  private tailBytes = 0;

  constructor(limit: number) {
    this.maxTailBytes = limit * tailShare;
    this.maxBytes = limit - this.maxTailBytes;
  }

  join(use: JournalUse): void {
    this.uses.add(use);
  }

  leave(use: JournalUse): void {
    this.reset(use);
    this.tailBytes -= use.tailBytes;
    use.tailBytes = 0;
    this.uses.delete(use);
    this.failing.delete(use);
  }

  /** Records whether a replica's snapshots fail, so that ordering one does not bound its entries. */
  setFailing(use: JournalUse, isFailing: boolean): void {
    if (isFailing) this.failing.add(use);
    else this.failing.delete(use);
  }

  /** The size of the entries beyond which such a replica refuses commands. */
  get failingShareBytes(): number {
    return (this.maxBytes + this.maxTailBytes) / Math.max(1, this.failing.size);
  }

  /** Records the size of a replica's entries. Returns true if it must take a snapshot. */
  report(use: JournalUse, bytes: number): boolean {
    if (use.isOrdered) return true;
    this.set(use, bytes);
    if (this.bytes > this.maxBytes) this.order();
    return use.isOrdered;
  }

  /** Called when a replica has begun or installed a snapshot. */
  reset(use: JournalUse): void {
    this.set(use, 0);
    use.isOrdered = false;
  }

  /**
   * Returns how many bytes of entries a replica may keep before its new snapshot, having written `grownBytes` since the last one. It
   * gets half of what is free, but at least an equal share, because an idle replica never gives its part back.
   */
  grantTail(use: JournalUse, grownBytes: number, wantedBytes: number): number {
    this.tailBytes -= use.tailBytes;
    const share = Math.max((this.maxTailBytes - this.tailBytes) / 2, this.maxTailBytes / this.uses.size);
    use.tailBytes = Math.floor(Math.min(share, wantedBytes, use.tailBytes + grownBytes));
    this.tailBytes += use.tailBytes;
    return use.tailBytes;
  }

  private set(use: JournalUse, bytes: number): void {
    this.bytes += bytes - use.bytes;
    use.bytes = bytes;
  }

  private order(): void {
    for (const use of [...this.uses].toSorted((a, b) => b.bytes - a.bytes)) {
      if (this.bytes <= this.maxBytes * refillShare) return;
      this.set(use, 0);
      use.isOrdered = true;
      use.request();
    }
  }
}
