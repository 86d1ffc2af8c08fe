import { resolveOptions } from '@quorate/interface';
import type { GivenOptions, Disk, Host, OptionTable } from '@quorate/interface';
import { platformDefaults } from './node/platform-defaults.ts';

/** The options of {@link fileStorage} and {@link fileSharedStorage}. */
export interface FileStorageOptions {
  /**
   * The data directory; created if it is missing. No other program may write into it. With `nodeDisk()`, a relative path is resolved
   * when the storage is created.
   */
  readonly directory: string;
  /** Default, except in a browser: `nodeDisk()`. */
  readonly disk: Disk;
  /** Default, except in a browser: the clock and timers of the process. */
  readonly host: Pick<Host, 'endOfTurn' | 'at' | 'monotonicMs'>;
  /** The id of the consensus group, which is recorded in every batch. Default 0. */
  readonly group?: number;
  /**
   * The size of a journal segment in bytes, a multiple of 4096. Default 8 MiB. Sensible values are 1 MiB to 256 MiB; smaller
   * ones, down to 4096, are for simulations. With larger segments the journal switches files less often, but preallocating one at
   * the first start and copying one after a crash take longer. A batch that exceeds this size gets a larger segment to itself.
   * The option may change between starts.
   */
  readonly segmentBytes?: number;
  /**
   * Whether to keep a reserve of three and a half segments, from which a member with a full disk starts and deletes. Without it, a
   * full disk stops the member with `E_DISK_FULL`. Default: true.
   */
  readonly reserve?: boolean;
  /**
   * Receives warnings for the operator's log, for example that recovery removed a partly written batch. Default: they become
   * process warnings, or are dropped if `disk` is given.
   */
  readonly report?: (text: string) => void;
  /** Receives the duration of each journal sync, for metrics. It must not throw. */
  readonly onSync?: (durationMs: number) => void;
}

/** The options as a caller passes them. */
export type GivenFileOptions = GivenOptions<Omit<FileStorageOptions, 'disk' | 'host'>> & {
  readonly disk?: Disk | undefined;
  readonly host?: FileStorageOptions['host'] | undefined;
};

/** The defaults of {@link FileStorageOptions}. */
export const defaultFileStorageOptions: { readonly group: number; readonly segmentBytes: number } = {
  group: 0,
  segmentBytes: 8_388_608,
};

/** Fills in the defaults, and throws a `RangeError` (`E_USAGE`) that names every problem. */
export function resolveFileStorageOptions(options: GivenFileOptions, of = 'fileStorage'): Required<FileStorageOptions> {
  const resolved = resolveOptions<Required<FileStorageOptions>>(
    { ...table, of, defaults: { ...table.defaults, ...platformDefaults(options) } },
    options,
  );
  return { ...resolved, directory: resolved.disk.absolutePath?.(resolved.directory) ?? resolved.directory };
}

const smallest = 4_096;
const largest = 1_073_741_824;

const table: Omit<OptionTable<Required<FileStorageOptions>>, 'of'> = {
  defaults: { ...defaultFileStorageOptions, reserve: true, report: () => undefined, onSync: () => undefined },
  rules: {
    directory: { words: 'a path', accepts: (value) => typeof value === 'string' && value !== '' },
    disk: { having: ['open', 'write', 'read', 'sync', 'lock'] },
    host: { having: ['endOfTurn', 'at', 'monotonicMs'] },
    group: { wholeFrom: 0, upTo: 0xffff_ffff },
    segmentBytes: { words: `a multiple of 4096 from ${smallest} to ${largest}`, accepts: isSegmentSize },
    reserve: { oneOf: [true, false] },
    report: { type: 'function' },
    onSync: { type: 'function' },
  },
};

function isSegmentSize(value: unknown): boolean {
  return typeof value === 'number' && value % 4096 === 0 && value >= smallest && value <= largest;
}
