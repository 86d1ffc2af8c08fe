/** The weight that earlier time slices keep with each new one. */
const decay = 0.9;

/** The recent average time for applying an entry, with its listeners and its caller's callback. */
export class ApplyCost {
  msPerEntry = 0;
  private ms = 0;
  private entries = 0;

  /** Notes a time slice. */
  add(ms: number, entries: number): void {
    this.ms = decay * this.ms + ms;
    this.entries = decay * this.entries + entries;
    this.msPerEntry = this.ms / Math.max(this.entries, 1);
  }
}
