import type { Config } from '../core/config.ts';
import type { QuorumSizes } from '../core/quorum-sizes.ts';
import type { Failure } from '../errors.ts';
import type { Journal } from './journal.ts';
import type { IncarnationHistory } from './incarnations.ts';
import type { MachineName } from './machine-name.ts';
import type { RepairRecord } from './repair.ts';
import type { SnapshotStore } from './snapshot.ts';
import type { MemberId } from '../identifiers.ts';
import type { MemberFeatures } from '../network/member-features.ts';

/**
 * The member that a data directory belongs to. It is written at the first start, and the options of every later start must match
 * it.
 */
export interface Identity {
  readonly clusterId: string;
  readonly member: MemberId;
  readonly name: string;
  /** The consensus protocol that wrote the data (`CoreKind.protocol`). */
  readonly protocol: string;
  /** A random id that is created with the directory, so that peers can detect a wiped disk. */
  readonly diskId: string;
  /** A counter that is incremented and synced at every start. */
  readonly incarnation: number;
  /**
   * The disk id that each peer had at first contact. A peer that connects with a different one is refused with `E_MEMBER_WIPED`.
   */
  readonly peerDisks: ReadonlyMap<MemberId, string>;
  /** What each peer supported when it last connected. Absent if the storage has recorded none. */
  readonly peerFeatures?: readonly MemberFeatures[];
  /**
   * The service and state machine that wrote the data. Absent if the directory does not record them yet, or the storage cannot.
   */
  readonly machine?: MachineName;
  /** What was last passed to {@link Storage.rememberQuorumSizes}, if anything. */
  readonly quorumSizes?: readonly QuorumSizes[];
  /**
   * The random id of the cluster's history, on which its members have agreed. Unlike `clusterId`, it differs between two clusters that were
   * founded with the same settings. Absent until all members run a release that has it.
   */
  readonly history?: string;
  /** The id that this member has stored while the members were agreeing on `history`. */
  readonly historyCandidate?: string;
}

/** The identity that the member's options require of its data directory. `newDiskId` is used only if the directory is new. */
export interface ExpectedIdentity {
  readonly clusterId: string;
  readonly member: MemberId;
  readonly name: string;
  readonly protocol: string;
  readonly formatVersion: number;
  readonly newDiskId: string;
  /**
   * The service and state machine that will use the data. A directory with the data of another one is refused with `E_SERVICE`, before
   * anything is written.
   */
  readonly machine?: MachineName;
  /** Asks a storage that has {@link Storage.allowWrites} to change nothing before that call. No other storage is given this field. */
  readonly isReadOnly?: true;
}

/**
 * A durable flag on a storage. `forced` means that the last start forced a new cluster. `restoring` means that a restore has
 * begun and not finished. `restored` means that the cluster was created from a backup.
 */
export type StorageMark = 'forced' | 'restoring' | 'restored';

/** The result of {@link Storage.readMember}: what a storage records about its member. */
export interface StoredMember {
  /** The member that the data belongs to. Undefined if the storage was never opened. */
  readonly owner:
    | (Pick<Identity, 'clusterId' | 'member' | 'name' | 'protocol' | 'diskId' | 'machine' | 'history'> &
        Partial<Pick<Identity, 'peerDisks'>>)
    | undefined;
  /** The configuration that was last passed to `rememberGenesis`, if any. */
  readonly genesis: Config | undefined;
  /** Present if that configuration is stored but corrupt, in which case `genesis` is undefined. */
  readonly isGenesisDamaged?: true;
  readonly marks: readonly StorageMark[];
  /**
   * The path of the data, if the storage is a directory. Error messages mention it, and the server checks it for files of etcd or
   * ZooKeeper.
   */
  readonly directory?: string;
}

/** What {@link Storage.scrub} reports. Each `found` is followed by at most one `repaired`. */
export type ScrubEvent =
  /** A pass has ended, after reading this many bytes. */
  | { readonly type: 'passed'; readonly bytes: number }
  /** `text` is a line for the operator's log. `skipped` means that a file could not be checked in this pass. */
  | { readonly type: 'found' | 'repaired' | 'skipped'; readonly text: string };

/**
 * The durable storage of one member: its identity, its {@link Journal} and its snapshots. Create a new object for each start of
 * the member. `@quorate/storage-file` and `@quorate/storage-memory` implement it.
 */
export interface Storage {
  /**
   * True if the data ends with this object, so that every start of the member is empty. Such members replace each other after a restart,
   * without the option `selfRepair`, for which the storage needs `readRepair`, `writeRepair` and `setAside`. Default: false.
   */
  readonly isVolatile?: boolean;
  /**
   * Reads which member the data belongs to, without locking or changing anything.
   *
   * `readMember`, `rememberGenesis` and `setMark` are optional as a group. Without them, only the options of each start identify
   * the member: an added member cannot restart, and neither a restore nor a forced new cluster is possible. All three must work
   * whether or not the storage is open, and a storage that has them must support `open` after `close`.
   */
  readMember?(done: (member: StoredMember | Failure) => void): void;
  /** Durably records the configuration that this member starts with. It applies until the log contains a later one. */
  rememberGenesis?(genesis: Config, done: (failure?: Failure) => void): void;
  /**
   * Reads what `writeRepair` last stored, or undefined if there is nothing readable.
   *
   * `readRepair`, `writeRepair` and `setAside` are optional as a group; the option `selfRepair` needs them. The first two must work whether
   * or not the storage is open. The last two fail with `E_DATA_LOCKED` if it is open elsewhere.
   */
  readRepair?(done: (record: RepairRecord | undefined | Failure) => void): void;
  /** Durably replaces the record of repairs. */
  writeRepair?(record: RepairRecord, done: (failure?: Failure) => void): void;
  /**
   * Durably empties a closed storage except for the record of repairs, and keeps the old data under `label` in place of any earlier one
   * but the record's `lastCopy`. The identity must go first. After a crash, a call with the same label completes the work.
   */
  setAside?(label: number, done: (failure?: Failure) => void): void;
  /**
   * Reports how many more bytes must be free for the data to be copied anew after `setAside` with this label, or 0. It must work on a closed
   * storage. Without this optional method, a repair begins whether or not it has room.
   */
  missingRoom?(label: number, done: (bytes: number) => void): void;
  /** Durably sets or clears one mark. */
  setMark?(mark: StorageMark, isSet: boolean, done: (failure?: Failure) => void): void;
  /**
   * Locks the storage, creates or checks its identity, and durably increments the incarnation. It must complete before any of the
   * members below is used. A new storage records all of `expected`; an existing one records a higher `formatVersion`, and accepts any `name`.
   *
   * It changes nothing and fails with the exit code 78 if the storage is open elsewhere (`E_DATA_LOCKED`), has a higher
   * `formatVersion` (`E_VERSION`), or records another `machine` (`E_SERVICE`), `protocol` (`E_PROTOCOL`), `clusterId`
   * (`E_CLUSTER_ID`) or `member` (`E_MEMBER_ID`).
   */
  open(expected: ExpectedIdentity, done: (identity: Identity | Failure) => void): void;
  /**
   * Ends the inspection that `open` has begun with `isReadOnly`, and makes the changes that `open` and `Journal.open` have put off: the new
   * incarnation, and the repairs of recovery. Until then the caller only reads. Without this optional method, a refused start makes these
   * changes too, but still deletes no snapshot.
   */
  allowWrites?(done: (failure?: Failure) => void): void;
  /**
   * Drops removed members from `Identity.peerDisks`, `Identity.peerFeatures` and `Journal.met`. The last may list them again after a restart.
   * Without this optional method, the records grow with each member that the cluster has ever had.
   */
  forgetPeers?(peers: readonly MemberId[], done: (failure?: Failure) => void): void;
  /**
   * Durably records the disk id of a peer at first contact. If `peerFeatures` is given, it replaces `Identity.peerFeatures`. A storage may drop
   * that list; after a restart, its member then relies on the others to know what a peer that is down supports.
   */
  rememberPeer(peer: MemberId, diskId: string, done: (failure?: Failure) => void, peerFeatures?: readonly MemberFeatures[]): void;
  /**
   * Reads the incarnation histories that `writeLives` last stored, or undefined if it was never called.
   *
   * `readLives`, `writeLives`, `Journal.sequence` and `Journal.met` are optional as a group. Without them, a member cannot detect
   * that its data directory is stale, for example because it was copied back from a file-system backup. Self-repair also calls `readLives`
   * while the storage is closed.
   */
  readLives?(done: (lives: readonly IncarnationHistory[] | undefined | Failure) => void): void;
  /** Durably replaces the stored incarnation histories of all members. */
  writeLives?(lives: readonly IncarnationHistory[], done: (failure?: Failure) => void): void;
  /**
   * Durably records the service and state machine in a storage that was created without them. The replica calls it once the state
   * machine has recognised the content. Without this optional method, such a storage stays unprotected against being opened by
   * another service.
   */
  rememberMachine?(machine: MachineName, done: (failure?: Failure) => void): void;
  /**
   * Durably replaces the list of quorum sizes with which this member has run. Without this optional method, a restart with sizes that
   * can lose committed entries goes unnoticed.
   */
  rememberQuorumSizes?(sizes: readonly QuorumSizes[], done: (failure?: Failure) => void): void;
  /**
   * Durably records `Identity.history`, or `Identity.historyCandidate` unless `isAgreed`. Without this optional method the cluster gets no
   * such id, and only the disk ids of peers tell two clusters with the same settings apart.
   */
  rememberHistory?(id: string, isAgreed: boolean, done: (failure?: Failure) => void): void;
  /**
   * Called before the cluster changes its protocol, which the journal records from then on. Afterwards `open` durably accepts any `protocol`
   * and `formatVersion`, and still reports the first protocol; older releases should refuse the storage with `E_VERSION`. Without this
   * optional method, the member must always be started with its first protocol as `core`.
   */
  unbindProtocol?(done: (failure?: Failure) => void): void;
  /** Durably changes the cluster id of this storage. Without this optional method, a new cluster cannot be forced. */
  rememberCluster?(clusterId: string, done: (failure?: Failure) => void): void;
  /**
   * Returns how many more bytes can be stored, or Infinity if that is unknown. It is called in each turn, so it must be cheap. While
   * the next snapshot would not fit, the member refuses to grow. Without this optional method, it writes until the journal fails.
   */
  freeBytes?(): number;
  /**
   * Begins to verify all stored data in the background, with a pause of `intervalMs` before each pass, and to repair what is damaged (see
   * {@link Journal.onDamage}). The replica calls it once it has started, and calls the returned function before `close`. A shared storage
   * covers all its replicas. Without this optional method, damage is noticed only when the data is needed.
   */
  scrub?(intervalMs: number, report: (event: ScrubEvent) => void): () => void;
  /**
   * Begins to check that a restart would find the journal. `report` gets `E_DISK_MISSING` once the journal is gone, at which
   * the member withdraws, and undefined if it is back. Any other failure ends the member. The replica calls this once it has started, and
   * the returned function when it ends. Without this optional method, a member goes on acknowledging writes into deleted files.
   * `engineFile` is the path of a file of a node's engine, whose loss counts like that of the journal.
   */
  watchFiles?(report: (problem: Failure | undefined) => void, engineFile?: string): () => void;
  /** The log. Like `snapshots`, it may be used once `open` has completed. */
  readonly journal: Journal;
  readonly snapshots: SnapshotStore;
  /** Closes the journal and releases the lock. */
  close(done: (failure?: Failure) => void): void;
}
