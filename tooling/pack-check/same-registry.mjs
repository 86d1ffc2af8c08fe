/**
 * True if two addresses name one registry. npm and pnpm add a final slash to the address that they were given.
 *
 * @param {string} one
 * @param {string} other
 */
export function isSameRegistry(one, other) {
  return one.replace(/\/$/u, '') === other.replace(/\/$/u, '');
}
