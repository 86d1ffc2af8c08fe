import { getHeapStatistics, setFlagsFromString } from 'node:v8';
import type { Replica } from '@quorate/replica';

const mib = 1024 * 1024;
const lookEveryMs = 500;
/** A member that moves fewer bytes between two looks is not busy. */
const busyBytes = 2 * mib;
/** Node 20 collects anyway when its buffers have grown by 64 MiB. The buffers of a copy die young, and do not count towards that. */
const headroomBytes = { commands: 64 * mib, copy: 192 * mib } as const;
/** The most by which V8 itself lets a heap grow. A lower setting could make collections more frequent. */
const ownMostPercent = 300;

/**
 * V8 counts buffers as growth of the heap, and lets a small heap grow by only 8 MiB. A member would so make a full collection, with a wait
 * of all commands, for every 8 MiB of frames and records. This allows more garbage while the member starts or moves many bytes. The setting
 * holds for the whole process, so embedded members leave it alone.
 */
export class HeapHeadroom {
  readonly #engine: Engine;
  #percent = 0;

  constructor(engine: Engine = { heapBytes: () => getHeapStatistics().used_heap_size, setFlag: setFlagsFromString }) {
    this.#engine = engine;
  }

  /** For a start, which reads the snapshot and the journal. */
  start(): void {
    this.#allow(headroomBytes.commands);
  }

  /** From now on the headroom depends on what the member does. */
  follow(replica: Pick<Replica, 'status'>): void {
    let before = 0;
    setInterval(() => {
      const { config, counters, snapshot, journal } = replica.status();
      const movedBytes = counters.memberBytesOut + snapshot.doneBytes + Number(journal['grownBytes'] ?? 0);
      // The sum falls where a snapshot, or one stage of a copy, ends.
      const isBusy = Math.abs(movedBytes - before) >= busyBytes;
      before = movedBytes;
      this.#allow(isBusy ? headroomBytes[config.learners.length > 0 ? 'copy' : 'commands'] : 0);
    }, lookEveryMs).unref();
  }

  #allow(bytes: number): void {
    const wanted = Math.round((100 * bytes) / this.#engine.heapBytes());
    // With 0 V8 chooses.
    const percent = wanted >= 100 ? Math.max(wanted, ownMostPercent) : 0;
    if (percent !== this.#percent) this.#engine.setFlag(`--heap-growing-percent=${percent}`);
    this.#percent = percent;
  }
}

interface Engine {
  heapBytes(): number;
  setFlag(flag: string): void;
}
