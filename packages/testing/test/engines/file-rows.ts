import { existsSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { decodeText, encodeText, failure } from '@quorate/interface';
import type { ApplySink, DurableState, SnapshotSink, StateMachine } from '@quorate/interface';
import { onTestFinished } from 'vitest';

/** A temporary directory, and what the engines in it have done. */
export class RowFiles {
  readonly directory = mkdtempSync(join(tmpdir(), 'quorate-rows-'));
  /** The files and exports that are open. */
  readonly open = new Set<unknown>();
  readonly calls: string[] = [];
  /** The number of unsaved rows at which a checkpoint is due. */
  capacity = Infinity;
  /** Runs the work of an engine's method. */
  schedule = (_method: string, run: () => void): unknown => run();
  after = (_call: string): unknown => undefined;

  constructor() {
    onTestFinished(() => rmSync(this.directory, { recursive: true }));
  }

  readonly create = ({ name }: { readonly name: string }): FileRows => new FileRows(this, name);

  note(call: string): void {
    this.calls.push(call);
    this.after(call);
  }
}

/** Each command inserts a row. A checkpoint writes their number to a file. */
export class FileRows implements StateMachine {
  readonly name = 'rows';
  readonly version = 1;
  readonly durable: DurableState;
  rows = 0;
  readonly #note: (call: string) => void;

  constructor(files: RowFiles, name: string) {
    this.#note = (call) => files.note(`${name} ${call}`);
    const pathOf = (key: string): string => join(files.directory, `${name}-${key}`);
    const work = (method: string, run: () => void): void => void files.schedule(method, run);
    let [path, saved] = ['', 0];
    this.durable = {
      open: ({ key }, done) =>
        work('open', () => {
          if (files.open.has((path = pathOf(key)))) return done(failure('E_IO', `${path} is locked`, 74));
          files.open.add(path);
          const bytes = existsSync(path) ? readFileSync(path) : undefined;
          this.rows = saved = bytes?.readUInt32BE() ?? 0;
          this.#note('open');
          return done(bytes?.subarray(4) ?? 'empty');
        }),
      pressure: () => (this.rows - saved) / files.capacity,
      checkpoint: (head, done) => {
        const bytes = Buffer.concat([new Uint8Array(4), head]);
        bytes.writeUInt32BE(this.rows);
        work('checkpoint', () => {
          writeFileSync(`${path}.new`, bytes);
          renameSync(`${path}.new`, path);
          saved = bytes.readUInt32BE();
          this.#note('checkpoint');
          done({ bytes: String(saved).length });
        });
      },
      export(done) {
        const pin = encodeText(String(saved));
        const snapshot = () => {
          let offset = 0;
          return { next: (size: number) => (offset < pin.length ? pin.slice(offset, (offset += size)) : undefined), close() {} };
        };
        files.open.add(pin);
        work('export', () => done({ snapshot, close: () => void files.open.delete(pin) }));
      },
      close: (done) =>
        work('close', () => {
          files.open.delete(path);
          this.#note('close');
          done();
        }),
      clear: (key, done) =>
        work('clear', () => {
          rmSync(pathOf(key), { force: true });
          done();
        }),
    };
  }

  apply(_command: Uint8Array, _stamp: unknown, out: ApplySink): void {
    out.reply(encodeText(`row ${++this.rows}`));
    this.#note('apply');
  }

  query(): Uint8Array {
    return encodeText(String(this.rows));
  }

  snapshot(): never {
    throw new Error('a state on disk is not asked for a snapshot');
  }

  restore(): SnapshotSink {
    let text = '';
    return { write: (chunk) => void (text += decodeText(chunk)), finish: () => void (this.rows = Number(text)) };
  }
}
