import type { Member } from '../member.ts';
import { Mean } from './statistics.ts';

const periodMs = 1000;
/** The time between two samples varies in this range. A fixed one could fall into step with a CPU limit, and never see its pauses. */
const minGapMs = 150;
const gapSpreadMs = 200;
const goldenRatio = 0.618_033_988_75;
/** A node rounds its timers up to this, which must not count as lag. */
const gridMs = 10;

/** Receives the samples. Both functions are called outside a turn. */
export interface SampleListener {
  sampled(): void;
  periodEnded(lagMs: number, callsPerSecond: number): void;
}

/** Measures the lag of the event loop a few times per second, and has one write timed each time. A pause of any length is one sample. */
export class Sampler<M> {
  private readonly member: Member<M>;
  private readonly listener: SampleListener;
  private readonly lagMs = new Mean();
  private timer: { cancel(): void } | undefined;
  private samples = 0;
  private period = { beganMs: 0, endMs: 0, work: 0 };

  constructor(member: Member<M>, listener: SampleListener) {
    this.member = member;
    this.listener = listener;
  }

  start(): void {
    if (this.timer !== undefined) return;
    const now = this.member.now();
    this.period = { beganMs: now, endMs: now + periodMs, work: this.member.meter.work };
    this.arm(now);
  }

  stop(): void {
    this.timer?.cancel();
    this.timer = undefined;
  }

  private arm(now: number): void {
    const dueMs = gridMs * Math.ceil((now + minGapMs + gapSpreadMs * ((++this.samples * goldenRatio) % 1)) / gridMs);
    this.timer = this.member.options.host.at(dueMs, () => this.sample(dueMs));
  }

  private sample(dueMs: number): void {
    const { member, period } = this;
    if (!member.alive) return;
    const now = member.now();
    this.lagMs.add(now - dueMs);
    member.meter.wantsWrite = true;
    this.arm(now);
    if (now < period.endMs) return this.listener.sampled();
    const { work } = member.meter;
    this.period = { beganMs: now, endMs: Math.max(period.endMs, now - periodMs / 2) + periodMs, work };
    this.listener.periodEnded(this.lagMs.take() ?? 0, (1000 * (work - period.work)) / (now - period.beganMs));
  }
}
