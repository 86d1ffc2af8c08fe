import { decodeText, describeValue, encodeText } from '@quorate/interface';
import type { Stamp, Tenure } from '@quorate/interface';
import type { FailingTimer } from '@quorate/replica';
import type { Answer } from './answers.ts';
import { decodePatch } from './mutations/patches/patch-format.ts';
import { textOf, withoutStack } from './plain-values.ts';
import type { StateDefinition } from './state-definition.ts';

/** What `Timers` uses of its state machine. */
interface TimerParts<State> {
  /** Returns a read-only view. */
  readonly state: () => State;
  readonly wallMs: () => number;
  readonly warn: (text: string) => void;
}

interface Timer<State> {
  readonly type: string;
  readonly dueOf: (state: State) => unknown;
  /** The command by which the leader knows that it must check the time again. */
  readonly command: string;
  /** The runs in this tenure after which the due time has not moved on. */
  attempts?: { readonly dueMs: number; readonly count: number; readonly retryAtMs: number } | undefined;
  problem?: string | undefined;
}

/** The wait for the effect of a run. It doubles with each run that has had none. */
const retry = { firstMs: 1000, maxMs: 60_000 } as const;
/** A wait is measured on the monotonic clock, so the wall clock is read again at least this often, in case it was set. */
const maxSleepMs = 60_000;
/** After a check, changes of the state cause no other for this long, or for this multiple of its cost. */
const pause = { minMs: 10, factor: 4 } as const;
const staysDue =
  'it is still due. Its mutation must handle all that is due, so that the time moves on. A full state or disk may also have refused it.';

/**
 * Runs a state's timers as a leader task. Nothing about them is stored: a due time is a function of the state, so each leader computes it
 * anew. The state may change between a check and its mutation, so the mutation checks again, on its draft and with its own stamp. That
 * also makes it harmless to propose a run twice.
 */
export class Timers<State extends object> {
  readonly #timers: readonly Timer<State>[];
  readonly #parts: TimerParts<State>;
  #tenure: Tenure | undefined;
  #next: { readonly atMs: number; readonly timer: { cancel(): void } } | undefined;
  #pausedUntilMs = 0;
  /** The timer whose mutation is being prepared. */
  #running: Timer<State> | undefined;

  constructor(timers: NonNullable<StateDefinition<State, never, unknown>['timers']>, parts: TimerParts<State>) {
    this.#parts = parts;
    this.#timers = Object.entries(timers).map(([type, dueOf]) => ({
      type,
      dueOf,
      command: JSON.stringify({ '~timer': true, type }),
    }));
  }

  duties(tenure: Tenure | undefined): void {
    [this.#tenure, this.#next] = [tenure, undefined];
    for (const timer of this.#timers) timer.attempts = timer.problem = undefined;
    this.changed();
  }

  /** Must be called with each change of the state. */
  changed(): void {
    this.#checkAt(this.#pausedUntilMs);
  }

  /** Returns the patch that `make` makes of a command. For the command of a timer, it gets the type alone. */
  prepare(given: Uint8Array, make: (command: Uint8Array) => Uint8Array): Uint8Array {
    const timer = this.#timers.find(({ command }) => given[2] === command.codePointAt(2) && decodeText(given) === command);
    if (timer === undefined) return make(given);
    this.#running = timer;
    try {
      const patch = make(encodeText(JSON.stringify({ type: timer.type })));
      this.#note(timer, (JSON.parse(decodePatch(patch).answer) as Answer).error ?? this.#repetition(timer));
      return patch;
    } catch (error) {
      this.#note(timer, textOf(error));
      throw error;
    } finally {
      this.#running = undefined;
    }
  }

  /** True if the mutation that is about to run on this draft is that of a timer which is not due. */
  isEarly(draft: State, { wallMs }: Stamp): boolean {
    return this.#running !== undefined && dueTime(this.#running, draft) > wallMs;
  }

  failing(): readonly FailingTimer[] {
    return this.#timers.flatMap(({ type, problem }) => (problem === undefined ? [] : { type, problem }));
  }

  #checkAt(atMs: number): void {
    const tenure = this.#tenure;
    if (tenure === undefined || atMs >= (this.#next?.atMs ?? Infinity)) return;
    this.#next?.timer.cancel();
    this.#next = { atMs, timer: tenure.at(atMs, () => this.#checkAll(tenure)) };
  }

  #checkAll(tenure: Tenure): void {
    this.#next = undefined;
    const startMs = tenure.now();
    const nextMs = Math.min(...this.#timers.map((timer) => this.#check(timer, tenure)));
    const endMs = tenure.now();
    this.#pausedUntilMs = endMs + Math.max(pause.minMs, pause.factor * (endMs - startMs));
    this.#checkAt(nextMs);
  }

  /** Proposes a run if one is due. Returns the monotonic time of the next check. */
  #check(timer: Timer<State>, tenure: Tenure): number {
    const [nowMs, wallMs] = [tenure.now(), Math.floor(this.#parts.wallMs())];
    let dueMs: number;
    try {
      dueMs = dueTime(timer, this.#parts.state());
    } catch (error) {
      this.#note(timer, `its time cannot be computed: ${textOf(error)}`);
      return nowMs + maxSleepMs;
    }
    if (dueMs > wallMs || dueMs > (timer.attempts?.dueMs ?? -Infinity)) timer.attempts = timer.problem = undefined;
    if (dueMs > wallMs) return dueMs === Infinity ? dueMs : nowMs + Math.min(dueMs - wallMs, maxSleepMs);
    if (timer.attempts !== undefined && nowMs < timer.attempts.retryAtMs) return timer.attempts.retryAtMs;
    const count = (timer.attempts?.count ?? 0) + 1;
    timer.attempts = { dueMs, count, retryAtMs: nowMs + Math.min(retry.firstMs * 2 ** (count - 1), retry.maxMs) };
    // The replica tells nobody if it refuses the command or the patch, as it does when the state is full.
    this.#note(timer, timer.problem ?? this.#repetition(timer));
    tenure.propose(encodeText(timer.command));
    return timer.attempts.retryAtMs;
  }

  #repetition({ attempts }: Timer<State>): string | undefined {
    return (attempts?.count ?? 0) > 1 ? staysDue : undefined;
  }

  #note(timer: Timer<State>, problem: string | undefined): void {
    if (problem !== undefined && timer.problem === undefined)
      this.#parts.warn(
        `E_STATE_MACHINE: the timer ${JSON.stringify(timer.type)} is tried again, at least once a minute, because ${problem}`,
      );
    timer.problem = problem;
  }
}

/** Returns Infinity if the timer is not set. */
function dueTime<State>({ dueOf }: Timer<State>, state: State): number {
  const dueMs = dueOf(state) ?? Infinity;
  if (typeof dueMs === 'number' && dueMs > -Infinity) return Math.ceil(dueMs);
  const got = typeof dueMs === 'number' ? String(dueMs) : describeValue(dueMs);
  throw withoutStack(new TypeError(`a timer must return milliseconds since 1970, or undefined, but returned ${got}`));
}

/** Returns the problems of the `timers` of a definition, as clauses for an error. `types` are those of its mutations, if they are known. */
export function timerProblems(
  { timers, runsOnLeader }: { readonly timers?: object | undefined; readonly runsOnLeader?: boolean | undefined },
  types: readonly unknown[] | undefined,
): readonly string[] {
  return Object.entries(timers ?? {}).flatMap(([type, dueOf]) => {
    if (runsOnLeader !== true) return `timers.${type} needs mutations, because only the leader may read its clock`;
    if (types?.includes(type) === false) return `timers.${type} must have the name of a mutation (${types.join(', ')})`;
    return Object.prototype.toString.call(dueOf) === '[object Function]' ? [] : `timers.${type} must be a synchronous function`;
  });
}
