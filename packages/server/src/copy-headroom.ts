import { getHeapStatistics, setFlagsFromString } from 'node:v8';
import type { Replica } from '@quorate/replica';

const mib = 1024 * 1024;
const lookEveryMs = 500;
/** A member that moves fewer bytes between two looks is not copying. */
const copyingBytes = 2 * mib;
const headroomBytes = 192 * mib;
/** The most by which V8 itself lets a heap grow. A lower setting could make collections more frequent. */
const ownMostPercent = 300;

/**
 * V8 counts buffers as growth of the heap, and lets a small heap grow by only 8 MiB. A copy for a learner would so cause a full collection,
 * and a wait of all commands, for every 8 MiB. This allows more garbage for as long as the copy runs. The setting holds for the whole
 * process, so embedded members leave it alone.
 */
export function giveCopiesHeadroom(
  replica: Pick<Replica, 'status'>,
  engine: { heapBytes(): number; setFlag(flag: string): void } = {
    heapBytes: () => getHeapStatistics().used_heap_size,
    setFlag: setFlagsFromString,
  },
): void {
  let before = { movedBytes: 0, percent: 0 };
  setInterval(() => {
    const { config, counters, snapshot, journal } = replica.status();
    const movedBytes = counters.memberBytesOut + snapshot.doneBytes + Number(journal['grownBytes'] ?? 0);
    // The sum falls where one stage of a copy ends and the next begins.
    const isCopying = config.learners.length > 0 && Math.abs(movedBytes - before.movedBytes) >= copyingBytes;
    const wanted = isCopying ? Math.round((100 * headroomBytes) / engine.heapBytes()) : 0;
    // With 0 V8 chooses.
    const percent = wanted >= ownMostPercent ? wanted : 0;
    if (percent !== before.percent) engine.setFlag(`--heap-growing-percent=${percent}`);
    before = { movedBytes, percent };
  }, lookEveryMs).unref();
}
