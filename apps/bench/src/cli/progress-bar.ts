import { ProgressDisplay } from '@quorate/server/internal';
import type { Progress } from '../measure/progress.ts';
import type { CommandIo } from './command-io.ts';

const barWidth = 20;
/** The time between two progress lines of one stage, if the output is not a terminal. */
const plainMs = 60_000;
const drawMs = 500;
/** The weight of the announced durations against those seen so far. Without it, one slow start would multiply an hour's estimate. */
const trustSeconds = 60;

/** Steps of one kind. `done` of them have taken `spentSeconds`, and `steps` are left. */
interface Batch {
  steps: number;
  readonly secondsEach: number;
  done: number;
  spentSeconds: number;
}

/** Shows the current step and an estimate of the remaining time, with a bar on a terminal. */
export class ProgressBar implements Progress {
  /** False while most steps have not been announced yet. */
  showsEstimate = true;
  readonly #io: CommandIo;
  readonly #display: ProgressDisplay;
  #text = 'starting';
  #doneSteps = 0;
  /** The expected duration of the completed steps. */
  #doneSeconds = 0;
  #left: Batch[] = [];
  #stepBeganMs = 0;
  #spentMs = 0;
  #timer: NodeJS.Timeout | undefined;

  constructor(io: CommandIo) {
    this.#io = io;
    this.#display = new ProgressDisplay({ ...io, intervalMs: io.isTerminal ? 0 : plainMs });
    this.#stepBeganMs = io.nowMs();
    if (io.isTerminal) this.#timer = setInterval(() => this.#show(), drawMs).unref();
  }

  expect(steps: number, secondsEach: number): void {
    if (steps > 0) this.#left.push({ steps, secondsEach, done: 0, spentSeconds: 0 });
  }

  begin(text: string): void {
    this.#text = text;
    this.#stepBeganMs = this.#io.nowMs();
    this.#show();
  }

  done(): void {
    const ms = this.#io.nowMs() - this.#stepBeganMs;
    const [batch] = this.#left;
    if (batch !== undefined) {
      batch.done++;
      batch.spentSeconds += ms / 1000;
    }
    this.#spentMs += ms;
    this.#doneSeconds += this.#take();
    this.#doneSteps++;
  }

  skip(steps: number): void {
    for (let i = 0; i < steps; i++) this.#take();
  }

  note(text: string): void {
    this.#display.note(text);
  }

  /** Stops redrawing, and erases the bar. */
  end(): void {
    clearInterval(this.#timer);
    this.#timer = undefined;
    this.#display.clear();
  }

  /** Removes the next expected step, and returns its expected duration. Steps run in the order in which they were announced. */
  #take(): number {
    const [first] = this.#left;
    if (first === undefined) return 0;
    first.steps--;
    if (first.steps === 0) this.#left.shift();
    return first.secondsEach;
  }

  #show(): void {
    this.#display.update(() => this.#render(), stageOf(this.#text));
  }

  /** A step is expected to take as long as the earlier ones of its kind. The scaled announcement counts as one of them. */
  #leftSeconds(): number {
    const slowdown = (this.#spentMs / 1000 + trustSeconds) / (this.#doneSeconds + trustSeconds);
    const each = ({ secondsEach, done, spentSeconds }: Batch): number => (secondsEach * slowdown + spentSeconds) / (done + 1);
    const [current] = this.#left;
    // A step that overruns does not shorten the others.
    const passed = current === undefined ? 0 : Math.min(each(current), (this.#io.nowMs() - this.#stepBeganMs) / 1000);
    return this.#left.reduce((sum, batch) => sum + batch.steps * each(batch), 0) - passed;
  }

  #render(): string {
    const { isTerminal, columns } = this.#io;
    const steps = this.#doneSteps + this.#left.reduce((sum, one) => sum + one.steps, 0);
    const share = steps === 0 ? 0 : this.#doneSteps / steps;
    const estimate = this.showsEstimate ? `, about ${duration(this.#leftSeconds())} left` : '';
    const line = `${this.#doneSteps}/${steps}${estimate} · ${this.#text}`;
    if (!isTerminal) return line;
    const filled = Math.round(share * barWidth);
    const whole = `[${'█'.repeat(filled)}${'·'.repeat(barWidth - filled)}] ${line}`;
    return whole.slice(0, Math.max(20, columns() - 1));
  }
}

/** Returns the stage of a step: its description up to the first colon. */
function stageOf(text: string): string {
  return text.replace(/:.*$/su, '');
}

/** Formats a duration in seconds, minutes or hours. */
function duration(seconds: number): string {
  if (seconds < 90) return `${Math.ceil(seconds)} s`;
  if (seconds < 5400) return `${Math.ceil(seconds / 60)} min`;
  return `${(seconds / 3600).toFixed(1)} h`;
}
