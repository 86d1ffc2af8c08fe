/** A resource that owns child processes. */
export interface Closable {
  close(): Promise<void>;
}

/** Starts a resource that is closed when the surrounding scope ends. */
export type Own = <T extends Closable>(start: () => T | Promise<T>) => Promise<T>;

/** Thrown when the user interrupts a run. */
export class Interrupted extends Error {
  override readonly name = 'Interrupted';
}

/**
 * Tracks the child processes of a command. Each is closed after its use, and all are closed at once if the user interrupts the
 * command.
 */
export class ChildProcesses {
  readonly #open = new Set<Closable>();
  #interrupted = false;

  get interrupted(): boolean {
    return this.#interrupted;
  }

  /** Starts a resource, passes it to `run`, and always closes it afterwards. */
  using<T extends Closable, R>(start: () => T | Promise<T>, run: (started: T) => Promise<R>): Promise<R> {
    return this.scope(async (own) => run(await own(start)));
  }

  /** Runs `run`, and then always closes the resources that it started through `own`, the latest first. */
  async scope<R>(run: (own: Own) => Promise<R>): Promise<R> {
    this.#check();
    const owned: Closable[] = [];
    const own: Own = async (start) => {
      this.#check();
      const started = await start();
      owned.push(started);
      this.#open.add(started);
      this.#check();
      return started;
    };
    try {
      return await this.#orInterrupted(() => run(own));
    } finally {
      await this.#closeAll(owned);
    }
  }

  /** Closes all open resources, and prevents new ones from starting. */
  interrupt(): void {
    this.#interrupted = true;
    for (const one of this.#open) void one.close();
  }

  async #closeAll(owned: Closable[]): Promise<void> {
    const latest = owned.pop();
    if (latest === undefined) return;
    try {
      await latest.close();
      this.#open.delete(latest);
    } finally {
      await this.#closeAll(owned);
    }
  }

  /** Turns an error into `Interrupted` once the user has ended the command, because closing the children causes such errors. */
  async #orInterrupted<T>(run: () => T | Promise<T>): Promise<T> {
    try {
      return await run();
    } catch (error) {
      this.#check();
      throw error;
    }
  }

  #check(): void {
    if (this.#interrupted) throw new Interrupted('the command was interrupted');
  }
}
