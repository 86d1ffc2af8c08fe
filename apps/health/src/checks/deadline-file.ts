import { appendFileSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { mayBeHeld } from '@quorate/interface';
import type { TtlDeadline, TtlDeadlines } from '../agent/catalog/ttl-deadlines.ts';
import { decodeJson } from '../machine/json.ts';

/** The file is rewritten once it has this many lines more than twice the number of checks. */
const spareLines = 10_000;
const maintenanceDelayMs = 1000;

/**
 * Stores deadlines as JSON lines, of which the last for each check counts. A line is written before its heartbeat is answered, and
 * synced within a second: a heartbeat that a power failure loses only makes its check expire earlier. A failed write is logged and
 * repeated, and refuses no heartbeat.
 */
export class DeadlineFile implements TtlDeadlines {
  readonly #path: string;
  readonly #warn: (text: string) => void;
  readonly #deadlines = new Map<string, TtlDeadline>();
  /** Infinity if the file may end in a partial line, so that it must be rewritten. */
  #lines = Infinity;
  #isFailing = false;
  #isSyncing = false;
  #timer: NodeJS.Timeout | undefined;

  constructor(directory: string, warn: (text: string) => void) {
    this.#path = join(directory, 'check-deadlines');
    this.#warn = warn;
    try {
      for (const line of readFileSync(this.#path, 'utf8').split('\n')) {
        const { id, registration, atMs } = (decodeJson(Buffer.from(line)) ?? {}) as Partial<TtlDeadline>;
        if (typeof id === 'string' && typeof registration === 'number' && typeof atMs === 'number')
          this.#deadlines.set(id, { id, registration, atMs });
      }
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ENOENT')
        warn(`each TTL starts again, because ${this.#path} cannot be read: ${String(error)}`);
    }
  }

  wallMs(): number {
    return Date.now();
  }

  get(id: string): TtlDeadline | undefined {
    return this.#deadlines.get(id);
  }

  set(deadline: TtlDeadline): void {
    this.#deadlines.set(deadline.id, deadline);
    if (this.#isFailing) return;
    if (++this.#lines > 2 * this.#deadlines.size + spareLines) this.#rewrite();
    else this.#write(() => appendFileSync(this.#path, lineOf(deadline)));
  }

  delete(id: string): void {
    this.#deadlines.delete(id);
  }

  replace(deadlines: readonly TtlDeadline[]): void {
    if (this.#deadlines.size === 0 && deadlines.length === 0) return;
    this.#deadlines.clear();
    for (const deadline of deadlines) this.#deadlines.set(deadline.id, deadline);
    this.#rewrite();
  }

  close(): void {
    clearTimeout(this.#timer);
  }

  #rewrite(): void {
    this.#write(() => {
      // A member with a storage of its own has no data directory yet.
      mkdirSync(dirname(this.#path), { recursive: true, mode: 0o700 });
      const text = [...this.#deadlines.values()].map(lineOf).join('');
      writeFileSync(`${this.#path}.new`, text, { mode: 0o600, flush: true });
      try {
        renameSync(`${this.#path}.new`, this.#path);
      } catch (error) {
        if (!mayBeHeld(error, process.platform)) throw error;
        // A heartbeat cannot wait for a held file. If the process dies within this write, the TTLs only start again.
        writeFileSync(this.#path, text, { mode: 0o600, flush: true });
      }
      this.#lines = this.#deadlines.size;
      this.#isFailing = false;
    });
  }

  #write(write: () => void): void {
    try {
      write();
    } catch (error) {
      this.#failed(error);
    }
    this.#maintainLater();
  }

  #failed(error: unknown): void {
    if (!this.#isFailing)
      this.#warn(`after a restart, TTLs may end early or start again, because ${this.#path} cannot be written: ${String(error)}`);
    this.#isFailing = true;
    this.#maintainLater();
  }

  #maintainLater(): void {
    this.#timer ??= setTimeout(() => {
      this.#timer = undefined;
      if (this.#isFailing) this.#rewrite();
      else if (this.#isSyncing) this.#maintainLater();
      else void this.#sync();
    }, maintenanceDelayMs).unref();
  }

  async #sync(): Promise<void> {
    this.#isSyncing = true;
    try {
      const file = await open(this.#path, 'r+');
      await file.sync().finally(() => file.close());
    } catch (error) {
      this.#failed(error);
    }
    this.#isSyncing = false;
  }
}

function lineOf(deadline: TtlDeadline): string {
  return `${JSON.stringify(deadline)}\n`;
}
