import { describe, expect, test } from 'vitest';
import { LoadLimit } from '../../src/commands/load-limit.ts';

const waitMs = 500;
const minLimit = 20;
const clientTimeoutMs = 3000;

/**
 * A queueing model: requests arrive at several members, and their leader completes `perMs` of them per millisecond, in order of
 * arrival.
 */
class Service {
  readonly limits: readonly LoadLimit[];
  /** The time that each accepted request took. */
  tookMs: number[] = [];
  refused = 0;
  private readonly perMs: number;
  private readonly burstMs: number;
  private readonly arrived: number[];
  private readonly inFlight: number[];
  private readonly queue: { readonly member: number; readonly atMs: number }[] = [];
  private nowMs = 0;
  private due = 0;
  private credit = 0;
  private finished = 0;

  /** `burstMs`: the interval in which work completes in bursts, as with a disk that writes much at once. */
  constructor(perMs: number, members = 3, burstMs = 1) {
    this.perMs = perMs;
    this.burstMs = burstMs;
    this.limits = Array.from({ length: members }, () => new LoadLimit(waitMs, minLimit));
    this.arrived = this.limits.map(() => 0);
    this.inFlight = this.limits.map(() => 0);
  }

  /** `load` is the request rate as a fraction of capacity. If `stands` is true, no work completes at all. */
  run(forMs: number, load: number, stands = false): this {
    for (const endMs = this.nowMs + forMs; this.nowMs < endMs; this.nowMs++) {
      for (this.due += this.perMs * load; this.due >= 1; this.due--) this.ask(this.queue.length + this.refused);
      this.credit = stands ? 0 : Math.min(this.credit + this.perMs, this.queue.length);
      // A burst takes some time, so that the limit is updated several times during it.
      const limit =
        this.burstMs === 1 ? this.credit : this.nowMs % this.burstMs < 25 ? Math.max(1, (this.perMs * this.burstMs) / 20) : 0;
      for (let left = limit; left >= 1 && this.credit >= 1; left--, this.credit--) this.finish();
      if (this.nowMs % 10 === 0) this.look();
    }
    return this;
  }

  /** Resets the results. */
  reset(): this {
    this.tookMs = [];
    this.refused = 0;
    return this;
  }

  /** The requests that were answered before their clients timed out, as a fraction of capacity. */
  goodput(overMs: number): number {
    return this.tookMs.filter((ms) => ms < clientTimeoutMs).length / (this.perMs * overMs);
  }

  private ask(place: number): void {
    const member = place % this.limits.length;
    if ((this.inFlight[member] ?? 0) >= (this.limits[member]?.limit ?? 0)) {
      this.refused++;
      return;
    }
    this.add(this.arrived, member, 1);
    this.add(this.inFlight, member, 1);
    this.queue.push({ member, atMs: this.nowMs });
  }

  private finish(): void {
    const request = this.queue.shift();
    if (request === undefined) return;
    this.finished++;
    this.add(this.inFlight, request.member, -1);
    this.tookMs.push(this.nowMs - request.atMs);
  }

  private look(): void {
    for (const [member, limit] of this.limits.entries())
      limit.observe(this.nowMs, this.arrived[member] ?? 0, this.inFlight[member] ?? 0, this.finished);
  }

  private add(counts: number[], member: number, more: number): void {
    counts[member] = (counts[member] ?? 0) + more;
  }
}

describe('load shedding', () => {
  test('sheds nothing below capacity', () => {
    expect(new Service(1).run(10_000, 0.95).refused).toBe(0);
  });

  test('a burst passes, however large it is', () => {
    const service = new Service(1).run(1000, 0.1);
    service.run(10, 200);
    expect(service.refused).toBe(0);
  });

  test.each([2, 3, 5, 10])('at %i times capacity, goodput stays close to capacity', (load) => {
    const service = new Service(1).run(2000, 0.9).reset().run(12_000, load);
    expect(service.goodput(12_000)).toBeGreaterThan(0.8);
    // The first moments are left out, because the limit is not known yet.
    service.reset().run(5000, load);
    expect(service.goodput(5000)).toBeGreaterThan(0.98);
    expect(Math.max(...service.tookMs)).toBeLessThan(3 * waitMs);
  });

  test.each([
    [2, 50],
    [10, 200],
    [4, 400],
    [4, 1000],
  ])('at %i times capacity, no request waits beyond the client timeout if work completes every %i ms', (load, burstMs) => {
    const service = new Service(0.3, 5, burstMs).run(4000, load).reset().run(12_000, load);
    expect(service.goodput(12_000)).toBeGreaterThan(0.8);
    service.reset().run(5000, load);
    expect(Math.max(...service.tookMs)).toBeLessThan(3 * waitMs + burstMs);
  });

  test('a slow member shares the capacity with the others', () => {
    const service = new Service(0.1).run(1000, 0.5).run(10_000, 3).reset().run(20_000, 3);
    expect(service.goodput(20_000)).toBeGreaterThan(0.98);
  });

  test('a pause in which nothing completes is not taken for load', () => {
    const service = new Service(1).run(3000, 0.3).run(1500, 0.3, true).run(3000, 0.3);
    expect(service.refused).toBe(0);
  });

  test('accepts everything again after the overload', () => {
    const service = new Service(1).run(5000, 5).run(2000, 0.9).reset().run(5000, 0.9);
    expect(service.refused).toBe(0);
    expect(service.limits.map(({ limit }) => limit)).toEqual(service.limits.map(() => Number.POSITIVE_INFINITY));
  });

  test.each([
    [2, 1],
    [10, 50],
    [10, 400],
  ])('2 s after %i times capacity nothing is shed, even if work completes every %i ms', (load, burstMs) => {
    const service = new Service(0.3, 3, burstMs).run(3000, 0.9).run(10_000, load).run(2000, 0.9).reset().run(5000, 0.9);
    expect(service.refused).toBe(0);
    expect(service.goodput(5000)).toBeGreaterThan(0.85);
  });

  test.each([
    ['the cluster is idle', 2],
    ['only other members have work', 3],
  ])('forgets its limit while %s, so that the next burst passes', (_what, applied) => {
    const limit = new LoadLimit(waitMs, minLimit);
    limit.observe(0, 100, 100, 0);
    limit.observe(300, 100, 50, 1);
    limit.observe(305, 170, 120, 1);
    limit.observe(310, 170, 0, 2);
    limit.observe(309 + waitMs, 170, 0, 2);
    expect(limit.limit).toBe(100 + minLimit);
    limit.observe(310 + waitMs, 170, 0, applied);
    expect(limit.limit).toBe(Infinity);
  });

  test('does not count work that timed out as throughput', () => {
    const limit = new LoadLimit(waitMs, minLimit);
    limit.observe(0, 1000, 1000, 0);
    limit.observe(300, 1000, 990, 1);
    limit.abandon(900);
    limit.observe(400, 1000, 80, 2);
    // Ten have completed in 100 ms, which was also the longest pause.
    expect(limit.limit).toBeCloseTo(0.1 * (waitMs + 100));
  });

  test('keeps its limit while nothing can complete, as without a leader', () => {
    const service = new Service(1, 1).run(5000, 5);
    const [limit] = service.limits;
    const before = limit?.limit;
    expect(before).toBeLessThan(2 * waitMs);
    for (let now = 5000; now < 9000; now += 10) limit?.suspend(now, 10_000, 400);
    expect(limit?.limit).toBe(before);
  });
});

describe('a pause', () => {
  /** Runs one sync after another, each of which completes what arrived before it. Returns the refusals, and the limit at the end. */
  function sync(perMs: number, syncsMs: readonly number[]): { readonly refused: number; readonly limit: number } {
    const load = new LoadLimit(waitMs, minLimit);
    let [now, arrived, done, refused] = [0, 0, 0, 0];
    for (const [i, ms] of syncsMs.entries()) {
      const written = arrived;
      for (const endMs = now + ms; now < endMs; now++) {
        if (arrived - done < load.limit) arrived += perMs;
        else refused++;
        load.observe(now, arrived, arrived - done, i);
      }
      done = written;
    }
    return { refused, limit: load.limit };
  }

  describe.each([
    [1 / 64, 2],
    [1, 2],
    [1, 50],
  ])('under %d requests a millisecond, with syncs of %i ms', (perMs, usualMs) => {
    const usual = (length: number): number[] => Array.from({ length }, () => usualMs);

    test.each([[[300]], [[1500]], [[300, 300]], [[300, 300, 300]], [[250, 2, 400]]])(
      'of %j ms sheds nothing, and leaves no limit behind',
      (pausesMs) => {
        expect(sync(perMs, [...usual(500), ...pausesMs, ...usual(5)])).toEqual({ refused: 0, limit: Infinity });
      },
    );
  });

  test('in which little has waited sets no limit, even if a burst is the first thing to arrive', () => {
    const limit = new LoadLimit(waitMs, minLimit);
    limit.observe(0, 2, 2, 0);
    limit.observe(300, 102, 101, 1);
    expect(limit.limit).toBe(Infinity);
  });

  test('leaves room for the throughput that was reached before it, without the idle time', () => {
    const limit = new LoadLimit(waitMs, minLimit);
    limit.observe(1000, 50, 50, 0);
    limit.observe(1125, 50, 0, 1);
    limit.observe(5000, 150, 100, 1);
    limit.observe(5300, 150, 90, 2);
    expect(limit.limit).toBe((50 / 125) * (waitMs + 300));
  });

  test('leaves little room for a throughput of long ago', () => {
    const limit = new LoadLimit(waitMs, minLimit);
    limit.observe(0, 1e6, 1e6, 0);
    for (let i = 1; i <= 300; i++) limit.observe(100 * i, 1e6 + 100 * i, 100, i);
    limit.observe(30_300, 1e6 + 30_000, 90, 301);
    expect(limit.limit).toBeCloseTo(waitMs + 300, -1);
  });

  test('with nothing in flight, as in a group that has quiesced, is no latency', () => {
    const limit = new LoadLimit(waitMs, minLimit);
    limit.observe(0, 0, 0, 0);
    limit.observe(60_000, 100, 100, 0);
    limit.observe(60_005, 100, 90, 1);
    expect(limit.limit).toBe(Infinity);
  });

  test('does not keep an overload that follows it from being shed', () => {
    const service = new Service(1, 1).run(3000, 0.2).run(300, 0.2, true).run(4000, 3).reset().run(3000, 3);
    expect(service.goodput(3000)).toBeGreaterThan(0.98);
    expect(Math.max(...service.tookMs)).toBeLessThan(3 * waitMs);
  });
});
