import { ApiError } from '../errors.ts';
import { applyUpdate } from '../expressions/apply-update.ts';
import { matches } from '../expressions/matches.ts';
import type { Condition, Update } from '../expressions/syntax.ts';
import type { Item } from '../values/value.ts';

/** What a request does to one item. */
export interface Change {
  readonly action: 'put' | 'update' | 'delete' | 'check';
  /** The new item of a put, and otherwise the key. */
  readonly item: Item;
  readonly condition?: Condition | undefined;
  readonly update?: Update | undefined;
}

/** Why a change cannot be made. `code` is that of a cancellation reason. */
export type Rejection =
  | { readonly code: 'ConditionalCheckFailed'; readonly item: Item | undefined }
  | { readonly code: 'ValidationError'; readonly message: string };

/** The item after a change, which is undefined if there is none. */
export type Evaluation = { readonly code?: undefined; readonly item: Item | undefined } | Rejection;

/** Computes what a change makes of an item. It runs inside partitions, so it is deterministic and depends on nothing else. */
export function evaluate({ action, item, condition, update }: Change, old: Item | undefined): Evaluation {
  if (condition !== undefined && !matches(condition, old)) return { code: 'ConditionalCheckFailed', item: old };
  if (action === 'check') return { item: old };
  if (action !== 'update') return { item: action === 'put' ? item : undefined };
  return orRejection(() => ({ item: update === undefined ? (old ?? item) : applyUpdate(update, old ?? item) }));
}

/** Turns a `ValidationException` into a rejection. */
export function orRejection(compute: () => Evaluation): Evaluation {
  try {
    return compute();
  } catch (error) {
    if (error instanceof ApiError) return { code: 'ValidationError', message: error.message };
    throw error;
  }
}
