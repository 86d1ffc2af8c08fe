import { failure, isFailure } from '@quorate/interface';
import type { Failure } from '@quorate/interface';
import { encodeSegmentHeader, headerBytes } from './batch-format.ts';
import { inOrder, loop } from './loop.ts';
import { segmentName, unfinishedNames } from './segment.ts';
import type { JournalContext, Segment } from './segment.ts';
import { writeAll } from './whole-file.ts';
import type { Done } from './whole-file.ts';
import { fillZeros, sliceBytes, zeros } from './zero-fill.ts';

/** Prepares the next segment before it is needed: by renaming one that is no longer needed, or by filling a new file with zeros. */
export interface SegmentSupply {
  /** The next segment, if it is ready. */
  take(): Segment | undefined;
  /**
   * Completes once `take` can return a segment. Other work does not use the disk during that time, so the segment is prepared at full
   * speed.
   */
  wait(done: Done): void;
  /** Starts to prepare the next segment, in small slices, if that has not begun yet. */
  prepare(): void;
  /** Takes over segments that are no longer needed: keeps about as many for reuse as the journal has lately used, and removes the others. */
  recycle(segments: readonly Segment[]): void;
  /** Closes all files; completes once all calls have ended. */
  close(done: () => void): void;
}

/** The pause between two slices, in which the journal has the disk for itself. */
const pauseMs = 5;

const abandoned = failure('E_STOPPED', 'the journal was closed while a segment was being made. Start again.', 70);

/** `nextGeneration`: the generation of the first new segment. `prepared`: the segments that an earlier process life had prepared. */
export function createSegmentSupply(
  context: JournalContext,
  given: { readonly nextGeneration: number; readonly prepared: readonly Segment[] },
): SegmentSupply {
  return new Supply(context, given);
}

class Supply implements SegmentSupply {
  readonly #context: JournalContext;
  readonly #ready: Segment[];
  #nextGeneration: number;
  /** Segments that wait for their reuse, oldest first. */
  readonly #donors: Segment[] = [];
  /** The number of segments that the last call of `recycle` brought. */
  #lastFreed = 0;
  #busy = false;
  #hurry = false;
  /** True after a failed attempt. The next attempt is made when the segment is needed, and its failure then becomes the journal's. */
  #failedAhead = false;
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
    this.#hurry = true;
    this.prepare();
  }

  prepare(): void {
    if (this.#busy || this.#closed !== undefined || this.#ready.length > 0) return;
    if (this.#failedAhead && !this.#hurry) return;
    this.#busy = true;
    const generation = this.#nextGeneration++;
    const donor = this.#donors.pop();
    const finish = (segment: Segment | Failure): void => this.#finish(segment);
    if (donor === undefined) this.#fill(generation, finish);
    else this.#rename(donor, generation, finish);
  }

  // The journal grows back to its size before the next snapshot. New segments would have all their bytes written twice, and a disk that
  // is told of many freed blocks at once delays syncs for most of a second.
  recycle(segments: readonly Segment[]): void {
    const donors = this.#donors;
    for (const [place, segment] of segments.entries()) {
      const fits = segment.bytes === this.#context.segmentBytes && segment.used <= segment.bytes;
      // Recovery reads nothing before a gap in the generations.
      const isGap = place > 0 && place === segments.length - 1;
      if (fits && !isGap) donors.push(segment);
      else this.#remove(segment);
    }
    const most = Math.max(segments.length, this.#lastFreed);
    this.#lastFreed = segments.length;
    for (const segment of donors.splice(0, donors.length - most)) this.#remove(segment);
    if (donors.length > 0) this.prepare();
  }

  close(done: () => void): void {
    this.#closed = done;
    for (const segment of [...this.#ready, ...this.#donors]) this.#context.disk.close(segment.file);
    if (!this.#busy) done();
  }

  #finish(segment: Segment | Failure): void {
    this.#busy = false;
    const waiter = this.#waiter;
    if (this.#closed !== undefined) {
      if (!isFailure(segment)) this.#context.disk.close(segment.file);
      return this.#closed();
    }
    this.#failedAhead = isFailure(segment);
    if (isFailure(segment)) this.#nextGeneration--;
    else this.#ready.push(segment);
    if (waiter === undefined) {
      if (isFailure(segment)) this.#context.report(`the next segment of the journal could not be prepared: ${segment.text}`);
      return;
    }
    this.#waiter = undefined;
    this.#hurry = false;
    waiter(isFailure(segment) ? segment : undefined);
  }

  /**
   * Creates a new segment: fills the file with zeros, so that later writes change no metadata, then writes its header, then gives it its
   * name.
   */
  #fill(generation: number, done: (segment: Segment | Failure) => void): void {
    const { disk, directory, segmentBytes } = this.#context;
    const temporary = `${directory}/${unfinishedNames.fill}`;
    disk.remove(temporary, () => {
      disk.open(temporary, 'create', (file) => {
        if (isFailure(file)) return done(file);
        disk.bypassCache?.(file, true);
        const steps = [(next: Done): void => this.#zero(file, next)];
        this.#install({ file, temporary, generation, steps, bytes: segmentBytes }, done);
      });
    });
  }

  /** Reuses a segment under a new name. Its old batches remain, and are recognised by their generation. */
  #rename(donor: Segment, generation: number, done: (segment: Segment | Failure) => void): void {
    const { disk, directory } = this.#context;
    const temporary = `${directory}/${unfinishedNames.fill}`;
    const steps = [
      (next: Done): void => disk.rename(donor.path, temporary, next),
      // The new header must never be found under the old name.
      (next: Done): void => disk.syncDirectory(directory, next),
    ];
    this.#install({ file: donor.file, temporary, generation, steps, bytes: donor.bytes }, done);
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
        // On a full disk a partial segment must not use up the last bytes.
        disk.remove(temporary, () => done(failed));
      },
    );
  }

  /** Writes zeros in slices, each followed by a sync and a pause. If a batch waits for the segment, it works without pauses. */
  #zero(file: number, done: Done): void {
    const { disk, host, segmentBytes } = this.#context;
    let from = 0;
    loop((again) => {
      if (this.#closed !== undefined) return done(abandoned);
      if (from >= segmentBytes) return done();
      if (this.#hurry) return fillZeros(this.#context, { file, from, to: segmentBytes }, done);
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
