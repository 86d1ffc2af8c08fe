import type { Index, ReadReport } from '@quorate/interface';

/** The index that a session read of this client must wait for: at or above the state behind every answer so far. */
export class SessionFloor {
  #index = 0;
  /** The number of the first read that was sent after an answer without an index; 0: all answers are covered. */
  #unknownBefore = 0;

  /** Undefined where it is not known: only a linearizable read is sure to be new enough then. */
  get index(): Index | undefined {
    return this.#unknownBefore === 0 ? this.#index : undefined;
  }

  /** Notes an answer. `nextRead`: the number that the next read will get. */
  saw(applied: Index | undefined, nextRead: number): void {
    if (applied === undefined) this.#unknownBefore = nextRead;
    else this.#index = Math.max(this.#index, applied);
  }

  /** A linearizable read covers all answers that came before it was sent. */
  served(read: number, { method }: ReadReport): void {
    if (read >= this.#unknownBefore && method !== 'local' && method !== 'session') this.#unknownBefore = 0;
  }
}
