/** The least time after which a report is repeated. */
export const retryMs = 1000;
/** The cap on the backoff, which bounds the delay of an expiry whose proposals were all lost. */
const maxDoublings = 3;

interface Report {
  readonly firstMs: number;
  lastMs: number;
  repeats: number;
}

/**
 * The expiries that were reported and are not applied yet. Decides when to repeat one. A proposal may be lost, but it may also wait in
 * a long queue, and repeating all that wait would lengthen that queue faster than the cluster can commit it.
 */
export class ReportedExpiries<Id> {
  readonly #reports = new Map<Id, Report>();
  /** When an expiry was last applied. */
  #appliedMs = -Infinity;
  /** When that expiry was first reported. Its later reports prove nothing, because any of the copies may have been applied. */
  #appliedReportMs = -Infinity;

  get size(): number {
    return this.#reports.size;
  }

  ids(): Id[] {
    return [...this.#reports.keys()];
  }

  has(id: Id): boolean {
    return this.#reports.has(id);
  }

  /** Returns the time from which `id` should be reported, for the first time or again. */
  dueMs(id: Id): number {
    const report = this.#reports.get(id);
    // Proposals are applied in order, so one that a later proposal has overtaken is lost.
    if (report === undefined || this.#appliedReportMs > report.lastMs) return -Infinity;
    // The queue moves, and has not reached this proposal yet.
    if (this.#appliedMs > report.lastMs) return this.#appliedMs + retryMs;
    return report.lastMs + retryMs * 2 ** Math.min(report.repeats, maxDoublings);
  }

  reported(id: Id, nowMs: number): void {
    const report = this.#reports.get(id);
    if (report === undefined) return void this.#reports.set(id, { firstMs: nowMs, lastMs: nowMs, repeats: 0 });
    report.lastMs = nowMs;
    report.repeats++;
  }

  /** Called when `id`, which was reported, has ended. */
  applied(id: Id, nowMs: number): void {
    this.#appliedMs = nowMs;
    this.#appliedReportMs = this.#reports.get(id)?.firstMs ?? -Infinity;
    this.#reports.delete(id);
  }

  /** Called when a renewal has made the report void. An unknown id is ignored. */
  withdraw(id: Id): void {
    this.#reports.delete(id);
  }
}
