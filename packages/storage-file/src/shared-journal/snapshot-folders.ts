import { failure, isFailure, lostDataAdvice } from '@quorate/interface';
import type { Failure, Host, MemberId, SnapshotMeta, SnapshotStore, SnapshotWriter } from '@quorate/interface';
import { isCheckpointId } from '@quorate/interface/internal';
import { inOrder } from '../io/loop.ts';
import { listFolder } from '../io/whole-file.ts';
import type { Done } from '../io/whole-file.ts';
import { createFileSnapshots, removeOwnPartials } from '../snapshots/file-snapshots.ts';
import type { FileSnapshotStore } from '../snapshots/file-snapshots.ts';
import { snapshotIdOf, snapshotPath } from '../snapshots/snapshot-file.ts';
import type { SnapshotContext } from '../snapshots/snapshot-file.ts';
import { directoryMember } from './shared-state.ts';
import type { ReplicaState } from './shared-state.ts';

/** A snapshot that was not read to its end is closed after this time without a read. */
const idleMs = 1_000;

/** The disk and the data directory of a node. */
interface FolderContext extends SnapshotContext {
  readonly host: Pick<Host, 'at' | 'monotonicMs'>;
}

/** The snapshots of a node's replicas, in the folders `replicas/MEMBER`. A replica gets its folder with its first snapshot. */
export class SnapshotFolders {
  readonly #context: FolderContext;
  readonly #stores = new Map<MemberId, ReplicaSnapshots>();

  constructor({ disk, host, directory, onReadFailure, inventory, snapshotSuffix }: FolderContext) {
    this.#context = { disk, host, directory, onReadFailure, inventory, snapshotSuffix };
  }

  /** A start that takes an inventory is refused if the snapshot of any replica is missing. */
  open(replicas: ReadonlyMap<MemberId, ReplicaState>, done: Done): void {
    const { inventory } = this.#context;
    const adopt = (next: Done): void => this.#adopt(replicas, next);
    if (inventory?.isReadOnly !== true) return adopt(done);
    const checks = [...replicas.values()].map((replica) => (next: Done) => this.#check(replica, next));
    inOrder([...checks, (next) => inventory.change(adopt, next)], done);
  }

  /** The other replicas would go on to write snapshots, which would be lost when the right folder is put back. */
  #check({ member, log: { snapshot } }: ReplicaState, done: Done): void {
    if (member === directoryMember || snapshot === undefined || isCheckpointId(snapshot.id)) return done();
    const directory = `${this.#context.directory}/replicas/${member}`;
    listFolder(this.#context.disk, directory, (names) => {
      // A folder that cannot be read is damage, which fails only its own replica.
      if (isFailure(names) || names.some((name) => snapshotIdOf(name) === snapshot.id)) return done();
      const what = `the snapshot ${snapshotPath({ ...this.#context, directory }, snapshot.id)}, which the journal continues from, is missing`;
      const advice = 'Put the file back, or create it empty to have only that replica replaced';
      done(failure('E_SNAP_MISSING', `${what}. Nothing was changed. ${advice}. ${lostDataAdvice}`, 65));
    });
  }

  /** Finds the folders, and removes what a crash has left behind: unfinished snapshots, and the folders of dropped replicas. */
  #adopt(replicas: ReadonlyMap<MemberId, ReplicaState>, done: Done): void {
    const { disk, directory } = this.#context;
    const adopt = (member: MemberId) => (next: Done) => {
      this.#stores.set(member, new ReplicaSnapshots(this.#context, member, true));
      // The replica reports a folder that cannot be used when it starts.
      if (replicas.has(member)) return removeOwnPartials(disk, `${directory}/replicas/${member}`, member, () => next());
      this.remove(member);
      next();
    };
    const find = (next: Done): void =>
      disk.list(`${directory}/replicas`, (names) => {
        if (isFailure(names)) return next(names);
        inOrder(
          names.filter((name) => /^[1-9]\d{0,15}$/u.test(name)).map((name) => adopt(Number(name))),
          next,
        );
      });
    inOrder(
      [(next) => disk.makeDirectory(`${directory}/replicas`, next), (next) => disk.syncDirectory(directory, next), find],
      done,
    );
  }

  storeOf(member: MemberId): SnapshotStore {
    const store = this.#stores.get(member) ?? new ReplicaSnapshots(this.#context, member, false);
    this.#stores.set(member, store);
    return store;
  }

  /** Removes a replica's folder in the background. Whatever remains is removed at the next start. */
  remove(member: MemberId): void {
    this.#stores.get(member)?.remove();
    this.#stores.delete(member);
  }

  close(): void {
    for (const store of this.#stores.values()) store.close();
  }
}

class ReplicaSnapshots implements SnapshotStore {
  readonly #context: FolderContext;
  readonly #member: MemberId;
  #hasFolder: boolean;
  /** True once this process has synced the folder's name. An earlier process may have died before it did. */
  #isFolderDurable = false;
  #files: FileSnapshotStore | undefined;
  #reads = 0;
  #timer: { cancel(): void } | undefined;
  #isClosed = false;

  constructor(context: FolderContext, member: MemberId, hasFolder: boolean) {
    this.#context = context;
    this.#member = member;
    this.#hasFolder = hasFolder;
  }

  list(done: (metas: readonly SnapshotMeta[] | Failure) => void): void {
    if (this.#hasFolder) this.#store().list(done);
    else done([]);
  }

  writer(meta: SnapshotMeta, resume: boolean, done: (writer: SnapshotWriter | Failure) => void): void {
    if (this.#isFolderDurable) return this.#store().writer(meta, resume, done);
    const { disk, directory } = this.#context;
    disk.makeDirectory(this.#folder(), (unmade) => {
      if (unmade !== undefined) return done(unmade);
      this.#hasFolder = true;
      disk.syncDirectory(`${directory}/replicas`, (unsynced) => {
        if (unsynced !== undefined) return done(unsynced);
        this.#isFolderDurable = true;
        this.#store().writer(meta, resume, done);
      });
    });
  }

  read(id: string, offset: number, maxBytes: number, done: (chunk: Uint8Array | Failure, checksum?: number) => void): void {
    const { host } = this.#context;
    this.#timer?.cancel();
    this.#reads++;
    this.#store().read(id, offset, maxBytes, (chunk, checksum) => {
      this.#reads--;
      // The store keeps the file open for the next chunk, but an idle replica must not hold a descriptor.
      if (this.#isClosed || isFailure(chunk) || chunk.length < maxBytes) this.#closeFile();
      else if (this.#reads === 0) this.#timer = host.at(host.monotonicMs() + idleMs, () => this.#closeFile());
      done(chunk, checksum);
    });
  }

  removeAllBut(ids: readonly string[]): void {
    if (this.#hasFolder) this.#store().removeAllBut(ids);
  }

  close(): void {
    this.#isClosed = true;
    this.#closeFile();
  }

  remove(): void {
    this.close();
    if (!this.#hasFolder) return;
    const { disk } = this.#context;
    const folder = this.#folder();
    disk.list(folder, (names) => {
      if (isFailure(names)) return;
      const removals = names.map((name) => (next: Done) => disk.remove(`${folder}/${name}`, () => next()));
      inOrder(removals, () => disk.removeDirectory?.(folder, () => undefined));
    });
  }

  #closeFile(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
    if (this.#reads === 0) this.#files?.close();
  }

  #store(): FileSnapshotStore {
    return (this.#files ??= createFileSnapshots({ ...this.#context, directory: this.#folder() }));
  }

  #folder(): string {
    return `${this.#context.directory}/replicas/${this.#member}`;
  }
}
