import type { SpaceId } from '@quorate/groups/assembly';
import type { ListTransaction } from '@quorate/linearizability';
import type { Salvaged } from '@quorate/shards/internal';
import { decodeList } from '../list-records.ts';
import type { KeySet } from '../list-records.ts';
import type { PartitionChecks } from '../partition-checks.ts';
import type { RecordCall } from '../record-history.ts';

/** What the clients know at the moment of a salvage, and what the partitions hold. */
export interface Truth {
  readonly ended: readonly ListTransaction[];
  readonly pending: () => readonly RecordCall[];
  readonly keys: KeySet;
  readonly partitions: Pick<PartitionChecks, 'listOf'>;
}

/** What the survivors have. */
export interface Holdings {
  readonly isComplete: boolean;
  /** True if they have every committed entry of the directory, and of the one partition that owns a key. */
  readonly isHeld: (space: SpaceId, key: string) => boolean;
  readonly isCompacted: boolean;
  /** True if a log has another entry than the committed one at some index. */
  readonly hasStaleEntries: boolean;
  /** The appends, as `key=value`, that have arrived in a slice. Like a snapshot, a slice says nothing about transactions. */
  readonly adopted: ReadonlySet<string>;
}

type Call = Pick<RecordCall, 'appends' | 'note'> & { readonly outcome: ListTransaction['outcome'] };

/** Returns how a salvage has broken its promise, or undefined if it has not. */
export function salvageProblem(salvaged: Salvaged, truth: Truth, holdings: Holdings): string | undefined {
  const spaces = new Map(salvaged.spaces.map((one) => [one.space.id, one]));
  const records = new Map(salvaged.spaces.map((one) => [one.space.id, new Map(one.records())]));
  const listOf = (space: SpaceId, key: string): number[] => decodeList(records.get(space)?.get(key)?.bytes);
  for (const { appends: all, note, outcome } of callsOf(truth)) {
    const appends = all.filter(({ space }) => spaces.has(space));
    const present = appends.filter(({ space, key, value }) => listOf(space, key).includes(value));
    const isTorn = present.length > 0 && present.length < appends.length;
    if (holdings.isComplete) {
      if (isTorn) return `has torn ${note}`;
      if (outcome === 'ok' && present.length < appends.length) return `has lost ${note}`;
      if (outcome === 'failed' && present.length > 0) return `has applied ${note}, which has failed`;
    } else if (isTorn && !holdings.isCompacted && present.some(({ key, value }) => !holdings.adopted.has(`${key}=${value}`))) {
      const named = appends.map((step) => ({
        ...step,
        name: spaces.get(step.space)?.space.name,
        isPresent: present.includes(step),
      }));
      if (!isReported(salvaged.report, named)) return `has torn ${note}, and does not report it`;
    }
  }
  for (const space of spaces.keys())
    for (const key of truth.keys.lists) {
      const real = truth.partitions.listOf(space, key) ?? [];
      const shared = listOf(space, key).filter((value) => real.includes(value));
      const hasGap = !holdings.hasStaleEntries && shared.some((value, i) => value !== real[i]);
      if (hasGap || (shared.length < real.length && holdings.isHeld(space, key)))
        return `has [${listOf(space, key).join()}] at ${key}, which had [${real.join()}]`;
    }
  return undefined;
}

function isReported(
  { inDoubt, possiblyTorn, lost, outdated }: Salvaged['report'],
  appends: readonly { name: string | undefined; key: string; value: number; isPresent: boolean }[],
): boolean {
  const writes = [...inDoubt, ...possiblyTorn].flatMap((transaction) => transaction.writes);
  return appends.some(
    ({ name, key, value, isPresent }) =>
      // A batch of calls on a hot key is one transaction, which appends several values.
      writes.some(({ values }) => decodeList(values?.after).includes(value) && !decodeList(values?.before).includes(value)) ||
      [...outdated, ...(isPresent ? [] : lost)].some(
        ({ space, start, end }) => space === name && start <= key && (end === undefined || key < end),
      ),
  );
}

function callsOf({ ended, pending }: Truth): Call[] {
  const finished = ended.map(({ steps, note = '', outcome }) => {
    const appends = steps.flatMap((step) => {
      const [space, key = ''] = step.key.split('/');
      return step.op === 'append' ? { space: Number(space), key, value: step.value } : [];
    });
    return { appends, note, outcome };
  });
  return [...finished, ...pending().map(({ appends, note }) => ({ appends, note, outcome: 'unknown' as const }))];
}
