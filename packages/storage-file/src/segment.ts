import type { Disk, Failure, Host } from '@quorate/interface';
import type { JournalOwner } from './batch-format.ts';

/** One file of the journal, open for reading and writing. */
export interface Segment {
  readonly generation: number;
  readonly file: number;
  readonly path: string;
  /** The size of the file: the configured one, unless a single batch is larger. */
  readonly bytes: number;
  /** The offset of the next batch. */
  used: number;
  /** The number of reads under way: a segment is not recycled while it is being read. */
  readers: number;
  /** The problem with the segment's header. Such a segment is used only if it certainly held no batch, and is created anew first. */
  readonly fault?: Failure | undefined;
}

/** The data that all parts of one journal share. */
export interface JournalContext {
  readonly disk: Disk;
  readonly host: Pick<Host, 'at' | 'monotonicMs'>;
  readonly directory: string;
  readonly owner: JournalOwner;
  /** The number of this start of the directory: it distinguishes the marker of the last stop from an older one. */
  readonly incarnation: number;
  readonly segmentBytes: number;
  /** Writes one line to the operator's log: a finding at the start, and what was done about it. */
  readonly report: (text: string) => void;
  readonly onSync?: (durationMs: number) => void;
}

/** The file name of a generation's segment. */
export function segmentName(generation: number): string {
  return `${String(generation).padStart(16, '0')}.seg`;
}

/** The generation in a segment's name; undefined for any other file. */
export function generationOf(name: string): number | undefined {
  return /^\d{16}\.seg$/u.test(name) ? Number(name.slice(0, 16)) : undefined;
}

/** Names of files that an earlier process life did not finish. They contain nothing of value. */
export const unfinishedNames = { fill: 'fill.tmp', rewrite: 'rewrite.tmp' } as const;
