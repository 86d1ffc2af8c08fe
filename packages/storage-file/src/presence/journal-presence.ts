/*
 * A process can go on writing to a file that was deleted or moved, and every write and sync succeeds. A restart would find none of that
 * data, so a running member checks once a second that its journal still is where a restart would look.
 *
 * Only proof counts, because a false alarm on shared storage would stop all members at once. The proof is a segment whose name is missing,
 * or an active segment that has no link left or whose name leads to a copy, at two checks in a row. Inode and device numbers alone prove
 * nothing, since some file systems change them, and any other error only causes a warning.
 *
 * The member's memory may now hold the last copy of the state, so nothing may end the member for this reason. It withdraws instead, and
 * returns if the same files do. Meanwhile, the storage treats its calls as follows:
 *
 * - Writes to open files go on, because a backup of a state on disk needs them. The member sees to it that it takes no new commands.
 * - Calls that would change a name fail at once (`guarded-disk.ts`), because the path may belong to a new member by now.
 * - Work whose failure would end the member, such as a new segment or a write of the identity, is postponed until the files are back.
 */
import { failure, isFailure } from '@quorate/interface';
import type { Failure } from '@quorate/interface';
import type { Segment } from '../journal/segment.ts';
import type { FileStorageOptions } from '../options.ts';
import { ownNames } from '../repair/set-aside.ts';
import { checkDeleted } from './deleted-files.ts';

const checkEveryMs = 1000;
const checksForProof = 2;

/** What one check has found. `copied` means that all names exist, but that the active segment's name may lead to another file. */
type Finding = 'present' | 'copied' | 'missing' | Failure;

/** Watches whether the journal of an open storage is still in its place. */
export class JournalPresence {
  /** True while the journal is known to be deleted or moved. */
  isMissing = false;
  /** Returns the segments that hold batches, the active one last. The journal sets it. */
  segments: () => readonly Segment[] = () => [];
  readonly #options: Required<FileStorageOptions>;
  readonly #folder: string;
  readonly #onPresent: () => void;
  /** Defined while the checks run. */
  #report: ((problem: Failure | undefined) => void) | undefined;
  #timer: { cancel(): void } | undefined;
  #misses = 0;
  /** The segment that was active when the journal was last found. A later one may have been created in a copy, and would then look right. */
  #lastSeen: Segment | undefined;
  #engineFile: string | undefined;
  #lacksEngine = false;
  #lastError: string | undefined;
  /** The work that waits for the next check which finds the journal. Each part of the storage has at most one such piece. */
  #postponed: (() => void)[] = [];
  /** The number of consecutive checks that found the journal, and had postponed work to resume. */
  #resumptions = 0;

  constructor(options: Required<FileStorageOptions>, onPresent: () => void) {
    this.#onPresent = onPresent;
    this.#options = options;
    this.#folder = `${options.directory}/journal`;
  }

  /** Implements `Storage.watchFiles`. */
  begin(report: (problem: Failure | undefined) => void, engineFile: string | undefined): () => void {
    [this.#lastSeen, this.#engineFile] = [this.segments().at(-1), engineFile];
    if (this.#options.disk.checkName !== undefined) {
      this.#report = report;
      this.#schedule();
    }
    return () => this.#stopTimer();
  }

  /**
   * Returns true if `failed` may come from a missing directory, in which case `resume` is called later. A failure that keeps recurring
   * beside an intact journal has another cause, and is left to the caller.
   */
  postpone(failed: Failure | undefined, resume: () => void): boolean {
    if (failed?.code !== 'E_DISK_MISSING' || this.#report === undefined || this.#resumptions > 1) return false;
    this.#postponed.push(resume);
    return true;
  }

  /**
   * Ends the checks with a last one, so that a shutdown writes nothing into a directory that has just been replaced. Postponed work gets a
   * last attempt. `done` learns whether the journal is in its place, and gets a loss that nobody has been told of.
   */
  end(done: (isPresent: boolean, loss?: Failure) => void): void {
    this.#stopTimer();
    if (this.#report === undefined) return done(false);
    this.#look((found) => {
      const isNews = found === 'missing' && !this.isMissing;
      this.isMissing = found === 'missing' || (this.isMissing && found !== 'present');
      this.#report = undefined;
      for (const resume of this.#postponed.splice(0)) resume();
      if (!isNews) return done(!this.isMissing);
      // A directory that is gone as a whole was given up, as by a test that cleans up. Parts or a copy of it are what the next start would use.
      this.#options.disk.list(this.#options.directory, (names) =>
        done(false, !isFailure(names) && names.some((name) => ownNames.includes(name)) ? this.problem() : undefined),
      );
    });
  }

  /** Passes true if the journal is or seems to be missing right now, which is then the cause of any other missing file too. */
  mayBeMissing(done: (mayBe: boolean) => void): void {
    if (this.isMissing || this.#report === undefined) done(this.isMissing);
    else this.#look((found) => done(found === 'missing'));
  }

  /** The failure that explains a missing journal. */
  problem(): Failure {
    const what = this.#lacksEngine ? `the engine's file ${this.#engineFile}` : `the journal ${this.#folder}`;
    return failure('E_DISK_MISSING', `${what} was deleted or moved, so a restart would not find it`, 74);
  }

  #stopTimer(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
  }

  #schedule(): void {
    const { host } = this.#options;
    const timer = host.at(host.monotonicMs() + checkEveryMs, () =>
      this.#look((found) => {
        if (this.#timer !== timer) return;
        this.#schedule();
        this.#conclude(found);
      }),
    );
    this.#timer = timer;
  }

  #look(done: (found: Finding) => void): void {
    this.#lookAtJournal((found) => {
      if (found === 'missing') this.#lacksEngine = false;
      if (found !== 'present' || this.#engineFile === undefined) return done(found);
      checkDeleted(this.#options.disk, this.#engineFile, (isDeleted) => {
        this.#lacksEngine = isDeleted;
        done(isDeleted ? 'missing' : found);
      });
    });
  }

  #lookAtJournal(done: (found: Finding) => void): void {
    const { disk } = this.#options;
    const used = [...this.segments()];
    const active = used.find((segment) => segment === this.#lastSeen) ?? used.at(-1);
    // A segment that has been recycled during the check has rightly lost its name.
    const isUsed = (segment: Segment | undefined): boolean => segment !== undefined && this.segments().includes(segment);
    const list = (isSame: boolean | Failure): void =>
      disk.list(this.#folder, (names) => {
        if (isFailure(isSame) && isSame.code === 'E_DATA_LOCKED') return done(isSame);
        if (provesLoss(names) || (provesLoss(isSame) && isUsed(active))) return done('missing');
        if (isFailure(names)) return done(names);
        const paths = new Set(names.map((name) => `${this.#folder}/${name}`));
        if (used.some((segment) => !paths.has(segment.path) && isUsed(segment))) return done('missing');
        if (isFailure(isSame) && !provesLoss(isSame)) return done(isSame);
        if (!provesLoss(isSame)) this.#lastSeen = used.at(-1);
        return done(isSame === true ? 'present' : 'copied');
      });
    if (active === undefined) list(true);
    else disk.checkName?.(active.file, list);
  }

  #conclude(found: Finding): void {
    this.#misses = found === 'missing' ? this.#misses + 1 : 0;
    if (isFailure(found) && found.code === 'E_DATA_LOCKED') return this.#report?.(found);
    if (isFailure(found) && found.code !== this.#lastError)
      this.#options.report(`${found.code}: could not check that the journal is in its place: ${found.text}`);
    this.#lastError = isFailure(found) ? found.code : undefined;
    // A mere suspicion of a copy raises no alarm. But it ends none either: new writes would not reach a copy.
    const isMissing = this.isMissing ? found !== 'present' : this.#misses >= checksForProof;
    if (isMissing !== this.isMissing) {
      this.isMissing = isMissing;
      this.#report?.(isMissing ? this.problem() : undefined);
    }
    const resumed = isMissing || found === 'missing' ? [] : this.#postponed.splice(0);
    this.#resumptions = resumed.length > 0 ? this.#resumptions + 1 : 0;
    for (const resume of resumed) resume();
    if (!isMissing && found !== 'missing' && !isFailure(found)) this.#onPresent();
  }
}

/** A file in place of a folder also means that a name on the way to the journal is missing. */
function provesLoss(result: unknown): boolean {
  return isFailure(result) && (result.code === 'E_DISK_MISSING' || result.code === 'E_DISK_TYPE');
}
