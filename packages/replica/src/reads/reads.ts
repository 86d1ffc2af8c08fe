import { ConsensusError } from '@quorate/interface';
import type { Index, ReadChoice, ReadLevel, ReadMethod, ReadReport, ReadResult } from '@quorate/interface';
import type { AppliedState } from '../apply/applied-state.ts';
import type { Ending } from '../components.ts';
import type { Links } from '../peers/links.ts';
import type { AnswerStream } from './answer-stream.ts';
import { StreamedAnswers } from './streamed-answers.ts';
import type { GuardedAnswer } from '../apply/guarded-machine.ts';
import type { ReplicaContext } from '../replica-context.ts';
import type { Receiver } from '../commands/waiters.ts';
import { BufferedAnswers } from './buffered-answers.ts';
import { PacedReads } from './paced-reads.ts';

/**
 * A sentinel request that is never passed to the state machine. Its empty result only signals that a read of the requested level
 * could be served now.
 */
export const barrierRequest: Uint8Array = new Uint8Array(0);

/** What decides whether this member may serve reads, and explains why it cannot. */
interface Readiness<M> {
  readonly links: Pick<Links<M>, 'handshakes' | 'causes'>;
  isJoining(): boolean;
  joiningAdvice(): string;
  awaitsVersion(now: number): boolean;
}

/** A read that a caller requests. */
export interface Query {
  readonly request: Uint8Array;
  readonly deadlineMs: number;
  /** The caller gives up this long before the deadline. Default: 0. */
  readonly slackMs?: number | undefined;
  /** True if a backlog must not drop the read before its deadline. */
  readonly urgent?: boolean;
  readonly receiver: Receiver;
  readonly token: number;
  /** Receives a streamed response. If absent, the response is buffered and passed to `receiver` as a whole. */
  readonly onStream?: ((answer: AnswerStream) => void) | undefined;
  /** The native client that a buffered response is for. Absent if the caller is in this process. */
  readonly consumer?: AnswerConsumer;
  /** The index that a session read waits for. */
  readonly after?: Index | undefined;
  readonly onServed?: ReadChoice['onServed'];
}

/** The limits and state of a client that receives buffered responses. */
export interface AnswerConsumer {
  readonly maxBytes: number;
  /** False while the client's send queue is long, so that its next large response must wait. */
  readonly hasRoom: boolean;
  readonly isGone: boolean;
}

/** A pending read. If it has no request, it is a barrier: its caller only needs to know that a read would be linearizable now. */
type PendingRead = Omit<Query, 'request'> & { readonly request: Uint8Array | undefined };

/** A local or session read, which needs no other member. */
type LocalRead = Query & { readonly level: 'local' | 'session'; readonly after: Index };

/** The linearizable reads of one turn, which share one `read` input to the core. */
interface Round {
  readonly context: number;
  readonly queries: readonly PendingRead[];
  /** The read index. Undefined until the core has reported it. */
  index: Index | undefined;
  validUntilMs: number;
  method: ReadMethod;
}

/**
 * The maximum number of rounds in flight. Further reads are batched into the next round, so that the work per turn is bounded at
 * any read rate.
 */
const maxRoundsInFlight = 64;
const versionPollMs = 5;

/**
 * Serves reads of the state machine. Local reads are answered at once, and session reads once their index is applied. The
 * linearizable reads of a turn share one request to the core for a read index.
 */
export class Reads<M> {
  /** The number of served reads, by method. */
  readonly served: Partial<Record<ReadReport['method'], number>> = {};
  private readonly member: ReplicaContext<M>;
  private readonly apply: AppliedState;
  private readonly readiness: Readiness<M>;
  private gathered: PendingRead[] = [];
  /** The local and session reads that wait for their index, or until this member may serve reads. */
  private waitingLocal: LocalRead[] = [];
  private lowestAfter = Number.POSITIVE_INFINITY;
  private rounds: Round[] = [];
  private nextContext = 1;
  private holdUntilMs = 0;
  private earliestMs = Number.POSITIVE_INFINITY;
  private lowestIndex = Number.POSITIVE_INFINITY;
  /** The number of reads that are waiting to be served. */
  private unserved = 0;
  private readonly streamed: StreamedAnswers<M>;
  private readonly buffered: BufferedAnswers<M>;
  /** Undefined until the first read. */
  private paced: PacedReads<M, PendingRead> | undefined;

  constructor(member: ReplicaContext<M>, apply: AppliedState, readiness: Readiness<M>) {
    this.member = member;
    this.apply = apply;
    this.readiness = readiness;
    this.streamed = new StreamedAnswers(member);
    this.buffered = new BufferedAnswers(member);
  }

  /** The number of reads that are waiting, or whose response is still being streamed. */
  get pending(): number {
    return this.unserved + this.streamed.open.size + (this.paced?.size ?? 0);
  }

  /** True while queries have been left for a later turn. */
  get hasBacklog(): boolean {
    return this.paced?.hasBacklog === true;
  }

  /** The applied index, which is reported to clients with their replies. */
  get applied(): Index {
    return this.apply.applied;
  }

  /** False while the data directory may still turn out to be stale, or while this member is joining. */
  private get mayServe(): boolean {
    return this.readiness.links.handshakes.staleCheckDone && !this.readiness.isJoining();
  }

  /** Advances streamed and buffered responses. Called once per turn, after all latency-sensitive work. */
  work(sliceMs: number): void {
    this.buffered.proceed();
    this.streamed.work(sliceMs);
  }

  query(query: Query, level: ReadLevel): void {
    const { member } = this;
    const problem = member.notRunning() ?? this.stateProblem(level);
    if (problem !== undefined) return this.fail(query, problem);
    member.counters.reads += 1;
    member.meter.calls += 1;
    const after = query.after ?? 0;
    if (level !== 'linearizable' && this.mayServe && after <= this.applied && this.paced?.isBehind !== true) {
      this.answerSoon(query, level);
      return;
    }
    const { refusal } = member.diskHealth;
    if (refusal !== undefined) return this.fail(query, member.error('E_NO_LEADER', refusal, 'not-applied'));
    if (this.unserved >= member.options.limits.pendingReads || member.share?.reads.take(1) === false) {
      member.counters.overloaded += 1;
      this.fail(
        query,
        member.error('E_OVERLOADED', 'too many reads are pending on this member. Try again later.', 'not-applied'),
      );
      return;
    }
    this.unserved += 1;
    this.earliestMs = Math.min(this.earliestMs, query.deadlineMs);
    if (level === 'linearizable') this.gathered.push(query);
    else {
      this.waitingLocal.push({ ...query, level, after });
      this.lowestAfter = Math.min(this.lowestAfter, after);
    }
    member.schedule();
  }

  /**
   * A read barrier: calls `done` once this member has applied every entry that an earlier leader may have committed. It never
   * calls `done` if the member stops first.
   */
  confirm(done: () => void): void {
    const receiver = (error: ConsensusError | undefined): void => {
      if (error === undefined) done();
    };
    this.gather([{ request: undefined, deadlineMs: Number.POSITIVE_INFINITY, receiver, token: 0 }]);
  }

  /** Starts one round for all reads that arrived since the last turn. */
  flush(now: number): void {
    if (this.gathered.length === 0 || now < this.holdUntilMs || this.rounds.length >= maxRoundsInFlight) return;
    const { member } = this;
    if (this.readiness.awaitsVersion(now)) {
      this.holdUntilMs = now + versionPollMs;
      return;
    }
    if (member.options.readFrom === 'quorum' && this.mayServe) {
      // Barriers must confirm the leader, so they go to the leader even with quorum reads.
      const reads = this.gathered.filter(({ request }) => request !== undefined);
      this.gathered = this.gathered.filter(({ request }) => request === undefined);
      this.begin(reads, 'quorum');
    }
    // Without a leader the reads stay queued. A role change schedules another turn, which tries again.
    if (member.role?.leader === undefined) return;
    const queries = this.gathered;
    const isJoining = this.readiness.isJoining();
    // A joining member holds back reads, but needs barriers to list and change the members.
    this.gathered = isJoining ? queries.filter(({ request }) => request !== undefined) : [];
    this.begin(isJoining ? queries.filter(({ request }) => request === undefined) : queries, 'leader');
  }

  private begin(queries: readonly PendingRead[], from: 'leader' | 'quorum'): void {
    if (queries.length === 0) return;
    const { member } = this;
    const context = this.nextContext++;
    this.rounds.push({ context, queries, index: undefined, validUntilMs: 0, method: 'read-index' });
    member.counters.readRounds += 1;
    member.step({ type: 'read', context, from });
  }

  /** Copies a read result from the core's effects, which are valid only until the core's next step. */
  found(result: ReadResult): void {
    const round = this.rounds.find(({ context }) => context === result.context);
    if (round === undefined) return;
    if (result.index === undefined) {
      this.retryRound(round);
      this.holdUntilMs = this.member.now() + this.member.options.limits.retryMs;
      return;
    }
    round.method = result.method;
    round.index = result.index;
    round.validUntilMs = result.validUntil;
    this.lowestIndex = Math.min(this.lowestIndex, result.index);
  }

  /** Serves every read whose index is applied, in order of arrival. */
  answer(): void {
    this.paced?.proceed();
    if (this.applied >= this.lowestAfter && this.mayServe) this.serveWaitingLocal();
    if (this.apply.applied < this.lowestIndex) return;
    const { applied } = this.apply;
    const ready = this.rounds.filter(({ index }) => index !== undefined && index <= applied);
    this.rounds = this.rounds.filter(({ index }) => index === undefined || index > applied);
    this.lowestIndex = Number.POSITIVE_INFINITY;
    for (const { index } of this.rounds) if (index !== undefined) this.lowestIndex = Math.min(this.lowestIndex, index);
    if (ready.length > 0) this.member.replay.pass();
    for (const round of ready) {
      // The lease may have expired while apply was catching up, so check the clock just before serving.
      if (this.member.now() >= round.validUntilMs) this.gather(round.queries);
      else this.serve(round.queries, round.method);
    }
  }

  private serveWaitingLocal(): void {
    const { waitingLocal, applied } = this;
    this.waitingLocal = [];
    for (const query of waitingLocal) {
      if (query.after <= applied) this.serve([query], query.level);
      else this.waitingLocal.push(query);
    }
    this.lowestAfter = this.waitingLocal.reduce((lowest, { after }) => Math.min(lowest, after), Number.POSITIVE_INFINITY);
  }

  private serve(queries: readonly PendingRead[], method: ReadReport['method']): void {
    for (const query of queries) {
      if (query.request === undefined) {
        this.member.deliver(query.receiver, query.token, undefined, undefined);
        continue;
      }
      this.unserved -= 1;
      this.answerSoon(query, method);
    }
  }

  private answerSoon(query: PendingRead, method: ReadReport['method']): void {
    if (query.request === barrierRequest) return this.run(query, method);
    this.paced ??= new PacedReads(this.member, {
      run: (read, how) => this.run(read, how),
      fail: (read, error) => this.fail(read, error),
    });
    return this.paced.take(query, method);
  }

  private run(query: PendingRead, method: ReadReport['method']): void {
    const { member } = this;
    const request = query.request as Uint8Array;
    const problem = this.stateProblem(method);
    if (problem !== undefined) return this.fail(query, problem);
    this.served[method] = (this.served[method] ?? 0) + 1;
    try {
      query.onServed?.({ method, index: this.apply.visible });
    } catch (error) {
      member.callbackThrew(error);
    }
    const result = request === barrierRequest ? request : member.machine.read(request);
    if (result instanceof ConsensusError) this.fail(query, result);
    else if ('length' in result) member.deliver(query.receiver, query.token, undefined, result);
    else this.answerStreamed({ ...query, request }, result);
  }

  /** The operator needs local reads of a wrong state to choose one. A state that has taken half of a patch is of no use even for that. */
  private stateProblem(how: ReadLevel | ReadReport['method']): ConsensusError | undefined {
    const { member } = this;
    return how === 'local' && member.patches?.failure === undefined ? undefined : member.stateProblem();
  }

  private answerStreamed(query: Query, answer: GuardedAnswer): void {
    const { member } = this;
    const stream = this.streamed.begin(answer);
    if (stream === undefined) {
      member.counters.overloaded += 1;
      this.fail(
        query,
        member.error('E_OVERLOADED', 'too many streamed responses are in progress. Try again later.', 'not-applied'),
      );
    } else if (query.onStream === undefined) this.buffered.take(query, stream);
    else {
      try {
        query.onStream(stream);
      } catch (error) {
        member.callbackThrew(error);
      }
    }
  }

  /** Asks again for all read indexes, because those of an era that has ended say nothing about the next one. */
  repeatAll(): void {
    for (const round of this.rounds.toReversed()) this.retryRound(round);
  }

  private retryRound(round: Round): void {
    this.rounds = this.rounds.filter((other) => other !== round);
    this.gather(round.queries);
  }

  private gather(queries: readonly PendingRead[]): void {
    this.gathered = this.gathered.length === 0 ? [...queries] : queries.concat(this.gathered);
    this.member.request();
  }

  /** Cancels the retry delay. Called when the role or the leader changes. */
  resume(): void {
    this.holdUntilMs = 0;
  }

  /** Fails the reads whose deadlines have passed. */
  expire(now: number): void {
    if (now < this.earliestMs || this.isIdle) return;
    this.earliestMs = Number.POSITIVE_INFINITY;
    const late: PendingRead[] = [];
    const inTime = (query: PendingRead): boolean => {
      if (query.deadlineMs <= now) late.push(query);
      else this.earliestMs = Math.min(this.earliestMs, query.deadlineMs);
      return query.deadlineMs > now;
    };
    this.waitingLocal = this.waitingLocal.filter(inTime);
    this.gathered = this.gathered.filter(inTime);
    this.rounds = this.rounds
      .map((round) => ({ ...round, queries: round.queries.filter(inTime) }))
      .filter(({ queries }) => queries.length > 0);
    // Call the callbacks last, because they may start new reads.
    for (const query of late) this.giveUp(query);
  }

  private giveUp(query: PendingRead): void {
    const { member } = this;
    this.unserved -= 1;
    member.counters.timedOut += 1;
    if (this.readiness.isJoining())
      return this.fail(
        query,
        member.error(
          'E_NOT_READY',
          `this member is still joining the cluster, and serves no reads yet. Ask another member. ${this.readiness.joiningAdvice()}`,
          'not-applied',
        ),
      );
    const after = query.after ?? 0;
    if (after > this.applied) {
      const text = `the read needs entry ${after}, but this member has applied only up to ${this.applied}. Ask another member.`;
      return this.fail(query, member.error('E_TIMEOUT', text, 'not-applied'));
    }
    const code = member.role?.leader === undefined ? 'E_NO_LEADER' : 'E_TIMEOUT';
    const text = `the deadline passed before the read could be confirmed. ${this.readiness.links.causes.advice()}`;
    this.fail(query, Object.assign(member.error(code, text, 'not-applied'), { reason: 'unconfirmed' } as const));
  }

  /** Fails all reads, because the member is stopping. */
  giveUpAll(how: Ending): void {
    const all = this.rounds.flatMap(({ queries }) => queries).concat(this.waitingLocal, this.gathered);
    this.rounds = [];
    this.waitingLocal = [];
    this.gathered = [];
    this.unserved = 0;
    const error = this.member.error('E_STOPPED', `This member ${how}. Ask another member.`, 'not-applied');
    for (const query of all) this.fail(query, error);
    this.paced?.giveUpAll(error);
    this.buffered.giveUpAll(error);
    this.streamed.giveUpAll(error);
  }

  private fail(query: PendingRead, error: ConsensusError): void {
    this.member.deliver(query.receiver, query.token, error, undefined);
  }

  private get isIdle(): boolean {
    return this.gathered.length === 0 && this.rounds.length === 0 && this.waitingLocal.length === 0;
  }

  nextDeadlineMs(now: number): number {
    return Math.min(this.buffered.nextDeadlineMs(now), this.nextReadDeadlineMs(now), this.paced?.nextDeadlineMs(now) ?? Infinity);
  }

  private nextReadDeadlineMs(now: number): number {
    if (this.isIdle) return Number.POSITIVE_INFINITY;
    const held = this.gathered.length > 0 && this.holdUntilMs > now ? this.holdUntilMs : Number.POSITIVE_INFINITY;
    return Math.min(this.earliestMs, held);
  }
}
