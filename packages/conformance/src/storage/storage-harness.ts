import type { SharedStorage, Storage } from '@quorate/interface';

/**
 * The optional capability of a storage. `keepsPartials`: every byte of a partly written snapshot survives a crash. A storage
 * whose harness simulates power failures may lose unsynced bytes, and gives that as its reason.
 */
export type StorageCapability = 'keepsPartials';

/**
 * Gives one case its own durable data, such as a temporary directory. The case opens a `storage()` over it and ends that instance
 * with the storage's `close` or with `crash`, several times over. Only one instance is open at a time, except in the case that
 * checks that a second one is rejected.
 */
export interface StorageHarness {
  /** Creates a storage object over the durable data, without opening it. */
  storage(): Storage;
  /** Simulates a kill or a power failure: no pending call completes, and the storage can be opened again. */
  crash(): Promise<void>;
  /**
   * Lets a little pending work happen, such as one I/O completion or one turn of the event loop. Cases crash the storage between
   * such steps.
   */
  step(): Promise<void>;
  /** Resolves once the condition holds. If it never does, rejects with an error that mentions `what`. */
  until(condition: () => boolean, what: string): Promise<void>;
  /** Releases the harness's resources at the end of the case. */
  close(): Promise<void>;
}

/** A {@link StorageHarness} for the shared storage of a node. */
export interface SharedStorageHarness extends StorageHarness {
  storage(): SharedStorage;
}
