import { setTimeout as sleep } from 'node:timers/promises';
import { encodeIntoCompressedBase64 } from 'hdr-histogram-js';
import type { Histogram } from 'hdr-histogram-js';
import { seededRandom } from '../statistics/random.ts';
import type { Random } from '../statistics/random.ts';
import { hasSettled } from '../statistics/steady-state.ts';
import type { Operation, Workload } from '../workload/workload.ts';
import { arrivalsOf } from './arrivals.ts';
import type { Arrivals } from './arrivals.ts';
import { CallTally } from './call-tally.ts';
import type { ClientRoundTrips, LoadMeasurement, LoadPlan, LoadReading, OperationHistory, WarmUpReport } from './load-plan.ts';
import { newHistogram, recordMs } from './histogram.ts';
import type { HandOverSample, OperationOutcome, Target } from './target.ts';

const outcomes: readonly OperationOutcome[] = ['succeeded', 'failed', 'unknown'];
/** The number of puts in flight while keys are written before the load starts. */
const preparingInFlight = 64;
/** At a distance that many would take minutes, so up to this many bytes are in flight. */
const preparingBytes = 1_048_576;
/** An open loop drops arrivals while this much is in flight. It is far more than members queue before they shed load. */
const maxInFlightBytes = 256 * 1_048_576;
/** What an operation in flight counts besides its body, so that the limit also bounds their number. */
const overheadBytes = 4096;
const windowsOfMeasurement = 20;
const pollMs = 2;

interface Success {
  readonly operation: Operation;
  readonly intendedMs: number;
  readonly sentMs: number;
  readonly handOver: HandOverSample | undefined;
  readonly site: number | undefined;
}

/** Runs one load against one cluster, as a closed loop or as an open loop with a fixed schedule. */
export class LoadDriver {
  readonly #plan: LoadPlan;
  readonly #workload: Workload;
  readonly #target: Target;
  readonly #random: Random;
  readonly #counts = { intended: 0, succeeded: 0, failed: 0, unknown: 0, dropped: 0 };
  #latency: Histogram = newHistogram();
  #fromSend: Histogram = newHistogram();
  /** Only for lock handovers: the latencies of the reference commits, and the number of wake-ups. */
  #commits: Histogram = newHistogram();
  #wakeUps = 0;
  #bySite: Histogram[] = [];
  #calls = new CallTally();
  #measuring = false;
  #running = false;
  #isOpen = false;
  #inFlightBytes = 0;
  #arrivals: Arrivals = () => 0;
  #beganMs = 0;
  #nextMs = 0;
  #timer: NodeJS.Timeout | undefined;
  #history: { sentAtMs: number[]; endedAtMs: number[]; outcomes: number[] } | undefined;

  constructor(plan: LoadPlan, workload: Workload, target: Target) {
    this.#plan = plan;
    this.#workload = workload;
    this.#target = target;
    this.#random = seededRandom(plan.seed);
  }

  /**
   * Writes all keys, then starts the load and waits until throughput is steady or the warm-up times out. The load keeps running.
   */
  async warmUp(): Promise<WarmUpReport> {
    await this.#prepare();
    this.#begin();
    const { warmUp, loop } = this.#plan;
    const began = performance.now();
    const perSecond: number[] = [];
    for (;;) {
      perSecond.push(await this.#window(warmUp.windowSeconds));
      // In an open loop the schedule sets the throughput, so a window counts as steady if it keeps up with the schedule.
      const rates = loop.kind === 'closed' ? perSecond : perSecond.map((rate) => (rate >= loop.ratePerSecond * 0.9 ? 1 : rate));
      const steady = warmUp.operations === undefined ? hasSettled(rates, warmUp) : this.#counts.succeeded >= warmUp.operations;
      const seconds = (performance.now() - began) / 1000;
      if (steady || seconds >= warmUp.mostSeconds) return { steady, seconds, windowsPerSecond: perSecond };
    }
  }

  reading(): LoadReading {
    const { user, system } = process.cpuUsage();
    return { succeeded: this.#counts.succeeded, cpuSeconds: (user + system) / 1e6 };
  }

  /** Turns the running load into an open loop with Poisson arrivals at this rate, and waits for the given time. */
  async offer(ratePerSecond: number, settleSeconds: number): Promise<void> {
    this.#schedule({ ratePerSecond, arrivals: 'exponential' });
    await sleep(settleSeconds * 1000);
  }

  /** Measures the running load for the given time. */
  measure(seconds: number): Promise<LoadMeasurement> {
    return this.#measure(async () => {
      const perSecond: number[] = [];
      while (perSecond.length < windowsOfMeasurement) perSecond.push(await this.#window(seconds / windowsOfMeasurement));
      return perSecond;
    });
  }

  /** Resumes the load, measures it and pauses it. A stall prolongs the turn until an operation succeeds, so that it has a rate. */
  async turn(seconds: number): Promise<LoadMeasurement> {
    await this.resume();
    const measured = await this.#measure(async () => {
      await Promise.all([sleep(seconds * 1000), this.#untilSuccess()]);
      this.#running = false;
      return [];
    });
    await this.pause();
    return measured;
  }

  /** Stops sending, and waits up to one operation timeout for the operations in flight. */
  pause(): Promise<void> {
    this.#running = this.#isOpen = false;
    clearTimeout(this.#timer);
    return this.#until(() => this.#inFlightBytes === 0);
  }

  /** Continues a paused load, and waits until the first operation has succeeded. */
  async resume(): Promise<void> {
    if (this.#running) return;
    this.#begin();
    await this.#untilSuccess();
  }

  #untilSuccess(): Promise<void> {
    const { succeeded } = this.#counts;
    return this.#until(() => this.#counts.succeeded > succeeded);
  }

  async #until(isDone: () => boolean): Promise<void> {
    const deadline = performance.now() + this.#plan.timeoutMs;
    while (!isDone() && performance.now() < deadline) await sleep(pollMs);
  }

  async #measure(windows: () => Promise<readonly number[]>): Promise<LoadMeasurement> {
    const before = { ...this.#counts };
    this.#latency = newHistogram();
    this.#fromSend = newHistogram();
    this.#commits = newHistogram();
    this.#wakeUps = 0;
    this.#bySite = this.#sites.map(() => newHistogram());
    this.#calls = new CallTally();
    this.#measuring = true;
    const began = performance.now();
    const windowsPerSecond = await windows();
    const seconds = (performance.now() - began) / 1000;
    this.#measuring = false;
    const { intended, succeeded, failed, unknown, dropped } = this.#counts;
    const commitLatency = this.#commits.totalCount > 0 && encodeIntoCompressedBase64(this.#commits);
    return {
      seconds,
      intended: intended - before.intended,
      succeeded: succeeded - before.succeeded,
      failed: failed - before.failed,
      unknown: unknown - before.unknown,
      dropped: dropped - before.dropped,
      windowsPerSecond,
      latency: encodeIntoCompressedBase64(this.#latency),
      latencyFromSend: this.#isOpen ? encodeIntoCompressedBase64(this.#fromSend) : undefined,
      ...(this.#bySite.length > 0 && { latencyBySite: this.#bySite.map((one) => encodeIntoCompressedBase64(one)) }),
      ...this.#calls.samples(),
      handOver: commitLatency === false ? undefined : { commitLatency, wakeUps: this.#wakeUps },
    };
  }

  /** Starts recording every operation. */
  watch(): void {
    this.#history = { sentAtMs: [], endedAtMs: [], outcomes: [] };
  }

  /** Stops recording, and returns the recorded operations. */
  history(): OperationHistory {
    const history = this.#history ?? { sentAtMs: [], endedAtMs: [], outcomes: [] };
    this.#history = undefined;
    return history;
  }

  get #sites(): ClientRoundTrips {
    const { connection } = this.#plan;
    return (connection.kind === 'native' ? connection.sites : undefined) ?? [];
  }

  async #prepare(): Promise<void> {
    const operations = this.#workload.prepare()[Symbol.iterator]();
    const worker = async (): Promise<void> => {
      for (let next = operations.next(); next.done !== true; next = operations.next()) {
        const operation = next.value;
        const outcome = await new Promise<OperationOutcome>((resolve) => this.#target.send(operation, resolve));
        if (outcome !== 'succeeded') throw new Error(`writing the initial keys failed (outcome: ${outcome})`);
      }
    };
    const distant = this.#sites.length === 0 ? 0 : Math.min(1024, preparingBytes / this.#plan.sizes.valueBytes);
    await Promise.all(Array.from({ length: Math.max(preparingInFlight, distant) }, worker));
  }

  #begin(): void {
    this.#running = true;
    const { loop } = this.#plan;
    if (loop.kind === 'closed') {
      for (let i = 0; i < loop.inFlight; i++) this.#sendClosed();
      return;
    }
    this.#schedule(loop);
  }

  #schedule(loop: Parameters<typeof arrivalsOf>[0]): void {
    this.#arrivals = arrivalsOf(loop, this.#random);
    this.#beganMs = performance.now();
    this.#nextMs = this.#beganMs + this.#arrivals();
    if (this.#isOpen) return;
    this.#isOpen = true;
    this.#tick();
  }

  #sendClosed(): void {
    this.#counts.intended++;
    this.#send(performance.now(), () => {
      if (this.#running && !this.#isOpen) this.#sendClosed();
    });
  }

  /** Sends the operations that are due. Timers have a resolution of 1 ms at best, so each response also triggers sending. */
  #tick(): void {
    if (!this.#running) return;
    this.#sendDue();
    this.#timer = setTimeout(() => this.#tick(), Math.max(0, this.#nextMs - performance.now()));
  }

  #sendDue(): void {
    // The clock is read once. Otherwise a schedule that is faster than this process would keep it from ever reading a response.
    for (const now = performance.now(); this.#nextMs <= now; this.#nextMs = this.#beganMs + this.#arrivals()) {
      this.#counts.intended++;
      if (this.#inFlightBytes >= maxInFlightBytes) {
        this.#counts.failed++;
        this.#counts.dropped++;
        continue;
      }
      this.#send(this.#nextMs, () => {
        if (this.#running) this.#sendDue();
      });
    }
  }

  #send(intendedMs: number, after: () => void): void {
    const sentMs = performance.now();
    const operation = this.#workload.operation(this.#random);
    const bytes = operation.body.length + (operation.next?.body.length ?? 0) + overheadBytes;
    this.#inFlightBytes += bytes;
    this.#target.send(operation, (outcome, handOver, site) => {
      this.#inFlightBytes -= bytes;
      this.#ended(outcome, sentMs);
      if (this.#measuring && outcome === 'succeeded') this.#record({ operation, intendedMs, sentMs, handOver, site });
      after();
    });
  }

  #ended(outcome: OperationOutcome, sentMs: number): void {
    const now = performance.now();
    this.#counts[outcome]++;
    const history = this.#history;
    if (history === undefined) return;
    history.sentAtMs.push(performance.timeOrigin + sentMs);
    history.endedAtMs.push(performance.timeOrigin + now);
    history.outcomes.push(outcomes.indexOf(outcome));
  }

  #record({ operation, intendedMs, sentMs, handOver, site }: Success): void {
    const now = performance.now();
    recordMs(this.#latency, handOver?.handOverMs ?? now - intendedMs);
    this.#calls.add(operation, now - intendedMs);
    if (this.#isOpen) recordMs(this.#fromSend, now - sentMs);
    const ofSite = site === undefined ? undefined : this.#bySite[site];
    if (ofSite !== undefined) recordMs(ofSite, now - intendedMs);
    if (handOver === undefined) return;
    recordMs(this.#commits, handOver.commitMs);
    this.#wakeUps += handOver.wakeUps;
  }

  /** Waits for the given time, and returns the successful operations per second during it. */
  async #window(seconds: number): Promise<number> {
    const before = this.#counts.succeeded;
    const began = performance.now();
    await sleep(seconds * 1000);
    return ((this.#counts.succeeded - before) / (performance.now() - began)) * 1000;
  }
}
