import { at, ConsensusError, invariant } from '@quorate/interface';
import type { Host } from '@quorate/interface';
import { isRefused } from '@quorate/shards';
import type { Refusal } from '@quorate/shards';
import type { TableNode } from '../context.ts';
import { backOff, minAttemptMs } from './attempt-timing.ts';
import type { Catalog } from './catalog.ts';
import type { Rejection } from './change.ts';
import { decodeRejection, decodeReply, Reason } from './commands.ts';
import { isOutdated } from './fence.ts';
import { HotItems } from './hot-items.ts';
import { recordName } from './plan-batch.ts';
import { isIndexed, planWrites, tokenStep } from './plans.ts';
import type { Plan, Token, Write, Written } from './plans.ts';
import { isUnguardedRemoval } from './removals.ts';
import { WriteQueue } from './write-queue.ts';

/** Only `written` has changed anything. `repeated` and `other-request` mean that the token is in use. */
export type Outcome =
  | { readonly is: 'written'; readonly results: readonly Written[] }
  | { readonly is: 'rejected'; readonly rejections: readonly (Rejection | undefined)[] }
  | { readonly is: 'repeated' }
  | { readonly is: 'other-request' };

/** Why another attempt is needed: an item has changed since it was read or is too large for its partition to evaluate, or its table's indexes have changed. */
type Obstacle = 'changed' | 'large' | 'outdated';

/** Runs writes atomically, and begins again if an item has changed since this node read it. */
export class Writer {
  readonly #node: TableNode;
  readonly #host: Host;
  readonly #catalog: Catalog;
  readonly #hotItems: HotItems;
  readonly #queue: WriteQueue;

  constructor(node: TableNode, host: Host, catalog: Catalog) {
    this.#catalog = catalog;
    this.#node = node;
    this.#host = host;
    this.#hotItems = new HotItems(host);
    this.#queue = new WriteQueue(node, host, this.#hotItems);
  }

  /**
   * The writes must be on different items. Rejects with the errors of a transaction, and with `E_CONFLICT` if the items keep changing. While
   * other calls compete for some items, `divert` gets their writes before each attempt. If it throws, the call ends without an effect.
   */
  write(writes: readonly Write[], token?: Token, divert?: (hot: readonly Write[]) => void): Promise<Outcome> {
    const deadlineMs = this.#host.monotonicMs() + this.#catalog.callTimeoutMs;
    const keys = writes.filter(isIndexed).map(recordName);
    if (keys.length === 0) return this.#attempts(writes, token, deadlineMs);
    const beforeAttempt = (): void => {
      const hot = divert === undefined ? [] : this.#hotItems.among(writes);
      // Another node begins a new timeout, so a call that has waited long stays here.
      if (hot.length > 0 && deadlineMs - this.#host.monotonicMs() > this.#catalog.callTimeoutMs / 2) divert?.(hot);
    };
    return new Promise((resolve, fail) => {
      beforeAttempt();
      const runAlone = (): Promise<void> => this.#attempts(writes, token, deadlineMs, beforeAttempt).then(resolve, fail);
      const succeed = (results: readonly Written[]): void => resolve({ is: 'written', results });
      this.#queue.add({ writes, token, keys, deadlineMs, beforeAttempt, runAlone, fail, succeed });
    });
  }

  async #attempts(
    given: readonly Write[],
    token: Token | undefined,
    deadlineMs: number,
    beforeRetry?: () => void,
  ): Promise<Outcome> {
    const host = this.#host;
    let writes = given;
    let readAlso: readonly number[] = [];
    for (let attempt = 1; ; attempt++) {
      const startMs = host.monotonicMs();
      const timeoutMs = Math.floor(deadlineMs - startMs);
      if (timeoutMs < minAttemptMs) {
        const code = attempt === 1 ? 'E_OVERLOADED' : 'E_CONFLICT';
        throw new ConsensusError(code, 'other writes kept changing the item until the timeout. Try again.', 'not-applied');
      }
      const plans = await planWrites(writes, { host, readAlso, timeoutMs });
      const outcome = await this.#commit(writes, plans, token, deadlineMs);
      if (typeof outcome === 'object') {
        if (outcome.is !== 'rejected') return outcome;
        const removals = refusedRemovals(writes, plans, outcome.rejections);
        if (removals.length === 0) return outcome;
        readAlso = [...readAlso, ...removals];
      } else if (outcome === 'large') readAlso = [...writes.keys()];
      else if (outcome === 'outdated') writes = await this.#refreshed(writes);
      else {
        this.#hotItems.add(writes);
        beforeRetry?.();
        await backOff(host, startMs, attempt);
      }
    }
  }

  async #refreshed(writes: readonly Write[]): Promise<Write[]> {
    const outdated = [...new Map(writes.map(({ table }) => [table.name, table])).values()];
    const tables = await Promise.all(outdated.map((table) => this.#catalog.refresh(table)));
    return writes.map((write) => ({
      ...write,
      table: at(
        tables,
        outdated.findIndex(({ name }) => name === write.table.name),
      ),
    }));
  }

  async #commit(
    writes: readonly Write[],
    plans: readonly Plan[],
    token: Token | undefined,
    deadlineMs: number,
  ): Promise<Outcome | Obstacle> {
    invariant(
      plans.every((plan, i) => !isIndexed(at(writes, i)) || (plan.written ?? plan.rejection) !== undefined),
      'a write to a table with indexes must be planned from a version of its item',
    );
    const { rejection } = at(plans, 0);
    if (rejection !== undefined && plans.length === 1 && token === undefined)
      return { is: 'rejected', rejections: [decodeRejection(rejection)] };
    // The steps of the items come first, so that the position of a refusal is that of its write.
    const steps = plans.map((plan) => at(plan.steps, 0));
    for (const plan of plans) steps.push(...plan.steps.slice(1));
    if (token !== undefined) steps.push(tokenStep(writes, token));
    try {
      const replies = await this.#node.transact(steps, {
        timeoutMs: Math.max(Math.floor(deadlineMs - this.#host.monotonicMs()), minAttemptMs),
      });
      const results = plans.map(
        ({ written }, i) => written ?? { ...decodeReply(replies[i] as Uint8Array | undefined), entries: [] },
      );
      return { is: 'written', results };
    } catch (error) {
      if (isRefused(error)) return outcomeOf(error.refusals, writes);
      throw error;
    }
  }
}

/** Returns the positions of the removals that a partition may have refused only because their item is absent. */
function refusedRemovals(
  writes: readonly Write[],
  plans: readonly Plan[],
  rejections: readonly (Rejection | undefined)[],
): number[] {
  return [...writes.keys()].filter(
    (i) =>
      rejections[i]?.code === 'ConditionalCheckFailed' &&
      at(plans, i).rejection === undefined &&
      isUnguardedRemoval(at(writes, i)),
  );
}

function outcomeOf(refusals: readonly Refusal[], writes: readonly Write[]): Outcome | Obstacle {
  const reasons = refusals.flatMap(({ step, cause, reason }) =>
    cause === 'version' ? [] : { step, bytes: reason as Uint8Array },
  );
  const has = (reason: number): boolean => reasons.some(({ bytes }) => bytes[0] === reason);
  if (has(Reason.repeated)) return { is: 'repeated' };
  if (has(Reason.otherRequest)) return { is: 'other-request' };
  if (reasons.some(({ bytes }) => isOutdated(bytes))) return 'outdated';
  if (has(Reason.large)) return 'large';
  // The reason of an item that has changed since it was read is unknown, unless its write cannot be rejected.
  const mayReject = ({ condition, action }: Write): boolean => condition !== undefined || action === 'update';
  if (reasons.length === 0 || refusals.some(({ step, cause }) => cause === 'version' && mayReject(at(writes, step))))
    return 'changed';
  invariant(
    reasons.every(({ step }) => step < writes.length),
    'the entry of an index must never refuse a write',
  );
  const rejections = Array.from<Rejection | undefined>({ length: writes.length });
  for (const { step, bytes } of reasons) rejections[step] = decodeRejection(bytes);
  return { is: 'rejected', rejections };
}
