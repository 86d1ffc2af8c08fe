import { crc32 } from '@quorate/interface';
import type {
  Config,
  Crc32,
  Identity,
  IncarnationHistory,
  IncarnationProgress,
  Index,
  JournalBatch,
  MemberId,
  RepairRecord,
  SnapshotMeta,
  StorageMark,
} from '@quorate/interface';
import { payloadBytes } from '@quorate/interface';
import { createMemoryLog } from './memory-log.ts';
import type { MemoryLog } from './memory-log.ts';
import { PayloadBlocks } from './payload-blocks.ts';

/** A simulated disk, which holds only durable data. It outlives the storages that use it, so that a test can restart a member. */
export interface MemoryMedium {
  /** @internal */
  readonly content: MemoryContent;
  /** Simulates a crash of the owner: data that was not durable is lost, no pending call completes, and the medium can be opened again. */
  crash(): void;
}

/**
 * The durable data of a medium, for internal use by its storage. The package does not export this type, but other type
 * declarations refer to it.
 */
export interface MemoryContent extends ReplicaContent {
  /** Increases with every open and every crash, so that calls from an earlier owner can be ignored. */
  ownerId: number;
  locked: boolean;
  identity: Identity | undefined;
  genesis: Config | undefined;
  readonly marks: Set<StorageMark>;
  repair: RepairRecord | undefined;
  formatVersion: number;
  lives: readonly IncarnationHistory[] | undefined;
  /** The number of batches that have become durable, across all restarts. */
  sequence: number;
  readonly met: Map<MemberId, IncarnationProgress>;
  /** Set if the medium belongs to a shared storage. The fields of {@link ReplicaContent} are then those of the directory's replica. */
  shared: SharedContent | undefined;
}

/** What a shared storage adds to a medium. */
export interface SharedContent {
  ordinal: number;
  readonly replicas: Map<MemberId, { readonly description: Uint8Array; readonly content: ReplicaContent }>;
}

/** The durable journal and snapshots of one replica. */
export interface ReplicaContent {
  hardState: Uint8Array | undefined;
  snapshot: SnapshotMeta | undefined;
  commit: Index;
  grownBytes: number;
  readonly log: MemoryLog;
  readonly snapshots: Map<string, StoredSnapshot>;
  readonly partials: Map<string, Uint8Array[]>;
  readonly crc32: Crc32;
}

/** A finished snapshot. */
export interface StoredSnapshot {
  readonly meta: SnapshotMeta;
  readonly bytes: Uint8Array;
}

/** Creates an empty medium. */
export function memoryMedium(): MemoryMedium {
  const content: MemoryContent = {
    ownerId: 0,
    locked: false,
    identity: undefined,
    genesis: undefined,
    marks: new Set(),
    repair: undefined,
    formatVersion: 0,
    lives: undefined,
    sequence: 0,
    met: new Map(),
    shared: undefined,
    // Only a plain member gets blocks, because the spare ones of a node's many replicas would add up.
    ...emptyReplicaContent(new PayloadBlocks()),
  };
  return {
    content,
    crash(): void {
      content.ownerId++;
      content.locked = false;
    },
  };
}

/** Creates the content of a replica that has written nothing. */
export function emptyReplicaContent(blocks?: PayloadBlocks): ReplicaContent {
  return {
    hardState: undefined,
    snapshot: undefined,
    commit: 0,
    grownBytes: 0,
    log: createMemoryLog(blocks),
    snapshots: new Map(),
    partials: new Map(),
    crc32,
  };
}

/** Makes a batch of one of the medium's replicas durable. */
export function applyBatch(medium: MemoryContent, content: ReplicaContent, batch: JournalBatch): void {
  const { log } = content;
  medium.sequence++;
  if (batch.met !== undefined) for (const progress of batch.met) medium.met.set(progress.member, progress);
  if (batch.snapshotMark !== undefined) {
    content.snapshot = batch.snapshotMark;
    content.commit = Math.max(content.commit, batch.snapshotMark.index);
    content.grownBytes = 0;
  }
  if (batch.truncateFrom !== undefined) log.truncate(batch.truncateFrom);
  if (batch.hardState !== undefined) content.hardState = new Uint8Array(batch.hardState);
  for (const run of batch.entries) {
    log.put(run);
    content.grownBytes += payloadBytes(run) + 8 * run.count;
  }
  if (batch.commit > content.commit) content.commit = batch.commit;
  if (batch.compactBelow !== undefined) log.compact(batch.compactBelow);
}
