import { Worker } from 'node:worker_threads';
import { at, isBytes } from '@quorate/interface';
import { alignedBuffer } from './memory/aligned-buffer.ts';
import type { CallReport, FileCall, FileCalls, Finished } from './file-calls.ts';
import { journalThreadSource } from './journal-thread-source.ts';
import { hasRoomForThreads } from './memory/room-for-threads.ts';
import { createWriteSlot, holdsWrite, wake } from './write-slot.ts';
import type { WriteSlot } from './write-slot.ts';

/** A larger write is cut short, and its caller continues it. Only the pages of a buffer that were used take memory. */
const bufferBytes = 8_388_608;

/** By default, V8 reserves 512 MiB of address space for the compiled code of each worker. */
const resourceLimits = { codeRangeSizeMb: 16, maxYoungGenerationSizeMb: 6 };

/** The threads of all data directories that are not ready yet, and so may not have reserved their memory. */
const starting = new Set<JournalThread>();

const syncSucceeded = { error: null };

interface Job {
  readonly call: FileCall;
  readonly done: Finished<unknown>;
  /** The copy of a write's data that the thread reads. */
  readonly buffer: Buffer | undefined;
}

interface Answer extends CallReport {
  readonly error: NodeJS.ErrnoException | null;
  readonly result: unknown;
}

/** Returns undefined if the runtime has no shared memory, or no address space for more of it. */
function sharedBuffer(): Buffer | undefined {
  const memory = 'SharedArrayBuffer' in globalThis ? alignedBuffer(SharedArrayBuffer, bufferBytes) : undefined;
  return memory && Buffer.from(memory, 0, bufferBytes);
}

/**
 * Runs calls one after another on a worker thread, which starts with the first of them. The thread keeps the process alive only while
 * it has calls. They are handed over only once it is ready, so `fallback` never gets a call that the thread may have begun.
 */
export class JournalThread implements FileCalls {
  readonly #fallback: FileCalls;
  readonly #report: (text: string) => void;
  /** The unanswered calls, oldest first. Each caller waits for its answer, which bounds their number. */
  readonly #jobs: Job[] = [];
  readonly #spareBuffers: Buffer[] = [];
  #worker: Worker | undefined;
  #slot: WriteSlot | undefined;
  /** The buffer that the thread has kept from the latest write in a message. */
  #slotBuffer: Buffer | undefined;
  #isReady = false;
  /** Deno's descriptors may belong to one thread, and a worker would escape Node's permission model. */
  #isUsable = !('Deno' in globalThis) && (process as Partial<NodeJS.Process>).permission === undefined;
  #ended: (() => void) | undefined;

  constructor(fallback: FileCalls, report: (text: string) => void) {
    this.#fallback = fallback;
    this.#report = report;
  }

  run<Result>(call: FileCall, done: Finished<Result>): void {
    if (!this.#isUsable) return this.#fallback.run(call, done);
    const buffer = call.name === 'writev' ? (this.#spareBuffers.pop() ?? sharedBuffer()) : undefined;
    if (call.name === 'writev' && buffer === undefined) return this.#fallback.run(call, done);
    const job = { call, done: done as Finished<unknown>, buffer };
    this.#jobs.push(job);
    if (this.#worker === undefined) return this.#start();
    this.#worker.ref();
    if (this.#isReady) this.#send(job);
  }

  /** Completes once the thread has finished its calls and exited. Later calls go to the fallback. */
  end(done: () => void): void {
    this.#isUsable = false;
    if (this.#worker === undefined) return done();
    this.#ended = done;
    this.#worker.ref();
    if (this.#isReady) this.#post(null);
  }

  #start(): void {
    let cause = 'it has exited';
    try {
      if (!hasRoomForThreads(starting.add(this).size)) return this.#exited('ulimit -v or -d leaves too little address space');
      const workerData = (this.#slot = createWriteSlot());
      // The application's flags and preloaded modules stay out of the thread. Files that it has opened must outlive it.
      const options = { workerData, resourceLimits, eval: true, execArgv: [], env: {}, trackUnmanagedFds: false };
      this.#worker = new Worker(journalThreadSource, options);
    } catch (error) {
      return this.#exited((error as Error).message);
    }
    this.#worker.on('message', (answer: Answer | number | 'ready') =>
      answer === 'ready' ? this.#begin() : this.#answered(answer),
    );
    this.#worker.on('error', (error: Error) => (cause = error.message));
    this.#worker.on('exit', () => this.#exited(cause));
  }

  #begin(): void {
    starting.delete(this);
    this.#isReady = true;
    for (const job of this.#jobs) this.#send(job);
    if (this.#ended !== undefined) this.#post(null);
  }

  #send(job: Job): void {
    const { name, args, thenSync } = job.call;
    if (name === 'read') return this.#post({ name, args: [args[0], args[3], args[4]] });
    if (job.buffer === undefined) return this.#post({ name, args });
    const [fd, chunks, position] = args as [number, readonly Uint8Array[], number];
    let bytes = 0;
    for (const chunk of chunks) {
      const part = chunk.length <= bufferBytes - bytes ? chunk : chunk.subarray(0, bufferBytes - bytes);
      // V8 copies into shared memory byte by byte, which makes `set` seven times slower than `fill`.
      if (part.length > 0) job.buffer.fill(part, bytes, bytes + part.length);
      bytes += part.length;
    }
    const synced = bytes < bufferBytes ? thenSync : undefined;
    // The thread looks at the slot before its messages, so only a job without predecessors may use the slot.
    if (this.#slot !== undefined && synced !== undefined && this.#jobs.length === 1 && job.buffer === this.#slotBuffer) {
      const { write } = this.#slot;
      [write[0], write[1], write[2], write[3]] = [fd, bytes, position, synced];
      return wake(this.#slot, holdsWrite);
    }
    this.#slotBuffer = job.buffer;
    this.#post({ name, args: [fd, bytes, position, job.buffer.buffer], thenSync: synced });
  }

  #post(message: object | null): void {
    // The count must include the message before the thread can finish that message.
    if (this.#slot !== undefined) wake(this.#slot, 1);
    this.#worker?.postMessage(message, []);
  }

  #answered(answer: Answer | number): void {
    const { call, done, buffer } = at(this.#jobs.splice(0, 1), 0);
    if (buffer !== undefined) this.#spareBuffers.push(buffer);
    if (this.#jobs.length === 0 && this.#ended === undefined) this.#worker?.unref();
    if (typeof answer === 'number') return done(null, this.#slot?.write[1], { diskMs: answer, sync: syncSucceeded });
    const { error, result } = answer;
    if (!isBytes(result)) return done(error, result, answer);
    const [, target, offset] = call.args as [number, Uint8Array, number];
    target.set(result, offset);
    done(null, result.length, answer);
  }

  /** The calls of a thread that has died fail, because a sync that is repeated may succeed although the first has lost data. */
  #exited(cause: string): void {
    starting.delete(this);
    const hadBegun = this.#isReady;
    this.#worker = this.#slot = this.#slotBuffer = undefined;
    this.#isReady = false;
    if (!hadBegun) {
      this.#isUsable = false;
      this.#report(`the journal's thread could not start (${cause}), so writes may wait for other jobs in Node's thread pool`);
    }
    const error = new Error(`no answer from the journal's thread: ${cause}`);
    for (const { call, done } of this.#jobs.splice(0)) {
      if (hadBegun) done(error, undefined);
      else this.#fallback.run(call, done);
    }
    this.#ended?.();
  }
}
