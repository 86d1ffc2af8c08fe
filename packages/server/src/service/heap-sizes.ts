import type { ResourceLimits } from 'node:worker_threads';

const mib = 2 ** 20;
/** The young generation consists of two semi-spaces, and of a space of the same size for large objects. */
const semiSpaces = 3;

/** The limits of the two generations of V8's heap. */
export interface HeapSizes {
  /** The limit on long-lived objects. V8 aborts the process when they exceed it. */
  readonly oldBytes: number;
  /** The most that new objects occupy before V8 moves their survivors to the old generation. */
  readonly semiSpaceBytes: number;
}

/** What the running V8 tells about its heap, and the settings from which it has sized that heap. */
export interface HeapSources {
  readonly heapSizeLimit: number;
  /** `NODE_OPTIONS` and Node's arguments, in that order. */
  readonly nodeOptions: string;
  /** The limits of a worker thread, which Node's options override. */
  readonly resourceLimits?: ResourceLimits;
}

/**
 * Splits V8's heap limit into its generations. V8 reports only their sum, of which the young generation can be the larger part: with
 * `--max-old-space-size=64`, Node reports 160 MiB. So one of the two is taken from the settings, and the other is the remainder.
 * `memoryBytes` is the memory that Node has found for the process.
 */
export function heapSizes(sources: HeapSources, memoryBytes: number): HeapSizes {
  const { heapSizeLimit, resourceLimits: worker } = sources;
  const flag = (name: string): number => flagValue(sources.nodeOptions, name);
  const withOld = (oldBytes: number): HeapSizes => ({ oldBytes, semiSpaceBytes: (heapSizeLimit - oldBytes) / semiSpaces });
  // A program may change `NODE_OPTIONS` for its children, so a size that contradicts V8's limit is not this heap's.
  const fits = (bytes: number): boolean => bytes > 0 && bytes < heapSizeLimit;

  const oldMib = Math.floor((flag('max-old-space-size-percentage') * memoryBytes) / 100 / mib) || flag('max-old-space-size');
  if (fits(oldMib * mib)) return withOld(oldMib * mib);

  // V8 splits `--max-heap-size` as it would split the default heap of four times that memory.
  const semiSpaceMib =
    flag('max-semi-space-size') ||
    (flag('max-heap-size') > 0
      ? defaultSemiSpaceMib((4 * heapSizeLimit) / mib)
      : (worker?.maxYoungGenerationSizeMb ?? 0) / semiSpaces || defaultSemiSpaceMib(memoryBytes / mib));
  // V8 rounds a semi-space up to a power of two.
  const youngBytes = semiSpaces * mib * 2 ** Math.max(Math.ceil(Math.log2(semiSpaceMib)), 0);
  const remainder = fits(youngBytes) ? heapSizeLimit - youngBytes : heapSizeLimit;
  return withOld(Math.min(remainder, (worker?.maxOldGenerationSizeMb ?? Infinity) * mib));
}

/** Returns the value of the last occurrence of a flag, or 0. V8 accepts underscores in place of dashes. */
function flagValue(nodeOptions: string, name: string): number {
  const pattern = new RegExp(`--${name}[= ]"?([\\d.]+)`, 'gu');
  return Number([...nodeOptions.replaceAll('_', '-').matchAll(pattern)].at(-1)?.[1] ?? 0);
}

/** A semi-space grows with the memory up to 4 GiB. */
function defaultSemiSpaceMib(memoryMib: number): number {
  return Math.max(32 * Math.min(memoryMib / 4096, 1), 2);
}
