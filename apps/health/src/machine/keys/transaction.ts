import type { Sliced } from '../slices.ts';
import type { Step } from '../step.ts';
import type { Entry, Keys } from './keys.ts';

/** The verbs that change nothing. */
export const readVerbs = ['get', 'get-or-empty', 'get-tree', 'check-index', 'check-session', 'check-not-exists'] as const;
/** The verbs that may change keys. */
export const writeVerbs = ['set', 'cas', 'lock', 'unlock', 'delete', 'delete-tree', 'delete-cas'] as const;

/** One operation on a key or a prefix. Absent fields are empty or 0. */
export interface KeyOperation {
  readonly verb: (typeof readVerbs)[number] | (typeof writeVerbs)[number];
  readonly key: string;
  readonly value?: string | undefined;
  readonly flags?: string | undefined;
  readonly index?: number | undefined;
  readonly session?: string | undefined;
}

/** Why an operation failed. `full`: the state is at its limit. `too-large`: the results exceed {@link maxResultBytes}. */
export type KeyFailure = 'missing' | 'exists' | 'stale' | 'held' | 'not-held' | 'invalid-session' | 'full' | 'too-large';

/** The limit on the results of a transaction, which are built and encoded in one step. */
export const maxResultBytes: number = 4 * 1024 * 1024;

/** Applies operations to the keys at once, and can undo them. Nobody sees their effect before `commit`. */
export class Transaction {
  readonly results: Entry[] = [];
  readonly #step: Step;
  readonly #keys: Keys;
  /** For each changed key, its entry before the transaction. */
  readonly #before = new Map<string, Entry | undefined>();
  readonly #writeIndexBefore: number;
  #hasDeleted = false;
  #resultBytes = 0;

  constructor(step: Step) {
    this.#step = step;
    this.#keys = step.state.keys;
    this.#writeIndexBefore = this.#keys.writeIndex;
  }

  *run(operation: KeyOperation): Sliced<KeyFailure | undefined> {
    const { verb, key, index = 0, session = '' } = operation;
    const entry = this.#keys.get(key);
    switch (verb) {
      case 'set':
        return this.#write(operation, entry, entry?.session);
      case 'cas':
        return index === (entry?.modifyIndex ?? 0) ? this.#write(operation, entry, entry?.session) : 'stale';
      case 'lock':
        if (this.#step.state.sessions.table.get(session) === undefined) return 'invalid-session';
        if ((entry?.session ?? session) !== session || this.#keys.isDelayed(key, this.#step.stamp.clusterMs)) return 'held';
        if (this.#step.state.timeline.delaysLocks(this.#step.stamp.clusterMs)) return 'held';
        return this.#write(operation, entry, session);
      case 'unlock':
        return entry?.session === session ? this.#write(operation, entry, undefined) : 'not-held';
      case 'delete':
        return yield* this.#delete(entry ? [entry] : []);
      case 'delete-cas':
        return entry && entry.modifyIndex !== index ? 'stale' : yield* this.#delete(entry ? [entry] : []);
      case 'delete-tree':
        return yield* this.#deleteTree(key);
      case 'get':
        return entry ? this.#give(entry) : 'missing';
      case 'get-or-empty':
        return this.#give(entry ?? { key, value: '', flags: '0', lockIndex: 0, createIndex: 0, modifyIndex: 0 });
      case 'get-tree':
        for (const each of this.#keys.withPrefix(key)) if (this.#give(each)) return 'too-large';
        return undefined;
      case 'check-index':
        return entry ? (entry.modifyIndex === index ? this.#give({ ...entry, value: '' }) : 'stale') : 'missing';
      case 'check-session':
        return entry ? ((entry.session ?? '') === session ? this.#give({ ...entry, value: '' }) : 'not-held') : 'missing';
      case 'check-not-exists':
        return entry && 'exists';
      default:
        return verb satisfies never;
    }
  }

  commit(): void {
    if (this.#hasDeleted) this.#keys.table.index = this.#step.stamp.ordinal;
    for (const key of this.#before.keys()) this.#step.emit({ kind: 'key-changed', key });
  }

  *undo(): Sliced {
    for (const [key, entry] of this.#before) {
      if (entry) this.#keys.table.set(entry);
      else this.#keys.delete(key);
      yield 1;
    }
    this.#keys.writeIndex = this.#writeIndexBefore;
  }

  #write({ key, value = '', flags = '0' }: KeyOperation, before: Entry | undefined, session?: string): KeyFailure | undefined {
    if (before?.value === value && before.flags === flags && before.session === session)
      return this.#give({ ...before, value: '' });
    const { ordinal } = this.#step.stamp;
    let lockIndex = before?.lockIndex ?? 0;
    if (session !== undefined && session !== before?.session) lockIndex = this.#step.state.timeline.nextLockIndex(lockIndex);
    const entry = { key, value, flags, lockIndex, session, createIndex: before?.createIndex ?? ordinal, modifyIndex: ordinal };
    if (!this.#keys.table.fits(entry)) return 'full';
    if (!this.#before.has(key)) this.#before.set(key, before);
    this.#keys.table.set(entry);
    return this.#give({ ...entry, value: '' });
  }

  *#deleteTree(prefix: string): Sliced<undefined> {
    const next = (): Entry[] => this.#keys.withPrefix(prefix).take(256).toArray();
    for (let entries = next(); entries.length > 0; entries = next()) yield* this.#delete(entries);
  }

  *#delete(entries: readonly Entry[]): Sliced<undefined> {
    for (const entry of entries) {
      if (!this.#before.has(entry.key)) this.#before.set(entry.key, entry);
      this.#keys.delete(entry.key);
      this.#hasDeleted = true;
      yield 1;
    }
  }

  #give(entry: Entry): 'too-large' | undefined {
    this.results.push(entry);
    this.#resultBytes += this.#keys.table.bytesOf(entry);
    return this.#resultBytes > maxResultBytes ? 'too-large' : undefined;
  }
}
