/**
 * Makes `instanceof` accept the instances of every copy of an error class, because a process may load several copies of this
 * package. The brand is shared with all other versions, so it must never change.
 */
export function recognizeCopies(type: abstract new (...args: never[]) => Error, brand: string): void {
  const key = Symbol.for(brand);
  Object.defineProperty(type.prototype, key, { value: true });
  Object.defineProperty(type, Symbol.hasInstance, {
    value(this: unknown, value: unknown): boolean {
      // A subclass inherits this method, and must accept only its own instances.
      if (this !== type) return Function.prototype[Symbol.hasInstance].call(this, value);
      return typeof value === 'object' && value !== null && key in value;
    },
  });
}
