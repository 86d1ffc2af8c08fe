import { encodeText, failure, invariant, isFailure } from '@quorate/interface';
import type { Failure, Host, Journal, ScrubEvent, SharedStorage } from '@quorate/interface';
import { defaultScrubIntervalMs, EngineScrub } from '@quorate/replica/internal';
import type { Shards } from '../start-shards.ts';
import type { EngineDatabase, EngineRequest, RecordEngine } from './record-engine.ts';
import { RecordStore } from './record-store.ts';
import { scrubSteps } from './scrub-steps.ts';
import { SpaceReclaimer } from './space-reclaimer.ts';
import { staleDatabase } from './stale-database.ts';

type Done = (failure?: Failure) => void;

/**
 * A stored replica with this id, which no directory hands out, says that the node uses an engine. No release starts with a replica whose
 * format it does not know, so a node without the engine refuses as a whole before any replica has missed its records.
 */
const markerMember = 2 ** 48 - 1;
/** A disk counts as full from the first amount of room until it has the second, so that it does not change with each write. */
const [fullBytes, resumeBytes] = [4 * 1024 * 1024, 16 * 1024 * 1024];
/** A batch takes up to half of this, and the database holds several copies of it while it commits. */
const overlayBytes = 32 * 1024 * 1024;
/** The time within which the storage notices a missing journal. */
const proofMs = 4000;

interface Setup {
  readonly host: Host;
  /** For a salvage, which opens a database only if the node has used one. */
  readonly isReadOnly?: boolean;
  readonly hasSelfRepair?: boolean;
  readonly scrubIntervalMs?: number | undefined;
}

/**
 * Ties an engine to a node's storage. The database opens with the journal and closes before the storage, so it is under the storage's
 * lock, and its failures, its need for space and its repair are those of the storage.
 */
export class NodeEngine {
  /** The storage that the node must use. */
  readonly storage: SharedStorage;
  /** Defined while the database is open. */
  store: RecordStore | undefined;
  database: EngineDatabase | undefined;
  /** Defined once the node runs, unless the scrub is turned off. */
  scrub: EngineScrub | undefined;
  private shards: Shards | undefined;
  private readonly engine: RecordEngine;
  private readonly inner: SharedStorage;
  private readonly setup: Setup;
  private isFull = false;
  private closing: Done[] = [];
  private isDamaged = false;
  private failing: { cancel(): void } | undefined;
  /** Logs damage and counts it, if the node runs a scrub. */
  private reportScrub: ((event: ScrubEvent) => void) | undefined;

  constructor(engine: RecordEngine, inner: SharedStorage, setup: Setup) {
    this.engine = engine;
    this.inner = inner;
    this.setup = setup;
    let owner = '';
    let journal: Journal | undefined;
    const open: Journal['open'] = (done) =>
      inner.journal.open((found) => (isFailure(found) ? done(found) : this.open(owner, (failed) => done(failed ?? found))));
    this.storage = overriding(inner, {
      // The database outlives a storage in memory, and must not be cleared unasked.
      isVolatile: false,
      open: (expected, done) =>
        inner.open(expected, (identity) => {
          if (!isFailure(identity)) [owner, journal] = [identity.diskId, overriding(inner.journal, { open })];
          done(identity);
        }),
      get journal() {
        return journal ?? inner.journal;
      },
      replicas: () => inner.replicas().filter(({ member }) => member !== markerMember),
      freeBytes: () => this.freeBytes(),
      close: (done) => this.close(done),
      ...(inner.scrub && {
        scrub: (intervalMs, report) => (inner as Required<SharedStorage>).scrub(intervalMs, (this.reportScrub = report)),
      }),
      ...(inner.watchFiles && {
        watchFiles: (report) => (inner as Required<SharedStorage>).watchFiles(report, this.database?.watchedFile),
      }),
      ...(inner.setAside && { setAside: (label, done) => this.setAside(label, done) }),
    });
  }

  /** Returns the store for a new partition. */
  openStore(): RecordStore {
    invariant(this.store !== undefined, 'the database must be open');
    return this.store;
  }

  /** Records for good that the node, which has just started, uses the engine. The journal stores that before the mark of any checkpoint. */
  begin(shards: Shards, done: Done): void {
    this.shards = shards;
    const { store, database } = this;
    const reclaimer = store && database && new SpaceReclaimer(this.setup.host, store, database, () => shards.partitions.bytes());
    this.scrub = store && this.scrubOf(store, shards);
    this.scrub?.begin();
    shards.node.beforeStop((_, next) => {
      this.scrub?.stop();
      reclaimer?.stop();
      this.database?.stopWaiting();
      next();
    });
    if (this.isMarked()) return done();
    const description = encodeText(JSON.stringify({ format: 2, engine: this.engine.name }));
    return this.inner.createReplica({ member: markerMember, description }, this.inner.ordinal, done);
  }

  /** The space by which the node's data may still grow. */
  freeBytes(): number {
    const { database, store, inner } = this;
    const ownBytes = inner.freeBytes?.() ?? Number.POSITIVE_INFINITY;
    if (database === undefined || store === undefined) return ownBytes;
    const roomBytes = Math.min(ownBytes, database.roomBytes(store.overlayBytes));
    this.isFull = roomBytes < (this.isFull ? resumeBytes : fullBytes);
    if (this.isFull && this.shards !== undefined) database.reclaim(this.shards.partitions.bytes());
    return this.isFull ? 0 : roomBytes;
  }

  /** True if a read or the scrub has found a corrupt file. */
  get hasDamage(): boolean {
    return this.isDamaged || this.scrub?.hasFoundDamage === true;
  }

  private scrubOf(store: RecordStore, { node }: Shards): EngineScrub | undefined {
    const { host, hasSelfRepair, scrubIntervalMs: intervalMs = defaultScrubIntervalMs } = this.setup;
    if (intervalMs === 0) return undefined;
    const step = scrubSteps(store, () => host.random());
    const replicas = () => [...node.replicas.all()].flatMap(({ state, replica }) => (state === 'running' && replica) || []);
    const rankOf = ({ hooks }: Pick<typeof node.directoryReplica, 'hooks'>): number =>
      hooks?.replaceRank() ?? Number.POSITIVE_INFINITY;
    return new EngineScrub({
      host,
      intervalMs,
      step: (done) => done(step()),
      report: (event) => void (event.type !== 'passed' && this.report(event)),
      replace: hasSelfRepair === true ? (damage) => this.inner.journal.onFailure(damage) : undefined,
      // Only the directory's order is the same on all nodes.
      rank: () =>
        replicas().every((one) => Number.isFinite(rankOf(one))) ? rankOf(node.directoryReplica) : Number.POSITIVE_INFINITY,
    });
  }

  private report(event: Exclude<ScrubEvent, { type: 'passed' }>): void {
    if (this.reportScrub === undefined) this.shards?.node.log(event.type === 'found' ? 'error' : 'warn', event.text);
    else this.reportScrub(event);
  }

  private isMarked(): boolean {
    return this.inner.replicas().some(({ member }) => member === markerMember);
  }

  private open(owner: string, done: Done): void {
    const { host, isReadOnly = false } = this.setup;
    invariant(this.store === undefined, 'the database must be closed');
    if (isReadOnly && !this.isMarked()) return done();
    const mode = isReadOnly ? 'read' : this.isMarked() ? 'write' : 'create';
    const warn = (text: string): void => this.shards?.node.log('warn', text);
    return this.locate(done, (directory) => {
      this.openDatabase({ directory, owner, mode, warn, onFailure: (failed) => this.failed(failed) }, (database) => {
        if (isFailure(database)) return done(database);
        const stale = isReadOnly ? undefined : staleDatabase(database, this.inner);
        if (stale !== undefined) return database.close((unclosed) => done(unclosed ?? stale));
        this.store = new RecordStore(database, host, overlayBytes, { isReadOnly });
        this.store.onWarning = warn;
        if (!isReadOnly) this.store.onDamage = (damage) => host.endOfTurn(() => this.damaged(damage));
        this.database = database;
        return done();
      });
    });
  }

  /** The repair of a wiped storage has nothing to set aside there, but the former database may have survived in another directory. */
  private openDatabase(request: EngineRequest, done: (database: EngineDatabase | Failure) => void): void {
    const { engine, inner } = this;
    const database = engine.open(request);
    const isForeign = isFailure(database) && database.code === 'E_MEMBER_ID';
    if (!isForeign || request.mode !== 'create' || inner.readRepair === undefined) return done(database);
    return inner.readRepair((record) => {
      if (isFailure(record) || record?.assigned === undefined) done(database);
      else done(engine.setAside(request.directory, record.lastCopy !== undefined) ?? engine.open(request));
    });
  }

  /**
   * A failure of the database ends the node, unless its files have vanished: no start would succeed, so the node's groups then live only
   * in its memory. The storage needs a few seconds to prove that, and the node ends once the files are in their place.
   */
  private failed(problem: Failure): void {
    const { host } = this.setup;
    const { journal } = this.inner;
    if (!/no such file/iu.test(problem.text)) return journal.onFailure(problem);
    const decide = (): void => {
      this.failing = undefined;
      if (this.shards?.node.directoryReplica.hooks.diskStall.lacksJournal === true) this.failed(problem);
      else journal.onFailure(problem);
    };
    if (this.store !== undefined) this.failing ??= host.at(host.monotonicMs() + proofMs, decide);
  }

  /** Replacing the replica that has met a corrupt file leaves that file, and the first compaction that reads it ends the database's use. */
  private damaged(damage: Failure): void {
    if (this.isDamaged || this.store === undefined) return;
    this.isDamaged = true;
    this.scrub?.stop();
    const text = `${damage.code}: the database of this node has a corrupt file, and the node will stop once a compaction reads it. Replace the node.`;
    if (this.setup.hasSelfRepair === true) this.inner.journal.onFailure(damage);
    else this.report({ type: 'found', text });
  }

  private locate(fail: Done, found: (directory: string) => void): void {
    const { engine, inner } = this;
    const text = `the storage has no data directory for the engine. Give it one, as in ${engine.name}({ directory }), or use files as the storage.`;
    if (engine.directory !== undefined) return found(engine.directory);
    if (inner.readMember === undefined) return fail(failure('E_USAGE', text, 64));
    return inner.readMember((stored) => {
      if (isFailure(stored)) fail(stored);
      else if (stored.directory === undefined) fail(failure('E_USAGE', text, 64));
      else found(`${stored.directory}/engine`);
    });
  }

  /** The storage goes first, because it takes along a database in its directory. After a crash the repair calls both again. */
  private setAside(label: number, done: Done): void {
    const { inner, engine } = this;
    const moveDatabase = (directory: string): void =>
      inner.readRepair?.((record) =>
        done(isFailure(record) ? record : engine.setAside(directory, record?.lastCopy !== undefined)),
      );
    inner.setAside?.(label, (failed) => (failed === undefined ? this.locate(done, moveDatabase) : done(failed)));
  }

  private close(done: Done): void {
    if (this.closing.push(done) > 1) return;
    const { store, database } = this;
    const closeStorage: Done = (first) =>
      this.inner.close((second) => {
        for (const waiting of this.closing.splice(0)) waiting(first ?? second);
      });
    [this.store, this.database] = [undefined, undefined];
    this.scrub?.stop();
    this.failing?.cancel();
    this.failing = undefined;
    database?.stopWaiting();
    if (store === undefined) closeStorage();
    else store.close(closeStorage);
  }
}

/** Returns a view of `target` in which some members are replaced. A storage has optional methods, so a class could not delegate them all. */
function overriding<T extends object>(target: T, overrides: Partial<T>): T {
  return new Proxy(target, {
    get(_, name) {
      if (Object.hasOwn(overrides, name)) return overrides[name as keyof T];
      const value: unknown = target[name as keyof T];
      return typeof value === 'function' ? (value.bind(target) as unknown) : value;
    },
    set: (_, name, value) => Reflect.set(target, name, value),
  });
}
