/** Pairs of an object's number in the order of `eachObject`, and the sum of its traits. */
export type Traits = readonly (readonly [object: number, traits: number])[];

const [noPrototype, closed, sealed, frozen] = [1, 2, 4, 8];

/** Lists what `apply` can observe of the objects of a valid state, and JSON loses. */
export function traitsOf(state: object): Traits {
  const found: [number, number][] = [];
  eachObject(state, (object, number) => {
    let traits = Object.getPrototypeOf(object) === null ? noPrototype : 0;
    if (!Object.isExtensible(object))
      traits += closed + (Object.isSealed(object) ? sealed : 0) + (Object.isFrozen(object) ? frozen : 0);
    if (traits !== 0) found.push([number, traits]);
  });
  return found;
}

export function restoreTraits(state: object, listed: Traits): void {
  if (listed.length === 0) return;
  const byNumber = new Map(listed);
  eachObject(state, (object, number) => {
    const traits = byNumber.get(number) ?? 0;
    if (traits & noPrototype) Object.setPrototypeOf(object, null);
    if (traits & closed) Object.preventExtensions(object);
    if (traits & sealed) Object.seal(object);
    if (traits & frozen) Object.freeze(object);
  });
}

/** Visits objects and arrays. Snapshots depend on the order. */
function eachObject(state: object, visit: (object: object, number: number) => void): void {
  const stack = [state];
  const push = (value: unknown): unknown => typeof value === 'object' && value !== null && stack.push(value);
  for (let object = stack.pop(), number = 0; object !== undefined; object = stack.pop()) {
    visit(object, number++);
    if (Array.isArray(object)) for (const item of object as unknown[]) push(item);
    else for (const key in object) push((object as Record<string, unknown>)[key]);
  }
}
