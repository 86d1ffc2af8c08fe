import { at, ConsensusError } from '@quorate/interface';
import type { Host } from '@quorate/interface';
import { isRefused } from '@quorate/shards';
import type { Refusal, Step } from '@quorate/shards';
import { callTimeoutMs } from '../context.ts';
import type { TableNode } from '../context.ts';
import type { Table } from '../tables/definition.ts';
import { decodeItem, encodeItem } from '../values/item-codec.ts';
import { pause } from '../waits.ts';
import { concat, mapKey } from './bytes.ts';
import { evaluate, orRejection } from './change.ts';
import type { Change, Rejection } from './change.ts';
import { checkIndexKeys } from './check-keys.ts';
import { decodeRejection, decodeReply, encodeChange, encodeRejection, encodeStore, Opcode, Reason, sizeOf } from './commands.ts';
import type { ChangeReply } from './commands.ts';
import { entryChanges } from './indexes.ts';
import type { EntryChange } from './indexes.ts';
import { KeyQueues } from './key-queues.ts';
import { tokenKey } from './keys.ts';

/** A change of one item of a table, whose keys have been checked. */
export interface Write extends Change {
  readonly table: Table;
  readonly key: Uint8Array;
  /** The bits of `Wanted`. */
  readonly wanted: number;
}

export interface Written extends ChangeReply {
  readonly entries: readonly EntryChange[];
}

/** What makes a transaction idempotent: the client's token, and the hash of its request. */
export interface Token {
  readonly text: string;
  readonly hash: Uint8Array;
}

/** Only `written` has changed anything. `repeated` and `other-request` mean that the token is in use. */
export type Outcome =
  | { readonly is: 'written'; readonly results: readonly Written[] }
  | { readonly is: 'rejected'; readonly rejections: readonly (Rejection | undefined)[] }
  | { readonly is: 'repeated' }
  | { readonly is: 'other-request' };

/** The steps of one write. The first is that of the item; `written` and `rejection` are known in advance if this node has evaluated it. */
interface Plan {
  readonly steps: readonly Step[];
  readonly written?: Written;
  readonly rejection?: Uint8Array;
}

/** An attempt that starts later than this before the deadline could be cut off, which would leave its outcome unknown. */
const minAttemptMs = 500;
const maxBackoffMs = 200;

/**
 * Runs writes atomically. The partition evaluates a write to a table without indexes. A table with indexes needs the old item to find its
 * entries, so this node reads it, evaluates the write, and demands that the item still has the version that it read.
 */
export class Writer {
  readonly #node: TableNode;
  readonly #host: Host;
  readonly #queues = new KeyQueues();

  constructor(node: TableNode, host: Host) {
    this.#node = node;
    this.#host = host;
  }

  /** The writes must be on different items. Rejects with the errors of a transaction, and with `E_CONFLICT` if the items keep changing. */
  async write(writes: readonly Write[], token?: Token): Promise<Outcome> {
    const deadlineMs = this.#host.monotonicMs() + callTimeoutMs;
    const keys = writes.filter(isIndexed).map(({ table, key }) => `${table.name}/${mapKey(key)}`);
    if (keys.length === 0) return (await this.#commit(writes, writes.map(planForPartition), token, deadlineMs)) as Outcome;
    // Of the writes that have read one version, only one can succeed. Queues keep those of this node from competing.
    return this.#queues.run(keys, async () => {
      if (this.#leftMs(deadlineMs) < minAttemptMs)
        throw new ConsensusError('E_OVERLOADED', 'too many writes are waiting for the same item. Try again.', 'not-applied');
      for (let attempt = 1; this.#leftMs(deadlineMs) >= minAttemptMs; attempt++) {
        const startMs = this.#host.monotonicMs();
        const options = { timeoutMs: this.#leftMs(deadlineMs) };
        const plans = await Promise.all(
          writes.map(async (one) => (isIndexed(one) ? planHere(one, options) : planForPartition(one))),
        );
        const outcome = await this.#commit(writes, plans, token, deadlineMs);
        if (outcome !== undefined) return outcome;
        const attemptMs = this.#host.monotonicMs() - startMs;
        await pause(this.#host, this.#host.random() * Math.min(attemptMs * Math.min(attempt, 3), maxBackoffMs));
      }
      throw new ConsensusError('E_CONFLICT', 'other writes kept changing the item until the timeout. Try again.', 'not-applied');
    });
  }

  /** Resolves with undefined if an item has changed since this node read it. */
  async #commit(
    writes: readonly Write[],
    plans: readonly Plan[],
    token: Token | undefined,
    deadlineMs: number,
  ): Promise<Outcome | undefined> {
    const { rejection } = at(plans, 0);
    if (rejection !== undefined && plans.length === 1 && token === undefined)
      return { is: 'rejected', rejections: [decodeRejection(rejection)] };
    // The steps of the items come first, so that the position of a refusal is that of its write.
    const steps = plans.map((plan) => at(plan.steps, 0));
    for (const plan of plans) steps.push(...plan.steps.slice(1));
    if (token !== undefined)
      steps.push(at(writes, 0).table.space.step(tokenKey(token.text), concat(Uint8Array.of(Opcode.token), token.hash)));
    try {
      const replies = await this.#node.transact(steps, { timeoutMs: Math.max(this.#leftMs(deadlineMs), minAttemptMs) });
      const results = plans.map(
        ({ written }, i) => written ?? { ...decodeReply(replies[i] as Uint8Array | undefined), entries: [] },
      );
      return { is: 'written', results };
    } catch (error) {
      if (isRefused(error)) return outcomeOf(error.refusals, writes.length);
      throw error;
    }
  }

  #leftMs(deadlineMs: number): number {
    return Math.floor(deadlineMs - this.#host.monotonicMs());
  }
}

function isIndexed({ table, action }: Write): boolean {
  return table.definition.indexes.length > 0 && action !== 'check';
}

function planForPartition(write: Write): Plan {
  return { steps: [write.table.space.step(write.key, encodeChange(write, write.wanted))] };
}

async function planHere(write: Write, options: { timeoutMs: number }): Promise<Plan> {
  const { space, definition } = write.table;
  const { record: oldRecord, version: ifVersion } = await space.read(write.key, options);
  const before = oldRecord && { record: oldRecord, item: decodeItem(oldRecord) };
  const result = orRejection(() => {
    const evaluated = evaluate(write, before?.item);
    if (evaluated.code === undefined && evaluated.item !== undefined) checkIndexKeys(definition, evaluated.item);
    return evaluated;
  });
  if (result.code !== undefined) {
    // A transaction is sent all the same: its token may show a repetition, and its caller gets the reasons of all actions.
    const rejection = encodeRejection(result, write.wanted);
    return { steps: [space.step(write.key, concat(Uint8Array.of(Opcode.reject), rejection), { ifVersion })], rejection };
  }
  const after = result.item && { item: result.item, record: encodeItem(result.item) };
  const entries = entryChanges(definition, before, after);
  const newRecord = after?.record;
  return {
    steps: [
      space.step(write.key, encodeStore(newRecord), { ifVersion }),
      ...entries.map(({ key, record }) => space.step(key, encodeStore(record))),
    ],
    written: { oldSize: sizeOf(oldRecord), newSize: sizeOf(newRecord), oldRecord, newRecord, entries },
  };
}

function outcomeOf(refusals: readonly Refusal[], writeCount: number): Outcome | undefined {
  const rejections = Array.from<Rejection | undefined>({ length: writeCount });
  for (const { step, cause, reason } of refusals) {
    if (cause === 'version') continue;
    const bytes = reason as Uint8Array;
    if (step >= writeCount) return { is: bytes[0] === Reason.repeated ? 'repeated' : 'other-request' };
    rejections[step] = decodeRejection(bytes);
  }
  return rejections.some((one) => one !== undefined) ? { is: 'rejected', rejections } : undefined;
}
