import { randomBytes } from 'node:crypto';
import { existsSync, writeFileSync } from 'node:fs';
import {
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
import type {
  CoreKind,
  EntryBatch,
  Failure,
  Host,
  Identity,
  JournalBatch,
  MachineName,
  Recovered,
  Storage,
} from '@quorate/interface';
import { loadStorage } from '../assembly.ts';
import { newDiskId } from '../identity.ts';
import type { Seat, SeatRequest } from './find-seat.ts';
import { forcedMark, ownerOf } from './seat-file.ts';

const warning =
  'a new cluster is forced, with this member alone. Writes that only the others held are lost, and writes that were never acknowledged may ' +
  'appear. Stop the old members first: a majority of them would go on serving clients. Leave --force-new-cluster out at the next start.';

/** Makes the member in a directory the only one of a new cluster, with all that its log holds. */
export async function forceNewCluster(
  seat: Seat,
  { directory, report }: SeatRequest,
  {
    core,
    machine,
    host,
  }: { readonly core: Pick<CoreKind<never>, 'protocol' | 'formatVersion'>; readonly machine: MachineName; readonly host: Host },
): Promise<Seat | Failure> {
  if (directory === undefined || ownerOf(directory) === undefined) return nothingToOpen;
  // A supervisor starts the member with the same flags again, when the new cluster may have grown.
  if (existsSync(forcedMark(directory))) {
    report(
      '--force-new-cluster is ignored, because the last start had it too. To force another new cluster, start once without it.',
    );
    return seat;
  }
  const storage = await loadStorage('file', { directory, host, report });
  const { protocol, formatVersion } = core;
  const expected = {
    clusterId: seat.clusterId,
    member: seat.self,
    name: seat.name,
    protocol,
    formatVersion,
    newDiskId: newDiskId(),
    machine,
  };
  const identity = await new Promise<Identity | Failure>((resolve) => storage.open(expected, resolve));
  if (isFailure(identity)) return identity;
  const forced = await rewrite(storage, seat);
  const problem = await new Promise<Failure | undefined>((resolve) => storage.close(resolve));
  if (problem !== undefined || isFailure(forced)) return problem ?? forced;
  // The start that follows syncs the directory.
  writeFileSync(forcedMark(directory), '');
  report(warning);
  return forced;
}

const nothingToOpen = failure(
  'E_CLUSTER_STATE',
  '--force-new-cluster needs the data directory of a survivor, and this one holds no entries. Correct --data-dir.',
  78,
);

async function rewrite(storage: Storage, seat: Seat): Promise<Seat | Failure> {
  const { journal } = storage;
  const written = new Promise<Failure | undefined>((resolve) => {
    journal.onDurable = () => resolve(undefined);
    journal.onFailure = resolve;
  });
  const recovered = await new Promise<Recovered | Failure>((resolve) => journal.open(resolve));
  if (isFailure(recovered)) return recovered;
  if (recovered.damaged.length > 0)
    return failure(
      'E_DATA_DAMAGED',
      'the journal has damaged entries. Force the new cluster from another directory, or restore a backup.',
      65,
    );
  const batch = loneBatch(recovered, seat);
  if (batch === undefined) return nothingToOpen;
  // The id first: under the old one, the other members would take the new configuration for their own.
  const clusterId = randomBytes(8).toString('hex');
  invariant(storage.rememberCluster !== undefined, 'the file storage can change its cluster');
  const unnamed = await new Promise<Failure | undefined>((resolve) => storage.rememberCluster?.(clusterId, resolve));
  if (unnamed !== undefined) return unnamed;
  journal.append(batch);
  journal.flush();
  return (await written) ?? { ...seat, clusterId };
}

/**
 * Commits the whole log, because the survivor may not have heard of the last commits, and a configuration of one behind it. Holes and
 * changes that were under way become no-ops. Undefined: the log is empty.
 */
function loneBatch(
  { commit, snapshot, runs, tail, configs }: Recovered,
  { self, name, peerUrls, genesis }: Seat,
): JournalBatch | undefined {
  const epoch = runs.at(-1)?.epoch ?? snapshot?.epoch;
  if (epoch === undefined) return undefined;
  const entries: EntryBatch[] = [];
  let next = commit + 1;
  for (const batch of tail) {
    const end = batch.kind === 'config' ? lastOf(batch) + 1 : batch.first;
    if (end > next) entries.push(noops(next, end - next, batch.epoch));
    next = Math.max(next, lastOf(batch) + 1);
  }
  const known = [genesis, ...(snapshot?.configs ?? []), ...configs.map((batch) => decodeConfig(payloadOf(batch, lastOf(batch))))];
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
  return { entries, commit: next };
}
