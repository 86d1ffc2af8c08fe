import type { StateMachine } from '@quorate/interface';

/** Returns a view of `current()` with some properties replaced. Methods run on the original, which may have private fields. */
export function overlaid<Machine extends StateMachine>(current: () => Machine, replaced: Partial<StateMachine>): Machine {
  return new Proxy(Object.create(current()) as Machine, {
    get(_target, key) {
      if (Object.hasOwn(replaced, key)) return Reflect.get(replaced, key) as unknown;
      const value: unknown = Reflect.get(current(), key);
      if (typeof value !== 'function') return value;
      return (...given: unknown[]): unknown => Reflect.apply(Reflect.get(current(), key) as () => unknown, current(), given);
    },
  });
}
