import { performance } from 'node:perf_hooks';
import { getHeapStatistics, setFlagsFromString } from 'node:v8';
import type { Replica } from '@quorate/replica';
import { processMemory } from './process-memory.ts';

const mib = 1024 * 1024;
const checkEveryMs = 500;
/** A process counts as busy if its event loop works for this long between two checks. One replica's counters say nothing about a node. */
const busyMs = checkEveryMs / 10;
/**
 * Under commands, more than 64 MiB is useless: V8 collects anyway once its buffers have grown by that much. The buffers used
 * to copy the state to a learner are short-lived and do not count towards that limit.
 */
const headroomBytes = { commands: 64 * mib, copy: 192 * mib } as const;
/** The largest heap growth, in percent, that V8 allows by itself. A lower setting could make collections more frequent. */
const v8MaxPercent = 300;
/** The largest fraction of the process's memory that garbage may occupy. */
const garbageShare = 1 / 8;

/**
 * Lets the heap accumulate more garbage while the process is starting or busy. V8 counts buffers as heap growth and lets a small
 * heap grow by only 8 MiB, so a member would otherwise pause for a full collection after every 8 MiB of frames and records. The
 * setting affects the whole process, so a program with an embedded member must ask for it, with `tuneHeap`. Returns a function that
 * ends the tuning.
 */
export function tuneHeapHeadroom(
  startedReplica: (() => Pick<Replica, 'status'> | undefined) | undefined,
  engine: { heapBytes(): number; activeMs(): number; setFlag(flag: string): void } = {
    heapBytes: () => getHeapStatistics().used_heap_size,
    activeMs: () => performance.eventLoopUtilization().active,
    setFlag: setFlagsFromString,
  },
  memoryBytes: number = processMemory().totalBytes,
): () => void {
  let before = { activeMs: 0, percent: 0 };
  const check = (): void => {
    const status = startedReplica?.()?.status();
    const activeMs = engine.activeMs();
    const isStarting = startedReplica !== undefined && status === undefined;
    const isBusy = isStarting || activeMs - before.activeMs >= busyMs;
    const bytes = status !== undefined && status.config.learners.length > 0 ? headroomBytes.copy : headroomBytes.commands;
    const onePercent = engine.heapBytes() / 100;
    const affordable = Math.round((garbageShare * memoryBytes) / onePercent);
    const wanted = isBusy ? Math.min(Math.round(bytes / onePercent), affordable) : 0;
    // The value 0 restores V8's own heuristics.
    const percent = wanted >= 100 ? Math.min(Math.max(wanted, v8MaxPercent), affordable) : 0;
    if (percent !== before.percent) engine.setFlag(`--heap-growing-percent=${percent}`);
    before = { activeMs, percent };
  };
  check();
  const timer = setInterval(check, checkEveryMs).unref();
  return () => {
    clearInterval(timer);
    if (before.percent !== 0) engine.setFlag('--heap-growing-percent=0');
    before.percent = 0;
  };
}
