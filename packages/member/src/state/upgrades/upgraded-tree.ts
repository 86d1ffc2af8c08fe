import { WideKeys } from '../mutations/snapshots/wide-keys.ts';
import type { StateDefinition } from '../state-definition.ts';
import { copyAsTree, type Tree } from './copies.ts';
import type { KeysOf, Steps } from './walk.ts';

/** The steps of `upgrade` from one version to another, and the state on which they run. */
export interface Upgrade {
  readonly definition: Pick<StateDefinition<object, never, unknown>, 'upgrade'>;
  readonly state: object;
  readonly from: number;
  readonly to: number;
  /** Lists the keys of the state's objects. It is given only if the state is a tree that patches change. */
  readonly treeKeys?: KeysOf | undefined;
}

/** A version may be a date, so most of very many steps get no turn of their own. */
export function isWorthATurn(version: number, to: number): boolean {
  return to - version < 16 || version % 65_536 === 0;
}

/**
 * Returns what `upgrade` makes of a tree, and leaves that tree as it is, so that reads and snapshots go on meanwhile. The result is copied
 * again, because `upgrade` may have put objects of the program into it, which patches must not change.
 */
export function* upgradedTree({ definition, state, from, to, treeKeys = Object.keys }: Upgrade): Steps<Tree> {
  const { state: copy } = yield* copyAsTree(state, treeKeys);
  for (let version = from + 1; version <= to; version++) {
    if (isWorthATurn(version, to)) yield;
    definition.upgrade?.(copy, version);
  }
  yield;
  return yield* copyAsTree(copy, Object.keys, { wideKeys: new WideKeys() });
}
