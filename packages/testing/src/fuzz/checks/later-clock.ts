/** A little over 400 days, so that every field of a date differs. */
const aheadMs = 34_563_661_001;

/**
 * Runs a function while `Date` is far ahead. Two runs of an `apply` that reads the clock would otherwise mostly fall into the same
 * millisecond, and agree.
 */
export function withLaterClock<Result>(run: () => Result): Result {
  const real = globalThis.Date;
  const now = (): number => real.now() + aheadMs;
  const later = new Proxy(real, {
    get: (target, key): unknown => (key === 'now' ? now : Reflect.get(target, key)),
    construct: (target, values, kind) => Reflect.construct(target, values.length === 0 ? [now()] : values, kind) as object,
  });
  Reflect.set(globalThis, 'Date', later);
  try {
    return run();
  } finally {
    Reflect.set(globalThis, 'Date', real);
  }
}
