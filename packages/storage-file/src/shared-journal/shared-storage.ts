import { invariant, isFailure } from '@quorate/interface';
import type {
  Failure,
  Journal,
  MemberId,
  ReplicaStorage,
  SharedStorage,
  SnapshotMeta,
  StoredMember,
  StoredReplica,
} from '@quorate/interface';
import { FileStorage } from '../file-storage.ts';
import type { Done } from '../io/whole-file.ts';
import type { JournalContext } from '../journal/segment.ts';
import { resolveFileStorageOptions } from '../options.ts';
import type { FileStorageOptions, GivenFileOptions } from '../options.ts';
import type { ScrubTarget } from '../scrub/scrub.ts';
import { DirectoryJournal, ReplicaJournal } from './replica-journal.ts';
import { SnapshotFolders } from './snapshot-folders.ts';
import { adviseNode } from './shared-failures.ts';
import { SharedJournal } from './shared-journal.ts';
import { directoryMember } from './shared-state.ts';

/**
 * Creates the storage of a node in one directory. The replicas of all its groups share one journal, and their snapshots lie in
 * `replicas/`. It serves one node at a time. Throws `RangeError` (`E_USAGE`) on invalid options; all other errors
 * are passed to callbacks as a `Failure`. A plain member's directory is refused with `E_DATA_KIND`.
 *
 * @example
 * ```ts
 * const storage = fileSharedStorage({ directory: './n1.quorate' });
 * ```
 */
export function fileSharedStorage(options: GivenFileOptions): SharedStorage {
  return new FileSharedStorage(resolveFileStorageOptions(options, 'fileSharedStorage'));
}

interface OpenParts {
  readonly journal: SharedJournal;
  readonly folders: SnapshotFolders;
}

class FileSharedStorage extends FileStorage implements SharedStorage {
  onFlushNeeded: () => void = () => this.flush();
  protected override readonly isShared = true;
  readonly #options: Required<FileStorageOptions>;
  private parts: OpenParts | undefined;

  constructor(options: Required<FileStorageOptions>) {
    super(options);
    this.#options = options;
  }

  get ordinal(): number {
    return this.parts?.journal.ordinal ?? 0;
  }

  override readMember(done: (member: StoredMember | Failure) => void): void {
    super.readMember((member) => done(isFailure(member) ? adviseNode(member) : member));
  }

  replicas(): readonly StoredReplica[] {
    const all = [...this.#openParts().journal.state.replicas.values()];
    return all.flatMap(({ member, base }) => (base === undefined ? [] : [{ member, description: base.description }]));
  }

  createReplica(replica: StoredReplica, ordinal: number, done: Done): void {
    this.#openParts().journal.create(replica, ordinal, done);
  }

  dropReplica(member: MemberId, ordinal: number, done: Done): void {
    const { journal, folders } = this.#openParts();
    journal.drop(member, ordinal, (failed) => {
      if (failed === undefined) folders.remove(member);
      done(failed);
    });
  }

  storageOf(member: MemberId): ReplicaStorage {
    const { journal, folders } = this.#openParts();
    const replica = journal.state.replicas.get(member);
    invariant(replica?.base !== undefined, 'the storage has no replica with this member id');
    return { journal: new ReplicaJournal(journal, replica), snapshots: folders.storeOf(member) };
  }

  snapshotOf(member: MemberId): SnapshotMeta | undefined {
    return this.#openParts().journal.state.replicas.get(member)?.log.snapshot;
  }

  flush(): void {
    this.parts?.journal.flush();
  }

  protected override createJournal(context: JournalContext): Journal {
    const journal = new SharedJournal(context, () => this.onFlushNeeded());
    const folders = new SnapshotFolders({ ...context, directory: this.#options.directory, disk: this.snapshotDisk });
    this.parts = { journal, folders };
    return new DirectoryJournal(journal, (done) => folders.open(journal.state.replicas, done));
  }

  protected override journalTargets(directory: string): ScrubTarget[] {
    return this.#openParts().journal.scrubTargets((member) =>
      member === directoryMember ? `${directory}/snapshots` : `${directory}/replicas/${member}`,
    );
  }

  protected override closeJournal(done: Done): void {
    if (this.parts === undefined) return done();
    this.parts.folders.close();
    this.parts.journal.close(done);
  }

  #openParts(): OpenParts {
    invariant(this.parts !== undefined, 'the storage is not open');
    return this.parts;
  }
}
