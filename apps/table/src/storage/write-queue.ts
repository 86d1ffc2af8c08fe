import { ConsensusError } from '@quorate/interface';
import type { Host } from '@quorate/interface';
import { isRefused } from '@quorate/shards';
import type { TableNode } from '../context.ts';
import type { Table } from '../tables/definition.ts';
import { backOff, minAttemptMs } from './attempt-timing.ts';
import type { HotItems } from './hot-items.ts';
import { KeyQueues } from './key-queues.ts';
import { planBatch } from './plan-batch.ts';
import type { WriteCall } from './plan-batch.ts';
import type { Written } from './plans.ts';

/** A call that writes to a table with indexes. */
export interface QueuedWrite extends WriteCall {
  /** The names of its items in such tables. */
  readonly keys: readonly string[];
  readonly deadlineMs: number;
  /** Called before the call begins a batch or runs alone. If it throws, the call fails with that error. */
  beforeAttempt(): void;
  /** Runs the call by itself, and ends it. It never rejects. */
  runAlone(): Promise<void>;
  /** End the call with the outcome of its batch. */
  succeed(results: readonly Written[]): void;
  fail(error: unknown): void;
}

/** A batch reads no more items than one transaction may. */
const maxWrites = 100;

/**
 * Of the writes that have read one version of an item, only one can succeed. So the calls of this node wait for each other, and those that
 * have gathered behind one commit with it as a batch.
 */
export class WriteQueue {
  readonly #node: TableNode;
  readonly #host: Host;
  readonly #hotItems: HotItems;
  readonly #queues = new KeyQueues();
  /** By item, the waiting calls that a batch may take. */
  readonly #waiting = new Map<string, Set<QueuedWrite>>();
  /** The calls that a batch has ended. */
  readonly #ended = new WeakSet<QueuedWrite>();
  /** The calls that have hindered a batch. */
  readonly #unfit = new WeakSet<QueuedWrite>();

  constructor(node: TableNode, host: Host, hotItems: HotItems) {
    this.#hotItems = hotItems;
    this.#node = node;
    this.#host = host;
  }

  add(call: QueuedWrite): void {
    this.#list(call);
    this.#queues.run(call.keys, () => this.#turn(call)).catch((error: unknown) => call.fail(error));
  }

  /** A batch takes only calls that queue behind its first, so no batch holds a call whose turn has come. */
  async #turn(call: QueuedWrite): Promise<void> {
    this.#unlist(call);
    for (let attempt = 1; !this.#ended.has(call); attempt++) {
      const startMs = this.#host.monotonicMs();
      // A batch that is cut off leaves the outcome of all its calls unknown, so it needs more time than a single call.
      const others = this.#unfit.has(call) || call.deadlineMs - startMs < 2 * minAttemptMs ? [] : this.#behind(call);
      // A node that wins every race would never learn that it starves the others.
      if (others.length > 0) this.#hotItems.add(call.writes);
      call.beforeAttempt();
      if (others.length === 0) return call.runAlone();
      for (const other of others) this.#unlist(other);
      await this.#commit([call, ...others]);
      const isLeft = (one: QueuedWrite): boolean => !this.#ended.has(one) && !this.#unfit.has(one);
      for (const other of others) if (isLeft(other)) this.#list(other);
      if (isLeft(call)) await backOff(this.#host, startMs, attempt);
    }
    return undefined;
  }

  /** Returns the waiting calls that share an item with the first and fit into its batch, which ends at the first one's deadline. */
  #behind(first: QueuedWrite): QueuedWrite[] {
    const tables = new Map<string, Table>(first.writes.map(({ table }) => [table.name, table]));
    const chosen = new Set<QueuedWrite>();
    let writes = first.writes.length;
    for (const key of first.keys)
      for (const call of this.#waiting.get(key) ?? []) {
        if (writes + call.writes.length > maxWrites) break;
        const isSame = call.writes.every(({ table }) => (tables.get(table.name) ?? table).definition === table.definition);
        if (chosen.has(call) || !isSame) continue;
        for (const { table } of call.writes) tables.set(table.name, table);
        writes += call.writes.length;
        chosen.add(call);
      }
    return [...chosen];
  }

  /** The calls that the batch does not end have changed nothing. */
  async #commit(calls: readonly [QueuedWrite, ...QueuedWrite[]]): Promise<void> {
    const timeoutMs = (): number => Math.max(Math.floor(calls[0].deadlineMs - this.#host.monotonicMs()), minAttemptMs);
    let sent: readonly QueuedWrite[] = calls;
    try {
      const { steps, results, unfit } = await planBatch(calls, this.#host, timeoutMs());
      for (const call of unfit) this.#unfit.add(call);
      sent = [...results.keys()];
      if (sent.length > 0) await this.#node.transact(steps, { timeoutMs: timeoutMs() });
      for (const [call, written] of results) call.succeed(written);
    } catch (error) {
      if (error instanceof ConsensusError && error.outcome === 'not-applied') {
        // Any cause but a race for the items may lie with one call, which finds that out alone.
        const isRace = isRefused(error) ? error.refusals.every(({ cause }) => cause === 'version') : error.code === 'E_CONFLICT';
        if (!isRace) for (const call of sent) this.#unfit.add(call);
        return;
      }
      for (const call of sent) call.fail(error);
    }
    for (const call of sent) this.#ended.add(call);
  }

  #list(call: QueuedWrite): void {
    for (const key of call.keys) this.#waiting.set(key, (this.#waiting.get(key) ?? new Set<QueuedWrite>()).add(call));
  }

  #unlist(call: QueuedWrite): void {
    for (const key of call.keys) {
      const calls = this.#waiting.get(key);
      if (calls?.delete(call) === true && calls.size === 0) this.#waiting.delete(key);
    }
  }
}
