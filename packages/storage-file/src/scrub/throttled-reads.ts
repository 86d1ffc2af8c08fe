import { failure, isFailure } from '@quorate/interface';
import type { Disk, Failure } from '@quorate/interface';
import type { JournalContext } from '../journal/segment.ts';

/** About 4 MiB a second. */
const bytesPerMs = 4096;
/** Bounds the number of reads, for a node with many small snapshots. */
const minPauseMs = 5;

const stopped = failure('E_STOPPED', 'the scrub was stopped. Start the member again.', 70);

/** Lets the code that reads files at startup read them slowly and past the page cache, one read at a time. */
export class ThrottledReads {
  /** It only opens, measures, reads and closes files. */
  readonly disk: Disk;
  bytes = 0;
  readonly #context: Pick<JournalContext, 'disk' | 'host'>;
  #pauseMs = minPauseMs;
  #abort: (() => void) | undefined;
  #isStopped = false;

  constructor(context: Pick<JournalContext, 'disk' | 'host'>) {
    const { disk } = context;
    this.#context = context;
    const reading: Pick<Disk, 'crc32' | 'open' | 'size' | 'close' | 'read'> = {
      crc32: disk.crc32,
      open: (path, _mode, done) => disk.open(path, 'read', done),
      size: (file, done) => disk.size(file, done),
      close: (file) => disk.close(file),
      read: (file, offset, bytes, done) => this.#read(file, offset, bytes, done),
    };
    this.disk = reading as Disk;
  }

  /** Fails the read that waits, and all later ones, so that their callers close their files. */
  stop(): void {
    this.#isStopped = true;
    this.#abort?.();
  }

  #read(file: number, offset: number, bytes: number, done: (data: Uint8Array | Failure) => void): void {
    if (this.#isStopped) return done(stopped);
    const { disk, host } = this.#context;
    const finish = (data: Uint8Array | Failure): void => {
      const count = isFailure(data) ? 0 : data.length;
      this.bytes += count;
      this.#pauseMs = Math.max(minPauseMs, count / bytesPerMs);
      done(data);
    };
    const timer = host.at(host.monotonicMs() + this.#pauseMs, () => {
      this.#abort = undefined;
      if (disk.readUncached === undefined) disk.read(file, offset, bytes, finish);
      else disk.readUncached(file, offset, bytes, finish);
    });
    this.#abort = () => {
      this.#abort = undefined;
      timer.cancel();
      done(stopped);
    };
  }
}
