/** @import { ExpectedIdentity, Failure, Identity, Storage, StorageMark } from '@quorate/interface' */
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { describeMachine, failure, isFailure, isSameMachine } from '@quorate/interface';
import { Database } from './database.mjs';
import { SqliteJournal } from './journal.mjs';
import { SqliteSnapshots } from './snapshots.mjs';

/** The stored format after `unbindProtocol`. It is above every real one, so that older code refuses the data. */
const unbound = Number.MAX_SAFE_INTEGER;

/** @type {typeof import('quorate-storage-sqlite').sqliteStorage} */
export const sqliteStorage = ({ directory }) => new SqliteStorage(resolve(directory));

/**
 * A member's identity, and the owner of its journal and snapshots.
 *
 * @implements {Required<Omit<Storage, 'freeBytes' | 'missingRoom' | 'scrub' | 'readRepair' | 'writeRepair' | 'setAside'
 *   | 'allowWrites' | 'forgetPeers' | 'watchFiles' | 'isVolatile'>>}
 */
class SqliteStorage {
  #database;
  /** Held from `open` to `close`. @type {{ close(): unknown } | undefined} */
  #lock;

  /** @param {string} directory */
  constructor(directory) {
    this.#database = new Database(directory);
    this.journal = new SqliteJournal(this.#database);
    this.snapshots = new SqliteSnapshots(this.#database, (failed) => this.journal.fail(failed));
  }

  /** @type {Storage['open']} */
  open(expected, done) {
    const lock = this.#database.lock();
    if (isFailure(lock)) return done(lock);
    const identity = this.#run(() => this.#nextIdentity(expected));
    if (isFailure(identity)) lock.close();
    else {
      this.#lock = lock;
      this.journal = new SqliteJournal(this.#database);
    }
    done(identity);
  }

  /** @type {Storage['close']} */
  close(done) {
    this.journal.close((failed) => {
      this.#database.close();
      this.#lock?.close();
      this.#lock = undefined;
      done(failed);
    });
  }

  /** @type {Storage['rememberPeer']} */
  rememberPeer(peer, diskId, done, peerFeatures) {
    done(
      this.#update('identity', (old) => ({
        ...old,
        peerDisks: old.peerDisks.set(peer, diskId),
        ...(peerFeatures && { peerFeatures }),
      })),
    );
  }

  // The remaining methods are optional. They allow added members, restores, forced new clusters and the detection of stale data.

  /** @type {Required<Storage>['readMember']} */
  readMember(done) {
    const database = this.#database;
    const { directory, path } = database;
    if (!existsSync(path)) return done({ owner: undefined, genesis: undefined, marks: [], directory });
    done(
      this.#run(() => ({
        owner: database.get('identity'),
        genesis: database.get('genesis'),
        marks: database.get('marks') ?? [],
        directory,
      })),
    );
  }

  /** @type {Required<Storage>['rememberGenesis']} */
  rememberGenesis(genesis, done) {
    done(this.#update('genesis', () => genesis));
  }

  /** @type {Required<Storage>['setMark']} */
  setMark(mark, isSet, done) {
    /** @param {StorageMark[]} marks */
    const change = (marks = []) => [...marks.filter((other) => other !== mark), ...(isSet ? [mark] : [])];
    done(this.#update('marks', change));
  }

  /** @type {Required<Storage>['rememberMachine']} */
  rememberMachine(machine, done) {
    done(this.#update('identity', (old) => ({ ...old, machine })));
  }

  /** @type {Required<Storage>['rememberQuorumSizes']} */
  rememberQuorumSizes(quorumSizes, done) {
    done(this.#update('identity', (old) => ({ ...old, quorumSizes })));
  }

  /** @type {Required<Storage>['rememberHistory']} */
  rememberHistory(id, isAgreed, done) {
    done(this.#update('identity', (old) => ({ ...old, [isAgreed ? 'history' : 'historyCandidate']: id })));
  }

  /** @type {Required<Storage>['unbindProtocol']} */
  unbindProtocol(done) {
    done(this.#update('format', () => unbound));
  }

  /** @type {Required<Storage>['rememberCluster']} */
  rememberCluster(clusterId, done) {
    done(this.#update('identity', (old) => ({ ...old, clusterId })));
  }

  /** @type {Required<Storage>['readLives']} */
  readLives(done) {
    done(this.#run(() => this.#database.get('lives')));
  }

  /** @type {Required<Storage>['writeLives']} */
  writeLives(lives, done) {
    done(this.#update('lives', () => lives));
  }

  /** Checks that the data belongs to this member, and counts the start. @param {ExpectedIdentity} expected @returns {Identity | Failure} */
  #nextIdentity(expected) {
    const { clusterId, member, name, protocol, formatVersion, newDiskId, machine } = expected;
    const fresh = {
      clusterId,
      member,
      protocol,
      diskId: newDiskId,
      incarnation: 0,
      peerDisks: new Map(),
      ...(machine && { machine }),
    };
    const old = this.#database.get('identity') ?? fresh;
    /** @param {string} code @param {string} owner */
    const refuse = (code, owner) =>
      failure(code, `${this.#database.path} holds the data of ${owner}. Use the earlier options, or another directory.`, 78);
    if (machine && old.machine && !isSameMachine(old.machine, machine)) return refuse('E_SERVICE', describeMachine(old.machine));
    const format = this.#database.get('format');
    if (format !== unbound && old.protocol !== protocol) return refuse('E_PROTOCOL', `the protocol ${old.protocol}`);
    if (format !== unbound && format > formatVersion) return refuse('E_VERSION', `a newer version of ${protocol}`);
    if (old.clusterId !== clusterId) return refuse('E_CLUSTER_ID', `the cluster ${old.clusterId}`);
    if (old.member !== member) return refuse('E_MEMBER_ID', `the member ${old.name}`);
    const identity = { ...old, name, incarnation: old.incarnation + 1 };
    this.#database.set('identity', identity);
    if (format !== unbound) this.#database.set('format', formatVersion);
    return identity;
  }

  /** @param {string} name @param {(old: any) => unknown} change @returns {Failure | undefined} */
  #update(name, change) {
    const result = this.#run(() => this.#database.set(name, change(this.#database.get(name))));
    return isFailure(result) ? result : undefined;
  }

  /** Runs a transaction. A storage that is not open keeps no connection, because nobody will close it. @template T @param {() => T} work */
  #run(work) {
    const result = this.#database.transaction(work);
    if (this.#lock === undefined) this.#database.close();
    return result;
  }
}
