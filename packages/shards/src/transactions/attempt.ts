import { at, invariant } from '@quorate/interface';
import type { GroupId, Until } from '@quorate/groups/assembly';
import type { Work } from '../format/commands.ts';
import type { TransactionId } from '../format/fields.ts';
import type { Answer } from '../routing/partition-client.ts';
import { newId } from '../routing/routing-context.ts';
import type { RoutingContext } from '../routing/routing-context.ts';
import { commitEverywhere, finishDeadline } from './commit-everywhere.ts';
import { takeTurn } from './take-turn.ts';

/** After so many election timeouts without a vote, the router asks for it. */
const overdueTimeouts = 3;

/** The steps of a transaction in one partition. */
export interface Participant extends Work {
  readonly group: GroupId;
}

/** What an attempt needs besides its participants. */
export interface AttemptOptions {
  readonly until: Until;
  /** Until when it waits for locks. Without this it prepares all participants at once, and waits for none. */
  readonly waitUntil: Until | undefined;
  /** Receives the answer of each participant. Some are missing if the attempt has failed before it reached them. */
  readonly done: (answers: readonly (Answer | undefined)[]) => void;
  /** Called once the participants have been told the outcome, or cannot be. */
  readonly finished: () => void;
}

/** True if the participant has prepared. */
export function isYes(answer: Answer | undefined): answer is Extract<Answer, { is: 'done' | 'prepared' | 'committed' }> {
  return answer?.is === 'prepared' || answer?.is === 'committed';
}

/** True if the participant has not prepared, and never will. */
export function isNo(answer: Answer | undefined): boolean {
  if (answer === undefined || isYes(answer) || answer.is === 'forgotten') return false;
  return answer.is !== 'error' || answer.error.outcome === 'not-applied';
}

/** True if the participant has evaluated its steps. */
export function hasRun(answer: Answer | undefined): boolean {
  return isYes(answer) || answer?.is === 'failed' || answer?.is === 'full';
}

/**
 * One attempt to commit a transaction over several partitions, as in Sinfonia (SOSP 2007). The router stores nothing: the transaction is
 * committed once every participant has prepared, and aborted once one of them never will. A timeout decides nothing.
 */
export class Attempt {
  private readonly context: RoutingContext;
  private readonly id: TransactionId;
  private readonly participants: readonly Participant[];
  private readonly groups: readonly GroupId[];
  private readonly options: AttemptOptions;
  private readonly answers: (Answer | undefined)[];
  /** The participants that hold locks, or may, and have not been told to abort. */
  private readonly holders: GroupId[] = [];
  private isAborted = false;
  private unanswered: number;
  /** The votes count as one, and so does each message with the outcome. */
  private unfinished = 1;

  /** `participants` must be in the order of their keys. */
  constructor(context: RoutingContext, participants: readonly Participant[], options: AttemptOptions) {
    this.context = context;
    this.id = newId(context);
    this.participants = participants;
    this.groups = participants.map(({ group }) => group);
    this.options = options;
    this.answers = participants.map(() => undefined);
    this.unanswered = participants.length;
  }

  start(): void {
    const { waitUntil } = this.options;
    this.context.counters.attempts += 1;
    this.context.voting.add(this.id.counter);
    if (waitUntil !== undefined) return this.prepareInOrder(0, waitUntil);
    for (const i of this.participants.keys())
      this.prepare(i, (answer) => {
        this.take(i, answer);
        if (--this.unanswered === 0) this.end();
      });
  }

  /** Holds locks only in partitions before the one that it queues at, so attempts cannot deadlock. */
  private prepareInOrder(i: number, waitUntil: Until): void {
    const next = (answer: Answer): void => {
      this.take(i, answer);
      // After a failed step the others are still asked, so that the caller learns of every failure.
      if (hasRun(answer) && i + 1 < this.participants.length) this.prepareInOrder(i + 1, waitUntil);
      else this.end();
    };
    const turn = { group: at(this.groups, i), claim: this.id, waitUntil };
    takeTurn(this.context, { ...turn, send: (done) => this.prepare(i, done) }, next);
  }

  private prepare(i: number, done: (answer: Answer) => void): void {
    const { id, groups } = this;
    const { client } = this.context;
    const { deadlineMs } = this.options.until;
    const { group, steps, mayGrow, isBatch } = at(this.participants, i);
    const claim = this.options.waitUntil && id;
    const { host, electionTimeoutMs } = this.context.node;
    let isSettled = false;
    const settle = (answer: Answer): void => {
      if (isSettled) return;
      isSettled = true;
      overdue.cancel();
      done(answer);
    };
    // A second prepare could run after the first was committed and forgotten. Asking settles the vote instead. A group that was dropped
    // meanwhile may have committed first.
    const ask = (otherwise: Answer | undefined): void =>
      client.insist(group, { do: 'ask', id }, deadlineMs, (state) => {
        const vote = state.is === 'error' || state.is === 'shut' ? otherwise : state;
        if (vote !== undefined) settle(vote);
      });
    // A replica that receives its own command inside a snapshot gets no reply, and would wait until the deadline.
    const overdue = host.at(host.monotonicMs() + overdueTimeouts * electionTimeoutMs, () => ask(undefined));
    client.submit(group, { do: 'prepare', id, participants: groups, steps, mayGrow, isBatch, claim }, deadlineMs, (answer) => {
      if (answer.is !== 'error' || isNo(answer)) settle(answer);
      else if (!isSettled) {
        overdue.cancel();
        ask(answer);
      }
    });
  }

  private take(i: number, answer: Answer): void {
    invariant(this.answers[i] === undefined, 'a participant must vote once');
    this.answers[i] = answer;
    if (isNo(answer)) this.isAborted = true;
    else this.holders.push(at(this.groups, i));
    if (!this.isAborted) return;
    for (const group of this.holders.splice(0)) {
      this.unfinished += 1;
      this.context.client.insist(group, { do: 'abort', id: this.id }, finishDeadline(this.context), () => this.finishOne());
    }
  }

  private end(): void {
    const { context, id, groups, answers } = this;
    context.voting.delete(id.counter);
    if (answers.every(isYes)) {
      invariant(!this.isAborted, 'an aborted transaction must not commit');
      context.counters.commits += 1;
      this.unfinished += 1;
      // This goes out before the caller's next command, which then finds the keys unlocked.
      commitEverywhere(context, id, groups, (isApplied) => {
        if (isApplied) for (const group of groups) context.client.forget(group, id);
        this.finishOne();
      });
    }
    this.options.done(answers);
    this.finishOne();
  }

  private finishOne(): void {
    if (--this.unfinished === 0) this.options.finished();
  }
}
