/** After this much journal growth a snapshot is due, even if there are fewer than `snapshotCount` entries. */
const journalBytes = 64 * 1024 * 1024;
/**
 * The journal must grow by this multiple of the state's size between snapshots. A byte of snapshot costs about as much as a byte
 * of commands, so more frequent snapshots would cost much of the write throughput. In return, a restart has to replay that much
 * log.
 */
const growthFactor = 2;
/** A snapshot that a peer is downloading is kept for this long after the last request, even if there is a newer one. */
export const keepServedMs = 30_000;

/** The options that decide when a snapshot is due. */
export interface ScheduleOptions {
  readonly snapshotCount: number;
  readonly snapshotGrowthBytes: number;
  /** Returns a number between 0 and 1. */
  readonly random: () => number;
}

/** The amount of log that the next snapshot would replace. */
export interface Growth {
  /** The number of entries since the last snapshot was begun, even if that one failed. `bytes` is their size in the journal. */
  readonly entries: number;
  readonly bytes: number;
  /** The journal's growth since the last completed snapshot, in bytes. */
  readonly journalBytes: number;
  /** The expected size of the next snapshot, or 0 before the first one. */
  readonly snapshotBytes: number;
}

/**
 * Decides when a snapshot is due: after `snapshotCount` entries or 64 MiB of journal, whichever comes first. The journal must
 * also have grown by twice the size of the state and by `snapshotGrowthBytes`, so that a large state is not rewritten after a few
 * changes.
 */
export class SnapshotSchedule {
  private readonly options: ScheduleOptions;
  private entries = 0;
  private bytes = 0;

  constructor(options: ScheduleOptions) {
    this.options = options;
    this.draw();
  }

  /** Randomly raises the next thresholds by up to a quarter, so that the members do not all take snapshots at the same time. */
  draw(): void {
    const { snapshotCount, random } = this.options;
    const part = random();
    this.entries = snapshotCount + Math.floor(part * (snapshotCount / 4 + 1));
    this.bytes = journalBytes * (1 + part / 4);
  }

  /** Returns by how many bytes the journal has outgrown the state. While it has not, a snapshot costs more than it saves. */
  excessBytes(growth: Growth): number {
    return Math.max(0, growth.bytes - growth.snapshotBytes * growthFactor);
  }

  isDue(growth: Growth): boolean {
    if (growth.entries < this.entries && growth.bytes < this.bytes) return false;
    return growth.journalBytes >= Math.max(growth.snapshotBytes * growthFactor, this.options.snapshotGrowthBytes);
  }
}
