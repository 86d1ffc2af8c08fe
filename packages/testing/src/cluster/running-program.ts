import { ConsensusError } from '@quorate/interface';
import type { SimBoot } from '@quorate/simulator';
import type { TimeDriver } from '@quorate/simulator/internal';

type Method = (...given: unknown[]) => unknown;

/** Small segments are cheap to preallocate in memory. */
export const segmentBytes = 65_536;

/** The methods of a node that return a group or a space, whose calls must move time too. */
const handleMethods: ReadonlySet<unknown> = new Set(['group', 'createGroup', 'createSpace', 'openSpace']);

/** A member, a node or a client. */
export interface Program {
  close(): Promise<void>;
}

/** Returns an object with the methods of `shape`, whose calls go to `call`. */
export function forwarded<T extends object>(shape: T, call: (method: keyof T, given: unknown[]) => unknown): T {
  const methods = (Reflect.ownKeys(shape) as (keyof T)[]).filter((key) => typeof shape[key] === 'function');
  return { ...shape, ...Object.fromEntries(methods.map((key) => [key, (...given: unknown[]) => call(key, given)])) };
}

/** One run of a member, a node or a client on a simulated machine, from its start until the power goes off. */
export class RunningProgram {
  readonly #boot: SimBoot;
  readonly #driver: TimeDriver;
  readonly #onEnd: (() => void) | undefined;
  readonly #pending = new Set<(error: Error) => void>();
  #program: Program | undefined;
  /** Why the program has ended, as a sentence. */
  #end: string | undefined;

  constructor(boot: SimBoot, driver: TimeDriver, onEnd?: () => void) {
    this.#onEnd = onEnd;
    this.#boot = boot;
    this.#driver = driver;
  }

  get isUp(): boolean {
    return this.#end === undefined;
  }

  /** Returns the program with methods that move virtual time while their results are pending. */
  drive<T extends Program>(program: T): T {
    this.#program = program;
    return this.#forward(program, program);
  }

  /** Moves time until `pending` settles, or rejects with `E_STOPPED` when the program ends first. */
  call<T>(pending: Promise<T>): Promise<T> {
    const raced = new Promise<T>((resolve, reject) => {
      if (this.#end === undefined) this.#pending.add(reject);
      else reject(new ConsensusError('E_STOPPED', this.#end, 'not-applied'));
      void pending.then(resolve, reject).finally(() => this.#pending.delete(reject));
    });
    return this.#driver.call(raced);
  }

  /** Cuts the power. `reason` is the text of the errors that pending and later calls get. */
  end(reason: string): void {
    if (this.#end !== undefined) return;
    this.#end = reason;
    this.#boot.powerOff();
    this.#onEnd?.();
    // A real crash also ends the code that waits for the member. Here `close` ends its tasks and iterators, and can do nothing else.
    this.#program?.close().catch(() => undefined);
    for (const reject of this.#pending) reject(new ConsensusError('E_STOPPED', reason, 'unknown'));
    this.#pending.clear();
  }

  #forward<T extends object>(target: T, program: Program): T {
    return forwarded(target, (method, given) => {
      // Symbol.asyncDispose is the only symbol.
      if (method === 'close' || typeof method === 'symbol') return this.#close(program);
      const result = (target[method] as Method)(...given);
      if (handleMethods.has(method)) {
        const forward = (handle: unknown): object => this.#forward(handle as object, program);
        return result instanceof Promise ? this.call(result).then(forward) : forward(result);
      }
      if (method === 'whileLeader') return this.#driver.wait(result as Promise<void>);
      if (method === 'scan') return this.#scan(result as AsyncIterator<unknown>);
      if (result instanceof Promise) return this.call(result);
      return method === 'watch' || method === 'events' ? this.#stream(result as AsyncIterableIterator<unknown>) : result;
    });
  }

  /** Unlike a stream, a scan has timeouts, and must not look complete after a crash. */
  async *#scan<T>(scan: AsyncIterator<T>): AsyncIterableIterator<T> {
    for (let next = await this.call(scan.next()); next.done !== true; next = await this.call(scan.next())) yield next.value;
  }

  async #close(program: Program): Promise<void> {
    if (!this.isUp) return;
    try {
      await this.call(program.close());
    } catch (error) {
      // A crash during the shutdown has completed it.
      if (this.isUp) throw error;
    } finally {
      this.end('it has been closed.');
    }
  }

  #stream<T>(stream: AsyncIterableIterator<T>): AsyncIterableIterator<T> {
    const driven: AsyncIterableIterator<T> = {
      ...stream,
      next: () => this.#driver.wait(stream.next()),
      [Symbol.asyncIterator]: () => driven,
    };
    return driven;
  }
}
