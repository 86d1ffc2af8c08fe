import { failure, invariant } from '@quorate/interface';
import type { Host } from '@quorate/interface';
import { sortedMap } from '@quorate/shards/internal';
import type { DatabaseView, RecordDatabase, SortedMap } from '@quorate/shards/internal';

/** The files of a node's database. Reads see a batch some time before it is synced, and a crash in between keeps or drops it. */
export class ModelDisk {
  synced: SortedMap<Uint8Array> = sortedMap();
  /** The state after the batch that is being committed. */
  unsynced: SortedMap<Uint8Array> | undefined;
  pins = 0;
  /** Is called for each key that is read or staged. It may throw, or let time pass. */
  onAccess: (key: string, isRead: boolean) => void = () => {};

  /** Opens the database. `draw` returns a number in [0, 1), and each half of a commit takes up to `maxDelayMs`. */
  open(host: Pick<Host, 'at' | 'monotonicMs'>, draw: () => number, maxDelayMs: number): RecordDatabase {
    if (draw() < 0.5) this.synced = this.unsynced ?? this.synced;
    [this.unsynced, this.pins] = [undefined, 0];
    let visible = this.synced;
    const later = (run: () => void): void => void host.at(host.monotonicMs() + draw() * maxDelayMs, run);
    return {
      ...this.viewOf(() => visible),
      pin: () => {
        const pinned = visible;
        this.pins += 1;
        return { ...this.viewOf(() => pinned), close: () => void (this.pins -= 1) };
      },
      batch: () => {
        invariant(this.unsynced === undefined, 'there must be one batch at a time');
        const next = visible.clone();
        return {
          put: (key, value) => void next.set(this.accessed(key, false), value.slice()),
          delete: (key) => void next.delete(this.accessed(key, false)),
          commit: (done) => {
            this.unsynced = next;
            later(() => {
              visible = next;
              later(() => {
                [this.synced, this.unsynced] = [next, undefined];
                done();
              });
            });
          },
        };
      },
      failureOf: (error) => failure('E_DATA_DAMAGED', String(error), 65),
      diskBytes: () => visible.reduce((sum, [key, value]) => sum + key.length + value.length, 0),
      close: (done) => done(),
    };
  }

  private viewOf(data: () => SortedMap<Uint8Array>): DatabaseView {
    const read = (key: string): string => this.accessed(key, true);
    return {
      get: (key) => data().get(read(key)),
      *range(start, end, isReverse) {
        invariant(read(start) < end, 'a range must not be empty');
        for (const [key, value] of isReverse ? data().entriesReversed(end, undefined, true) : data().entries(start)) {
          if (key < start || key >= end) return;
          yield [read(key), value];
        }
      },
    };
  }

  private accessed(key: string, isRead: boolean): string {
    invariant(key.length <= 1100, 'a key must fit into the database');
    this.onAccess(key, isRead);
    return key;
  }
}
