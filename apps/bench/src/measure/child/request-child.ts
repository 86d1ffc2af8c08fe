import { fork } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import type { Closable } from '../child-processes.ts';
import { Fault } from '../faults.ts';
import type { Reply, RequestTable } from './serve-requests.ts';

/** A child process to start. */
export interface ChildOptions {
  /** The module, relative to `src/` and without its extension. It calls `serveRequests`. A function starts the process itself. */
  readonly module: string | (() => ChildProcess);
  /** What errors call the process, such as `member n1`. */
  readonly name: string;
  /** Set if the process runs a user's code. Its exit, and an event loop that stays blocked for `hangMs`, are then faults. */
  readonly guard?: { readonly of: Fault['of']; readonly hangMs: number } | undefined;
}

const keptLogBytes = 8000;
const pingMs = 500;
/** How long Node may take to load the module. No code of a user runs before that. */
const loadWithinMs = 60_000;
/** How long the output of a process that has exited may take to arrive. */
const outputWithinMs = 500;

/** A child process that answers requests. It leads a process group, so that whatever it starts ends with it. */
export class RequestChild<Table extends RequestTable<Table>> implements Closable {
  /** Resolves with the reason if the process fails, or once it is closed. */
  readonly ended: Promise<Error>;
  readonly #options: ChildOptions;
  readonly #child: ChildProcess;
  readonly #waiting = new Map<number, (reply: Reply | Error) => void>();
  readonly #exited: Promise<void>;
  readonly #loaded: Promise<unknown>;
  #resolveEnded: (reason: Error) => void = () => undefined;
  #reason: Error | undefined;
  #lastId = 0;
  #log = '';
  #isPaused = false;
  #cancelPing: (() => void) | undefined;

  constructor(options: ChildOptions) {
    this.#options = options;
    this.ended = new Promise((resolve) => (this.#resolveEnded = resolve));
    const child = typeof options.module === 'string' ? forkModule(options.module) : options.module();
    this.#child = child;
    child.stderr?.on('data', (chunk: Buffer) => (this.#log = (this.#log + chunk.toString('utf8')).slice(-keptLogBytes)));
    child.on('message', (message) => this.#take(message as Reply));
    this.#exited = new Promise((resolve) => {
      const finish = (reason: () => Error) => (): void => {
        this.#end(reason());
        child.stderr?.destroy();
        resolve();
      };
      child.on('error', (error) => finish(() => new Error(`${options.name} could not start: ${error.message}`))());
      child.once('exit', (code, signal) => {
        // Other processes of the group may still hold the pipe of the log.
        this.#killGroup();
        const exited = finish(() => this.#failure('threw', `exited (${signal ?? `exit code ${code}`})${this.logSuffix()}`));
        const cancel = deadline(exited, outputWithinMs);
        child.once('close', () => {
          cancel();
          exited();
        });
      });
    });
    this.#loaded = this.#ping(loadWithinMs);
  }

  get pid(): number {
    return this.#child.pid ?? 0;
  }

  /** Sends a request. Rejects if the request fails or the process ends. */
  async ask<What extends keyof Table & string>(what: What, args: Table[What]['plan']): Promise<Table[What]['answer']> {
    await this.#loaded;
    const reply = await this.#send(what, args);
    if (reply instanceof Error) throw reply;
    if (reply.error !== undefined) throw errorOf(reply.error);
    return reply.result;
  }

  /** Like `ask`, but the process counts as hung if it does not answer in time, even if its event loop is running. */
  async askWithin<What extends keyof Table & string>(
    withinMs: number,
    what: What,
    args: Table[What]['plan'],
  ): Promise<Table[What]['answer']> {
    await this.#loaded;
    const cancel = deadline(() => this.#end(this.#failure('hung', `did not finish within ${withinMs / 1000} s`)), withinMs);
    return this.ask(what, args).finally(cancel);
  }

  /** Kills, pauses or resumes the process, and returns when, in milliseconds since the Unix epoch. A paused process does not count as hung. */
  signal(signal: 'SIGKILL' | 'SIGSTOP' | 'SIGCONT'): Promise<number> {
    const atMs = performance.timeOrigin + performance.now();
    this.#isPaused = signal === 'SIGSTOP';
    this.#child.kill(signal);
    return Promise.resolve(atMs);
  }

  /** Kills the process and its group, and waits for its exit. Never rejects. */
  close(): Promise<void> {
    this.#end(new Error(`${this.#options.name} was stopped`));
    return this.#exited;
  }

  /** Returns the most telling line of the process's error output, to append to a message. */
  logSuffix(): string {
    const lines = this.#log.split('\n').filter((line) => line.trim() !== '');
    const line = lines.findLast((one) => /^(?:E_[A-Z_]+:|FATAL ERROR|\w*Error\b)/u.test(one)) ?? lines.at(-1);
    // A member logs a stack trace in one line. Its first frame is enough.
    return line === undefined ? '' : `: ${line.split(' | ').slice(0, 2).join(' ').slice(0, 500)}`;
  }

  #send(what: string, args: unknown): Promise<Reply | Error> {
    if (this.#reason !== undefined) return Promise.resolve(this.#reason);
    const id = ++this.#lastId;
    return new Promise((resolve) => {
      this.#waiting.set(id, resolve);
      // Sending fails only if the process has died, which its exit reports with a better reason.
      this.#child.send({ id, what, args }, () => undefined);
    });
  }

  async #ping(withinMs: number): Promise<void> {
    const blocked = `did not respond for ${withinMs / 1000} s${typeof this.#options.module === 'string' ? ': its event loop is blocked' : ''}`;
    this.#cancelPing = deadline(() => this.#isPaused || this.#end(this.#failure('hung', blocked)), withinMs);
    await this.#send('ping', undefined);
    this.#cancelPing?.();
    const { guard } = this.#options;
    if (guard !== undefined && this.#reason === undefined)
      this.#cancelPing = deadline(() => void this.#ping(guard.hangMs), pingMs);
  }

  #take(reply: Reply): void {
    const { id, error } = reply;
    if (id !== undefined) {
      this.#waiting.get(id)?.(reply);
      this.#waiting.delete(id);
    } else if (error !== undefined)
      this.#end(error.fault === undefined ? this.#failure('threw', `threw ${error.text}`) : errorOf(error));
  }

  #failure(kind: Fault['kind'], text: string): Error {
    const { name, guard } = this.#options;
    return guard === undefined ? new Error(`${name} ${text}`) : new Fault(kind, `${name} ${text}`, guard.of);
  }

  #end(reason: Error): void {
    if (this.#reason !== undefined) return;
    this.#reason = reason;
    this.#cancelPing?.();
    if (this.#child.exitCode === null && this.#child.signalCode === null) this.#killGroup();
    for (const resolve of this.#waiting.values()) resolve(reason);
    this.#waiting.clear();
    this.#resolveEnded(reason);
  }

  #killGroup(): void {
    const { pid } = this.#child;
    if (pid === undefined) return;
    try {
      process.kill(-pid, 'SIGKILL');
    } catch {
      // The group is empty, or the platform has no groups.
      this.#child.kill('SIGKILL');
    }
  }
}

/**
 * Calls `run` after a time, and returns a function that cancels it. If this process was held up, its timers are due before it has read
 * what a child sent in time, so `run` waits for one more poll of the event loop.
 */
function deadline(run: () => void, afterMs: number): () => void {
  let polled: NodeJS.Immediate | undefined;
  const timer = setTimeout(() => (polled = setImmediate(run)), afterMs);
  return () => {
    clearTimeout(timer);
    clearImmediate(polled);
  };
}

function forkModule(module: string): ChildProcess {
  // Always run the compiled file, without this process's Node options, even if a test loaded this module from source.
  const program = fileURLToPath(new URL(`../../../dist/${module}.js`, import.meta.url));
  return fork(program, { execArgv: [], stdio: ['ignore', 'ignore', 'pipe', 'ipc'], detached: true });
}

function errorOf({ text, fault }: NonNullable<Reply['error']>): Error {
  return fault === undefined ? new Error(text) : new Fault(fault.kind, text, fault.of);
}
