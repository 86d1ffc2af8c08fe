import { ProgressDisplay } from '@quorate/server/internal';
import { progressLine } from '../campaign/progress.ts';
import type { Totals } from '../campaign/totals.ts';
import type { CommandIo } from './command-io.ts';

/** The minimum time between two progress lines, on a terminal and elsewhere. */
const terminalMs = 100;
const fileMs = 10_000;

/** Measures the progress of a run and prints it. */
export class ProgressMeter {
  private readonly all: number;
  private readonly io: CommandIo;
  private readonly totals: Totals;
  private readonly beganMs: number;
  private readonly beganCpuMs: number;
  private readonly display: ProgressDisplay;
  private endedCpuMs: number | undefined;

  constructor(all: number, io: CommandIo, totals: Totals) {
    this.all = all;
    this.io = io;
    this.totals = totals;
    this.beganMs = io.wallMs();
    this.beganCpuMs = io.cpuMs();
    const { stderr, isTerminal, wallMs } = io;
    this.display = new ProgressDisplay({ stderr, isTerminal, nowMs: wallMs, intervalMs: isTerminal ? terminalMs : fileMs });
  }

  /** The CPU time of all threads from the beginning to the end of the run. */
  get cpuSeconds(): number {
    return ((this.endedCpuMs ?? this.io.cpuMs()) - this.beganCpuMs) / 1000;
  }

  /** Called after each seed. */
  tick(): void {
    this.display.update(() => this.line());
  }

  end(): void {
    this.endedCpuMs = this.io.cpuMs();
    this.display.finish(this.line());
  }

  private line(): string {
    const { io, totals, all } = this;
    return progressLine({
      done: totals.seeds,
      all,
      failed: totals.failedSeeds,
      simulatedSeconds: totals.simulatedMs / 1000,
      cpuSeconds: this.cpuSeconds,
      wallSeconds: (io.wallMs() - this.beganMs) / 1000,
    });
  }
}
