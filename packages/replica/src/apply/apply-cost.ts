/** The weight that earlier time slices keep with each new one. */
const decay = 0.9;

/** The recent average time for applying an entry, with its listeners and its caller's callback. */
export class ApplyCost {
  msPerEntry = 0;
  /** The fillers that this member has proposed and not yet applied. They cost nothing, so they take no room in the log. */
  pendingFillers = 0;
  private ms = 0;
  private entries = 0;
  private fillersInSlice = 0;

  /** Notes that a filler was applied, which must not lower the average. */
  filled(): void {
    this.pendingFillers = Math.max(this.pendingFillers - 1, 0);
    this.fillersInSlice += 1;
  }

  /** Notes a time slice. */
  add(ms: number, applied: number): void {
    const entries = applied - this.fillersInSlice;
    this.fillersInSlice = 0;
    this.ms = decay * this.ms + ms;
    this.entries = decay * this.entries + entries;
    this.msPerEntry = this.ms / Math.max(this.entries, 1);
  }
}
