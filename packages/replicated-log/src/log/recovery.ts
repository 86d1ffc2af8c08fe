import { lastOf, lostDataAdvice, sliceEntries } from '@quorate/interface';
import type { Index, Recovered } from '@quorate/interface';
import { appendBatch, appendEpochs, epochAt } from './entry-log.ts';
import type { EntryLog } from './entry-log.ts';

/**
 * Restores a member's state from its journal with `restore`. If the journal is corrupt or inconsistent, the state is empty and
 * `halted` gives the reason, so the member never votes or responds. Refusing only the affected votes would also be safe, but is
 * not implemented.
 */
export function restoreOrHalt<B extends object>(
  recovered: Recovered,
  restore: (recovered: Recovered) => B | string,
): { readonly restored: B; readonly halted: string | undefined } {
  const restored = damagedEntries(recovered) ?? restore(recovered);
  if (typeof restored !== 'string') return { restored, halted: undefined };
  const nothing = restore({ ...recovered, ...empty });
  if (typeof nothing === 'string') throw new TypeError(nothing); // Unreachable: an empty journal is always valid.
  return { restored: nothing, halted: restored };
}

const empty = { hardState: undefined, snapshot: undefined, commit: 0, runs: [], tail: [], configs: [], damaged: [] };

function damagedEntries({ damaged }: Recovered): string | undefined {
  if (damaged.length === 0) return undefined;
  const ranges = damaged.map(({ from, to }) => (from === to ? `${from}` : `${from}-${to}`)).join(', ');
  return `E_DATA_DAMAGED: the journal cannot read entries ${ranges} that this member may have acknowledged. ${lostDataAdvice}`;
}

/** Formats the error for a journal whose parts contradict each other. */
export function inconsistentJournal(text: string): string {
  return `E_DATA_DAMAGED: the journal of this member contradicts itself: ${text}. ${lostDataAdvice}`;
}

/**
 * Fills an empty log from the recovered journal: only epochs for committed entries, and payloads too for the rest. Returns an
 * error text if the journal is inconsistent.
 */
export function recoverEntries(log: EntryLog, recovered: Recovered, commitIndex: Index): string | undefined {
  let next = log.baseIndex + 1;
  let newest = log.lastEpoch;
  for (const { from, to, epoch } of recovered.runs) {
    if (to < next) continue;
    if (Math.max(from, log.baseIndex + 1) !== next) return `entries are missing before entry ${from}`;
    if (epoch.owner !== 0 || epoch.round < newest)
      return `the epoch of entry ${from} is invalid or below that of the previous entry`;
    if (log.lastIndex < commitIndex) appendEpochs(log, Math.min(to, commitIndex), epoch.round);
    next = to + 1;
    newest = epoch.round;
  }
  if (log.lastIndex < commitIndex) return `entries up to ${commitIndex} were committed, but the log ends at ${log.lastIndex}`;
  const { snapshot } = recovered;
  if (snapshot !== undefined && snapshot.index >= log.baseIndex && epochAt(log, snapshot.index) !== snapshot.epoch.round)
    return `entry ${snapshot.index} has a different epoch than the snapshot at that index`;
  return appendTail(log, recovered, commitIndex);
}

function appendTail(log: EntryLog, { tail, runs }: Recovered, commitIndex: Index): string | undefined {
  for (const batch of tail) {
    if (batch.count === 0 || lastOf(batch) <= commitIndex) continue;
    const fresh = batch.first <= commitIndex ? sliceEntries(batch, commitIndex + 1, lastOf(batch)) : batch;
    if (fresh.first !== log.lastIndex + 1) return `the payload of entry ${log.lastIndex + 1} is missing`;
    if (fresh.epoch.round < log.lastEpoch) return `the epoch of entry ${fresh.first} is below that of the previous entry`;
    appendBatch(log, fresh);
  }
  const last = runs.at(-1)?.to ?? 0;
  return last > log.lastIndex ? `the payload of entry ${log.lastIndex + 1} is missing` : undefined;
}
