/** Returns a monotonic time in milliseconds, which is unrelated to the wall clock. */
export function monotonicMs(): number {
  return performance.now();
}

/** The longest delay that `setTimeout` supports. */
export const maxTimerMs = 0x7fffffff;

const listeners = new WeakMap<AbortSignal, { readonly all: Set<() => void>; readonly fire: () => void }>();

/**
 * Calls `run` when the signal fires, and returns a function that unregisters it. All callbacks of a signal share one event
 * listener, because Node warns of a leak when a signal has many listeners. The listener goes with the last callback, because Node never
 * collects a signal of `AbortSignal.any` that has one.
 */
export function onAbort(signal: AbortSignal, run: () => void): () => void {
  let shared = listeners.get(signal);
  if (shared === undefined) {
    const all = new Set<() => void>();
    const fire = (): void => {
      for (const one of all) if (all.delete(one)) one();
    };
    listeners.set(signal, (shared = { all, fire }));
  }
  const { all, fire } = shared;
  if (all.size === 0) signal.addEventListener('abort', fire, { once: true });
  all.add(run);
  return () => {
    if (all.delete(run) && all.size === 0) signal.removeEventListener('abort', fire);
  };
}

/** Like `setTimeout`, but the timer does not keep the process alive. */
export function setBackgroundTimeout(run: () => void, ms: number): ReturnType<typeof setTimeout> {
  const timer = setTimeout(run, ms);
  // In browsers, a timer is a number.
  if (typeof timer === 'object') timer.unref();
  return timer;
}

/** A timer that is later than this shows that the event loop was blocked. */
const blockedMs = 20;

/**
 * Calls `run` after `ms` without an answer, and returns a function that cancels the call. Timers run before I/O, so after the event loop was
 * blocked, the answer gets the lost time once more, up to `ms`.
 */
export function afterSilence(ms: number, run: () => void, set: typeof setBackgroundTimeout = setBackgroundTimeout): () => void {
  const dueMs = monotonicMs() + ms;
  let timer = set(() => {
    const lateMs = monotonicMs() - dueMs;
    if (lateMs > blockedMs) timer = set(run, Math.min(lateMs, ms));
    else run();
  }, ms);
  return () => clearTimeout(timer);
}

/** Keeps the process alive until the returned function is called. */
export function keepProcessAlive(): () => void {
  const timer = setInterval(() => undefined, maxTimerMs);
  return () => clearInterval(timer);
}

/** Resolves after a time, or as soon as the signal fires. Never rejects. In the `background`, it does not keep the process alive. */
export function sleep(
  ms: number,
  signal: AbortSignal,
  { background = false }: { readonly background?: boolean } = {},
): Promise<void> {
  return new Promise((resolve) => {
    if (signal.aborted || ms <= 0) {
      resolve();
      return;
    }
    const end = (): void => {
      clearTimeout(timer);
      forget();
      resolve();
    };
    const timer = (background ? setBackgroundTimeout : setTimeout)(end, Math.min(ms, maxTimerMs));
    const forget = onAbort(signal, end);
  });
}

/** Settles with the promise, or rejects with the signal's reason if that comes first. */
export function unlessAborted<T>(promise: Promise<T>, signal: AbortSignal): Promise<T> {
  return new Promise((resolve, reject) => {
    const abort = (): void => reject(signal.reason as Error);
    if (signal.aborted) abort();
    promise.then(resolve, reject).finally(onAbort(signal, abort));
  });
}

/**
 * A signal that fires when any of several others does, until it is unlinked. Unlike `AbortSignal.any`, it leaves no listeners
 * behind on long-lived signals.
 */
export interface LinkedSignal {
  readonly signal: AbortSignal;
  abort(reason: Error): void;
  unlink(): void;
}

/** Combines signals; undefined ones are ignored. */
export function linked(signals: readonly (AbortSignal | undefined)[]): LinkedSignal {
  const controller = new AbortController();
  const undo: (() => void)[] = [];
  for (const signal of signals) {
    if (signal === undefined) continue;
    const abort = (): void => controller.abort(signal.reason);
    if (signal.aborted) abort();
    undo.push(onAbort(signal, abort));
  }
  return {
    signal: controller.signal,
    abort: (reason) => controller.abort(reason),
    unlink: () => {
      for (const one of undo) one();
    },
  };
}
