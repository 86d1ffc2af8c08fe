import { readMembers } from './overload-reading.ts';

/** One reading of a member's memory: the commands that it had applied, and its resident bytes. */
export interface MemorySample {
  readonly applied: number;
  readonly bytes: number;
}

/** The memory samples of each member in chronological order, keyed by endpoint. */
export type MemoryTrack = ReadonlyMap<string, readonly MemorySample[]>;

const everyMs = 250;

/**
 * Samples the members' memory until `during` settles. Applied commands are counted from `since`, their number at the last
 * compaction.
 */
export async function trackMemory(endpoints: readonly string[], since: number, during: Promise<unknown>): Promise<MemoryTrack> {
  const state = { isOver: false };
  const end = (): void => void (state.isOver = true);
  during.then(end, end);
  const follow = async (endpoint: string): Promise<readonly [string, readonly MemorySample[]]> => {
    const samples: MemorySample[] = [];
    while (!state.isOver) {
      const { applied, memory } = await readMembers([endpoint]);
      samples.push({ applied: applied - since, bytes: memory.get(endpoint) ?? Number.NaN });
      await new Promise((resolve) => setTimeout(resolve, everyMs));
    }
    return [endpoint, samples];
  };
  return new Map(await Promise.all(endpoints.map(follow)));
}

/**
 * Returns the ratio of peak memory under overload to peak memory under normal load, for the member with the highest ratio. Both
 * peaks are taken up to the same number of applied commands, because uncompacted history grows with writes regardless of load.
 */
export function memoryRatio(baseline: MemoryTrack, loaded: MemoryTrack): number {
  const ratios = [...loaded].map(([endpoint, samples]) => {
    const before = baseline.get(endpoint) ?? [];
    const applied = Math.min(lastApplied(before), lastApplied(samples));
    return peakBytes(samples, applied) / peakBytes(before, applied);
  });
  return Math.max(...ratios);
}

function lastApplied(samples: readonly MemorySample[]): number {
  return samples.at(-1)?.applied ?? Number.NaN;
}

/** Returns the peak memory among the samples up to `applied` commands. */
function peakBytes(samples: readonly MemorySample[], applied: number): number {
  const found = samples.filter((sample) => sample.applied <= applied).map(({ bytes }) => bytes);
  return found.length === 0 ? Number.NaN : Math.max(...found);
}
