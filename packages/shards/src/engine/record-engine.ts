import type { Failure } from '@quorate/interface';
import type { RecordDatabase } from './record-database.ts';

/**
 * Keeps the records of a node's partitions on disk, as the option `engine`. `rocksdb()` of `@quorate/engine-rocksdb` returns one. Its
 * methods are for the node, and any release may change them.
 */
export interface RecordEngine {
  readonly name: string;
  /** Where the database is. Default: `engine` in the node's data directory. */
  readonly directory: string | undefined;
  open(request: EngineRequest): EngineDatabase | Failure;
  /**
   * Moves a closed database out of the way of a new one, if the directory has one. It takes the place of one that was set aside earlier,
   * unless `keepsEarlier` says that the earlier repair never finished.
   */
  setAside(directory: string, keepsEarlier?: boolean): Failure | undefined;
}

/** What a node asks of its engine, while it holds the lock of its data directory. */
export interface EngineRequest {
  readonly directory: string;
  /** The disk id of the node's storage. The database of another one is refused. */
  readonly owner: string;
  /** Only `create` accepts a missing database, and `read` changes no file. */
  readonly mode: 'create' | 'write' | 'read';
  readonly warn: (text: string) => void;
  /** Called if a commit or background work fails for good, which ends the use of the database. */
  readonly onFailure: (failure: Failure) => void;
}

/** A database that looks after its disk. Its commits wait while that is full. */
export interface EngineDatabase extends RecordDatabase {
  /** The path of a file that exists as long as the database does. The node withdraws while it is missing. */
  readonly watchedFile?: string | undefined;
  /** The free space beyond what compactions and `pendingBytes` of changes need. It is cheap, and may be negative. */
  roomBytes(pendingBytes: number): number;
  /** Begins to free the space of deleted records, unless that is under way or pointless. At most `liveBytes` of records are left. */
  reclaim(liveBytes: number): void;
  /** From now on, a commit that finds the disk full fails. */
  stopWaiting(): void;
  /** Absent if the database has no background work. */
  health?(): EngineHealth;
}

/** How a database's background work has fared since it was opened. */
export interface EngineHealth {
  readonly backgroundErrors: number;
  readonly writeStalls: number;
  /** True while it delays writes, or has stopped them after an error. */
  readonly isWriteStalled: boolean;
}

/** The rule for the option `engine`. */
export const engineRule = {
  words: 'an engine, such as rocksdb() of @quorate/engine-rocksdb',
  accepts: (value: unknown): boolean => typeof (value as Partial<RecordEngine>).open === 'function',
};
