import { checkChunk, invariant } from '@quorate/interface';
import type { GivenOptions, Failure, Journal, MemberId, ReplicaStorage, SharedStorage, StoredReplica } from '@quorate/interface';
import { emptyReplicaContent } from './memory-medium.ts';
import type { MemoryContent, SharedContent } from './memory-medium.ts';
import { DirectoryJournal, ReplicaJournal, SharedWriter } from './memory-shared-journal.ts';
import { createMemorySnapshots } from './memory-snapshots.ts';
import { MemoryStorage, resolveMemoryOptions, type ResolvedMemoryOptions } from './memory-storage.ts';
import type { MemoryStorageOptions } from './memory-storage.ts';

/**
 * Creates an in-memory storage for a node, whose replicas of many groups share one journal. Its data lasts as long as its medium.
 * Create a new storage for each simulated start. Throws `RangeError` (`E_USAGE`) on invalid options. `open` fails with
 * `E_DATA_KIND` if a plain member has used the medium.
 */
export function memorySharedStorage(options: GivenOptions<Partial<MemoryStorageOptions>> = {}): SharedStorage {
  return new MemorySharedStorage(resolveMemoryOptions('memorySharedStorage', options));
}

class MemorySharedStorage extends MemoryStorage implements SharedStorage {
  onFlushNeeded: () => void = () => this.flush();
  protected override readonly isShared = true;
  readonly #options: Required<MemoryStorageOptions>;
  #writer: SharedWriter | undefined;
  #ordinal = 0;

  constructor(options: ResolvedMemoryOptions) {
    super(options);
    this.#options = options;
  }

  get ordinal(): number {
    return this.#ordinal;
  }

  replicas(): readonly StoredReplica[] {
    return [...this.#shared().replicas].map(([member, { description }]) => ({ member, description }));
  }

  createReplica({ member, description }: StoredReplica, ordinal: number, done: (failed?: Failure) => void): void {
    const { replicas } = this.#shared();
    invariant(!replicas.has(member), 'a replica was created twice');
    checkChunk(description, 'description');
    this.#change(
      ordinal,
      () => replicas.set(member, { description: new Uint8Array(description), content: emptyReplicaContent() }),
      done,
    );
  }

  dropReplica(member: MemberId, ordinal: number, done: (failed?: Failure) => void): void {
    const { replicas } = this.#shared();
    const content = replicas.get(member)?.content;
    invariant(
      content === undefined || !this.#openWriter().inUse.has(content),
      'a replica was dropped while its journal was open',
    );
    this.#change(ordinal, () => replicas.delete(member), done);
  }

  storageOf(member: MemberId): ReplicaStorage {
    const content = this.#shared().replicas.get(member)?.content;
    invariant(content !== undefined, 'the storage has no replica with this member id');
    return { journal: new ReplicaJournal(this.#openWriter(), content), snapshots: createMemorySnapshots(content) };
  }

  flush(): void {
    this.#writer?.flush();
  }

  override close(done: (failed?: Failure) => void): void {
    this.#writer?.close();
    super.close(done);
  }

  protected override createJournal(content: MemoryContent): Journal {
    content.shared ??= { ordinal: 0, replicas: new Map() };
    this.#ordinal = content.shared.ordinal;
    this.#writer = new SharedWriter(content, this.#options, () => this.onFlushNeeded());
    return new DirectoryJournal(this.#writer, content);
  }

  #change(ordinal: number, change: () => void, done: (failed?: Failure) => void): void {
    const shared = this.#shared();
    this.#ordinal = Math.max(this.#ordinal, ordinal);
    const apply = (): void => {
      change();
      shared.ordinal = Math.max(shared.ordinal, ordinal);
      this.#options.medium.content.sequence++;
    };
    this.#openWriter().submit({ apply, done });
  }

  #shared(): SharedContent {
    const { shared } = this.#openWriter().medium;
    invariant(shared !== undefined, 'the storage is not open');
    return shared;
  }

  #openWriter(): SharedWriter {
    invariant(this.#writer !== undefined, 'the storage is not open');
    return this.#writer;
  }
}
