import { failure } from '@quorate/interface';
import type { Failure, StateMachine } from '@quorate/interface';
import type { VirtualTime } from '@quorate/simulator';
import { nextInstant } from '@quorate/simulator/internal';
import { overlaid } from './overlaid.ts';
import { TrackedEngine } from './tracked-engine.ts';
import type { EnginePlace } from './tracked-engine.ts';

const closeLimitMs = 30_000;
/** A pause of the test's process does not count as time that an engine has taken. */
const maxStepMs = 10;

/** The engines of a test cluster. They work on real files and in real time, so they must be waited for, and closed after a crash. */
export class RealEngines {
  readonly #places = new Map<string, EnginePlace>();
  readonly #failed: (error: unknown) => void;
  #realMs = 0;
  #realCalls = 0;

  constructor(failed: (error: unknown) => void) {
    this.#failed = failed;
  }

  /** Returns the state machine that the member or node with this name must run instead. */
  track<Machine extends StateMachine>(name: string, machine: Machine): Machine {
    // `openMember` and `openNode` explain what is wrong with an invalid one.
    const durable = (machine as Partial<StateMachine> | undefined)?.durable;
    const methods = ['open', 'pressure', 'checkpoint', 'export', 'close', 'clear'] as const;
    if (durable === undefined || methods.some((method) => typeof durable?.[method] !== 'function')) return machine;
    const place = this.#places.get(name) ?? { active: new Set(), closing: undefined };
    this.#places.set(name, place);
    return overlaid(() => machine, { durable: new TrackedEngine(durable, place) });
  }

  /** Treats a pending call that does real I/O like an engine at work. */
  pace<T>(pending: Promise<T>): Promise<T> {
    if (this.#realCalls++ === 0) this.#realMs = performance.now();
    return pending.finally(() => (this.#realCalls -= 1));
  }

  /** Moves virtual time. While an engine works, it is no faster than real time, or every timeout would expire at once. */
  step(time: VirtualTime, endMs: number): boolean {
    const isBusy = ({ active, closing }: EnginePlace): boolean => closing !== undefined || [...active].some((one) => one.isBusy);
    if (this.#places.size + this.#realCalls === 0) return nextInstant(time, endMs);
    const lastMs = this.#realMs;
    this.#realMs = performance.now();
    if (this.#realCalls === 0 && ![...this.#places.values()].some(isBusy)) return nextInstant(time, endMs);
    const limitMs = Math.min(endMs, time.nowMs + Math.min(Math.max(0, this.#realMs - lastMs), maxStepMs));
    return nextInstant(time, limitMs) || limitMs < endMs;
  }

  /** Closes the engines of a machine whose power has gone off. The next ones open after that. */
  crash(name: string, time: VirtualTime): void {
    const place = this.#places.get(name);
    if (place === undefined || place.active.size === 0) return;
    const engines = [...place.active];
    place.active.clear();
    const closing = Promise.all([place.closing, ...engines.map((engine) => closeInTime(name, engine, time))]).then((results) => {
      if (place.closing === closing) place.closing = undefined;
      const problem = results.find((result) => result !== undefined);
      if (problem !== undefined) this.#failed(Object.assign(new Error(problem.text), { code: problem.code }));
      return problem;
    });
    place.closing = closing;
  }

  /** Returns a promise if engines are closing. Time must move for it to settle. */
  closed(): Promise<unknown> | undefined {
    const pending = [...this.#places.values()].flatMap(({ closing }) => closing ?? []);
    return pending.length === 0 ? undefined : Promise.all(pending);
  }
}

async function closeInTime(name: string, engine: TrackedEngine, time: VirtualTime): Promise<Failure | undefined> {
  const late = (): Failure => {
    const text = `durable.${engine.running} of ${name} has not called back ${closeLimitMs} ms after a crash, so its engine stays open.`;
    return failure('E_TIMEOUT', `${text} Let it finish without the member's host, whose timers end with the crash.`, 70);
  };
  return new Promise((resolve) => {
    const timer = time.at(time.nowMs + closeLimitMs, () => resolve(late()));
    void engine
      .crash()
      .catch((error: unknown) => failure('E_STATE_MACHINE', `closing the engine of ${name} threw ${String(error)}.`, 70))
      .then(resolve)
      .finally(() => timer.cancel());
  });
}
