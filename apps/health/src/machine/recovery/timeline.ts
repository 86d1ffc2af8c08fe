import type { Stamp } from '@quorate/interface';
import { counterAfterRecovery } from '@quorate/replica/internal';
import type { HealthState } from '../health-state.ts';
import type { Table } from '../table.ts';

/** Consul's default lock-delay. It stands in for that of the sessions which only the lost cluster knew. */
const lostLockDelayMs = 15_000;

interface Jump {
  /** Added to the ordinal of each command. */
  readonly offset: number;
  /** The lost cluster may have issued the indexes from this one up to `lostUntil`, which is absent until the jump is made. */
  readonly lostFrom: number;
  readonly lostUntil?: number;
  /** The wall-clock time at which the state was saved. Absent in a recovery of version 1, which leaves locks as they are. */
  readonly savedAtMs?: number | undefined;
  /** The cluster time from which locks are granted again. */
  readonly locksFromMs?: number;
}

/**
 * After a restore, moves indexes above all that the lost cluster may have issued, so that an old `cas` cannot match a new write.
 * Those are unknown, so the jump goes by the wall clock. Members restore separately, so it waits for the first command of the new
 * cluster, whose time they all share.
 */
export class Timeline {
  readonly #table: Table<Jump>;

  constructor(state: HealthState) {
    this.#table = state.table('timeline', { idOf: () => '' });
  }

  /** Must be called before each command. Returns true if it is the first one after a restore. */
  jumpIfScheduled({ ordinal, wallMs, clusterMs }: Stamp): boolean {
    const jump = this.#table.get('');
    if (jump === undefined || jump.lostUntil !== undefined) return false;
    const isVersion1 = jump.savedAtMs === undefined;
    const lostUntil = counterAfterRecovery(ordinal + jump.offset, wallMs, isVersion1 ? 0 : undefined);
    const locks = isVersion1 ? {} : { locksFromMs: clusterMs + lostLockDelayMs };
    this.#table.set({ ...jump, offset: lostUntil - ordinal, lostUntil, ...locks });
    return true;
  }

  /** Returns the index of the latest command, given its ordinal. */
  indexOf(ordinal: number): number {
    return ordinal + (this.#table.get('')?.offset ?? 0);
  }

  /** Returns the ordinal of the command with this index. An index from before the last restore counts as the first one after it. */
  ordinalOf(index: number): number {
    const jump = this.#table.get('');
    return jump === undefined ? index : Math.max(index, jump.lostUntil ?? Infinity) - jump.offset;
  }

  /** Makes indexes jump at the next command. `lostFrom` is the first index that the state does not contain. */
  scheduleJump(lostFrom: number, savedAtMs: number | undefined): void {
    this.#table.set({ offset: this.indexOf(0), lostFrom, savedAtMs });
  }

  /** True while a client of the lost cluster may still count on a lock that this state does not show. */
  delaysLocks(clusterMs: number): boolean {
    return clusterMs < (this.#table.get('')?.locksFromMs ?? -Infinity);
  }

  /** Returns the `LockIndex` that follows `last`. It is above all that the lost cluster may have issued for any key. */
  nextLockIndex(last: number): number {
    const { savedAtMs, lostUntil = 0 } = this.#table.get('') ?? {};
    return Math.max(last, savedAtMs === undefined ? 0 : lostUntil) + 1;
  }

  /** Returns the wall-clock time of the backup if the write with this index was restored from one, and otherwise undefined. */
  savedAtMs(index: number): number | undefined {
    const jump = this.#table.get('');
    return jump && index < jump.lostFrom ? jump.savedAtMs : undefined;
  }

  /** True if a client that knows this index may have seen writes that the last restore has lost. */
  isLost(index: number): boolean {
    const { lostFrom = Infinity, lostUntil = Infinity } = this.#table.get('') ?? {};
    return index >= lostFrom && index < lostUntil;
  }
}
