import { isFailure } from '@quorate/interface';
import type { Failure } from '@quorate/interface';
import { inOrder } from '../io/loop.ts';
import { createAnew } from '../io/whole-file.ts';
import type { Done } from '../io/whole-file.ts';
import { fillZeros } from '../journal/zero-fill.ts';
import type { FileStorageOptions } from '../options.ts';

/** The reserve consists of so many files of half a segment each, so that it can be given up in steps. */
const pieces = 7;
/** A running member leaves this many to its next start, which may have to copy a segment. */
const startPieces = 3;
const minPieceBytes = 262_144;
/** With less free space than this, the disk may fill up soon. */
const lowBytes = 1_073_741_824;
const checkEveryMs = 1000;

/**
 * Files of zeros that are deleted when the disk is full. The member then refuses to grow, but has room to start, to log deletions
 * and to take the snapshot that frees their space. A member that has written little to a large disk has no reserve yet.
 */
export class DiskReserve {
  readonly #options: Required<FileStorageOptions>;
  readonly #pieceBytes: number;
  #held = 0;
  #keptForStart = startPieces;
  #isRunning = false;
  #isWanted = false;
  /** True from a write that found the disk full until the reserve is complete again. */
  #isExhausted = false;
  #isFilling = false;
  #closed: (() => void) | undefined;
  #measuredBytes = Number.POSITIVE_INFINITY;
  #checkAtMs = Number.NEGATIVE_INFINITY;
  #fillAtMs = Number.NEGATIVE_INFINITY;
  #writtenBytes = 0;
  #checkAtBytes = 0;

  constructor(options: Required<FileStorageOptions>) {
    this.#options = options;
    this.#pieceBytes = Math.max(minPieceBytes, options.segmentBytes / 2);
  }

  /** True once the member has asked for the free space, which it does only after recovery. */
  get isRunning(): boolean {
    return this.#isRunning;
  }

  /** Counts the files that an earlier process has left. */
  open(done: () => void): void {
    const { disk, directory, reserve } = this.#options;
    if (!reserve) return done();
    // The storage may have been open before, for an earlier start or for the search for damage.
    this.#closed = undefined;
    this.#isRunning = false;
    this.#held = 0;
    disk.list(directory, (names) => {
      // Opening the storage reports an unreadable directory.
      if (!isFailure(names)) while (names.includes(nameOf(this.#held + 1))) this.#held++;
      this.#isWanted = this.#held > 0;
      // This is the start that the last pieces were kept for.
      if (this.#isWanted && this.#held <= startPieces) this.#keptForStart = 0;
      done();
    });
  }

  /** Returns the free space besides the reserve, or 0 if the reserve is in use. Calls also keep the reserve filled. */
  freeBytes(): number {
    const { disk, directory, host, reserve, segmentBytes } = this.#options;
    if (!reserve || this.#closed !== undefined) return Number.POSITIVE_INFINITY;
    this.#isRunning = true;
    const now = host.monotonicMs();
    if (now >= this.#checkAtMs || this.#writtenBytes >= this.#checkAtBytes) {
      this.#checkAtMs = now + checkEveryMs;
      this.#checkAtBytes = this.#writtenBytes + this.#pieceBytes;
      this.#measuredBytes = disk.freeBytes?.(directory) ?? Number.POSITIVE_INFINITY;
      this.#isWanted ||= this.#isExhausted || this.#measuredBytes < lowBytes || this.#writtenBytes > 2 * segmentBytes;
      if (this.#isWanted && !this.#isFilling && now >= this.#fillAtMs) this.#fill();
    }
    return this.#isExhausted ? 0 : Math.max(0, this.#measuredBytes - (pieces - this.#held) * this.#pieceBytes);
  }

  /** True if the disk has too little room to keep `idleBytes` of obsolete files for reuse. */
  isShort(idleBytes: number): boolean {
    return this.#isExhausted || this.#measuredBytes < lowBytes + idleBytes;
  }

  noteWritten(bytes: number): void {
    this.#writtenBytes += bytes;
  }

  /** Gives up one piece, because a write has found the disk full. Passes false if there is none to give. */
  release(done: (isReleased: boolean) => void): void {
    const { disk, directory, host } = this.#options;
    this.#isExhausted = true;
    this.#fillAtMs = host.monotonicMs() + checkEveryMs;
    if (this.#held <= (this.#isRunning ? this.#keptForStart : 0)) return done(false);
    // If the file cannot be removed, the write fails again and takes the next one.
    disk.remove(`${directory}/${nameOf(this.#held--)}`, () => done(true));
  }

  /** Completes once no piece is being written. */
  close(done: () => void): void {
    this.#closed = done;
    if (!this.#isFilling) done();
  }

  #fill(): void {
    if (this.#held >= pieces) {
      this.#isExhausted = false;
      this.#keptForStart = startPieces;
      return;
    }
    if (this.#measuredBytes < this.#pieceBytes) return;
    const { host, report } = this.#options;
    const number = this.#held + 1;
    this.#isFilling = true;
    this.#writePiece(number, (failed) => {
      this.#isFilling = false;
      if (this.#closed !== undefined) return this.#closed();
      if (failed === undefined && number === this.#held + 1) {
        this.#held = number;
        this.#measuredBytes -= this.#pieceBytes;
        return this.#fill();
      }
      this.#fillAtMs = host.monotonicMs() + checkEveryMs;
      if (failed?.code === 'E_DISK_FULL') this.#isExhausted = true;
      // A missing directory is reported once, by the check of the journal.
      else if (failed !== undefined && failed.code !== 'E_DISK_MISSING')
        report(`the reserve for a full disk could not be written: ${failed.text}`);
    });
  }

  #writePiece(number: number, done: Done): void {
    const { disk, directory } = this.#options;
    const temporary = `${directory}/reserve.tmp`;
    const rename = (next: Done): void => disk.rename(temporary, `${directory}/${nameOf(number)}`, next);
    const created = (file: number | Failure): void => {
      if (isFailure(file)) return done(file);
      const fill = (next: Done): void => fillZeros({ disk }, { file, from: 0, to: this.#pieceBytes }, next);
      inOrder([fill, (next) => disk.sync(file, next)], (failed) => {
        disk.close(file);
        // A piece that was released meanwhile has shown that the space is needed.
        if (failed !== undefined || number !== this.#held + 1) disk.remove(temporary, () => done(failed));
        else inOrder([rename, (next) => disk.syncDirectory(directory, next)], done);
      });
    };
    createAnew(disk, temporary, created, true);
  }
}

function nameOf(piece: number): string {
  return `reserve-${piece}`;
}
