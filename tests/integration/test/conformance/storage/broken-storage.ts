import type { StorageHarness } from '@quorate/conformance/storage';
import { isFailure } from '@quorate/interface';
import type { Journal, SnapshotStore, SnapshotWriter, Storage } from '@quorate/interface';
import { memoryMedium, memoryStorage } from '@quorate/storage-memory';

/** Describes a faulty storage as a set of changes to an in-memory storage whose writes become durable at the end of the turn. */
export interface BrokenStorage {
  readonly what: string;
  readonly storage?: (inner: Storage, world: World) => Partial<Storage>;
  readonly journal?: (inner: Journal, world: World) => Partial<Journal>;
  readonly snapshots?: (inner: SnapshotStore) => Partial<SnapshotStore>;
  readonly writer?: (inner: SnapshotWriter) => Partial<Pick<SnapshotWriter, 'offset' | 'write' | 'finish'>>;
  /** The cases that must fail, possibly among others. */
  readonly mustFail: readonly string[];
}

/** Additional abilities of broken storages. */
export interface World {
  /** Ends the owner's process without its knowledge, which releases the lock. */
  unlock(): void;
  later(run: () => void): void;
  /** Survives restarts. */
  readonly memory: Map<string, unknown>;
}

/** A storage with one violation of the contract. */
export function brokenStorageHarness(broken: BrokenStorage): StorageHarness {
  const medium = memoryMedium();
  const due: (() => void)[] = [];
  const host = { endOfTurn: (run: () => void): void => void due.push(run) };
  const world: World = { unlock: () => medium.crash(), later: (run) => void due.push(run), memory: new Map() };
  return {
    storage: () => decorated(memoryStorage({ medium, host, sync: 'turn' }), broken, world),
    crash: () => Promise.resolve(medium.crash()),
    step: () => Promise.resolve(due.shift()?.()),
    async until(condition, what) {
      for (let i = 0; i < 10_000 && !condition() && due.length > 0; i++) due.shift()?.();
      if (!condition()) throw new Error(`timed out waiting until ${what}`);
    },
    close: () => Promise.resolve(),
  };
}

function decorated(inner: Storage, broken: BrokenStorage, world: World): Storage {
  // A storage that is opened again has a new journal, which needs a new wrapper.
  let wrapped: { readonly inner: Journal; readonly journal: Journal } | undefined;
  let snapshots: SnapshotStore | undefined;
  const whole: Omit<Storage, 'journal' | 'snapshots'> = {
    open: (expected, done) => inner.open(expected, done),
    rememberPeer: (peer, diskId, done) => inner.rememberPeer(peer, diskId, done),
    rememberMachine: (machine, done) => inner.rememberMachine?.(machine, done),
    rememberCluster: (clusterId, done) => inner.rememberCluster?.(clusterId, done),
    rememberQuorumSizes: (sizes, done) => inner.rememberQuorumSizes?.(sizes, done),
    rememberHistory: (id, isAgreed, done) => inner.rememberHistory?.(id, isAgreed, done),
    unbindProtocol: (done) => inner.unbindProtocol?.(done),
    readMember: (done) => inner.readMember?.(done),
    rememberGenesis: (genesis, done) => inner.rememberGenesis?.(genesis, done),
    setMark: (mark, isSet, done) => inner.setMark?.(mark, isSet, done),
    readLives: (done) => inner.readLives?.(done),
    writeLives: (lives, done) => inner.writeLives?.(lives, done),
    close: (done) => inner.close(done),
  };
  return {
    ...whole,
    ...broken.storage?.(inner, world),
    get journal() {
      if (wrapped?.inner !== inner.journal) wrapped = { inner: inner.journal, journal: journalOf(inner.journal, broken, world) };
      return wrapped.journal;
    },
    get snapshots() {
      return (snapshots ??= { ...snapshotsOf(inner.snapshots, broken), ...broken.snapshots?.(inner.snapshots) });
    },
  };
}

function journalOf(inner: Journal, broken: BrokenStorage, world: World): Journal {
  const whole: Journal = {
    open: (done) => inner.open(done),
    append: (batch) => inner.append(batch),
    flush: () => inner.flush(),
    onDurable: () => undefined,
    onFailure: () => undefined,
    read: (range, maxBytes, done) => inner.read(range, maxBytes, done),
    grownBytes: () => inner.grownBytes(),
    stats: () => inner.stats(),
    close: (done) => inner.close(done),
  };
  const changed = broken.journal?.(inner, world) ?? {};
  const journal: Journal = {
    ...whole,
    ...changed,
    get sequence() {
      return changed.sequence ?? inner.sequence ?? 0;
    },
    get met() {
      return changed.met ?? inner.met ?? [];
    },
  };
  inner.onDurable = (write) => journal.onDurable(write);
  inner.onFailure = (failed) => journal.onFailure(failed);
  return journal;
}

function snapshotsOf(inner: SnapshotStore, broken: BrokenStorage): SnapshotStore {
  return {
    list: (done) => inner.list(done),
    writer: (meta, resume, done) =>
      inner.writer(meta, resume, (found) => done(isFailure(found) ? found : writerOf(found, broken))),
    read: (id, offset, maxBytes, done) => inner.read(id, offset, maxBytes, done),
    removeAllBut: (ids) => inner.removeAllBut(ids),
  };
}

function writerOf(inner: SnapshotWriter, broken: BrokenStorage): SnapshotWriter {
  const changed = broken.writer?.(inner) ?? {};
  return {
    get offset() {
      return changed.offset ?? inner.offset;
    },
    write: (chunk, done) => (changed.write === undefined ? inner.write(chunk, done) : changed.write(chunk, done)),
    finish: (checksum, done) => (changed.finish === undefined ? inner.finish(checksum, done) : changed.finish(checksum, done)),
    abort: () => inner.abort(),
  };
}
