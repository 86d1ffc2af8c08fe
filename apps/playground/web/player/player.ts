import type { Message } from '../../src/recording/recording.ts';
import { countUntil } from '../../src/recording/timeline.ts';
import type { Timed } from '../../src/recording/timeline.ts';
import { formatLink, parseLink } from '../../src/scenario/link.ts';
import type { Link } from '../../src/scenario/link.ts';
import { defaultScenario, scenarioProblem } from '../../src/scenario/scenario.ts';
import type { Fault, Scenario } from '../../src/scenario/scenario.ts';
import { Run } from './run.ts';

/** What the inspectors show: one member in all lanes, or one message in its lane. */
export type Selection = { readonly member: number } | { readonly lane: number; readonly message: Message };

/** Virtual time per real time. */
export const speeds: readonly number[] = [0.01, 0.02, 0.05, 0.1, 0.25, 0.5, 1];

/** The fragment with which `quorate-sim view` opens a seed. */
const seedFragment = '#seed';
const minSpanMs = 5;

/** The state of the page: the run, the one clock of all lanes, and what the user has chosen. */
export class Player {
  readonly run: Run;
  nowMs = 0;
  isPlaying = false;
  speed = 0.1;
  /** The period that the space-time diagrams show. */
  spanMs = 400;
  selection: Selection | undefined;
  /** What went wrong last, until the next run. */
  problem = '';
  readonly changed: () => void;
  private readonly reducedMotion = matchMedia('(prefers-reduced-motion: reduce)');

  constructor(changed: () => void) {
    this.changed = changed;
    this.run = new Run(changed, (text) => this.report(text));
  }

  get prefersStillness(): boolean {
    return this.reducedMotion.matches;
  }

  /** Opens a link's fragment. A bad one gets a message, above the default run. */
  open(fragment: string): void {
    if (fragment === seedFragment) return this.openSeed();
    const link = parseLink(fragment);
    this.start('problem' in link ? { scenario: defaultScenario, atMs: 0 } : link);
    if ('problem' in link) this.report(`${link.problem} The default run is shown instead.`);
  }

  /** Runs other settings or faults, and stays at the current time. `sameUntilMs` is the time of the first difference. */
  change(scenario: Scenario, sameUntilMs = 0): void {
    const problem = scenarioProblem(scenario);
    this.report(problem ?? '');
    if (problem !== undefined) return;
    // The browser's Back then undoes the change.
    this.updateAddress();
    history.pushState(null, '');
    this.nowMs = Math.min(this.nowMs, scenario.seconds * 1000);
    if (this.selection !== undefined && 'message' in this.selection) this.selection = undefined;
    this.run.simulate(scenario, undefined, { nowMs: this.nowMs, sameUntilMs });
    this.updateAddress();
  }

  /** Applies a fault now, after any other fault of this millisecond. */
  addFault(fault: Omit<Fault, 'atMs'>): void {
    const { scenario } = this.run;
    if (scenario === undefined) return;
    const atMs = (this.nowMs = Math.ceil(this.nowMs));
    this.change(
      { ...scenario, faults: scenario.faults.toSpliced(countUntil(scenario.faults, atMs), 0, { ...fault, atMs }) },
      atMs,
    );
  }

  /** Moves the clock while playing. It waits at the end of what the worker has delivered. */
  advance(realMs: number): void {
    if (!this.isPlaying) return;
    const { knownMs, toMs, lanes } = this.run;
    // Nothing moves while the members start and connect.
    if (this.nowMs === 0) this.nowMs = Math.min(knownMs, lanes[0]?.recording.messages[0]?.atMs ?? 0);
    this.nowMs = Math.max(this.nowMs, Math.min(this.nowMs + realMs * this.speed, knownMs));
    if (this.nowMs >= toMs) this.isPlaying = false;
  }

  toggle(): void {
    this.isPlaying = !this.isPlaying;
    if (this.isPlaying && this.nowMs >= this.run.toMs) this.nowMs = this.run.lesson?.steps[0]?.atMs ?? this.run.fromMs;
    this.updateAddress();
    this.changed();
  }

  seek(atMs: number): void {
    this.nowMs = Math.min(Math.max(atMs, this.run.fromMs), this.run.toMs);
    this.changed();
  }

  /** Plays from a time, unless the user prefers that nothing moves by itself. */
  playFrom(atMs: number): void {
    this.isPlaying ||= !this.prefersStillness;
    this.seek(atMs);
  }

  /** Pauses at the next or previous message of any lane, and selects it. Messages that left together are visited in turn. */
  stepMessage(direction: 1 | -1): void {
    const { selection, nowMs } = this;
    const current = selection !== undefined && 'message' in selection && selection.message.atMs === nowMs ? selection : undefined;
    const candidates = this.run.lanes.flatMap((one, lane) => {
      const messages = one?.recording.messages ?? [];
      // Of the messages that leave right now, those of the lanes before the selected one count as past.
      const isNowPast = current === undefined ? direction > 0 : lane < current.lane;
      const next = isNowPast ? countUntil(messages, nowMs) : countBefore(messages, nowMs);
      const i = current?.lane === lane ? messages.indexOf(current.message) + direction : next + Math.min(direction, 0);
      const message = messages[i];
      return message === undefined ? [] : [{ lane, message }];
    });
    const found = candidates.toSorted((a, b) => a.message.atMs - b.message.atMs).at(direction > 0 ? 0 : -1);
    if (found !== undefined) this.selection = found;
    this.pauseAt(found?.message.atMs);
  }

  /** Pauses at the next or previous time at which any lane commits. */
  stepCommit(direction: 1 | -1): void {
    const times = this.run.lanes.flatMap((lane) => {
      const commits = lane?.recording.commits ?? [];
      return commits[direction > 0 ? countUntil(commits, this.nowMs) : countBefore(commits, this.nowMs) - 1]?.atMs ?? [];
    });
    this.pauseAt(times.toSorted((a, b) => direction * (a - b))[0]);
  }

  select(selection: Selection | undefined): void {
    this.selection = selection;
    if (selection !== undefined && 'message' in selection) this.isPlaying = false;
    this.changed();
  }

  zoom(factor: number): void {
    this.spanMs = Math.max(minSpanMs, Math.min(this.spanMs * factor, this.run.toMs - this.run.fromMs));
    this.changed();
  }

  setSpeed(speed: number): void {
    this.speed = speed;
    this.changed();
  }

  /** Puts the run into the address bar, and the time too unless it is moving. Browsers limit how often that may be done. */
  updateAddress(): void {
    const { scenario, lesson } = this.run;
    if (scenario === undefined) return;
    history.replaceState(null, '', `#${formatLink({ scenario, lesson, atMs: this.isPlaying ? undefined : this.nowMs })}`);
  }

  report(problem: string): void {
    this.problem = problem;
    this.changed();
  }

  private pauseAt(atMs: number | undefined): void {
    this.isPlaying = false;
    this.seek(atMs ?? this.nowMs);
  }

  private start({ scenario, lesson, atMs }: Link): void {
    this.nowMs = atMs ?? lesson?.steps[0]?.atMs ?? 0;
    this.isPlaying = atMs === undefined && !this.prefersStillness;
    this.selection = undefined;
    this.run.simulate(scenario, lesson, { nowMs: this.nowMs, sameUntilMs: 0 });
    this.report('');
  }

  private openSeed(): void {
    this.isPlaying = false;
    this.report('');
    const show = (isCurrent: boolean): void => {
      if (!isCurrent) return;
      const violation = this.run.lanes[0]?.recording.violation;
      const [member] = violation?.members ?? [];
      this.selection = member === undefined ? undefined : { member };
      // The links of a seed take about a millisecond.
      this.speed = 0.01;
      this.spanMs = 100;
      this.seek(violation?.atMs ?? 0);
    };
    this.run.fetchSeed().then(show, (error: unknown) => {
      this.report(
        `The seed could not be loaded (${String(error)}). Only the “quorate-sim view” that printed this link serves it.`,
      );
    });
  }
}

function countBefore(items: readonly Timed[], atMs: number): number {
  let count = countUntil(items, atMs);
  while (items[count - 1]?.atMs === atMs) count -= 1;
  return count;
}
