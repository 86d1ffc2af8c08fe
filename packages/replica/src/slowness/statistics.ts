/** The mean of the samples of one period. */
export class Mean {
  private sum = 0;
  private count = 0;

  add(sample: number): void {
    this.sum += sample;
    this.count += 1;
  }

  /** Returns the mean, or undefined without samples, and begins the next period. */
  take(): number | undefined {
    const mean = this.count === 0 ? undefined : this.sum / this.count;
    this.sum = this.count = 0;
    return mean;
  }
}

/** Of the values of a member's peers, this is the worst that the member needs for a majority. */
export function lowerMedian(values: readonly number[], key = (value: number): number => value): number | undefined {
  return values.toSorted((a, b) => key(a) - key(b))[(values.length - 1) >> 1];
}

const keptPeriods = 8;
const slowPeriods = 6;
/** A disk with few writes is judged by older periods, up to this age. The entries that only record the time are too rare for a verdict. */
const maxAgeMs = 20_000;

/**
 * One kind of delay in the latest periods. A member compares its own `lasting` with the `high` of its peers. So no single pause makes it
 * slow, and if all become slow together, each learns that of the others before it could single itself out.
 */
export class Delays {
  private periods: { readonly ms: number; readonly unexplainedMs: number; readonly atMs: number }[] = [];

  /** Ends a period, which does not count if `ms` is undefined. `unexplainedMs` is the part of `ms` that counts against this member. */
  add(now: number, ms: number | undefined, unexplainedMs: number): void {
    if (ms !== undefined) this.periods.push({ ms, unexplainedMs, atMs: now });
    this.periods = this.periods.filter(({ atMs }) => now - atMs < maxAgeMs).slice(-keptPeriods);
  }

  /** The unexplained delay that most periods have reached. */
  get lasting(): number {
    return this.periods.map(({ unexplainedMs }) => unexplainedMs).toSorted((a, b) => b - a)[slowPeriods - 1] ?? 0;
  }

  /** The delay that a third of the periods have reached, or NaN without any. */
  get high(): number {
    return this.periods.map(({ ms }) => ms).toSorted((a, b) => b - a)[Math.floor(this.periods.length / 3)] ?? Number.NaN;
  }
}
