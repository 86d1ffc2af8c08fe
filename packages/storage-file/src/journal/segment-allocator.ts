import { failure, isFailure } from '@quorate/interface';
import type { Failure } from '@quorate/interface';
import { encodeSegmentHeader, headerBytes } from '../format/batch-format.ts';
import { inOrder, loop } from '../io/loop.ts';
import { segmentName, unfinishedNames } from './segment.ts';
import type { JournalContext, Segment } from './segment.ts';
import { createAnew, writeAll } from '../io/whole-file.ts';
import type { Done } from '../io/whole-file.ts';
import { fillZeros, sliceBytes, zeros } from './zero-fill.ts';

/** Preallocates the next segment before it is needed, by recycling an obsolete segment or by filling a new file with zeros. */
export interface SegmentAllocator {
  /** The next segment, if it is ready. */
  take(): Segment | undefined;
  /**
   * Completes once `take` can return a segment. The journal is blocked meanwhile, so the segment is prepared without throttling.
   */
  wait(done: Done): void;
  /** Starts preparing the next segment in the background, unless that has begun already. */
  prepare(): void;
  /**
   * Takes over obsolete segments. It keeps about as many for reuse as the journal has recently freed at a time, and removes the
   * rest.
   */
  recycle(segments: readonly Segment[]): void;
  /** Closes all files, and completes once no I/O is in flight. */
  close(done: () => void): void;
}

/** The pause between two slices of zero-filling, which leaves the disk to the journal's own writes. */
const pauseMs = 5;
/** The size of a write of zeros while the journal waits. Each write takes a turn of the event loop, which is long under overload. */
const urgentBytes = 8 * sliceBytes;

const abandoned = failure('E_STOPPED', 'the journal was closed while a segment was being prepared. Start the member again.', 70);

/**
 * Creates the allocator. `nextGeneration` is the generation of the first new segment, and `prepared` lists the segments that an
 * earlier process had preallocated.
 */
export function createSegmentAllocator(
  context: JournalContext,
  given: { readonly nextGeneration: number; readonly prepared: readonly Segment[] },
): SegmentAllocator {
  return new Allocator(context, given);
}

class Allocator implements SegmentAllocator {
  readonly #context: JournalContext;
  readonly #ready: Segment[];
  #nextGeneration: number;
  /** The obsolete segments that are kept for reuse, oldest first. */
  readonly #reusable: Segment[] = [];
  /** The number of segments that the previous call of `recycle` received. */
  #lastFreed = 0;
  #busy = false;
  #urgent = false;
  /**
   * True if background preparation failed. It is retried only when the segment is needed, and a failure at that point fails the
   * journal.
   */
  #backgroundFailed = false;
  #closed: (() => void) | undefined;
  #waiter: Done | undefined;

  constructor(context: JournalContext, given: { readonly nextGeneration: number; readonly prepared: readonly Segment[] }) {
    this.#context = context;
    this.#ready = [...given.prepared];
    this.#nextGeneration = given.nextGeneration;
  }

  take(): Segment | undefined {
    return this.#ready.shift();
  }

  wait(done: Done): void {
    if (this.#ready.length > 0) return done();
    this.#waiter = done;
    this.#urgent = true;
    this.prepare();
  }

  prepare(): void {
    if (this.#busy || this.#closed !== undefined || this.#ready.length > 0) return;
    if (this.#backgroundFailed && !this.#urgent) return;
    this.#busy = true;
    const generation = this.#nextGeneration++;
    const recycled = this.#reusable.pop();
    const finish = (segment: Segment | Failure): void => this.#finish(segment);
    if (recycled === undefined) this.#fill(generation, finish);
    else this.#rename(recycled, generation, finish);
  }

  // Segments are kept because the journal grows back to the same size before the next snapshot. New segments would be written
  // twice (zeros, then data), and freeing many blocks at once can delay a disk's syncs by most of a second.
  recycle(segments: readonly Segment[]): void {
    const reusable = this.#reusable;
    for (const [position, segment] of segments.entries()) {
      const fits = segment.bytes === this.#context.segmentBytes && segment.used <= segment.bytes && segment.damage === undefined;
      // The newest obsolete segment is removed to leave a gap in the generations, because recovery reads nothing before a gap.
      const isGap = position > 0 && position === segments.length - 1;
      if (fits && !isGap) reusable.push(segment);
      else this.#remove(segment);
    }
    const isShort = this.#context.isShort?.(reusable.length * this.#context.segmentBytes) === true;
    const maxKept = isShort ? Number(this.#ready.length === 0) : Math.max(segments.length, this.#lastFreed);
    this.#lastFreed = segments.length;
    for (const segment of reusable.splice(0, reusable.length - maxKept)) this.#remove(segment);
    if (reusable.length > 0) this.prepare();
  }

  close(done: () => void): void {
    this.#closed = done;
    for (const segment of [...this.#ready, ...this.#reusable]) this.#context.disk.close(segment.file);
    if (!this.#busy) done();
  }

  #finish(segment: Segment | Failure): void {
    this.#busy = false;
    const waiter = this.#waiter;
    if (this.#closed !== undefined) {
      if (!isFailure(segment)) this.#context.disk.close(segment.file);
      return this.#closed();
    }
    this.#backgroundFailed = isFailure(segment);
    if (isFailure(segment)) this.#nextGeneration--;
    else this.#ready.push(segment);
    if (waiter === undefined) {
      // A missing directory is reported once, by the check of the journal.
      if (isFailure(segment) && segment.code !== 'E_DISK_MISSING')
        this.#context.report(`the next segment of the journal could not be prepared: ${segment.text}`);
      return;
    }
    this.#waiter = undefined;
    this.#urgent = false;
    waiter(isFailure(segment) ? segment : undefined);
  }

  /**
   * Creates a new segment: fills the file with zeros, so that later writes change no metadata, then writes its header, then gives it its
   * name.
   */
  #fill(generation: number, done: (segment: Segment | Failure) => void): void {
    const { disk, directory, segmentBytes } = this.#context;
    const temporary = `${directory}/${unfinishedNames.fill}`;
    createAnew(disk, temporary, (file) => {
      if (isFailure(file)) return done(file);
      disk.bypassCache?.(file, true);
      const steps = [(next: Done): void => this.#zero(file, next)];
      this.#install({ file, temporary, generation, steps, bytes: segmentBytes }, done);
    });
  }

  /**
   * Reuses an obsolete segment under a new name. Its old batches stay in the file; recovery ignores them because of their lower
   * generation.
   */
  #rename(recycled: Segment, generation: number, done: (segment: Segment | Failure) => void): void {
    const { disk, directory } = this.#context;
    const temporary = `${directory}/${unfinishedNames.fill}`;
    disk.rename(recycled.path, temporary, (failed) => {
      // Reuse only saves time, so a segment that another program keeps open is given up.
      if (failed !== undefined) {
        this.#remove(recycled);
        return this.#fill(generation, done);
      }
      // The rename is synced before the header is rewritten, so that a crash never leaves the new header under the old name.
      const steps = [(next: Done): void => disk.syncDirectory(directory, next)];
      this.#install({ file: recycled.file, temporary, generation, steps, bytes: recycled.bytes }, done);
    });
  }

  #install(
    made: { file: number; temporary: string; generation: number; steps: readonly ((next: Done) => void)[]; bytes: number },
    done: (segment: Segment | Failure) => void,
  ): void {
    const { disk, directory, owner } = this.#context;
    const { file, temporary, generation, steps, bytes } = made;
    const path = `${directory}/${segmentName(generation)}`;
    const head = encodeSegmentHeader({ ...owner, generation, segmentBytes: bytes }, disk.crc32);
    inOrder(
      [
        ...steps,
        (next) => writeAll(disk, { file, offset: 0, chunks: [head] }, next),
        (next) => disk.sync(file, next),
        (next) => disk.rename(temporary, path, next),
        (next) => disk.syncDirectory(directory, next),
      ],
      (failed) => {
        if (failed === undefined) return done({ generation, file, path, bytes, used: headerBytes, readers: 0 });
        disk.close(file);
        // The partial segment is removed, so that it does not keep a full disk full.
        disk.remove(temporary, () => done(failed));
      },
    );
  }

  /**
   * Fills a file with zeros in slices, each followed by a sync and a pause. If a batch is waiting for the segment, it writes
   * without pauses.
   */
  #zero(file: number, done: Done): void {
    const { disk, host, segmentBytes } = this.#context;
    let from = 0;
    loop((again) => {
      if (this.#closed !== undefined) return done(abandoned);
      if (from >= segmentBytes) return done();
      if (this.#urgent) return fillZeros(this.#context, { file, from, to: segmentBytes, stepBytes: urgentBytes }, done);
      const bytes = Math.min(sliceBytes, segmentBytes - from);
      writeAll(disk, { file, offset: from, chunks: zeros(bytes) }, (failed) => {
        if (failed !== undefined) return done(failed);
        from += bytes;
        disk.sync(file, (unsynced) => {
          if (unsynced !== undefined) done(unsynced);
          else host.at(host.monotonicMs() + pauseMs, again);
        });
      });
    });
  }

  #remove(segment: Segment): void {
    const { disk } = this.#context;
    disk.close(segment.file);
    disk.remove(segment.path, () => undefined);
  }
}
