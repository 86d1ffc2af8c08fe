import { ConsensusError } from '@quorate/interface';
import type { SimBoot, VirtualTime } from '@quorate/simulator';
import type { TimeDriver } from '@quorate/simulator/internal';

type Method = (...given: unknown[]) => unknown;

/** Small segments are cheap to preallocate in memory. */
export const segmentBytes = 65_536;

/** The methods that report through a callback instead of a promise. */
const callbackMethods: ReadonlySet<unknown> = new Set(['submit', 'query', 'clusterTime', 'capture', 'changeMembers']);

/** A member, a node or a client. */
export interface Program {
  close(options?: never): Promise<void>;
}

interface ProgramHooks {
  readonly onEnd?: () => void;
  /** Keeps virtual time from running ahead while a call waits for a real file or stream. */
  readonly pace?: <T>(pending: Promise<T>) => Promise<T>;
}

/** Returns an object with the methods of `shape`, whose calls go to `call`. */
export function forwarded<T extends object>(shape: T, call: (method: keyof T, given: unknown[]) => unknown): T {
  return { ...shape, ...Object.fromEntries(methodsOf(shape).map((key) => [key, (...given: unknown[]) => call(key, given)])) };
}

function methodsOf<T extends object>(shape: T): (keyof T)[] {
  return (Reflect.ownKeys(shape) as (keyof T)[]).filter((key) => typeof shape[key] === 'function');
}

/** A handle is any plain object with methods, such as a group, a space, a snapshot or the argument of a leader task. */
function isHandle(value: unknown): value is Record<PropertyKey, Method> {
  return Object.getPrototypeOf(value ?? 0) === Object.prototype && methodsOf(value as object).length > 0;
}

/** `Symbol.asyncDispose` is the only symbol that names a method of a program or a handle. */
const closes = (method: PropertyKey): boolean => method === 'close' || typeof method === 'symbol';

/** One run of a member, a node or a client on a simulated machine, from its start until the power goes off. */
export class RunningProgram {
  readonly #boot: SimBoot;
  readonly #driver: TimeDriver;
  readonly #hooks: ProgramHooks;
  readonly #pending = new Set<(error: Error) => void>();
  readonly #adopted = new WeakSet<object>();
  #program: Program | undefined;
  /** Why the program has ended, as a sentence. */
  #end: string | undefined;

  constructor(boot: SimBoot, driver: TimeDriver, hooks: ProgramHooks = {}) {
    this.#hooks = hooks;
    this.#boot = boot;
    this.#driver = driver;
  }

  get isUp(): boolean {
    return this.#end === undefined;
  }

  /** Returns the program with methods that move virtual time while their results are pending. */
  drive<T extends Program>(program: T): T {
    this.#program = program;
    return forwarded(program, (method, given) =>
      closes(method) ? this.#close(program, given[0]) : this.#invoke(method, (program[method] as Method).bind(program), given),
    );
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

  /** Like `call`, for the start. Time stops for good once no event is left, so one stays pending while the start waits for real I/O. */
  start<T>(opening: Promise<T>, time: VirtualTime): Promise<T> {
    let isOpening = true;
    const tick = (): void => void (isOpening && time.at(time.nowMs + 1, tick));
    tick();
    return this.call(opening).finally(() => (isOpening = false));
  }

  pause(ms: number): void {
    this.#boot.pause(ms);
  }

  /** Cuts the power. `reason` is the text of the errors that pending and later calls get. */
  end(reason: string): void {
    if (this.#end !== undefined) return;
    this.#end = reason;
    this.#boot.powerOff();
    this.#hooks.onEnd?.();
    // A real crash also ends the code that waits for the member. Here `close` ends its tasks and iterators, and can do nothing else.
    this.#program?.close().catch(() => undefined);
    for (const reject of this.#pending) reject(new ConsensusError('E_STOPPED', reason, 'unknown'));
    this.#pending.clear();
  }

  #invoke(name: PropertyKey, method: Method, given: unknown[]): unknown {
    const [task, ...others] = given;
    if (name === 'whileLeader') {
      const driven = typeof task === 'function' ? (leadership: unknown): unknown => task(this.#adopt(leadership)) : task;
      return this.#driver.wait(method(driven, ...others) as Promise<void>);
    }
    const done = given.find((argument) => typeof argument === 'function');
    if (done !== undefined && callbackMethods.has(name)) return this.#callBack(method, given, done as Method);
    const result = method(...given);
    const { pace } = this.#hooks;
    if (pace !== undefined && /^(?:backup|restore)/u.test(String(name))) return pace(this.call(result as Promise<unknown>));
    // What a client's `read` resolves with is the caller's own object.
    if (result instanceof Promise) return this.call(name === 'read' ? result : result.then((value) => this.#adopt(value)));
    if (name === 'scan') return this.#scan(result as AsyncIterator<unknown>);
    return Symbol.asyncIterator in Object(result) ? this.#stream(result as AsyncIterableIterator<unknown>) : this.#adopt(result);
  }

  /** Makes the calls of a handle move time. It is changed in place, because the layer that made it may know it by identity. */
  #adopt<T>(handle: T): T {
    if (!isHandle(handle) || this.#adopted.has(handle)) return handle;
    this.#adopted.add(handle);
    const original: Record<PropertyKey, Method> = { ...handle };
    for (const part of Object.values(original).flat()) this.#adopt(part);
    const driven = forwarded(original, (name, given) =>
      // A crash has freed all that a handle held.
      closes(name) && !this.isUp ? Promise.resolve() : this.#invoke(name, (original[name] as Method).bind(handle), given),
    );
    return Object.assign(handle, driven);
  }

  /** Moves time until the method calls back. The callback still runs within the member's turn, or gets `E_STOPPED` after a crash. */
  #callBack(method: Method, given: unknown[], done: Method): void {
    let settle: (() => void) | undefined;
    const settled = new Promise<void>((resolve) => (settle = resolve));
    const once =
      (callback: Method): Method =>
      (...result) => {
        if (settle === undefined) return;
        settle();
        settle = undefined;
        callback(...result);
      };
    method(...given.map((argument) => (typeof argument === 'function' ? once(argument as Method) : argument)));
    this.call(settled).catch(once(done));
  }

  /** Unlike a stream, a scan has timeouts, and must not look complete after a crash. */
  async *#scan<T>(scan: AsyncIterator<T>): AsyncIterableIterator<T> {
    for (let next = await this.call(scan.next()); next.done !== true; next = await this.call(scan.next())) yield next.value;
  }

  async #close(program: Program, options: unknown): Promise<void> {
    if (!this.isUp) return;
    try {
      await this.call(program.close(options as never));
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
