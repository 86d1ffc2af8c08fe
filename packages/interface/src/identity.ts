import type { Failure } from './errors.ts';
import type { Journal } from './journal.ts';
import type { MemberLives } from './lives.ts';
import type { MachineName } from './machine-name.ts';
import type { SnapshotStore } from './snapshot.ts';
import type { MemberId } from './vocabulary.ts';

/** The owner of a data directory. Written at its first start; later starts must agree with it. */
export interface Identity {
  readonly clusterId: string;
  readonly member: MemberId;
  readonly name: string;
  readonly protocol: string;
  /** Random, created with the directory, so that peers recognise a wiped disk. */
  readonly diskId: string;
  /** Raised and synced at every start. */
  readonly incarnation: number;
  /** The disk id of each peer at first contact; a peer with another one is refused with `E_MEMBER_WIPED`. */
  readonly peerDisks: ReadonlyMap<MemberId, string>;
  /** The service and state machine whose data this is. Absent: the directory does not record it yet, or the storage cannot. */
  readonly machine?: MachineName;
}

/** The identity that a directory must have by the operator's flags. `newDiskId` is used only where the directory is new. */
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
}

/** The durable storage of one member. One object per process life. */
export interface Storage {
  /** Locks the storage, creates or checks the identity, raises the incarnation and syncs it. Must be the first call. */
  open(expected: ExpectedIdentity, done: (identity: Identity | Failure) => void): void;
  /** Durably remembers the disk id of a peer at first contact. */
  rememberPeer(peer: MemberId, diskId: string, done: (failure?: Failure) => void): void;
  /**
   * Reads the lives that `writeLives` stored last; undefined where it was never called. Optional, as are `writeLives`, `Journal.sequence`
   * and `Journal.met`: without all four of them a member cannot detect that its storage is an older copy of itself, put back from a backup.
   */
  readLives?(done: (lives: readonly MemberLives[] | undefined | Failure) => void): void;
  /** Durably replaces the lives that this storage knows. */
  writeLives?(lives: readonly MemberLives[], done: (failure?: Failure) => void): void;
  /**
   * Durably records the service and state machine whose data this is, in a storage that an older program made, after the content was
   * recognised as theirs. Optional: without it no program is refused for another service's data.
   */
  rememberMachine?(machine: MachineName, done: (failure?: Failure) => void): void;
  /** Durably gives this storage to another cluster. Optional: without it a new cluster cannot be forced. */
  rememberCluster?(clusterId: string, done: (failure?: Failure) => void): void;
  /** Usable once `open` completed. */
  readonly journal: Journal;
  readonly snapshots: SnapshotStore;
  /** Closes the journal and releases the lock. */
  close(done: (failure?: Failure) => void): void;
}
