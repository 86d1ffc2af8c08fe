import { isFailure } from '@quorate/interface';
import type { Failure } from '@quorate/interface';
import { inOrder, loop } from '../io/loop.ts';
import { unfinishedNames } from '../journal/segment.ts';
import type { JournalContext, Segment } from '../journal/segment.ts';
import { createAnew, writeAll } from '../io/whole-file.ts';
import type { Done } from '../io/whole-file.ts';
import { fillZeros } from '../journal/zero-fill.ts';

const chunkBytes = 262_144;

/**
 * Copies the valid part of a segment into a new file, which replaces the segment. After a failed sync the page cache may show data that the
 * disk does not hold, and a second sync of the same file proves nothing: only a new file can be trusted. `patch` replaces bytes of the
 * copy.
 */
export function rewriteSegment(
  context: JournalContext,
  old: Segment,
  patch: { readonly offset: number; readonly bytes: Uint8Array } | undefined,
  done: (segment: Segment | Failure) => void,
): void {
  const { disk, directory } = context;
  const temporary = `${directory}/${unfinishedNames.rewrite}`;
  // The copy must be at least as large as its header says, or the next recovery would report it as truncated.
  const bytes = Math.max(old.used, old.bytes, context.segmentBytes);
  createAnew(disk, temporary, (file) => {
    if (isFailure(file)) return done(file);
    const finish = (failed?: Failure): void => {
      if (failed !== undefined) {
        disk.close(file);
        // The partial copy is removed, so that it does not keep a full disk full.
        disk.remove(temporary, () => undefined);
      }
      const { generation, path, used, damage } = old;
      done(failed ?? { generation, file, path, bytes, used, readers: 0, damage });
    };
    const install = (failed?: Failure): void => {
      if (failed !== undefined) return finish(failed);
      // Windows replaces no file that is open.
      disk.close(old.file);
      disk.rename(temporary, old.path, (renameFailure) => {
        if (renameFailure !== undefined) finish(renameFailure);
        else disk.syncDirectory(directory, finish);
      });
    };
    inOrder(
      [
        (next) => copyBytes(context, { from: old.file, to: file, bytes: old.used }, next),
        (next) => fillZeros(context, { file, from: old.used, to: bytes }, next),
        (next) => (patch === undefined ? next() : writeAll(disk, { file, offset: patch.offset, chunks: [patch.bytes] }, next)),
        (next) => disk.sync(file, next),
      ],
      install,
    );
  });
}

function copyBytes(context: JournalContext, copy: { from: number; to: number; bytes: number }, done: Done): void {
  const { disk } = context;
  let offset = 0;
  loop((again) => {
    if (offset >= copy.bytes) return done();
    disk.read(copy.from, offset, Math.min(chunkBytes, copy.bytes - offset), (data) => {
      if (isFailure(data)) return done(data);
      writeAll(disk, { file: copy.to, offset, chunks: [data] }, (failed) => {
        if (failed !== undefined) return done(failed);
        offset += data.length;
        if (data.length > 0) again();
        else done();
      });
    });
  });
}
