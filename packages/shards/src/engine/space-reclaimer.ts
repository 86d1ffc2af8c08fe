import { Alarm } from '@quorate/runtime/internal';
import type { EngineDatabase } from './record-engine.ts';
import type { RecordStore } from './record-store.ts';

const checkEveryMs = 2000;
/** Deletes reach the database with their partition's next checkpoint, which comes within 30 seconds. */
const watchMs = 60_000;
const minBytes = 4 * 1024 * 1024;

/**
 * Compacts a database that deletes or dropped replicas have left half empty, because one that is not written to keeps their space. Such a
 * compaction rewrites less than it frees.
 */
export class SpaceReclaimer {
  private readonly store: Pick<RecordStore, 'sweeper' | 'totals'>;
  private readonly database: Pick<EngineDatabase, 'diskBytes' | 'reclaim'>;
  private readonly liveBytes: () => number;
  private readonly alarm: Alarm;
  private peakBytes = 0;
  private sweptRecords = 0;
  private checksLeft = 0;

  constructor(
    host: ConstructorParameters<typeof Alarm>[0],
    store: SpaceReclaimer['store'],
    database: SpaceReclaimer['database'],
    liveBytes: () => number,
  ) {
    this.store = store;
    this.database = database;
    this.liveBytes = liveBytes;
    this.alarm = new Alarm(host, () => this.check());
    this.alarm.setIn(0);
  }

  stop(): void {
    this.alarm.stop();
  }

  private check(): void {
    const liveBytes = this.liveBytes();
    const isMuchMore = (bytes: number): boolean => bytes > 2 * liveBytes + minBytes;
    this.alarm.setIn(checkEveryMs);
    this.peakBytes = Math.max(this.peakBytes, liveBytes);
    const { sweptRecords } = this.store.totals;
    if (isMuchMore(this.peakBytes) || sweptRecords > this.sweptRecords)
      [this.peakBytes, this.sweptRecords, this.checksLeft] = [liveBytes, sweptRecords, watchMs / checkEveryMs];
    if (this.checksLeft === 0 || this.store.sweeper.isDue) return;
    this.checksLeft -= 1;
    if (isMuchMore(this.database.diskBytes())) this.database.reclaim(liveBytes);
  }
}
