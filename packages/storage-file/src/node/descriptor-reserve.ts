import fs from 'node:fs';
import { devNull } from 'node:os';
import type { FileCalls, Finished } from './file-calls.ts';

/** The size of the reserve: enough for the segments between two snapshots, and all other files that are written in that time. */
const reserved = 16;

/**
 * Keeps some file descriptors open as a reserve, so that the journal can always open its next segment. If clients have used up
 * all other descriptors of the process, one reserved descriptor is released for each file that the disk opens. The reserve is
 * refilled once descriptors are free again.
 */
export class DescriptorReserve {
  readonly #spare: number[] = [];
  #wanted = 0;

  begin(): void {
    this.#wanted = reserved;
    this.#fill();
  }

  end(): void {
    this.#wanted = 0;
    for (const descriptor of this.#spare.splice(0)) fs.closeSync(descriptor);
  }

  open(calls: FileCalls, path: string, flags: string, done: Finished<number>): void {
    calls.run<number>({ name: 'open', args: [path, flags, 0o600] }, (error, descriptor) =>
      this.#retryWithReserve({ error, result: descriptor }, () => fs.openSync(path, flags, 0o600), done),
    );
  }

  list(calls: FileCalls, path: string, done: Finished<readonly string[]>): void {
    calls.run<string[]>({ name: 'readdir', args: [path] }, (error, names) =>
      this.#retryWithReserve({ error, result: names }, () => fs.readdirSync(path), done),
    );
  }

  close(calls: FileCalls, descriptor: number): void {
    calls.run({ name: 'close', args: [descriptor] }, () => this.#fill());
  }

  /**
   * Retries a call that failed for lack of descriptors, after releasing a reserved one. The retry is synchronous, so that no
   * client connection can take that descriptor first.
   */
  #retryWithReserve<T>(first: { error: NodeJS.ErrnoException | null; result: T }, call: () => T, done: Finished<T>): void {
    let { error, result } = first;
    while (error && (error.code === 'EMFILE' || error.code === 'ENFILE')) {
      const descriptor = this.#spare.pop();
      if (descriptor === undefined) break;
      fs.closeSync(descriptor);
      try {
        result = call();
        error = null;
      } catch (again) {
        error = again as NodeJS.ErrnoException;
      }
    }
    done(error, result);
  }

  #fill(): void {
    try {
      while (this.#spare.length < this.#wanted) this.#spare.push(fs.openSync(devNull, 'r'));
    } catch {
      // No descriptor is free at the moment. The next file that is closed refills the reserve.
    }
  }
}
