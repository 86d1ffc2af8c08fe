import { isFailure, lostData } from '@quorate/interface';
import type { Disk, Failure, MemberId } from '@quorate/interface';
import { inOrder } from '../io/loop.ts';
import { listFolder } from '../io/whole-file.ts';
import type { Done } from '../io/whole-file.ts';
import { hasDamagedRepair } from '../repair/repair-file.ts';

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
    findUsedFile(this.#setup, (used) => {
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

/** Fails if a directory without an identity has data. The data may belong to any member, and that member may have voted. */
export function checkUnused(location: Location, done: Done): void {
  const { disk, directory } = location;
  const refuse = (used: string): void =>
    done(lostData('E_IDENTITY_MISSING', `the identity file ${directory}/identity is missing although there is ${used}.`));
  findUsedFile(location, (used, names = []) => {
    if (typeof used === 'string') return refuse(used);
    if (used !== undefined || !names.includes('repair')) return done(used);
    // Once a repair has set the data aside, only its record keeps the member from starting empty under its old id.
    hasDamagedRepair(disk, directory, (isDamaged) => (isDamaged ? refuse(`a damaged ${directory}/repair`) : done()));
  });
}

/** Passes the path of a file that only a member which has run can have left. Empty folders, or a volume's `lost+found`, prove nothing. */
function findUsedFile(
  { disk, directory }: Location,
  done: (path: string | undefined | Failure, topNames?: readonly string[]) => void,
): void {
  let topNames: readonly string[] | undefined;
  const search =
    (folder: string, files: RegExp, folders: RegExp) =>
    (next: Done): void =>
      listFolder(disk, folder, (names) => {
        if (isFailure(names)) return next(names);
        topNames ??= names;
        const used = names.toSorted().find((name) => files.test(name));
        if (used !== undefined) return done(`${folder}/${used}`);
        const inner = names.filter((name) => folders.test(name));
        inOrder(
          inner.map((name) => search(`${folder}/${name}`, /\.(?:seg|snap|snapshot)$/u, /^\d+$/u)),
          next,
        );
      });
  search(directory, /^lives$/u, /^(?:journal|snapshots|replicas)$/u)((failed) => done(failed, topNames));
}

/** A volume that is not mounted looks the same, so this is the code for which self-repair needs its opt-in. */
export function stale(what: string): Failure {
  return lostData('E_DATA_OLD', `${what}. Nothing was changed. Mount its volume, or put the newest files back.`);
}
