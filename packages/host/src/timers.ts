import { DeadlineHeap } from './deadline-heap.ts';
import type { Deadline } from './deadline-heap.ts';
import { detach } from './detach.ts';

export interface Timers {
  readonly at: (deadlineMs: number, run: () => void) => { cancel(): void };
  readonly takeWorst: () => number;
}

/** The result of `setTimeout`. In a browser it is a number, which has neither method. */
type NativeTimer = Partial<Pick<NodeJS.Timeout, 'ref' | 'unref'>>;

const maxTimeoutMs = 0x7fffffff;

/**
 * Runs all deadlines from one native timer, which is set for the earliest of them. That timer may fire slightly early, but these
 * callbacks never do.
 */
export function createTimers(monotonicMs: () => number): Timers {
  const heap = new DeadlineHeap();
  let timer: NativeTimer | undefined;
  let armedMs = Infinity;
  let order = 0;
  let worstMs = 0;

  const arm = (): void => {
    const first = heap.first();
    if (first === undefined) {
      // The native timer is not cleared, because a cancelled deadline is usually followed by a new one. If it fires, it does
      // nothing.
      timer?.unref?.();
      return;
    }
    if (timer !== undefined && armedMs <= first.deadlineMs) {
      timer.ref?.();
      return;
    }
    clearTimeout(timer as NodeJS.Timeout);
    armedMs = first.deadlineMs;
    const delayMs = Math.min(Math.max(Math.ceil(armedMs - monotonicMs()), 1), maxTimeoutMs);
    timer = detach(() => setTimeout(fire, delayMs));
  };

  const fire = (): void => {
    timer = undefined;
    armedMs = Infinity;
    const nowMs = monotonicMs();
    // The due deadlines are collected first. Any that their callbacks add wait for the next round, so that no callback runs
    // within the call that added it.
    const due: Deadline[] = [];
    for (let first = heap.first(); first !== undefined && first.deadlineMs <= nowMs; first = heap.first()) {
      heap.remove(first);
      due.push(first);
      worstMs = Math.max(worstMs, nowMs - Math.max(first.deadlineMs, first.setMs));
    }
    // The native timer is set before the callbacks run, so that one that throws does not stop all later timers.
    arm();
    for (const deadline of due) if (!deadline.cancelled) deadline.run();
    arm();
  };

  return {
    at: (deadlineMs, run) => {
      const deadline: Deadline = { deadlineMs, setMs: monotonicMs(), order: order++, run, position: -1, cancelled: false };
      heap.add(deadline);
      if (heap.first() === deadline || heap.size === 1) arm();
      return {
        cancel: () => {
          deadline.cancelled = true;
          heap.remove(deadline);
          if (heap.size === 0) arm();
        },
      };
    },
    takeWorst: () => {
      const result = worstMs;
      worstMs = 0;
      return result;
    },
  };
}
