import { at } from '@quorate/interface';
import type { ConsensusError } from '@quorate/interface';
import { Alarm } from '@quorate/runtime/internal';
import type { Until } from '@quorate/groups/assembly';
import { gaveUp, stopped } from '../errors.ts';
import type { Done } from '../errors.ts';
import type { SpaceKey } from '../routing/range-table.ts';
import type { RoutingContext } from '../routing/routing-context.ts';
import { keyName } from './hot-keys.ts';
import type { HotKeys } from './hot-keys.ts';
import { retryDeadline, Transaction } from './transaction.ts';
import type { SpaceStep, Track, TransactionOutcome } from './transaction.ts';

/** A transaction that has been admitted, and has had no effect so far. */
export interface Call {
  readonly steps: readonly SpaceStep[];
  /** The encoded size of its steps, at most. */
  readonly bytes: number;
  readonly until: Until;
  readonly done: Done<TransactionOutcome>;
}

interface QueuedCall extends Call {
  /** The names of the keys of its steps. */
  readonly keys: readonly string[];
  readonly giveUpMs: number;
  /** Only calls of one class share a batch. Those that have hindered a batch get another. */
  class: unknown;
}

/** Calls that run as one transaction. */
interface Batch {
  readonly calls: QueuedCall[];
  readonly written: Set<string>;
  bytes: number;
}

/** Each turn looks at all waiting calls. Further ones run at once, and queue at their partitions. */
const maxWaiting = 4096;
/** A batch stays well below the smallest `limits.commandBytes`. */
const maxBatchBytes = 512 * 1024;

/**
 * Lets transactions that share a key wait for each other at this node, first come first served, where waiting holds no lock and costs no
 * message. Those that have gathered run as one transaction, a batch, so the key is locked once for all of them.
 */
export class HotKeyQueue {
  private readonly context: RoutingContext;
  private readonly hotKeys: HotKeys;
  private readonly track: Track;
  private readonly alarm: Alarm;
  private waiting: QueuedCall[] = [];
  /** The keys of the batches that have their turn. */
  private readonly held = new Set<string>();
  private isDue = false;
  private isStopped = false;

  constructor(context: RoutingContext, hotKeys: HotKeys, track: Track) {
    this.context = context;
    this.hotKeys = hotKeys;
    this.track = track;
    this.alarm = new Alarm(context.node.host, () => this.wake());
  }

  add(call: Call): void {
    const { context, track } = this;
    const { steps, until, done } = call;
    if (this.waiting.length >= maxWaiting) return new Transaction(context, steps, { until, track }, done).start();
    this.waiting.push({ ...call, keys: steps.map(keyName), giveUpMs: retryDeadline(context, until), class: undefined });
    return this.wake();
  }

  /** Sends the waiting calls away. Other nodes then run theirs themselves. */
  stop(): void {
    this.isStopped = true;
    this.alarm.stop();
    if (this.waiting.length > 0) this.wake();
  }

  private wake(): void {
    if (this.isDue) return;
    this.isDue = true;
    this.context.node.host.endOfTurn(() => this.schedule());
  }

  /** Starts every call whose keys no running or earlier call needs, unless it can join that call's batch. */
  private schedule(): void {
    const now = this.context.node.host.monotonicMs();
    const taken = new Map<string, Batch | 'waits'>([...this.held].map((key) => [key, 'waits']));
    const batches = new Set<Batch>();
    this.isDue = false;
    for (const call of this.waiting.splice(0)) {
      if (this.isStopped || now >= call.giveUpMs || call.until.isCanceled?.() === true) {
        call.done(this.isStopped ? stopped() : gaveUp(call.until, this.context.node));
        continue;
      }
      // Calls on a single key take no locks, so they alone do not keep it hot.
      for (const [i, key] of call.keys.entries()) if (call.keys.length > 1 && taken.has(key)) this.hotKeys.add(at(call.steps, i));
      const ahead = [...new Set(call.keys.flatMap((key) => taken.get(key) ?? []))];
      if (ahead.includes('waits') || !this.mayJoin(call, ahead as Batch[], now)) {
        for (const key of call.keys) taken.set(key, 'waits');
        this.waiting.push(call);
        this.alarm.set(call.giveUpMs);
        continue;
      }
      const [batch = { calls: [], written: new Set<string>(), bytes: 0 }, ...others] = ahead as Batch[];
      for (const other of others) batches.delete(other);
      batches.add(batch);
      for (const joining of [...others.flatMap(({ calls }) => calls), call]) {
        addTo(batch, joining);
        for (const key of joining.keys) if (taken.get(key) !== 'waits') taken.set(key, batch);
      }
    }
    for (const { calls } of batches) this.run(calls);
  }

  /** True if the call and these batches can become one. */
  private mayJoin(call: QueuedCall, batches: readonly Batch[], now: number): boolean {
    if (batches.length === 0) return true;
    // A batch ends at its earliest deadline, and its outcome would then be unknown to all its calls.
    const fits = (one: QueuedCall): boolean =>
      one.class === call.class && one.until.deadlineMs - now >= this.context.node.electionTimeoutMs;
    // A record that a batch has written has no version until the batch ends.
    const needsVersion = (step: SpaceStep): boolean =>
      (step.command === undefined || step.ifVersion !== undefined) && batches.some(({ written }) => written.has(keyName(step)));
    const bytes = batches.reduce((sum, batch) => sum + batch.bytes, call.bytes);
    return (
      bytes <= maxBatchBytes && fits(call) && batches.every(({ calls }) => fits(at(calls, 0))) && !call.steps.some(needsVersion)
    );
  }

  private run(calls: readonly QueuedCall[]): void {
    const { context, track, held } = this;
    const { host, electionTimeoutMs } = context.node;
    let keys = calls.flatMap((call) => call.keys);
    // The commit has been sent by now, and so reaches the partitions before the next prepare.
    const endTurn = (): void => {
      timer.cancel();
      for (const key of keys) held.delete(key);
      keys = [];
      this.wake();
    };
    // A call that waits for a partition without a quorum must not hold up the rest for long.
    const timer = host.at(host.monotonicMs() + electionTimeoutMs, endTurn);
    for (const key of keys) held.add(key);
    const again = (hindering: readonly QueuedCall[], classOf: (call: QueuedCall) => unknown): void => {
      for (const call of hindering) call.class = classOf(call);
      const last = new Set(hindering);
      this.waiting.unshift(...calls.filter((call) => !last.has(call)), ...last);
      endTurn();
    };
    const onConflict = (key: SpaceKey): boolean => {
      const blocked = calls.filter((call) => call.keys.includes(keyName(key)));
      this.hotKeys.add(key);
      // The key may stay locked, so the calls that do not need it go ahead.
      if (blocked.length === calls.length) return false;
      again(blocked, () => keyName(key));
      return true;
    };
    const isBatch = calls.length > 1;
    const until = isBatch ? { deadlineMs: Math.min(...calls.map((call) => call.until.deadlineMs)) } : at(calls, 0).until;
    const steps = calls.flatMap((call) => call.steps);
    new Transaction(context, steps, { until, track, isBatch, onConflict }, (error, outcome) => {
      if (!isBatch || error?.outcome === 'unknown') for (const call of calls) call.done(error, outcome);
      else if (outcome !== undefined && 'results' in outcome) {
        let end = 0;
        context.counters.batched += calls.length;
        for (const call of calls) call.done(undefined, { results: outcome.results.slice(end, (end += call.steps.length)) });
      } else return again(suspectsOf(calls, error, outcome?.failures), (call) => call);
      return endTurn();
    }).start();
  }
}

function addTo(batch: Batch, call: QueuedCall): void {
  batch.calls.push(call);
  batch.bytes += call.bytes;
  for (const step of call.steps) if (step.command !== undefined) batch.written.add(keyName(step));
}

/** Returns the calls that must run alone after their batch has changed nothing. A step may fail only because of an earlier, refused call. */
function suspectsOf(
  calls: readonly QueuedCall[],
  error: ConsensusError | undefined,
  failures: readonly { readonly step: number }[] | undefined,
): readonly QueuedCall[] {
  const owners = calls.flatMap((call) => call.steps.map(() => call));
  return failures?.map(({ step }) => at(owners, step)) ?? (error?.code === 'E_CONFLICT' ? [] : calls);
}
