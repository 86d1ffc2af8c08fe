import type { Stamp } from '@quorate/interface';
import type { HealthState } from '../health-state.ts';
import type { Table } from '../table.ts';

/** More indexes than a cluster issues in a millisecond. At this rate they stay below the ceiling until the year 2250. */
const indexesPerMs = 1000;
/** Keeps a wrong clock from exhausting the safe integers. */
const ceiling = 2 ** 53 - 2 ** 47;

interface Jump {
  /** Added to the ordinal of each command. */
  readonly offset: number;
  /** The lost cluster may have issued the indexes from this one up to `lostUntil`, which is absent until the jump is made. */
  readonly lostFrom: number;
  readonly lostUntil?: number;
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
  jumpIfScheduled({ ordinal, wallMs }: Stamp): boolean {
    const jump = this.#table.get('');
    if (jump === undefined || jump.lostUntil !== undefined) return false;
    const lostUntil = Math.max(Math.min(Math.floor(wallMs) * indexesPerMs, ceiling), ordinal + jump.offset);
    this.#table.set({ ...jump, offset: lostUntil - ordinal, lostUntil });
    return true;
  }

  /** Returns the index of the latest command, given its ordinal. */
  indexOf(ordinal: number): number {
    return ordinal + (this.#table.get('')?.offset ?? 0);
  }

  /** Makes indexes jump at the next command. `lostFrom` is the first index that the state does not contain. */
  scheduleJump(lostFrom: number): void {
    this.#table.set({ offset: this.indexOf(0), lostFrom });
  }

  /** True if a client that knows this index may have seen writes that the last restore has lost. */
  isLost(index: number): boolean {
    const { lostFrom = Infinity, lostUntil = Infinity } = this.#table.get('') ?? {};
    return index >= lostFrom && index < lostUntil;
  }
}
