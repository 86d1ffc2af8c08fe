import type { ReplicaContext } from '../replica-context.ts';
import type { LoopPeriod } from './own-delays.ts';
import { Mean } from './statistics.ts';

const periodMs = 1000;
/** The time between two samples varies in this range. A fixed one could fall into step with a CPU limit, and never see its pauses. */
const minGapMs = 150;
const gapSpreadMs = 200;
const goldenRatio = 0.618_033_988_75;
/** A node rounds its timers up to this, which must not count as lag. */
const gridMs = 10;
/** Calls that had the CPU for less than this share of their time were mostly paused. */
const minCpuShare = 0.5;

/** Receives the samples. Both functions are called outside a turn. */
export interface SampleListener {
  sampled(): void;
  periodEnded(loop: LoopPeriod): void;
}

/** Measures the lag of the event loop a few times per second, and has one write timed each time. A pause of any length is one sample. */
export class Sampler<M> {
  private readonly member: ReplicaContext<M>;
  private readonly listener: SampleListener;
  private readonly lagMs = new Mean();
  private readonly ownLagMs = new Mean();
  private timer: { cancel(): void } | undefined;
  private samples = 0;
  private period = { beganMs: 0, endMs: 0, calls: 0, clientsMs: 0 };
  private cpuMs = 0;

  constructor(member: ReplicaContext<M>, listener: SampleListener) {
    this.member = member;
    this.listener = listener;
  }

  start(): void {
    if (this.timer !== undefined) return;
    const now = this.member.now();
    this.period = { beganMs: now, endMs: now + periodMs, calls: this.member.meter.calls, clientsMs: 0 };
    this.arm(now);
  }

  stop(): void {
    this.timer?.cancel();
    this.timer = undefined;
  }

  private arm(now: number): void {
    const dueMs = gridMs * Math.ceil((now + minGapMs + gapSpreadMs * ((++this.samples * goldenRatio) % 1)) / gridMs);
    for (const budget of this.member.meter.budgets) budget.clientTime.restart(dueMs);
    this.timer = this.member.options.host.at(dueMs, () => this.sample(dueMs));
  }

  private sample(dueMs: number): void {
    const { member, period } = this;
    if (!member.alive) return;
    const now = member.now();
    const { calls } = member.meter;
    const clientsMs = this.sumOf('totalMs');
    period.clientsMs += clientsMs;
    this.lagMs.add(now - dueMs);
    this.ownLagMs.add(Math.max(0, now - dueMs - this.explainedMs(clientsMs)));
    member.meter.wantsWrite = true;
    this.arm(now);
    if (now < period.endMs) return this.listener.sampled();
    this.period = { beganMs: now, endMs: Math.max(period.endMs, now - periodMs / 2) + periodMs, calls, clientsMs: 0 };
    const callsPerSecond = (1000 * (calls - period.calls)) / (now - period.beganMs);
    const clientsShare = period.clientsMs / (now - period.beganMs);
    this.listener.periodEnded({
      lagMs: this.lagMs.take() ?? 0,
      ownLagMs: this.ownLagMs.take() ?? 0,
      callsPerSecond,
      clientsShare,
    });
  }

  /** The part of this sample's lag in which users' code ran for clients. Any other member would have that lag too. */
  private explainedMs(clientsMs: number): number {
    const cpuMs = this.member.options.host.cpuMs?.();
    const cpuShare = ((cpuMs ?? Infinity) - this.cpuMs) / clientsMs;
    this.cpuMs = cpuMs ?? 0;
    // The pauses of a CPU limit fall into the calls that have used it up. Those calls then seem long, but have had little CPU time.
    return this.sumOf('overdueMs') * (cpuShare < minCpuShare ? cpuShare : 1);
  }

  private sumOf(figure: 'totalMs' | 'overdueMs'): number {
    return [...this.member.meter.budgets].reduce((ms, { clientTime }) => ms + clientTime[figure], 0);
  }
}
