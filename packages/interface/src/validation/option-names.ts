import { argumentError } from './arguments.ts';
import { nearest } from './nearest.ts';

/**
 * Returns `options`, or throws a `TypeError` (`E_USAGE`) if one of them is not `known`. An option that is `undefined` counts as absent.
 * `of` names the call or the definition. It allocates nothing, so every command can afford it.
 */
export function checkOptionNames<Options>(of: string, options: Options, known: readonly string[]): Options {
  if (typeof options !== 'object' || options === null) return options;
  for (const name in options) {
    if (known.includes(name) || options[name] === undefined) continue;
    // An inherited method is no option, but an inherited field is read like an own one.
    if (Object.hasOwn(options, name) || typeof options[name] !== 'function')
      throw argumentError(`invalid ${of} options: unknown option ${describeUnknown(name, known)}.`);
  }
  return options;
}

/** Returns the name of an unknown option, followed by the known ones and by the one that was probably meant. */
export function describeUnknown(name: string, known: readonly string[]): string {
  const lower = name.toLowerCase();
  const meant = nearest(name, known) ?? known.find((one) => lower.includes(one.toLowerCase()) || one.startsWith(name));
  return `${name} (allowed: ${known.join(', ') || 'none'})${meant === undefined ? '' : `, perhaps meant to be ${meant}`}`;
}
