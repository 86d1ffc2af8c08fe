import { isFailure } from '@quorate/interface';
import type { Failure } from '@quorate/interface';
import { parseChecked, encodeChecked } from '../format/checked-json.ts';
import type { ChainState } from './journal-state.ts';
import type { JournalContext } from './segment.ts';
import { inOrder } from '../io/loop.ts';
import { readFile, replaceFile, writeAll } from '../io/whole-file.ts';
import type { Done } from '../io/whole-file.ts';

/**
 * The marker of a graceful shutdown. It names the newest batch, up to which every sync had succeeded. If the journal has newer
 * batches, the marker is from an earlier shutdown and proves nothing.
 */
export interface CleanMarker {
  readonly sequence: number;
  readonly hash: number;
  /**
   * True if the journal has not been opened since that shutdown, so that no data follows the named batch. It is false for markers
   * of older programs, which do not record this.
   */
  readonly isLast: boolean;
  /** True if a later start than the identity records has written the marker. */
  readonly isFromLaterStart: boolean;
}

const name = 'clean';

/**
 * Creates the marker's file, empty, unless it exists. A shutdown then adds no name to the directory, so a script can remove the directory
 * right after it has sent SIGTERM.
 */
export function reserveCleanMarker({ disk, directory, reservesMarker }: JournalContext, done: Done): void {
  if (reservesMarker !== true) return done();
  disk.list(directory, (names) => {
    if (isFailure(names)) return done(names);
    if (names.includes(name)) return done();
    disk.open(`${directory}/${name}`, 'create', (file) => {
      if (isFailure(file)) return done(unlessUnavailable(file));
      disk.close(file);
      disk.syncDirectory(directory, done);
    });
  });
}

/** Durably records a graceful shutdown, at which all batches are known to be complete. */
export function writeCleanMarker(context: JournalContext, state: ChainState, done: Done): void {
  const { disk, directory } = context;
  const marker = { sequence: state.sequence, hash: state.chain, incarnation: context.incarnation };
  const bytes = encodeChecked(marker, disk.crc32);
  if (context.reservesMarker !== true)
    return replaceFile(disk, { directory, name }, bytes, (failed) => done(failed?.code === 'E_DISK_ACCESS' ? undefined : failed));
  // A torn marker fails its checksum. Like a missing one, it makes the next start recover as after a crash.
  disk.open(`${directory}/${name}`, 'write', (file) => {
    if (isFailure(file)) return done(unlessUnavailable(file));
    const steps = [
      (next: Done): void => writeAll(disk, { file, offset: 0, chunks: [bytes] }, next),
      (next: Done): void => disk.truncate(file, bytes.length, next),
      (next: Done): void => disk.sync(file, next),
    ];
    inOrder(steps, (failed) => {
      disk.close(file);
      done(failed);
    });
  });
}

/** A member starts and stops without the marker if the disk is full, or if the marker's file is missing or held. */
function unlessUnavailable(failed: Failure): Failure | undefined {
  return ['E_DISK_FULL', 'E_DISK_MISSING', 'E_DISK_ACCESS'].includes(failed.code) ? undefined : failed;
}

/** Reads the marker of the latest graceful shutdown. Passes undefined if there is none, or if it is unreadable. */
export function readCleanMarker(context: JournalContext, done: (marker: CleanMarker | undefined) => void): void {
  const { disk, directory } = context;
  readFile(disk, `${directory}/${name}`, (bytes) => {
    if (isFailure(bytes)) return done(undefined);
    const fields: Partial<Record<string, unknown>> = parseChecked(bytes, disk.crc32) ?? {};
    const { sequence, hash, incarnation } = fields;
    const isLast = incarnation === context.incarnation - 1;
    const isFromLaterStart = typeof incarnation === 'number' && incarnation >= context.incarnation;
    done(typeof sequence === 'number' && typeof hash === 'number' ? { sequence, hash, isLast, isFromLaterStart } : undefined);
  });
}
