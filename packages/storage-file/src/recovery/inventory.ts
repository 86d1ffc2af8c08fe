import { failure, isFailure, lostDataAdvice } from '@quorate/interface';
import type { Disk, Failure, MemberId } from '@quorate/interface';
import { inOrder } from '../io/loop.ts';
import { listFolder } from '../io/whole-file.ts';
import type { Done } from '../io/whole-file.ts';

type Change = (done: Done) => void;

interface Location {
  readonly disk: Disk;
  readonly directory: string;
}

/** What the inventory needs to know of a journal that has been read. The state goes on to follow the journal's writes. */
interface JournalContent {
  readonly state: { readonly sequence: number; readonly met: Map<MemberId, unknown> };
  readonly segments: readonly unknown[];
  readonly marker: { readonly isFromLaterStart: boolean } | undefined;
}

interface InventorySetup extends Location {
  /** True if the storage was opened with `isReadOnly`. Tools that read what is left of a damaged directory do without the checks. */
  readonly isChecked: boolean;
  /** The number of journal batches that the identity file vouches for. */
  readonly recordedBatches: number;
  /** Writes the identity file again. */
  readonly record: () => void;
}

/**
 * Compares a journal with the other files of its data directory, and holds back every change until the start has accepted all of them.
 * A journal cannot show that it once was longer, so the identity file records how far the journal has got.
 */
export class Inventory {
  readonly #setup: InventorySetup;
  #heldChanges: Change[] | undefined;
  #journal: JournalContent['state'] | undefined;
  #batches: number;

  constructor(setup: InventorySetup) {
    this.#setup = setup;
    this.#batches = setup.recordedBatches;
    this.#heldChanges = setup.isChecked ? [] : undefined;
  }

  get isReadOnly(): boolean {
    return this.#heldChanges !== undefined;
  }

  /** The number of batches that are known to be durable, for the identity file. */
  get batches(): number {
    return this.#batches;
  }

  /** Makes a change now if that is allowed, and otherwise in `allowWrites`. */
  change(change: Change, done: Done): void {
    if (this.#heldChanges === undefined) return change(done);
    this.#heldChanges.push(change);
    done();
  }

  allowWrites(done: Done): void {
    const changes = this.#heldChanges ?? [];
    this.#heldChanges = undefined;
    inOrder(changes, done);
  }

  /** Refuses a journal that the other files contradict. Otherwise `repair` is the next change. */
  checkJournal({ state, segments, marker }: JournalContent, repair: Change, done: Done): void {
    const { directory } = this.#setup;
    this.#journal = state;
    if (!this.isReadOnly) return repair(done);
    const journal = `the journal ${directory}/journal ${state.sequence === 0 ? 'is empty' : `ends at batch ${state.sequence}`}`;
    if (state.sequence < this.#batches)
      return done(stale(`${journal}, but this member has written at least ${this.#batches} batches`));
    if (marker?.isFromLaterStart === true)
      return done(stale(`the identity file ${directory}/identity is older than the journal`));
    if (segments.length > 0) return this.change(repair, done);
    // Earlier releases record no batches, but they too create the first segment before any of these files.
    findUsedFile(this.#setup, ['snapshots', 'replicas'], (used) => {
      if (used === undefined) this.change(repair, done);
      else done(isFailure(used) ? used : stale(`${journal}, but ${used} shows that this member has run`));
    });
  }

  /**
   * Called after the first batch of a run or of a segment, and when a log has marked its first snapshot of a run. These are the points at which
   * an older journal would otherwise look complete.
   */
  recordProgress(): void {
    const sequence = this.#journal?.sequence ?? 0;
    if (!this.#setup.isChecked || sequence <= this.#batches) return;
    this.#batches = sequence;
    this.#setup.record();
  }

  /** Keeps later segments from repeating the progress of removed members. */
  forget(peers: readonly MemberId[]): void {
    for (const peer of peers) this.#journal?.met.delete(peer);
  }
}

/** Passes the path of a file that only a member which has run can have left: `lives`, or a file in one of the folders. */
export function findUsedFile(
  { disk, directory }: Location,
  folders: readonly string[],
  done: (path: string | undefined | Failure) => void,
): void {
  disk.list(directory, (names) => {
    if (isFailure(names)) return done(names);
    const search = (folder: string) => (next: Done) =>
      listFolder(disk, `${directory}/${folder}`, (files) => {
        if (isFailure(files)) return next(files);
        // A folder that is a volume of its own has entries such as `lost+found`.
        const used = files.toSorted().find((name) => /^(?:clean|\d+)$|\.(?:seg|snap|snapshot)$/u.test(name));
        if (used === undefined) next();
        else done(`${directory}/${folder}/${used}`);
      });
    inOrder(folders.filter((folder) => names.includes(folder)).map(search), (failed) =>
      done(failed ?? (names.includes('lives') ? `${directory}/lives` : undefined)),
    );
  });
}

/** A volume that is not mounted looks the same, so this is the code for which self-repair needs its opt-in. */
function stale(what: string): Failure {
  return failure(
    'E_DATA_OLD',
    `${what}. Nothing was changed. Mount its volume, or put the newest files back. ${lostDataAdvice}`,
    65,
  );
}
