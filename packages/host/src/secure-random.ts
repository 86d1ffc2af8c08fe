const pool = new Uint32Array(256);
let used = pool.length;

/**
 * Returns a uniform number in [0, 1) with 53 bits from the system's random source. The ids of directories and incarnations are
 * drawn from it, so it must not repeat when a program seeds or replaces `Math.random`.
 */
export function secureRandom(): number {
  if (used === pool.length) {
    // A `node:vm` context does not have the global.
    (globalThis.crypto ?? process.getBuiltinModule('node:crypto').webcrypto).getRandomValues(pool);
    used = 0;
  }
  const high = (pool[used++] ?? 0) >>> 11;
  return (high * 2 ** 32 + (pool[used++] ?? 0)) / 2 ** 53;
}
