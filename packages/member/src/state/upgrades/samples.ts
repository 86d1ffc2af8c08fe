import { isContainer, type Properties } from '../mutations/patches/store.ts';
import { finish, type KeysOf, type Steps, walk } from './walk.ts';

/** An object or a list keeps at least this many values, so that a record keeps all its fields. */
export const minSampled = 16;

interface Part {
  readonly copy: object;
  /** The share that is yet to be taken, as one in so many values. */
  readonly stride: number;
}

/** Copies about one in `stride` of a state's values, by thinning out its large objects and lists. Also returns the number of values. */
export function* sampleOf(state: object, keysOf: KeysOf, stride: number): Steps<{ state: object; values: number }> {
  const top: object[] = [];
  let values = 0;
  yield* walk<Part>(state, { copy: top, stride }, keysOf, (value, key, level) => {
    const { owner, length, data } = level;
    const step = Math.max(Math.floor(Math.min(data.stride, length / minSampled)), 1);
    if (step > 1 && level.next === 1) lookUpIn(owner, data.copy, keysOf);
    level.next = Math.min(level.next + step - 1, length);
    const copy = isContainer(value) ? (Array.isArray(value) ? [] : {}) : value;
    if (Array.isArray(data.copy)) data.copy.push(copy);
    else (data.copy as Properties)[key] = copy;
    values += 1;
    return isContainer(copy) ? { copy, stride: data.stride / step } : undefined;
  });
  return { state: top[0] as object, values };
}

/** A record may refer to one that the sample lacks, such as an order to its customer. That one is copied when it is asked for. */
function lookUpIn(original: object, sample: object, keysOf: KeysOf): void {
  const get = (prototype: object, key: string): unknown => {
    if (!Object.hasOwn(original, key)) return Reflect.get(prototype, key, sample);
    const { state } = finish(sampleOf(Reflect.get(original, key) as object, keysOf, 1));
    // Storing an item would make the list as long as the original.
    return Array.isArray(sample) ? state : ((sample as Properties)[key] = state);
  };
  Object.setPrototypeOf(sample, new Proxy(Object.getPrototypeOf(sample) as object, { get }));
}
