import { readBarrier, type Member } from '../../agent/member.ts';
import type { HealthEvent } from '../../machine/step.ts';
import { SetMap } from '../../machine/set-map.ts';
import type { Call } from '../call.ts';
import { HttpError, httpErrorOf } from '../http-error.ts';
import { parseDuration } from '../request/duration.ts';
import { uint64 } from '../request/fields.ts';
import { ReadQueue } from './read-queue.ts';
import { topicOf, type Read, type Watch } from './read.ts';
import { ResultSender } from './result-sender.ts';

const defaultWaitMs = 300_000;
const maxWaitMs = 600_000;
const maxWaiters = 10_000;
const quorumCheckMs = 1000;

interface Waiter extends Read {
  readonly watch: Watch;
  readonly index: number;
  readonly isStale: boolean;
  readonly timer: { cancel(): void };
  readonly check: () => void;
}

/** Serves reads, and holds blocking queries until their result changes. */
export class BlockingReads {
  readonly queue: ReadQueue;
  readonly #member: Member;
  readonly #sender: ResultSender;
  readonly #waiters = new Set<Waiter>();
  readonly #byTopic = new SetMap<Waiter>();
  /** By the length of their prefix and then by the prefix, so that an event costs one lookup for each length in use. */
  readonly #byPrefix = new Map<number, SetMap<Waiter>>();
  readonly #unsubscribe: () => void;
  #isCheckingQuorum = false;
  #isStopped = false;

  constructor(member: Member) {
    this.#member = member;
    this.queue = new ReadQueue(member);
    this.#sender = new ResultSender(member);
    this.#unsubscribe = member.machine.subscribe((events) => this.#waiters.size > 0 && this.#wake(events));
  }

  /** The number of blocking queries that wait. */
  get waiting(): number {
    return this.#waiters.size;
  }

  /** See {@link Call.read}. */
  start(call: Call, watch: Watch | undefined, evaluate: Read['evaluate']): void {
    if (watch === undefined) return this.queue.addWhenFresh(call, () => this.#sender.send({ call, evaluate }));
    const { host, machine } = this.#member;
    const index = Number(uint64('index', call.query.get('index') || '0'));
    const waitMs = parseDuration(call.query.get('wait') || '0');
    if (waitMs === undefined) throw new HttpError(400, 'Invalid wait time: use a duration, such as "30s".');
    const deadlineMs = host.monotonicMs() + (waitMs > 0 ? Math.min(waitMs, maxWaitMs) : defaultWaitMs);
    this.queue.addWhenFresh(call, () => {
      const result = evaluate(machine.state);
      if (this.#isStopped || this.#isNewer(result.index, index)) return this.#sender.send({ call, evaluate }, result);
      if (this.#waiters.size >= maxWaiters)
        throw new HttpError(429, `This member already holds ${maxWaiters} blocking queries. Use another member.`);
      const timer = host.at(deadlineMs, () => {
        this.#remove(waiter);
        this.queue.addWhenFresh(call, () => this.#sender.send(waiter));
      });
      const waiter: Waiter = {
        call,
        evaluate,
        watch: result.watch ?? watch,
        index,
        isStale: call.isStale,
        timer,
        check: () => this.#check(waiter),
      };
      this.#add(waiter);
    });
  }

  /** Answers the waiting queries with their present results, and lets no further one wait. */
  stop(): void {
    this.#isStopped = true;
    this.#unsubscribe();
    for (const waiter of this.#waiters) {
      this.#remove(waiter);
      this.queue.add(waiter.call, () => this.#sender.send(waiter));
    }
  }

  #isNewer(resultIndex: number, knownIndex: number): boolean {
    return Math.max(resultIndex, 1) > knownIndex || this.#member.machine.state.timeline.isLost(knownIndex);
  }

  #add(waiter: Waiter): void {
    const { watch } = waiter;
    this.#waiters.add(waiter);
    if ('topic' in watch) this.#byTopic.add(watch.topic, waiter);
    else {
      const prefixes = this.#byPrefix.get(watch.prefix.length) ?? new SetMap();
      this.#byPrefix.set(watch.prefix.length, prefixes);
      prefixes.add(watch.prefix, waiter);
    }
    waiter.call.response.on('close', () => this.#remove(waiter));
    if (!waiter.isStale && !this.#isCheckingQuorum) this.#checkQuorum();
  }

  #remove(waiter: Waiter): void {
    const { watch } = waiter;
    if (!this.#waiters.delete(waiter)) return;
    waiter.timer.cancel();
    if ('topic' in watch) return this.#byTopic.delete(watch.topic, waiter);
    const prefixes = this.#byPrefix.get(watch.prefix.length);
    prefixes?.delete(watch.prefix, waiter);
    if (prefixes?.size === 0) this.#byPrefix.delete(watch.prefix.length);
  }

  #wake(events: readonly HealthEvent[]): void {
    // Many events of one command may concern the same queries.
    const groups = new Set<ReadonlySet<Waiter>>();
    for (const event of events) {
      if (event.kind === 'restored') groups.add(this.#waiters);
      const topic = topicOf(event);
      if (topic === undefined) continue;
      groups.add(this.#byTopic.get(topic));
      for (const [length, prefixes] of this.#byPrefix) groups.add(prefixes.get(topic.slice(0, length)));
    }
    for (const group of groups) for (const waiter of group) this.queue.add(waiter.call, waiter.check);
  }

  #check(waiter: Waiter): void {
    if (!this.#waiters.has(waiter)) return;
    const result = waiter.evaluate(this.#member.machine.state);
    if (!this.#isNewer(result.index, waiter.index)) return;
    this.#remove(waiter);
    this.#sender.send(waiter, result);
  }

  /** A member that is cut off sees no changes. It must fail its queries, or a client that watches its lock would never learn of the loss. */
  #checkQuorum(): void {
    const { host } = this.#member;
    this.#isCheckingQuorum = this.#waiters.size > 0;
    if (!this.#isCheckingQuorum) return;
    host.at(host.monotonicMs() + quorumCheckMs, () =>
      readBarrier(this.#member, (error) => {
        if (error !== undefined && error.code !== 'E_OVERLOADED')
          for (const waiter of this.#waiters) if (!waiter.isStale) waiter.call.fail(httpErrorOf(error));
        this.#checkQuorum();
      }),
    );
  }
}
