import { checkOptionNames, failure, isFailure, placeEntries } from '@quorate/interface';
import type {
  Config,
  CoreKind,
  Crc32,
  EntryBatch,
  Failure,
  MachineName,
  MemberId,
  SnapshotMeta,
  SnapshotWriter,
  Storage,
} from '@quorate/interface';
import { seedSnapshot } from '../snapshots/seed-snapshot.ts';
import { initialSnapshotMark } from './initial-snapshot-mark.ts';
import { appendDurably, recoveryEntries } from './recovery-entries.ts';
import type { StampedRecovery } from './recovery-entries.ts';

/** The state that a new cluster starts with. It includes no sessions of native clients. */
export interface InitialState {
  readonly machine: MachineName;
  /** The version of the state machine that wrote `state`. */
  readonly version: number;
  /** The state machine version that is active from the start. Default: `version`. */
  readonly versionInForce?: number;
  /** The bytes of the state machine's snapshot. */
  readonly state: Iterable<Uint8Array>;
  /** The number of commands that the state reflects. Default: 0. */
  readonly ordinal?: number;
  /** The cluster time at which the snapshot was taken. Default: 0. */
  readonly clusterMs?: number;
  /** The log entries that followed the state. Their commands count as committed, and other entries are left out. Default: none. */
  readonly entries?: readonly EntryBatch[];
  /** The tenure in which the state was captured, without which the leader's commands in `entries` would be skipped. Default: 0. */
  readonly tenure?: number;
  /** The `commandIds` of the captured state, without which a repeated command would be applied again. Default: none. */
  readonly commandIds?: readonly Uint8Array[] | undefined;
  /** The `tokenOffset` in the old cluster's status, with which fencing tokens rise even if the clock is behind. Default: 0. */
  readonly tokenOffset?: number | undefined;
  /** A command to apply after `entries`, and before any other. Default: none. */
  readonly recovery?: StampedRecovery | undefined;
}

/** The options of {@link seedStorage}: one member of the new cluster, and the state that it starts with. */
export interface SeedOptions {
  readonly core: CoreKind<never>;
  readonly genesis: Config;
  readonly self: MemberId;
  readonly crc32: Crc32;
  readonly seed: InitialState;
}

/**
 * Writes an initial state into a new storage, for example to restore a backup. The storage must be open, and its journal must not
 * be. Every member that is seeded with the same state gets the same log. Fails with `E_BACKUP_FILE` if iterating over the state
 * throws.
 */
export function seedStorage(storage: Storage, options: SeedOptions, done: (failure?: Failure) => void): void {
  checkOptionNames('seedStorage', options, ['core', 'genesis', 'self', 'crc32', 'seed']);
  const { core, genesis, self, seed, crc32 } = options;
  const { machine, version, versionInForce = version, ordinal = 0, clusterMs = 0 } = seed;
  const { base, hardState } = initialSnapshotMark(core, genesis);
  const meta = { ...base, id: `seed-m${self}`, ordinal, stateMachine: machine.name, version, bytes: 0 };
  const entries: EntryBatch[] = [];
  let commit = base.index;
  for (const batch of [...(seed.entries ?? []), ...recoveryEntries(seed.recovery, 0, base.epoch)]) {
    if (batch.kind !== 'command') continue;
    entries.push(placeEntries(batch, commit + 1, base.epoch, 'command'));
    commit += batch.count;
  }
  const tokens = { offset: seed.tokenOffset ?? 0, jumpFrom: commit + 1 };
  const inherited = {
    version: versionInForce,
    ordinal,
    clusterMs,
    tenure: seed.tenure ?? 0,
    tokens,
    commandIds: seed.commandIds,
  };
  const mark = (snapshotMark: SnapshotMeta | Failure): void => {
    if (isFailure(snapshotMark)) return done(snapshotMark);
    const batch = { snapshotMark, entries, ...(hardState.length > 0 && { hardState }), commit, compactBelow: base.index + 1 };
    storage.journal.open((found) => (isFailure(found) ? done(found) : appendDurably(storage.journal, batch, done)));
  };
  storage.snapshots.writer(meta, false, (writer) => {
    if (isFailure(writer)) done(writer);
    else writeAll(writer, seedSnapshot(inherited, seed.state, crc32), crc32, mark);
  });
}

/**
 * Writes all chunks and finishes the snapshot. It loops instead of recursing, because a writer that completes synchronously would
 * overflow the stack.
 */
function writeAll(
  writer: SnapshotWriter,
  chunks: Iterator<Uint8Array, void>,
  crc32: Crc32,
  done: (result: SnapshotMeta | Failure) => void,
): void {
  let checksum = 0;
  let isLooping = false;
  let isIdle = true;
  const fail = (failed: Failure): void => {
    writer.abort();
    done(failed);
  };
  const proceed = (failed?: Failure): void => {
    if (failed !== undefined) return fail(failed);
    isIdle = true;
    if (isLooping) return;
    isLooping = true;
    while (isIdle) {
      isIdle = false;
      const chunk = nextChunk(chunks);
      if (chunk === undefined) writer.finish(checksum, done);
      else if (isFailure(chunk)) fail(chunk);
      else {
        checksum = crc32(chunk, checksum);
        writer.write(chunk, proceed);
      }
    }
    isLooping = false;
  };
  proceed();
}

function nextChunk(chunks: Iterator<Uint8Array, void>): Uint8Array | Failure | undefined {
  try {
    return chunks.next().value ?? undefined;
  } catch (error) {
    return failure('E_BACKUP_FILE', `the state cannot be read (${String(error)}). Check the backup.`, 74);
  }
}
