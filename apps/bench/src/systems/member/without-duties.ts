/**
 * Returns a view of a state machine that has no leader tasks, so that its member proposes nothing by itself. The machine keeps the method,
 * which it may call when it restores a snapshot.
 */
export function withoutDuties<Machine extends object>(machine: Machine): Machine {
  return new Proxy(machine, {
    get(target, name) {
      const value: unknown = name === 'duties' ? undefined : Reflect.get(target, name);
      return typeof value === 'function' ? (value.bind(target) as unknown) : value;
    },
  });
}
