import { isFailure } from '@quorate/interface';
import type { Checkpoint, CheckpointExport, DurableContext, DurableState, Failure } from '@quorate/interface';

/** Where a {@link TrackedEngine} runs. */
export interface EnginePlace {
  /** The engines of the machine that are open or have a call in flight. */
  readonly active: Set<TrackedEngine>;
  /** Pending while the engines of a crashed run are closing. */
  closing: Promise<Failure | undefined> | undefined;
}

/** Stands between a replica and a real engine, which does not notice when the simulated power goes off. */
export class TrackedEngine implements DurableState {
  /** The method that has not called back yet. */
  running: string | undefined;
  readonly #engine: DurableState;
  readonly #place: EnginePlace;
  readonly #handles = new Set<{ close(): void }>();
  #isOpen = false;
  #isFull = false;
  #isCrashed = false;
  #onIdle = (): void => {};

  constructor(engine: DurableState, place: EnginePlace) {
    this.#engine = engine;
    this.#place = place;
  }

  /** True while the replica waits for the engine. */
  get isBusy(): boolean {
    return this.running !== undefined || this.#isFull;
  }

  open(context: DurableContext, done: Parameters<DurableState['open']>[1]): void {
    const opened =
      (finish: typeof done): typeof done =>
      (head) => {
        this.#isOpen = !isFailure(head);
        finish(head);
      };
    return this.#call('open', (finish) => this.#engine.open(context, opened(finish)), done);
  }

  pressure(): number {
    const pressure = this.#isCrashed ? 0 : this.#engine.pressure();
    this.#isFull = pressure >= 2;
    return pressure;
  }

  checkpoint(head: Uint8Array, done: (checkpoint: Checkpoint | Failure) => void): void {
    return this.#call('checkpoint', (finish) => this.#engine.checkpoint(head, finish), done);
  }

  export(done: (exported: CheckpointExport | Failure) => void): void {
    const held = (pin: CheckpointExport): CheckpointExport => ({
      close: this.#hold(pin),
      snapshot: () => {
        const reader = pin.snapshot();
        const { version } = reader;
        return {
          next: (maxBytes) => reader.next(maxBytes),
          close: this.#hold(reader),
          ...(version !== undefined && { version }),
        };
      },
    });
    return this.#call('export', (finish) => this.#engine.export((pin) => finish(isFailure(pin) ? pin : held(pin))), done);
  }

  close(done: (failure?: Failure) => void): void {
    if (!this.#isCrashed) this.#isOpen = false;
    return this.#call('close', (finish) => this.#engine.close(finish), done);
  }

  clear(key: string, done: (failure?: Failure) => void): void {
    return this.#call('clear', (finish) => this.#engine.clear(key, finish), done);
  }

  /** Cuts the engine off from its replica, and closes it without a checkpoint. A call in flight cannot be stopped, so it ends first. */
  async crash(): Promise<Failure | undefined> {
    this.#isCrashed = true;
    // Even an idle engine waits for the end of the turn, because a test may crash a member from inside `apply`.
    await (this.running === undefined ? undefined : new Promise<void>((resolve) => (this.#onIdle = resolve)));
    for (const handle of [...this.#handles].toReversed()) handle.close();
    this.#handles.clear();
    this.running = 'close';
    return this.#isOpen
      ? new Promise((resolve, reject) => void Promise.resolve(this.#engine.close(resolve)).catch(reject))
      : undefined;
  }

  #hold(handle: { close(): void }): () => void {
    this.#handles.add(handle);
    return () => void (this.#handles.delete(handle) && handle.close());
  }

  #call<T>(method: string, run: (finish: (result?: T | Failure) => void) => unknown, done: (result: T | Failure) => void): void {
    if (this.#isCrashed) return undefined;
    const { active, closing } = this.#place;
    this.running = method;
    active.add(this);
    let isOver = false;
    const end = (): void => {
      if (isOver) return;
      isOver = true;
      this.running = undefined;
      if (!this.#isOpen) active.delete(this);
      this.#onIdle();
    };
    const finish = (result?: T | Failure): void => {
      end();
      if (!this.#isCrashed) done(result as T);
    };
    // The replica handles the rejection of an asynchronous method as it handles an exception.
    return (async () => {
      const problem = closing && (await closing);
      try {
        await (problem !== undefined || this.#isCrashed ? finish(problem) : run(finish));
      } catch (error) {
        end();
        throw error;
      }
    })() as unknown as undefined;
  }
}
