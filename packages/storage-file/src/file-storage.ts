import { encodeText, invariant, isFailure, withoutPeers } from '@quorate/interface';
import type {
  Config,
  Disk,
  ExpectedIdentity,
  Failure,
  Identity,
  IncarnationHistory,
  Journal,
  MachineName,
  MemberId,
  QuorumSizes,
  RepairRecord,
  ScrubEvent,
  SnapshotStore,
  Storage,
  StorageMark,
  StoredMember,
} from '@quorate/interface';
import { FileJournal } from './journal/file-journal.ts';
import { isReadable, malformed } from './format/check-records.ts';
import type { JournalContext } from './journal/segment.ts';
import { createFileSnapshots, removeOwnPartials } from './snapshots/file-snapshots.ts';
import type { FileSnapshotStore } from './snapshots/file-snapshots.ts';
import { encodeIdentity, newLayout, unboundFormat } from './identity/identity-file.ts';
import { lockDirectory, makeFolders, nextIdentity } from './identity/open-directory.ts';
import { Inventory } from './recovery/inventory.ts';
import { decodeIncarnations, encodeIncarnations } from './identity/incarnations-file.ts';
import { inOrder } from './io/loop.ts';
import { decodeGenesis, encodeGenesis, readMember, writeGenesis, writeMark } from './identity/member-record.ts';
import { resolveFileStorageOptions } from './options.ts';
import type { FileStorageOptions, GivenFileOptions } from './options.ts';
import { makeDataDirectory } from './identity/make-directory.ts';
import { DeletedFiles } from './presence/deleted-files.ts';
import { guardedDisk } from './presence/guarded-disk.ts';
import { JournalPresence } from './presence/journal-presence.ts';
import { readRepair, writeRepair } from './repair/repair-file.ts';
import { missingRoom, setAside } from './repair/set-aside.ts';
import { DiskReserve } from './reserve/disk-reserve.ts';
import { reservedDisk } from './reserve/reserved-disk.ts';
import { Scrub } from './scrub/scrub.ts';
import type { ScrubTarget } from './scrub/scrub.ts';
import { SmallFiles } from './scrub/small-files.ts';
import type { Done } from './io/whole-file.ts';

/**
 * Creates the storage of one member in one directory, which holds `identity`, `genesis.json`, `lives`, `lock`, `journal/` and
 * `snapshots/`. It serves one member at a time. Throws `RangeError` (`E_USAGE`) on invalid options; all other
 * errors are passed to callbacks as a `Failure`.
 *
 * @example
 * ```ts
 * const storage = fileStorage({ directory: './n1.quorate' });
 * ```
 */
export function fileStorage(options: GivenFileOptions): Storage {
  return new FileStorage(resolveFileStorageOptions(options));
}

/** How often a write waits for space before it stops the member. A snapshot never waits, because it can be taken again. */
const maxSpaceWaits = 20;

/** The storage of a plain member. The shared storage extends it, and replaces its journal. */
export class FileStorage implements Storage {
  protected readonly isShared: boolean = false;
  protected readonly snapshotDisk: Disk;
  readonly #presence: JournalPresence;
  readonly #deletedFiles: DeletedFiles;
  readonly #reserve: DiskReserve;
  readonly #options: Required<FileStorageOptions>;
  readonly #smallFiles: SmallFiles;
  #scrub: Scrub | undefined;
  #journal: Journal | undefined;
  #snapshots: FileSnapshotStore | undefined;
  #identity: Identity | undefined;
  #layout = newLayout(0, false);
  #inventory: Inventory | undefined;
  #locked = false;
  #isRecordQueued = false;
  // Pending rewrites of small files, which run one at a time.
  readonly #rewrites: (() => void)[] = [];
  /** The number of calls in flight. `close` keeps the directory locked until they are complete. */
  #inFlight = 0;
  #whenIdle: (() => void) | undefined;
  /** The callbacks that wait for `close` to finish. */
  #closing: Done[] = [];

  constructor(given: Required<FileStorageOptions>) {
    this.#presence = new JournalPresence(given, () => this.#repairDeleted());
    const options = { ...given, disk: guardedDisk(given.disk, this.#presence) };
    this.#reserve = new DiskReserve(options);
    this.#options = { ...options, disk: reservedDisk(options, this.#reserve, maxSpaceWaits) };
    this.snapshotDisk = reservedDisk(options, this.#reserve, 0);
    this.#deletedFiles = new DeletedFiles(this.#options.disk, () => this.#targets());
    this.#smallFiles = new SmallFiles(this.#options);
  }

  freeBytes(): number {
    return this.#locked ? this.#reserve.freeBytes() : Number.POSITIVE_INFINITY;
  }

  get journal(): Journal {
    invariant(this.#journal !== undefined, 'the storage is not open');
    return this.#journal;
  }

  get snapshots(): SnapshotStore {
    invariant(this.#snapshots !== undefined, 'the storage is not open');
    return this.#snapshots;
  }

  readMember(done: (member: StoredMember | Failure) => void): void {
    const finish = this.#begin(done);
    readMember(this.#options, this.isShared, (member) => {
      if (!isFailure(member) && member.genesis !== undefined)
        this.#smallFiles.remember('genesis.json', encodeGenesis(member.genesis, this.#options.disk.crc32));
      finish(member);
    });
  }

  readRepair(done: (record: RepairRecord | undefined | Failure) => void): void {
    readRepair(this.#options.disk, this.#options.directory, this.#begin(done));
  }

  writeRepair(record: RepairRecord, done: Done): void {
    this.#rewriteLocked(done, (finish) => writeRepair(this.#options.disk, this.#options.directory, record, finish));
  }

  setAside(label: number, done: Done): void {
    invariant(!this.#locked, 'the storage must be closed');
    this.#smallFiles.forget();
    this.#rewriteLocked(done, (finish) => setAside(this.#options.disk, this.#options.directory, label, finish));
  }

  missingRoom(label: number, done: (bytes: number) => void): void {
    missingRoom(this.#options.disk, this.#options.directory, label, this.#begin(done));
  }

  /** Like `#rewrite`, but a closed storage takes the lock meanwhile. */
  #rewriteLocked(done: Done, write: (finish: Done) => void): void {
    const { directory, disk } = this.#options;
    const lock = `${directory}/lock`;
    this.#rewrite(done, (finish) => {
      if (this.#locked) return write(finish);
      const writeAndUnlock = (next: Done): void => write((failed) => disk.unlock(lock, (stuck) => next(failed ?? stuck)));
      inOrder([(next) => makeDataDirectory(disk, directory, next), (next) => disk.lock(lock, next), writeAndUnlock], finish);
    });
  }

  rememberGenesis(genesis: Config, done: Done): void {
    const bytes = encodeGenesis(genesis, this.#options.disk.crc32);
    if (decodeGenesis(bytes, this.#options.disk.crc32) === undefined) return done(malformed('Config'));
    this.#rewrite(done, (finish) =>
      writeGenesis(this.#options, bytes, (failed) => {
        if (failed === undefined) this.#smallFiles.remember('genesis.json', bytes);
        finish(failed);
      }),
    );
  }

  setMark(mark: StorageMark, isSet: boolean, done: Done): void {
    this.#rewrite(done, (finish) => writeMark(this.#options, mark, isSet, finish));
  }

  open(expected: ExpectedIdentity, opened: (identity: Identity | Failure) => void): void {
    const done = this.#begin(opened);
    this.#reserve.open(() => this.#open(expected, done));
  }

  #open(expected: ExpectedIdentity, done: (identity: Identity | Failure) => void): void {
    const { directory, disk } = this.#options;
    const fail = (failed: Failure): void => this.#unlock(() => done(failed));
    lockDirectory(this.#options, (unlocked) => {
      if (unlocked !== undefined) return done(unlocked);
      this.#locked = true;
      nextIdentity(this.#options, this.isShared, expected, (found) => {
        if (isFailure(found)) return fail(found);
        const { identity, layout } = found;
        const [isChecked, record] = [expected.isReadOnly === true, (): void => this.#recordProgress()];
        const inventory = new Inventory({ disk, directory, isChecked, recordedBatches: layout.journalBatches, record });
        [this.#identity, this.#layout, this.#inventory] = [identity, layout, inventory];
        const prepare = (next: Done): void =>
          inOrder([(made) => makeFolders(this.#options, made), (written) => this.#amend({}, written)], next);
        const sweep = (next: Done): void => removeOwnPartials(disk, `${directory}/snapshots`, identity.member, next);
        const finish: Done = (failed) => {
          if (failed !== undefined) return fail(failed);
          this.#assemble(identity);
          disk.prioritize?.(directory);
          done(identity);
        };
        // A new directory has nothing to lose, and an engine may be created under its disk id at once.
        if (identity.incarnation === 1) prepare(finish);
        else inventory.change((next) => inOrder([prepare, sweep], next), finish);
      });
    });
  }

  allowWrites(done: Done): void {
    invariant(this.#inventory !== undefined, 'the storage is not open');
    this.#inventory.allowWrites(this.#begin(done));
  }

  /** The record only makes a later check stricter, so no write waits for it, and its failure does not stop the member. */
  #recordProgress(): void {
    if (this.#closing.length > 0 || !this.#locked || this.#isRecordQueued) return;
    this.#isRecordQueued = true;
    const written: Done = (failed) =>
      failed &&
      !this.#presence.isMissing &&
      this.#options.report(`${failed.code}: the progress of the journal could not be recorded: ${failed.text}`);
    this.#amend(() => {
      this.#isRecordQueued = false;
      return {};
    }, written);
  }

  forgetPeers(peers: readonly MemberId[], done: Done): void {
    this.#inventory?.forget(peers);
    this.#amend((identity) => withoutPeers(identity, peers), done);
  }

  rememberPeer(peer: MemberId, diskId: string, remembered: Done, peerFeatures?: Identity['peerFeatures']): void {
    this.#rewrite(remembered, (finish) => {
      const identity = this.#identity;
      invariant(identity !== undefined, 'the storage is not open');
      if (identity.peerDisks.get(peer) === diskId && peerFeatures === undefined) return finish();
      const changed = {
        ...identity,
        peerDisks: new Map([...identity.peerDisks, [peer, diskId]]),
        ...(peerFeatures && { peerFeatures }),
      };
      this.#write(changed, finish);
    });
  }

  rememberMachine(machine: MachineName, remembered: Done): void {
    this.#amend({ machine }, remembered);
  }

  rememberQuorumSizes(quorumSizes: readonly QuorumSizes[], remembered: Done): void {
    this.#amend({ quorumSizes }, remembered);
  }

  rememberHistory(id: string, isAgreed: boolean, remembered: Done): void {
    this.#amend(isAgreed ? { history: id } : { historyCandidate: id }, remembered);
  }

  unbindProtocol(done: Done): void {
    this.#layout = { ...this.#layout, formatVersion: unboundFormat };
    this.#amend({}, done);
  }

  rememberCluster(clusterId: string, remembered: Done): void {
    this.#amend({ clusterId }, remembered);
  }

  #amend(fields: Partial<Identity> | ((identity: Identity) => Partial<Identity>), remembered: Done): void {
    this.#rewrite(remembered, (finish) => {
      const identity = this.#identity;
      invariant(identity !== undefined, 'the storage is not open');
      this.#write({ ...identity, ...(typeof fields === 'function' ? fields(identity) : fields) }, finish);
    });
  }

  readLives(read: (lives: readonly IncarnationHistory[] | undefined | Failure) => void): void {
    this.#smallFiles.readLives(this.#begin(read));
  }

  writeLives(lives: readonly IncarnationHistory[], written: Done): void {
    this.#rewrite(written, (finish) => {
      const bytes = encodeIncarnations(lives, this.#options.disk.crc32);
      if (isFailure(decodeIncarnations('lives', bytes, this.#options.disk.crc32))) finish(malformed('IncarnationHistory'));
      else this.#smallFiles.write('lives', bytes, finish);
    });
  }

  scrub(intervalMs: number, report: (event: ScrubEvent) => void): () => void {
    const scrub = this.#newScrub(intervalMs, report);
    scrub.begin();
    return () => scrub.stop();
  }

  #newScrub(intervalMs: number, report: (event: ScrubEvent) => void): Scrub {
    return (this.#scrub = new Scrub({ ...this.#options, presence: this.#presence }, () => this.#targets(), intervalMs, report));
  }

  #targets(): ScrubTarget[] {
    const written: Done = (failed) => {
      if (failed !== undefined) this.#options.report(`${failed.code}: a damaged file could not be written again: ${failed.text}`);
    };
    return [
      ...this.#smallFiles.targets((write) => this.#rewrite(written, write)),
      ...this.journalTargets(this.#options.directory),
    ];
  }

  watchFiles(report: (problem: Failure | undefined) => void, engineFile?: string): () => void {
    return this.#presence.begin(report, engineFile);
  }

  /** Has files that were deleted beside an intact journal written anew, by the scrub's repair, even if its passes are turned off. */
  #repairDeleted(): void {
    const warn = (event: ScrubEvent): void => void (event.type === 'found' && this.#options.report(event.text));
    this.#deletedFiles.search(this.#presence, (file, damage) => {
      if (this.#locked && this.#closing.length === 0) (this.#scrub ?? this.#newScrub(0, warn)).repair(file, damage);
    });
  }

  /** Returns the segments and snapshots that the scrub verifies. */
  protected journalTargets(directory: string): ScrubTarget[] {
    invariant(this.#journal instanceof FileJournal, 'the storage is not open');
    return this.#journal.scrubTargets(`${directory}/snapshots`);
  }

  /** Runs `write` after all earlier rewrites. */
  #rewrite(written: Done, write: (finish: Done) => void): void {
    const done = this.#begin(written);
    const run = (): void =>
      write((failed) => {
        if (this.#presence.postpone(failed, run)) return;
        done(failed);
        this.#rewrites.shift();
        this.#rewrites[0]?.();
      });
    this.#rewrites.push(run);
    if (this.#rewrites.length === 1) run();
  }

  close(done: (failed?: Failure) => void): void {
    this.#closing.push(done);
    if (this.#closing.length > 1) return;
    this.#scrub?.stop();
    this.#scrub = undefined;
    this.#presence.end((isPresent, journalLoss) =>
      this.#deletedFiles.end(isPresent, (fileLoss) => {
        const close = (): void => this.#close(() => journalLoss ?? fileLoss());
        if (this.#inFlight > 0) this.#whenIdle = close;
        else close();
      }),
    );
  }

  #close(loss: () => Failure | undefined): void {
    const finish = (failed?: Failure): void => {
      const waiting = this.#closing;
      this.#closing = [];
      // Without its directory, a storage has nothing to leave in order.
      const isMoot = this.#presence.isMissing && failed?.code === 'E_DISK_MISSING';
      this.#presence.isMissing = false;
      for (const done of waiting) done(loss() ?? (isMoot ? undefined : failed));
    };
    const release = (failed?: Failure): void => this.#unlock((unlockFailure) => finish(failed ?? unlockFailure));
    this.#snapshots?.retire();
    this.#snapshots?.close();
    this.closeJournal((failed) => this.#reserve.close(() => release(failed)));
  }

  protected createJournal(context: JournalContext): Journal {
    return new FileJournal(context);
  }

  protected closeJournal(done: Done): void {
    if (this.#journal === undefined) done();
    else this.#journal.close(done);
  }

  /** Counts a call as in flight, and returns the callback that completes it. */
  #begin<A extends unknown[]>(done: (...result: A) => void): (...result: A) => void {
    this.#inFlight++;
    return (...result) => {
      done(...result);
      this.#inFlight--;
      if (this.#inFlight > 0) return;
      const onIdle = this.#whenIdle;
      this.#whenIdle = undefined;
      onIdle?.();
    };
  }

  #write(identity: Identity, done: Done): void {
    const layout = { ...this.#layout, journalBatches: this.#inventory?.batches ?? 0 };
    const bytes = encodeIdentity(identity, layout, this.#options.disk.crc32);
    if (!isReadable(identity, { bytes, isShared: this.isShared }, this.#options.disk.crc32))
      return done(malformed('ExpectedIdentity and Identity'));
    this.#smallFiles.write('identity', bytes, (failed) => {
      if (failed === undefined) this.#identity = identity;
      done(failed);
    });
  }

  #assemble(identity: Identity): void {
    const { directory, disk, host, group, segmentBytes, report, onSync, reserve } = this.#options;
    // The salt is derived from the disk id, so that batches from another data directory are rejected.
    const owner = { group, salt: disk.crc32(encodeText(identity.diskId), 0) };
    const { incarnation } = identity;
    const onReadFailure = (path: string, failed: Failure): void => this.#scrub?.noteReadFailure(path, failed);
    const shared = { onReadFailure, inventory: this.#inventory, snapshotSuffix: this.#layout.snapshotSuffix };
    this.#journal = this.createJournal({
      disk,
      host,
      directory: `${directory}/journal`,
      owner,
      incarnation,
      segmentBytes,
      report,
      onSync,
      presence: this.#presence,
      reservesMarker: reserve,
      isShort: (idleBytes) => this.#reserve.isShort(idleBytes),
      ...shared,
    });
    this.#snapshots = createFileSnapshots({ disk: this.snapshotDisk, directory: `${directory}/snapshots`, ...shared });
  }

  #unlock(done: Done): void {
    if (!this.#locked) return done();
    this.#locked = false;
    this.#options.disk.unlock(`${this.#options.directory}/lock`, done);
  }
}
