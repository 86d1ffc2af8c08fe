import { at, invariant } from '@quorate/interface';
import type { Host } from '@quorate/interface';
import type { Step, Versioned } from '@quorate/shards';
import { invalid } from '../errors.ts';
import type { Table } from '../tables/definition.ts';
import { decodeItem, encodeItem } from '../values/item-codec.ts';
import { maxItemBytes } from '../values/size.ts';
import { nextTurn } from '../waits.ts';
import { concat } from './bytes.ts';
import { evaluate, orRejection } from './change.ts';
import type { Change } from './change.ts';
import { checkIndexKeys } from './check-keys.ts';
import { encodeChange, encodeRejection, encodeStore, Opcode, sizeOf } from './commands.ts';
import type { ChangeReply } from './commands.ts';
import { fencedStep } from './fence.ts';
import { entryChanges } from './indexes.ts';
import type { EntryChange } from './indexes.ts';
import { tokenKey } from './keys.ts';
import { guardRemoval, isUnguardedRemoval } from './removals.ts';

/** A change of one item of a table, whose keys have been checked. */
export interface Write extends Change {
  readonly table: Table;
  readonly key: Uint8Array;
  /** The bits of `Wanted`. */
  readonly wanted: number;
}

/** What makes a transaction idempotent: the client's token, and the hash of its request. */
export interface Token {
  readonly text: string;
  readonly hash: Uint8Array;
}

export interface Written extends ChangeReply {
  readonly entries: readonly EntryChange[];
}

/** The steps of one write. The first is that of the item; `written` and `rejection` are known in advance if this node has evaluated it. */
export interface Plan {
  readonly steps: readonly Step[];
  readonly written?: Written;
  readonly rejection?: Uint8Array;
}

/** Above this size, an item of tiny values takes so long to decode that other work goes first. */
const largeItemBytes = 16_384;

/** Throws if the items of a transaction are too large together. */
export function checkTransactionSize(bytes: number): void {
  if (bytes > 4 * 1024 * 1024) throw invalid('Transaction request cannot be larger than 4 MB');
}

export function isIndexed({ table, action }: Write): boolean {
  return table.definition.indexes.length > 0 && action !== 'check';
}

/**
 * Turns writes into steps. The partition evaluates a write to a table without indexes. With indexes, the entries depend on the old item, so
 * this node reads it, evaluates the write, and demands that the item still has the version that it read.
 *
 * A partition cannot yield within a command, so it decodes at most one largest item's worth for a transaction. If it refuses for that reason,
 * `readAlso` moves that work here. It has the positions of further writes to read.
 */
export async function planWrites(
  writes: readonly Write[],
  { host, readAlso, timeoutMs }: { readonly host: Host; readonly readAlso: readonly number[]; readonly timeoutMs: number },
): Promise<Plan[]> {
  const maxOldSize = Math.floor(maxItemBytes / writes.length);
  const isRead = (write: Write, i: number): boolean =>
    isIndexed(write) || (readAlso.includes(i) && (write.condition !== undefined || write.action === 'update'));
  const forPartition = (write: Write): Plan => ({
    steps: [fencedStep(write.table, write.key, encodeChange(guardRemoval(write), write.wanted, maxOldSize))],
  });
  if (!writes.some(isRead)) return writes.map(forPartition);
  const found = await Promise.all(
    writes.map(async (write, i) => (isRead(write, i) ? write.table.space.read(write.key, { timeoutMs }) : undefined)),
  );
  checkTransactionSize(found.reduce((sum, one) => sum + sizeOf(one?.record), 0));
  const plans: Plan[] = [];
  for (const [i, write] of writes.entries()) {
    const old = found[i];
    invariant(
      old === undefined || (old.record === undefined) === (old.version === 0),
      'exactly the absent items must have the version 0',
    );
    plans.push(old === undefined ? forPartition(write) : await planHere(host, write, old));
  }
  return plans;
}

/** Returns the step that stores the token of a transaction, and refuses a repetition. */
export function tokenStep(writes: readonly Write[], { text, hash }: Token): Step {
  return at(writes, 0).table.space.step(tokenKey(text), concat(Uint8Array.of(Opcode.token), hash));
}

/** Evaluates a write on an item as given, and demands the given version of the stored item. */
export async function planHere(
  host: Host,
  write: Write,
  { record: oldRecord, version: ifVersion }: Versioned<Uint8Array>,
): Promise<Plan> {
  const { table } = write;
  const { space, definition } = table;
  const oldSize = sizeOf(oldRecord);
  if (oldSize > largeItemBytes) await nextTurn(host);
  const before = oldRecord && { record: oldRecord, item: decodeItem(oldRecord) };
  const result = orRejection(() => {
    const evaluated = evaluate(write, before?.item);
    if (evaluated.code === undefined && before === undefined && isUnguardedRemoval(write)) return { item: undefined };
    if (evaluated.code === undefined && evaluated.item !== undefined) checkIndexKeys(definition, evaluated.item, before?.item);
    return evaluated;
  });
  if (result.code !== undefined) {
    // A transaction is sent all the same: its token may show a repetition, and its caller gets the reasons of all actions.
    const rejection = encodeRejection(result, write.wanted);
    return { steps: [fencedStep(table, write.key, concat(Uint8Array.of(Opcode.reject), rejection), { ifVersion })], rejection };
  }
  const isCheck = write.action === 'check';
  const after = isCheck ? before : result.item && { item: result.item, record: encodeItem(result.item) };
  const [newRecord, newSize] = [after?.record, sizeOf(after?.record)];
  const entries: EntryChange[] = [];
  for (const index of isCheck ? [] : definition.indexes) {
    if (oldSize + newSize > largeItemBytes) await nextTurn(host);
    entries.push(...entryChanges(definition, index, before, after));
  }
  invariant(
    entries.every(({ key }) => key[0] !== write.key[0]),
    'the entry of an index, which is written without a version check, must lie outside the section of the items',
  );
  return {
    steps: [
      isCheck ? space.key(write.key, { ifVersion }) : fencedStep(table, write.key, encodeStore(newRecord), { ifVersion }),
      ...entries.map(({ key, record }) => fencedStep(table, key, encodeStore(record))),
    ],
    written: { oldSize, newSize, oldRecord, newRecord, entries },
  };
}
