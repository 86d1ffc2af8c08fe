import type { View } from './mutations/patches/store.ts';

/** The work of one step, in characters. A value counts as `valueWork` of them. */
const stepWork = 32_768;
const valueWork = 16;

/** An object or an array whose values are being hashed. */
interface Frame {
  readonly values: Readonly<Record<string | number, unknown>>;
  /** Undefined for an array. */
  readonly keys: readonly string[] | undefined;
  readonly length: number;
  readonly path: number;
  next: number;
}

/**
 * Implements `stateHashInSteps` for a plain state. The hash is a sum over all values with their paths, so it ignores the order of keys,
 * and like JSON it ignores `undefined` properties and the sign of zero. Members of different releases compare it, so it must never change.
 */
export function plainHash(state: object, view?: View): () => number | undefined {
  const stack = [frameOf([state], 0, view)];
  let sum = 0;
  return () => {
    for (let work = 0; work < stepWork; work += valueWork) {
      const frame = stack.at(-1);
      if (frame === undefined) return sum >>> 0;
      if (frame.next === frame.length) {
        stack.pop();
        continue;
      }
      const position = frame.next++;
      const key = frame.keys?.[position];
      const value = view === undefined ? frame.values[key ?? position] : view.get(frame.values, key ?? position);
      if (value === undefined) continue;
      const path = key === undefined ? mix(frame.path, position) : mixText(frame.path, key);
      sum = (sum + mix(mixValue(path, value), 0)) | 0;
      if (typeof value === 'string') work += value.length;
      if (typeof value !== 'object' || value === null) continue;
      // A state that contains itself has no end. Its snapshots report that mistake.
      if (isOpen(stack, value)) return 0;
      stack.push(frameOf(value, path, view));
    }
    return undefined;
  };
}

function isOpen(stack: readonly Frame[], value: object): boolean {
  return stack.some(({ values }) => values === value);
}

function frameOf(value: object, path: number, view: View | undefined): Frame {
  const keys = Array.isArray(value) ? undefined : (view ?? Object).keys(value);
  const { length } = keys ?? view?.items(value as unknown[]) ?? (value as unknown[]);
  return { values: value as Frame['values'], keys, length, path, next: 0 };
}

/** V8 has many kinds of strings, and would look the method up again for each character. */
const unitAt = Reflect.get(String.prototype, 'charCodeAt');
const bits = new DataView(new ArrayBuffer(8));

function mixValue(path: number, value: unknown): number {
  if (typeof value === 'string') return mixText(mix(path, -1), value);
  if (typeof value === 'boolean') return mix(path, value ? -2 : -3);
  if (typeof value !== 'number') return mix(path, value === null ? -4 : Array.isArray(value) ? -5 : -6);
  bits.setFloat64(0, value || 0);
  return mix(mix(mix(path, -7), bits.getInt32(0)), bits.getInt32(4));
}

/** Mixes a text into a hash. */
export function mixText(start: number, text: string): number {
  const { length } = text;
  let hash = mix(start, length);
  for (let i = 1; i < length; i += 2) hash = mix(hash, unitAt.call(text, i - 1) | (unitAt.call(text, i) << 16));
  return length % 2 === 0 ? hash : mix(hash, unitAt.call(text, length - 1));
}

/** Mixes 32 bits into a hash. */
export function mix(hash: number, word: number): number {
  const product = Math.imul(hash ^ word ^ 0x3c6ef372, 0x2c1b3c6d);
  return product ^ (product >>> 15);
}
