/** A request that is answered sooner has no distance to make up for, and its time is mostly that of the processors. */
const longMs = 20;
/** A transfer may take this many times as long as the quickest one, so that the link is seldom idle. */
const roundTrips = 6;
/** On a narrow link, larger transfers would only delay others and come closer to their deadlines. */
const maxMs = 1000;
/** This is half of the largest response that a member or a node sends by default. */
const maxBytes = 8 * 1_048_576;

/** Decides how many bytes a reader asks for before it waits for them. They exceed the minimum only on a link that is long and wide. */
export class TransferSize {
  bytes: number;
  private readonly minBytes: number;
  private shortestMs = Number.POSITIVE_INFINITY;

  constructor(minBytes: number) {
    this.bytes = this.minBytes = minBytes;
  }

  /** Notes that `bytes` have arrived within `tookMs` of their request. */
  measure(bytes: number, tookMs: number): void {
    this.shortestMs = Math.min(this.shortestMs, tookMs);
    const fitting = this.shortestMs < longMs ? 0 : (bytes * Math.min(roundTrips * this.shortestMs, maxMs)) / tookMs;
    this.bytes = Math.floor(Math.max(this.minBytes, Math.min(maxBytes, fitting)));
  }
}
