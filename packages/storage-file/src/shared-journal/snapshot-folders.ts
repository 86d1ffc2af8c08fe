import { isCheckpointId, isFailure, isOwnSnapshotId, lostData } from '@quorate/interface';
import type { Failure, Host, MemberId, SnapshotMeta, SnapshotStore, SnapshotWriter } from '@quorate/interface';
import { inOrder } from '../io/loop.ts';
import { listFolder } from '../io/whole-file.ts';
import type { Done } from '../io/whole-file.ts';
import { checkDeleted } from '../presence/deleted-files.ts';
import { stale } from '../recovery/inventory.ts';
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
  readonly incarnation: number;
}

/** The snapshots of a node's replicas, in the folders `replicas/MEMBER`. A replica gets its folder with its first snapshot. */
export class SnapshotFolders {
  readonly #context: FolderContext;
  readonly #stores = new Map<MemberId, ReplicaSnapshots>();

  constructor({ disk, host, directory, onReadFailure, inventory, snapshotSuffix, incarnation }: FolderContext) {
    this.#context = { disk, host, directory, onReadFailure, inventory, snapshotSuffix, incarnation };
  }

  /** A start that takes an inventory is refused if the folder of any replica contradicts the journal. */
  open(replicas: ReadonlyMap<MemberId, ReplicaState>, done: Done): void {
    const { disk, directory, inventory } = this.#context;
    const adopt = (next: Done): void => this.#adopt(replicas, next);
    if (inventory?.isReadOnly !== true) return adopt(done);
    const check = (member: MemberId) => (next: Done) =>
      listFolder(disk, `${directory}/replicas/${member}`, (names) =>
        // A folder that cannot be read is damage, which fails only its own replica.
        next(isFailure(names) ? undefined : this.#contradiction(member, replicas.get(member)?.log, names)),
      );
    listFolder(disk, `${directory}/replicas`, (names) => {
      if (isFailure(names)) return done(names);
      const members = new Set([...replicas.keys(), ...membersIn(names)]);
      members.delete(directoryMember);
      inOrder([...[...members].map(check), (next) => inventory.change(adopt, next)], done);
    });
  }

  /** The whole node is refused, because the other replicas would write data that is lost when the right files are put back. */
  #contradiction(member: MemberId, log: ReplicaState['log'] | undefined, names: readonly string[]): Failure | undefined {
    const folder = { ...this.#context, directory: `${this.#context.directory}/replicas/${member}` };
    const ids = names.flatMap((name) => snapshotIdOf(name) ?? []);
    const later = ids.find((id) => isOwnSnapshotId(id, member) && Number(/-i(\d+)-/u.exec(id)?.[1]) >= folder.incarnation);
    if (later !== undefined)
      return stale(`the snapshot ${snapshotPath(folder, later)} is newer than the identity and the journal`);
    const marked = log?.snapshot?.id;
    if (marked === undefined || isCheckpointId(marked) || ids.includes(marked)) return undefined;
    const what = `the snapshot ${snapshotPath(folder, marked)}, which the journal continues from, is missing`;
    const advice =
      'Put the file back, or create it empty to give up only that replica, which a quorum of its group then replaces';
    return lostData('E_SNAP_MISSING', `${what}. Nothing was changed. ${advice}.`);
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
        inOrder(membersIn(names).map(adopt), next);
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

function membersIn(folders: readonly string[]): MemberId[] {
  return folders.filter((name) => /^[1-9]\d{0,15}$/u.test(name)).map(Number);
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

  checkDeleted(id: string, done: (isDeleted: boolean) => void): void {
    checkDeleted(this.#context.disk, snapshotPath({ directory: this.#folder() }, id), done);
  }

  close(): void {
    this.#isClosed = true;
    this.#store().retire();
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
