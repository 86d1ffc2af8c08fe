/** A replica that may hold a slot. `request` schedules its next turn. */
interface Contender {
  request(): void;
}

/** A semaphore for replicas, which get their slots in the order in which they first asked. */
export class Slots {
  private readonly count: number;
  private readonly holders = new Set<Contender>();
  private readonly waiting = new Set<Contender>();

  constructor(count: number) {
    this.count = count;
  }

  /** Returns true if the replica holds a slot now. Otherwise it gets a turn once it does, and must then use or release the slot. */
  acquire(contender: Contender): boolean {
    if (this.holders.size < this.count) this.holders.add(contender);
    else if (!this.holders.has(contender)) this.waiting.add(contender);
    return this.holders.has(contender);
  }

  /** Gives up the replica's slot or its position in the queue, if it has either. */
  release(contender: Contender): void {
    if (this.holders.size === 0) return;
    this.waiting.delete(contender);
    if (!this.holders.delete(contender)) return;
    const [next] = this.waiting;
    if (next === undefined) return;
    this.waiting.delete(next);
    this.holders.add(next);
    next.request();
  }
}
