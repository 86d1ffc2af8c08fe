import { randomBytes } from 'node:crypto';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { isFailure } from '@quorate/interface';
import type { DurableContext, DurableState, Failure, StateMachine } from '@quorate/interface';
import { engineResult } from '@quorate/member/internal';
import type { OpenedEngine } from '@quorate/member/internal';
import { CommandError, orThrow } from './command-error.ts';

/**
 * Holds a state for a while in a state machine that no member runs. If that has an engine, the state goes under a key of its own, which is
 * cleared afterwards, so that the data of a member is never touched.
 */
export class ScratchEngine {
  readonly machine: StateMachine;
  /** What the engine has reported. It is the cause of any exception that follows. */
  failure: Failure | undefined;
  readonly #key = `scratch${randomBytes(8).toString('hex')}`;
  #opened: DurableState | undefined;
  #wake: (() => void) | undefined;

  constructor(machine: StateMachine) {
    this.machine = machine;
  }

  /** `observer` is told of the engine's pressure and failures too. */
  async open(observer?: DurableContext): Promise<void> {
    const { durable, name } = this.machine;
    if (durable === undefined) return;
    const onPressure = (): void => {
      this.#wake?.();
      observer?.onPressure();
    };
    const onFailure = (failure: Failure): void => {
      this.failure ??= { ...failure, text: `a temporary copy of the state has failed: ${failure.text}` };
      this.#wake?.();
      observer?.onFailure(this.failure);
    };
    const found = orThrow(
      await engineResult<OpenedEngine>((done) => durable.open({ key: this.#key, onPressure, onFailure }, done)),
    );
    if (found !== 'empty') {
      orThrow(await engineResult((done) => durable.close(done)));
      throw new CommandError('E_USAGE', `the engine of ${name} has data under a new key. Give each key its own data.`, 64);
    }
    this.#opened = durable;
  }

  /** Replaces the state, as fast as the engine can write it. */
  async restore(version: number, chunks: Iterable<Uint8Array>): Promise<void> {
    const sink = this.machine.restore(version);
    for (const chunk of chunks) {
      sink.write(chunk);
      await nextTurn();
      while (this.failure === undefined && (this.#opened?.pressure() ?? 0) >= 2)
        await new Promise<void>((resolve) => (this.#wake = resolve));
      if (isFailure(this.failure)) orThrow(this.failure);
    }
    sink.finish();
  }

  /** Calls `use`, and then deletes the state. An error of `use` takes precedence over one of the engine's. */
  async during<T>(use: () => Promise<T>): Promise<T> {
    const result = await use().catch(async (error: unknown) => {
      await this.#discard();
      orThrow(this.failure);
      throw error;
    });
    orThrow(await this.#discard());
    return result;
  }

  async #discard(): Promise<Failure | undefined> {
    const durable = this.#opened;
    this.#opened = undefined;
    if (durable === undefined) return undefined;
    const unclosed = await engineResult((done) => durable.close(done));
    return (await engineResult((done) => durable.clear(this.#key, done))) ?? unclosed;
  }
}
