import { argumentError } from '@quorate/interface';

const versions = new WeakMap<object, number>();

/** Notes the version of a state that a selector is about to get. */
export function withVersion<State>(state: State, version: number | undefined): State {
  if (version !== undefined && typeof state === 'object' && state !== null) versions.set(state, version);
  return state;
}

export function notedVersion(state: object): number | undefined {
  return versions.get(state);
}

/**
 * Returns the version of the state that a selector of `read` or `watch` has got. Throws `E_USAGE` for any other object: mutations and
 * queries have the version in their third argument.
 *
 * @example
 * ```ts
 * const views = await member.read((state) => (versionOf(state) === 1 ? v1(state).total : state.views));
 * ```
 */
export function versionOf(state: object): number {
  const version = versions.get(state);
  if (version !== undefined) return version;
  throw argumentError(
    'versionOf takes the state that a selector has got, and at a client needs the option "state" with mutations. Otherwise use a query, whose third argument has the version.',
  );
}
