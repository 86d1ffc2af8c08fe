import { compareEpochs, isFailure, lastOf, payloadOf } from '@quorate/interface';
import type { Epoch, Index, Recovered, ReplicaStorage } from '@quorate/interface';
import { waitFor } from './coroutine.ts';
import type { Coroutine } from './coroutine.ts';
import type { StoppedEngine } from './stopped-engine.ts';

/** A replica on a stopped node, whose journal is open. */
export interface StoredReplica extends ReplicaStorage {
  readonly node: string;
  readonly recovered: Recovered;
  readonly engine?: StoppedEngine | undefined;
}

/** An entry of a log. Only commands have an `envelope`. */
export interface StoredEntry {
  readonly epoch: Epoch;
  readonly envelope: Uint8Array | undefined;
}

/** The entries of a replica that can be read. */
export interface StoredLog extends StoredReplica {
  readonly entries: ReadonlyMap<Index, StoredEntry>;
}

type Read = Parameters<Parameters<ReplicaStorage['journal']['read']>[2]>[0];

const readBytes = 1024 * 1024;

/** Reads all entries of a replica. A damaged one becomes a hole, which another replica may fill. */
export function* readLog(replica: StoredReplica, warn: (text: string) => void): Coroutine<StoredLog> {
  const entries = new Map<Index, StoredEntry>();
  let unreadable = 0;
  for (const run of replica.recovered.runs)
    for (let [from, maxBytes] = [run.from, readBytes]; from <= run.to;) {
      const found = yield* waitFor<Read>((done) => replica.journal.read({ from, to: run.to }, maxBytes, done));
      if (found !== 'compacted' && !isFailure(found) && found.length > 0)
        for (const batch of found)
          for (from = batch.first; from <= lastOf(batch); from++)
            entries.set(from, { epoch: batch.epoch, envelope: batch.kind === 'command' ? payloadOf(batch, from) : undefined });
      else if (maxBytes > 1) maxBytes = 1;
      else [from, unreadable] = [from + 1, unreadable + 1];
    }
  if (unreadable > 0) warn(`${replica.node} has ${unreadable} entries that cannot be read`);
  return { ...replica, entries };
}

/**
 * Returns a function that picks the entry at an index: the committed one if a replica knows it, and otherwise what a new leader would keep.
 * A core that chooses out of order decides each slot by itself. Under any other, the log with the latest last entry wins as a whole. If
 * that is not known, an entry counts only if both rules pick it.
 */
export function mergeLogs(
  logs: readonly StoredLog[],
  choosesOutOfOrder: boolean | undefined,
  warn: (text: string) => void,
): (index: Index) => StoredEntry | undefined {
  const ends = logs.map((log) => {
    const { runs, snapshot, commit } = log.recovered;
    const last = Math.max(commit, runs.at(-1)?.to ?? 0);
    return { log, last, epoch: (last > (snapshot?.index ?? 0) ? runs.at(-1) : snapshot)?.epoch ?? { round: 0, owner: 0 } };
  });
  const committed = Math.max(...logs.map(({ recovered }) => recovered.commit));
  const ranked = ends
    .filter(({ last }) => last >= committed)
    .toSorted((a, b) => compareEpochs(b.epoch, a.epoch) || b.last - a.last);
  const winner = ranked.slice(0, 1).map(({ log }) => log);
  const latestAt = (index: Index, among: readonly StoredLog[]): StoredEntry | undefined =>
    among.flatMap(({ entries }) => entries.get(index) ?? []).toSorted((a, b) => compareEpochs(b.epoch, a.epoch))[0];
  return (index) => {
    const sure = logs.find(
      ({ recovered, entries }) => index <= recovered.commit && index > (recovered.snapshot?.index ?? 0) && entries.has(index),
    );
    if (sure !== undefined) return sure.entries.get(index);
    const latest = latestAt(index, logs);
    if (latest === undefined || index <= committed || choosesOutOfOrder === true) return latest;
    const kept = latestAt(index, winner);
    if (choosesOutOfOrder === false || (kept !== undefined && compareEpochs(kept.epoch, latest.epoch) === 0)) return kept;
    warn(`the survivors differ at entry ${index}, and only their protocol can decide. Give salvageSpaces the nodes' "core"`);
    return undefined;
  };
}
