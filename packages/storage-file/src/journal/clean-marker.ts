import { isFailure } from '@quorate/interface';
import { parseChecked, encodeChecked } from '../format/checked-json.ts';
import type { ChainState } from './journal-state.ts';
import type { JournalContext } from './segment.ts';
import { readFile, replaceFile } from '../io/whole-file.ts';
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
}

const name = 'clean';

/** Durably records a graceful shutdown, at which all batches are known to be complete. */
export function writeCleanMarker(context: JournalContext, state: ChainState, done: Done): void {
  const { disk, directory } = context;
  const marker = { sequence: state.sequence, hash: state.chain, incarnation: context.incarnation };
  replaceFile(disk, { directory, name }, encodeChecked(marker, disk.crc32), done);
}

/** Reads the marker of the latest graceful shutdown. Passes undefined if there is none, or if it is unreadable. */
export function readCleanMarker(context: JournalContext, done: (marker: CleanMarker | undefined) => void): void {
  const { disk, directory } = context;
  readFile(disk, `${directory}/${name}`, (bytes) => {
    if (isFailure(bytes)) return done(undefined);
    const fields: Partial<Record<string, unknown>> = parseChecked(bytes, disk.crc32) ?? {};
    const { sequence, hash, incarnation } = fields;
    const isLast = incarnation === context.incarnation - 1;
    done(typeof sequence === 'number' && typeof hash === 'number' ? { sequence, hash, isLast } : undefined);
  });
}
