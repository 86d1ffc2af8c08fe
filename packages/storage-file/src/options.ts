import { resolveOptions } from '@quorate/interface';
import type { Disk, Host, OptionTable } from '@quorate/interface';

/** The options of a file storage. */
export interface FileStorageOptions {
  /** The data directory; created if it is missing. No other program may write into it. */
  readonly directory: string;
  readonly disk: Disk;
  readonly host: Pick<Host, 'endOfTurn' | 'at' | 'monotonicMs'>;
  /** The consensus group, 0 today; every batch contains it. */
  readonly group?: number;
  /**
   * Size of a journal segment in bytes, a multiple of 4096. Default 8 MiB, sensible from 1 MiB to 256 MiB; smaller ones, down to 4096, are
   * for simulations. With larger segments the journal changes files less often, but filling one at the first start and copying one after a
   * crash take longer. A batch that is larger than a segment gets a segment of its own size. The option may change between starts.
   */
  readonly segmentBytes?: number;
  /** Writes one line to the operator's log at a start, such as "a batch that was never acknowledged was cut off". */
  readonly report?: (text: string) => void;
  /** Hears how long each sync of the journal took, for metrics. It must not throw. */
  readonly onSync?: (durationMs: number) => void;
}

/** The defaults of {@link FileStorageOptions}. */
export const defaultFileStorageOptions: { readonly group: number; readonly segmentBytes: number } = {
  group: 0,
  segmentBytes: 8_388_608,
};

/** Fills in the defaults, and throws a `RangeError` (`E_USAGE`) that names every problem. */
export function resolveFileStorageOptions(options: FileStorageOptions): Required<FileStorageOptions> {
  return resolveOptions(table, options);
}

const smallest = 4_096;
const largest = 1_073_741_824;

const table: OptionTable<Required<FileStorageOptions>> = {
  of: 'fileStorage',
  defaults: { ...defaultFileStorageOptions, report: () => undefined, onSync: () => undefined },
  rules: {
    directory: { words: 'a path', accepts: (value) => typeof value === 'string' && value !== '' },
    disk: { having: ['open', 'write', 'read', 'sync', 'lock'] },
    host: { having: ['endOfTurn', 'at', 'monotonicMs'] },
    group: { wholeFrom: 0, upTo: 0xffff_ffff },
    segmentBytes: { words: `a multiple of 4096 from ${smallest} to ${largest}`, accepts: isSegmentSize },
    report: { type: 'function' },
    onSync: { type: 'function' },
  },
};

function isSegmentSize(value: unknown): boolean {
  return typeof value === 'number' && value % 4096 === 0 && value >= smallest && value <= largest;
}
