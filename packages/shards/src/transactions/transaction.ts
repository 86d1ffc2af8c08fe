import { at, ConsensusError } from '@quorate/interface';
import type { GroupId, SpaceId, Until } from '@quorate/groups/assembly';
import { readTwice } from '../calls/reads.ts';
import { finalError, gaveUp, notApplied, stopped } from '../errors.ts';
import type { Done } from '../errors.ts';
import type { KeyStep, StepResult } from '../format/fields.ts';
import type { Blocked, StepFailure } from '../format/replies.ts';
import { compareKeys } from '../keys.ts';
import type { Answer } from '../routing/partition-client.ts';
import type { Part, SpaceKey } from '../routing/range-table.ts';
import { newId } from '../routing/routing-context.ts';
import type { RoutingContext } from '../routing/routing-context.ts';
import { Attempt, hasRun, isNo, isYes } from './attempt.ts';
import type { Participant } from './attempt.ts';
import { confirmRefusals } from './confirm-refusals.ts';
import type { Evaluations } from './confirm-refusals.ts';
import { takeTurn } from './take-turn.ts';

export type SpaceStep = KeyStep & SpaceKey;

/** The results of all steps if the transaction is committed, and otherwise the steps that have failed. Both are in the caller's order. */
export type TransactionOutcome = { readonly results: readonly StepResult[] } | { readonly failures: readonly StepFailure[] };

/** Counts work that goes on after its call was answered. Returns the function that ends it. */
export type Track = () => () => void;

interface TransactionOptions {
  readonly until: Until;
  readonly track: Track;
  /** True if the steps are those of several calls. Its failures are then only the votes of the partitions. */
  readonly isBatch?: boolean;
  /** Learns that an attempt has met a blocked key and changed nothing. Returns true to take the call over. */
  readonly onConflict?: (key: SpaceKey, conflicts: number) => boolean;
}

/** Returns when a call begins no further attempt. One that the deadline cut off would have an unknown outcome. */
export function retryDeadline({ node }: RoutingContext, { deadlineMs }: Until): number {
  return deadlineMs - Math.min(node.electionTimeoutMs / 2, (deadlineMs - node.host.monotonicMs()) / 10);
}

/** After so many conflicts, a transaction queues at its partitions, one after the other. */
const optimisticAttempts = 2;
/**
 * A call is repeated so often if a partition sheds it, with a backoff that doubles up to an election timeout. One slice of a split can fill a
 * partition's queue for a moment, which must not fail its callers. Lasting overload still does.
 */
const maxOverloads = 6;

/** Runs the steps of one call atomically, and tries again after conflicts and splits. The steps must be on different keys, except in a batch. */
export class Transaction {
  private readonly context: RoutingContext;
  private readonly steps: readonly SpaceStep[];
  /** The positions of the steps, in the order of their spaces and keys. */
  private readonly order: readonly number[];
  private readonly until: Until;
  private readonly retryUntil: Until;
  private readonly track: Track;
  private readonly isBatch: boolean;
  private readonly onConflict: TransactionOptions['onConflict'];
  private readonly done: Done<TransactionOutcome>;
  private conflicts = 0;
  private overloads = 0;
  /** A call waits for one pause at most, so that snapshots cannot starve it. */
  private wasParked = false;

  constructor(
    context: RoutingContext,
    steps: readonly SpaceStep[],
    { until, track, isBatch = false, onConflict }: TransactionOptions,
    done: Done<TransactionOutcome>,
  ) {
    const compare = (a: SpaceStep, b: SpaceStep): number => a.space - b.space || compareKeys(a.key, b.key);
    this.context = context;
    this.steps = steps;
    this.order = steps.length === 1 ? [0] : [...steps.keys()].toSorted((a, b) => compare(at(steps, a), at(steps, b)));
    this.until = until;
    this.retryUntil = { ...until, deadlineMs: retryDeadline(context, until) };
    this.track = track;
    this.isBatch = isBatch;
    this.onConflict = onConflict;
    this.done = done;
  }

  start(): void {
    const { context, until, isBatch } = this;
    if (this.park()) return undefined;
    const parts = this.divide();
    if (parts === undefined) return this.done(finalError('shut'));
    const participants = parts.map(({ group, items }) => ({ group, steps: items, mayGrow: this.mayGrow(group), isBatch }));
    const waitUntil = this.conflicts < optimisticAttempts ? undefined : { ...this.retryUntil, watchPause: this.watchPause };
    if (parts.length === 1)
      return this.run(at(participants, 0), waitUntil, (answer) =>
        answer.is === 'done' ? this.succeed(parts, [answer]) : this.fail(parts, [answer]),
      );
    return new Attempt(context, participants, {
      until,
      waitUntil,
      done: (answers) => (answers.every(isYes) ? this.succeed(parts, answers) : this.fail(parts, answers)),
      finished: this.track(),
    }).start();
  }

  /** Most calls have one step, which needs no sorting into parts. */
  private divide(): Part<SpaceStep>[] | undefined {
    const { context, steps, order } = this;
    if (steps.length !== 1) return context.ranges.divide(steps, order);
    const step = steps[0] as SpaceStep;
    const group = context.ranges.find(step.space, step.key);
    return group === undefined ? undefined : [{ group, items: [step], positions: [0] }];
  }

  private park(): boolean {
    if (this.wasParked) return false;
    this.wasParked = this.context.pauses.park(this.steps, this.retryUntil, (error) => (error ? this.done(error) : this.retry()));
    return this.wasParked;
  }

  private readonly watchPause = (onPause: () => void): (() => void) | undefined =>
    this.wasParked ? undefined : this.context.pauses.watch(this.steps, onPause);

  private run(
    { group, steps, mayGrow, isBatch }: Participant,
    waitUntil: Until | undefined,
    done: (answer: Answer) => void,
  ): void {
    const { context, until } = this;
    if (waitUntil === undefined)
      return context.client.submit(group, { do: 'run', steps, mayGrow, isBatch }, until.deadlineMs, done);
    const claim = newId(context);
    const send = (next: typeof done): void =>
      context.client.submit(group, { do: 'run', steps, mayGrow, isBatch, claim }, until.deadlineMs, next);
    return takeTurn(context, { group, claim, waitUntil, send }, done);
  }

  /** A full node that is down does not count, because it could never report that it has room again. */
  private mayGrow(group: GroupId): boolean {
    const { directory, network, self } = this.context.node;
    const replicas = directory.groups.get(group)?.replicas ?? [];
    return !replicas.some(({ node }) => directory.nodes.get(node)?.isFull === true && (node === self || network.isUp(node)));
  }

  private succeed(parts: readonly Part<SpaceStep>[], answers: readonly { readonly results: readonly StepResult[] }[]): void {
    if (this.steps.length === 1) return this.done(undefined, { results: at(answers, 0).results });
    const results: StepResult[] = [];
    for (const [i, { positions }] of parts.entries())
      for (const [k, position] of positions.entries()) results[position] = at(at(answers, i).results, k);
    return this.done(undefined, { results });
  }

  private fail(parts: readonly Part<SpaceStep>[], answers: readonly (Answer | undefined)[]): void {
    const errors = answers.filter((answer) => answer?.is === 'error');
    const error = (errors.find(isNo) ?? errors[0])?.error;
    if (!answers.some(isNo) && this.steps.some(({ command }) => command !== undefined)) return this.done(error ?? forgotten());
    // From here on the attempt has certainly changed nothing.
    const { ranges } = this.context;
    if (parts.some(({ group, items }, i) => answers[i]?.is === 'shut' && !ranges.wasMerged(at(items, 0).space, group)))
      return this.done(finalError('shut'));
    if (answers.some((answer) => answer?.is === 'too-large')) return this.done(finalError('too-large'));
    if (error?.outcome === 'not-applied') return error.code === 'E_OVERLOADED' ? this.backOff(error) : this.done(error);
    if (error !== undefined && this.isLate())
      return this.done(
        notApplied(
          'E_TIMEOUT',
          `a partition did not answer in time. See its health in ${this.context.node.terms.groupList}, and try again.`,
        ),
      );
    const failures: StepFailure[] = [];
    let blocked: { readonly group: GroupId; readonly space: SpaceId; readonly answer: Blocked } | undefined;
    for (const [i, { group, items, positions }] of parts.entries()) {
      const answer = answers[i];
      if (answer?.is === 'moved') ranges.learn(at(items, 0).space, group, answer);
      else if (answer?.is === 'blocked') blocked ??= { group, space: at(items, 0).space, answer };
      else if (answer?.is === 'failed')
        for (const one of answer.failures) failures.push({ ...one, step: at(positions, one.step) });
    }
    if (blocked !== undefined) {
      this.conflicts += 1;
      this.context.counters.conflicts += 1;
      const isTaken = this.onConflict?.({ space: blocked.space, key: blocked.answer.key }, this.conflicts);
      return isTaken === true ? undefined : this.retryWhenFree(blocked.group, blocked.answer);
    }
    // A failure is reported only once every step has run. A step that has not run might be the token that shows a repetition.
    if (!answers.every(hasRun)) return this.retry();
    if (failures.length === 0) return this.done(finalError('full'));
    // These two causes become an error about one step, which says nothing about the others.
    if (parts.length === 1 || this.isBatch || failures.some(({ cause }) => cause === 'threw' || cause === 'too-large'))
      return this.refuse(failures);
    const known = new Map<number, StepResult>(failures.map((failure) => [failure.step, failure]));
    for (const [i, answer] of answers.entries())
      if (isYes(answer)) for (const [k, position] of at(parts, i).positions.entries()) known.set(position, at(answer.results, k));
    return this.confirm(failures, known);
  }

  /** Reports the refusals as they are at one moment, or starts over if there are none at that moment. */
  private confirm(voted: readonly StepFailure[], known: Evaluations): void {
    const { context, steps, until, track } = this;
    // A dry run follows the release of the read's locks at once, so that even a busy key has not changed in between.
    const lock = (): void => this.retry(() => readLocked(context, steps, { until, track }, check));
    const check: Done<readonly StepResult[]> = (error, snapshot) => {
      if (error?.code === 'E_TOO_LARGE') return this.refuse(voted);
      if (error !== undefined) return error.code === 'E_OVERLOADED' ? this.backOff(error) : this.done(error);
      if (snapshot === undefined) return lock();
      return confirmRefusals(context, steps, { snapshot, known, deadlineMs: until.deadlineMs }, (failures) => {
        if (failures === undefined) lock();
        else if (failures.length === 0) this.retry();
        else this.refuse(failures);
      });
    };
    readTwice(context, steps, until, check);
  }

  private refuse(failures: readonly StepFailure[]): void {
    this.done(undefined, { failures: failures.toSorted((a, b) => a.step - b.step) });
  }

  private backOff(overload: ConsensusError): void {
    const { host, electionTimeoutMs } = this.context.node;
    this.overloads += 1;
    const retryMs = host.monotonicMs() + (electionTimeoutMs * (0.5 + host.random() / 2)) / 2 ** (maxOverloads - this.overloads);
    if (this.overloads > maxOverloads || retryMs >= this.retryUntil.deadlineMs) this.done(overload);
    else host.at(retryMs, () => this.retry());
  }

  private retryWhenFree(group: GroupId, blocked: Blocked): void {
    const { client } = this.context;
    const probe = { ask: 'probe', key: blocked.key } as const;
    const next = (answer: Answer): void => (answer.is === 'error' ? this.done(answer.error) : this.retry());
    client.wait(group, blocked, probe, this.retryUntil, (answer, isStalled) =>
      answer.is === 'blocked' && isStalled ? client.read(group, probe, this.retryUntil, next) : next(answer),
    );
  }

  private retry(again = (): void => this.start()): void {
    if (this.context.client.isStopped) this.done(stopped());
    else if (this.isLate() || this.until.isCanceled?.() === true) this.done(gaveUp(this.until, this.context.node));
    else again();
  }

  private isLate(): boolean {
    return this.context.node.host.monotonicMs() >= this.retryUntil.deadlineMs;
  }
}

/** Reads keys at one moment by locking them, for keys that keep changing. */
export function readLocked(
  context: RoutingContext,
  keys: readonly SpaceKey[],
  options: { until: Until; track: Track },
  done: Done<readonly StepResult[]>,
): void {
  const steps = keys.map(({ space, key }) => ({ space, key, ifVersion: undefined, command: undefined }));
  new Transaction(context, steps, options, (error, outcome) =>
    done(error, outcome && 'results' in outcome ? outcome.results : undefined),
  ).start();
}

function forgotten(): ConsensusError {
  const text =
    'the vote of a partition was lost, and the partitions have settled the transaction among themselves. It may have taken effect.';
  return new ConsensusError('E_LINK_LOST', text, 'unknown');
}
