import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { decodeText, durableStateMachine, encodeText, failure } from '../../packages/interface/src/index.ts';
import type { DurableContext, DurableState, SnapshotSink, StateMachine } from '../../packages/interface/src/index.ts';

/** A list of texts with a file for each key. A command appends a text and emits it, and a read returns all, joined by commas. */
export function durableNotes(directory: string): StateMachine & { readonly durable: DurableState } {
  const engine = new NotesEngine(directory);
  return durableStateMachine({
    name: 'notes',
    version: 1,
    durable: engine,
    apply(command, _stamp, out) {
      engine.list.push(decodeText(command) ?? '');
      out.emit(command);
    },
    query: () => encodeText(engine.list.join()),
    recoveryCommand: ({ cause }) => ({ command: encodeText(`(${cause})`), version: 1 }),
    restore: () => engine.restore(),
  });
}

/** The keys that have data in a directory. */
export function keysIn(directory: string): string[] {
  return existsSync(directory) ? readdirSync(directory) : [];
}

class NotesEngine implements DurableState {
  list: string[] = [];
  readonly #directory: string;
  #context: DurableContext | undefined;
  #isCongested = false;

  constructor(directory: string) {
    this.#directory = directory;
  }

  get #path(): string {
    if (this.#context === undefined) throw new Error('the engine is closed');
    return join(this.#directory, this.#context.key);
  }

  open(...[context, done]: Parameters<DurableState['open']>): void {
    if (this.#context !== undefined) throw new Error('the engine is open');
    mkdirSync(this.#directory, { recursive: true });
    const path = join(this.#directory, context.key);
    if (!existsSync(path)) writeFileSync(path, '\n[]');
    const [head = '', state] = readFileSync(path, 'utf8').split('\n');
    if (state === undefined) return done(failure('E_DATA_DAMAGED', `${path} is corrupt.`, 65));
    [this.#context, this.list] = [context, JSON.parse(state) as string[]];
    return done(head === '' ? 'empty' : Buffer.from(head, 'hex'));
  }

  pressure(): number {
    return this.#isCongested ? 2 : 0;
  }

  checkpoint(...[head, done]: Parameters<DurableState['checkpoint']>): void {
    const state = JSON.stringify(this.list);
    writeFileSync(`${this.#path}.new`, `${Buffer.from(head).toString('hex')}\n${state}`);
    renameSync(`${this.#path}.new`, this.#path);
    done({ bytes: Buffer.byteLength(state) });
  }

  export(...[done]: Parameters<DurableState['export']>): void {
    const state = encodeText(readFileSync(this.#path, 'utf8').split('\n')[1] ?? '');
    const snapshot = (offset = 0) => ({
      next: (maxBytes: number) => (offset < state.length ? state.subarray(offset, (offset += maxBytes)) : undefined),
      close: () => undefined,
    });
    done({ snapshot: () => snapshot(), close: () => undefined });
  }

  close(done: () => void): void {
    [this.#context, this.list] = [undefined, []];
    done();
  }

  clear(key: string, done: () => void): void {
    if (this.#context !== undefined) throw new Error('the engine is open');
    rmSync(join(this.#directory, key), { force: true });
    done();
  }

  /** A chunk of more than 32 KiB raises the pressure for a while, and the next one must wait for that. */
  restore(): SnapshotSink {
    const context = this.#context;
    if (context === undefined) throw new Error('the engine is closed');
    const chunks: Uint8Array[] = [];
    const relieve = (): void => {
      this.#isCongested = false;
      context.onPressure();
    };
    return {
      write: (chunk) => {
        if (this.#isCongested) throw new Error('the pressure was ignored');
        chunks.push(Uint8Array.from(chunk));
        this.#isCongested = chunk.length > 32 * 1024;
        if (this.#isCongested) setTimeout(relieve, 2);
      },
      finish: () => void (this.list = JSON.parse(Buffer.concat(chunks).toString()) as string[]),
    };
  }
}
