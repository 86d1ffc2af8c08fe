import { vi } from 'vitest';

/** The simulator stands in for the operating system, so its work does not count. */
const product = /\/packages\/(?!simulator|testing|transport-memory)[^/]+\/src\//u;

/** Counts the buffers and views that the product creates during `work`. */
export async function countBuffers(work: () => Promise<unknown>): Promise<number> {
  let count = 0;
  const note = (trap: (...values: never[]) => unknown) => {
    const trace = { stack: '' };
    Error.captureStackTrace(trace, trap);
    if (product.test(trace.stack.split('\n')[1] ?? '')) count++;
  };
  const construct = (type: new () => object, values: unknown[]): object => (
    note(construct),
    Reflect.construct(type, values) as object
  );
  const apply = (method: () => object, self: unknown, values: unknown[]): unknown => (
    note(apply),
    Reflect.apply(method, self, values)
  );
  const prototype = Object.getPrototypeOf(Uint8Array.prototype) as Record<'slice' | 'subarray', () => object>;
  const { slice, subarray } = prototype;
  Object.assign(prototype, { slice: new Proxy(slice, { apply }), subarray: new Proxy(subarray, { apply }) });
  for (const type of [ArrayBuffer, DataView, Uint8Array, Uint32Array, Float64Array])
    vi.stubGlobal(type.name, new Proxy(type as new () => object, { construct }));
  try {
    await work();
    return count;
  } finally {
    vi.unstubAllGlobals();
    Object.assign(prototype, { slice, subarray });
  }
}
