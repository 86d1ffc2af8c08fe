import { isCheckpointId, isFailure, lostData } from '@quorate/interface';
import type { Failure } from '@quorate/interface';
import { headerBytes } from '../format/batch-format.ts';
import { loop } from '../io/loop.ts';
import type { Done } from '../io/whole-file.ts';
import { corrupt, missingSegment } from '../journal/journal-failures.ts';
import type { ChainState, LogState } from '../journal/journal-state.ts';
import { segmentName } from '../journal/segment.ts';
import type { JournalContext, Segment } from '../journal/segment.ts';
import { FileWindow } from '../recovery/file-window.ts';
import { wrongHeader } from '../recovery/segment-open.ts';
import { scanSegment } from '../recovery/segment-scan.ts';
import { createFileSnapshots } from '../snapshots/file-snapshots.ts';
import { snapshotPath } from '../snapshots/snapshot-file.ts';
import type { ScrubTarget } from './scrub.ts';

const chunkBytes = 262_144;

/** Returns the segments of a journal. `evacuate` must work towards a `firstGeneration` above that of the damaged one. */
export function segmentTargets(
  context: JournalContext,
  log: { readonly segments: readonly Segment[]; readonly state: ChainState },
  evacuate: (segment: Segment, damage: Failure) => void,
): ScrubTarget[] {
  return log.segments.map((segment) => ({
    path: segment.path,
    damage: segment.damage,
    isNeeded: () => segment.used > headerBytes && segment.generation >= log.state.firstGeneration,
    check: (disk, done) => checkSegment({ ...context, disk }, { ...segment }, done),
    repair(damage) {
      segment.damage = damage;
      evacuate(segment, damage);
    },
  }));
}

/** Returns the snapshot that a log continues from, if there is one. Only a newer one can replace it. */
export function snapshotTargets(
  folder: Pick<JournalContext, 'directory' | 'snapshotSuffix'>,
  current: () => LogState['snapshot'],
  repair: (damage: Failure) => void,
): ScrubTarget[] {
  const meta = current();
  if (meta === undefined) return [];
  const path = snapshotPath(folder, meta.id);
  const check: ScrubTarget['check'] = (disk, done) => {
    const store = createFileSnapshots({ disk, ...folder });
    let offset = 0;
    loop((again) =>
      store.read(meta.id, offset, chunkBytes, (chunk) => {
        offset += chunkBytes;
        if (!isFailure(chunk) && offset < meta.bytes) return again();
        store.close();
        if (!isFailure(chunk)) return done();
        const isMissing = chunk.code === 'E_DISK_MISSING';
        // The bytes of a member's own checkpoint are in its state machine's engine.
        if (isMissing && isCheckpointId(meta.id)) return done();
        done(isMissing ? lostData('E_SNAP_MISSING', `the snapshot ${path} is missing.`) : chunk);
      }),
    );
  };
  return [{ path, isRewritable: !isCheckpointId(meta.id), isNeeded: () => current()?.id === meta.id, check, repair }];
}

/** Checks a copy of a segment's description by the rules of recovery, up to the batches that were durable when it was made. */
function checkSegment(context: JournalContext, segment: Segment, done: Done): void {
  const { disk, directory } = context;
  const { path, used, generation } = segment;
  disk.open(path, 'read', (file) => {
    if (isFailure(file)) return done(file.code === 'E_DISK_MISSING' ? missingSegment(directory, segmentName(generation)) : file);
    const finish: Done = (failed) => {
      disk.close(file);
      done(failed);
    };
    const window = new FileWindow(disk);
    const copy: Segment = { generation, path, file, bytes: used, used: headerBytes, readers: 0 };
    const state = { sequence: 0, chain: 0, firstGeneration: 1, met: new Map(), lastIndex: () => undefined, replay: () => 0 };
    const scan = (): void =>
      scanSegment(context, copy, { state, window, previousEnd: undefined, newest: undefined }, (end) => {
        if (isFailure(end)) return finish(end);
        const offset = end.unmarked?.offset ?? end.offset;
        finish(offset < used ? corrupt({ path, offset, after: undefined }, 'a journal batch is damaged') : copy.damage);
      });
    disk.size(file, (bytes) => {
      if (isFailure(bytes)) return finish(bytes);
      window.at(file, 0, headerBytes, (head) => {
        const fault = isFailure(head) ? head : wrongHeader(context, head, { path, generation, bytes });
        if (fault === undefined) scan();
        else finish(fault);
      });
    });
  });
}
