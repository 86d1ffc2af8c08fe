import {
  checkOptionNames,
  crc32,
  decodeConfig,
  encodeConfig,
  failure,
  invariant,
  isFailure,
  lastOf,
  noops,
  packPayloads,
  payloadOf,
  placeEntries,
} from '@quorate/interface';
import type { Config, EntryBatch, Failure, Index, JournalBatch, MemberId, Recovered, Storage } from '@quorate/interface';
import { adviceFor } from '@quorate/runtime/internal';
import type { Audience } from '@quorate/runtime/internal';
import { appendDurably, recoveryEntries, tokenJumpEntry } from './recovery-entries.ts';
import type { StampedRecovery } from './recovery-entries.ts';
import type { Era } from '../eras/era.ts';
import { findSeal } from '../eras/find-seal.ts';
import { coreHardState, storedChecks, storedEra, wrapHardState } from '../eras/stored-era.ts';

/** Describes the surviving member for {@link forceStorage}. */
export interface ForceOptions {
  readonly self: MemberId;
  readonly name: string;
  readonly peerUrls: readonly string[];
  readonly genesis: Config;
  /** The id of the new cluster. */
  readonly clusterId: string;
  readonly recovery?: StampedRecovery | undefined;
  /** The time of the recovery. If it is given, fencing tokens jump above those of the lost cluster. Default: they do not. */
  readonly wallMs?: number;
}

/**
 * Turns an open storage into that of a new single-member cluster, as etcd's `--force-new-cluster` does. Every entry in its log
 * counts as committed. The journal must not be open yet, and the storage must implement `rememberCluster`. The new configuration
 * and the recovery command are written in one atomic batch.
 *
 * Fails with `E_DATA_DAMAGED` if the journal has corrupt entries, and with `E_CLUSTER_STATE` if it is empty.
 */
export function forceStorage(storage: Storage, options: ForceOptions, done: (failure?: Failure) => void): void {
  checkOptionNames('forceStorage', options, ['self', 'name', 'peerUrls', 'genesis', 'clusterId', 'recovery', 'wallMs']);
  forceAfterCheck(storage, options, (_era, checked) => checked(), done);
}

/** Refuses to force a cluster, given the era in which its journal ends. */
export type ForceCheck = (era: Era | undefined, done: (refusal?: Failure) => void) => void;

/** Implements {@link forceStorage}. Nothing is written unless `check` passes. */
export function forceAfterCheck(
  storage: Storage,
  options: ForceOptions & { readonly audience?: Audience | undefined },
  check: ForceCheck,
  done: (failure?: Failure) => void,
): void {
  const { journal } = storage;
  // The only voter has every committed entry, so the quorum sizes of the lost cluster do not bind the new one.
  const appended = (failed?: Failure): void =>
    failed !== undefined || storage.rememberQuorumSizes === undefined ? done(failed) : storage.rememberQuorumSizes([], done);
  const write = (batch: JournalBatch | undefined): void => {
    if (batch === undefined) {
      const advice = adviceFor(options.audience);
      const text = `${advice.forceNeedsData}, but this directory has no log entries. ${advice.correctDirectory}.`;
      return done(failure('E_CLUSTER_STATE', text, 78));
    }
    invariant(storage.rememberCluster !== undefined, 'forcing a new cluster needs Storage.rememberCluster');
    // Change the cluster id first. After a crash with the old id, the former members would accept the new configuration as their
    // own.
    storage.rememberCluster(options.clusterId, (failed) => (failed ? done(failed) : appendDurably(journal, batch, appended)));
  };
  journal.open((recovered) => {
    if (isFailure(recovered)) return done(recovered);
    if (recovered.damaged.length > 0) {
      const text =
        'the journal has corrupt entries. Force the new cluster from another member’s data directory, or restore a backup.';
      return done(failure('E_DATA_DAMAGED', text, 65));
    }
    const era = storedEra(recovered);
    if (isFailure(era)) return done(era);
    const range = { from: Math.max(recovered.snapshot?.index ?? 0, era?.base ?? 0) + 1, to: recovered.runs.at(-1)?.to ?? 0 };
    check(era, (refusal) => {
      if (refusal !== undefined) return done(refusal);
      findSeal(journal, range, (seal) =>
        isFailure(seal) ? done(seal) : write(singleMemberBatch(recovered, era, seal, options)),
      );
    });
  });
}

/**
 * Builds the batch that commits the whole log and appends a single-member configuration. Everything is committed because the
 * survivor may not have learned of the last commits. Holes and uncommitted configurations become no-ops. So do a seal that this
 * member has not passed, and the void entries after that seal. Returns undefined if the log is empty.
 */
function singleMemberBatch(
  { commit, snapshot, runs, tail, configs, hardState }: Recovered,
  era: Era | undefined,
  seal: Index | undefined,
  { self, name, peerUrls, genesis, recovery, wallMs }: ForceOptions,
): JournalBatch | undefined {
  const base = era?.base ?? 0;
  const baseEpoch = snapshot !== undefined && snapshot.index >= base ? snapshot.epoch : era?.epoch;
  const epoch = runs.findLast(({ to }) => to > base)?.epoch ?? baseEpoch;
  if (epoch === undefined) return undefined;
  const entries: EntryBatch[] = [];
  const sealAt = seal ?? Number.POSITIVE_INFINITY;
  let next = commit + 1;
  for (const batch of tail.filter(({ first }) => first <= sealAt)) {
    const end = batch.kind === 'config' ? lastOf(batch) + 1 : batch.first;
    if (end > next) entries.push(noops(next, end - next, batch.epoch));
    next = Math.max(next, lastOf(batch) + 1);
  }
  next = Math.min(next, sealAt);
  for (const run of runs.filter(({ to }) => to >= sealAt)) {
    entries.push(noops(next, run.to + 1 - next, run.epoch));
    next = run.to + 1;
  }
  for (const batch of recoveryEntries(recovery, next, epoch)) {
    entries.push(batch);
    next += batch.count;
  }
  if (wallMs !== undefined) entries.push(tokenJumpEntry(wallMs, next++, epoch));
  const known = [
    genesis,
    era?.config,
    ...(snapshot?.configs ?? []),
    ...configs.map((batch) => decodeConfig(payloadOf(batch, lastOf(batch)))),
  ];
  const id = 1 + Math.max(1, ...known.map((config) => config?.id ?? 0));
  const lone = encodeConfig({ id, voters: [self], learners: [], members: [{ id: self, name, peerUrls, diskId: '' }] });
  entries.push(
    placeEntries(
      packPayloads([lone], (bytes) => crc32(bytes, 0)),
      next,
      epoch,
      'config',
    ),
  );
  if (era === undefined || hardState === undefined) return { entries, commit: next };
  const wrapped = wrapHardState({ ...era, quorumSizes: undefined }, coreHardState(hardState), storedChecks({ hardState }));
  return { entries, commit: next, hardState: wrapped };
}
