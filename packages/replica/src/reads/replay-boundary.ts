import type { Index, Stamp } from '@quorate/interface';

/**
 * Finds the point in the log at which history ends and new commands begin. The end of the startup is not that point: the commit
 * index on disk lags, and entries that the member has missed arrive later.
 *
 * The first read index after the start is a safe boundary, and so is the member's first own command. But a new command of another
 * member can overtake both, as it usually does in a new cluster. So a command also counts as new if this member had not stored
 * its index before, and the leader proposed it after the start. Only that last rule depends on wall clocks.
 */
export class ReplayBoundary {
  /** True once the boundary has been passed. All later commands are new. */
  isPassed = false;
  private storedTo: Index = Number.POSITIVE_INFINITY;
  private startedWallMs = 0;

  /** Called when the startup is over. `storedTo` is the last index that the member found in its journal. */
  started(storedTo: Index, wallMs: number): void {
    this.storedTo = storedTo;
    this.startedWallMs = Math.floor(wallMs);
  }

  /** True if the journal held this index at the start. */
  wasStored(index: Index): boolean {
    return index <= this.storedTo;
  }

  /** Called when a read index has been applied. */
  pass(): void {
    this.isPassed = true;
  }

  /** Called for each applied command, in log order, and for the last one of a snapshot. `isOwn` is true if this process submitted it. */
  isReplayed(stamp: Pick<Stamp, 'index' | 'wallMs'>, isOwn: boolean): boolean {
    this.isPassed ||= isOwn || (stamp.index > this.storedTo && stamp.wallMs >= this.startedWallMs);
    return !this.isPassed;
  }
}
