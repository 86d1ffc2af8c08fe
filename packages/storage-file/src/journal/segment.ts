import type { Disk, Failure, Host } from '@quorate/interface';
import type { JournalOwner } from '../format/batch-format.ts';
import type { JournalPresence } from '../presence/journal-presence.ts';
import type { Inventory } from '../recovery/inventory.ts';

/** One file of the journal, open for reading and writing. */
export interface Segment {
  readonly generation: number;
  readonly file: number;
  readonly path: string;
  /** The size of the file: the configured one, unless a single batch is larger. */
  readonly bytes: number;
  /** The offset of the next batch. */
  used: number;
  /** The number of reads in flight. A segment is not recycled while it is being read. */
  readers: number;
  /** Set if the segment's header is damaged. Such a segment is recreated and used only if it certainly held no batch. */
  readonly fault?: Failure | undefined;
  /** Set once damage is found in a segment that holds batches. It gets no further batch, and its file is not reused. */
  damage?: Failure | undefined;
}

/** The settings and dependencies that all parts of one journal share. */
export interface JournalContext {
  /** @internal Compares the journal with the rest of its data directory. */
  readonly inventory?: Inventory | undefined;
  /** @internal Notices that the journal was deleted or moved. */
  readonly presence?: JournalPresence | undefined;
  /** @internal The ending of the names of new snapshot files. */
  readonly snapshotSuffix?: string | undefined;
  /** @internal Is told when a reader cannot read a file. */
  readonly onReadFailure?: ((path: string, failed: Failure) => void) | undefined;
  readonly disk: Disk;
  readonly host: Pick<Host, 'at' | 'monotonicMs'>;
  readonly directory: string;
  readonly owner: JournalOwner;
  /** The number of this start of the member. It distinguishes the marker of the previous shutdown from an older one. */
  readonly incarnation: number;
  readonly segmentBytes: number;
  /** Receives warnings for the operator's log, such as what recovery found and repaired. */
  readonly report: (text: string) => void;
  /** True if the disk has too little room to keep this many bytes of obsolete data. */
  readonly isShort?: (idleBytes: number) => boolean;
  /** True if the file of the shutdown marker is created when the journal opens, and overwritten in place. */
  readonly reservesMarker?: boolean;
  readonly onSync?: (durationMs: number) => void;
}

/** The file name of a generation's segment. */
export function segmentName(generation: number): string {
  return `${String(generation).padStart(16, '0')}.seg`;
}

/** Returns the generation in a segment's file name, or undefined for any other file. */
export function generationOf(name: string): number | undefined {
  return /^\d{16}\.seg$/u.test(name) ? Number(name.slice(0, 16)) : undefined;
}

/** The names of temporary files. If they exist at startup, an earlier process left them unfinished, and they can be deleted. */
export const unfinishedNames = { fill: 'fill.tmp', rewrite: 'rewrite.tmp' } as const;
