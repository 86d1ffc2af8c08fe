import type { ReadChoice } from '@quorate/interface';
import type { ClientLoggedIn, ClientResults, RuntimeMessage, SessionOpened } from '@quorate/runtime';
import { Alarm } from '@quorate/runtime/internal';
import { answersOf, isRetryable } from './answer.ts';
import { CommandWindow } from './command-window.ts';
import { Connection } from './connection.ts';
import { ProgressTracker } from './progress-tracker.ts';
import { Login } from './login.ts';
import { createOperation } from './operation.ts';
import type { Done, Operation, Reason } from './operation.ts';
import { CallbackQueue } from './callback-queue.ts';
import type { ResolvedClientOptions } from './options.ts';
import { QueryWindow } from './query-window.ts';
import type { ClientStatus } from './client-status.ts';
import { fatalReason, reasonOf } from './reasons.ts';
import { sizeRefusal } from './request-size.ts';
import { bodiesOf, commandsMessage, queriesMessage } from './requests.ts';
import { firstIdNumber, IdWindow, takesNoIds } from './id-window.ts';

/**
 * After this much idle time, the client opens a new session. The cluster drops sessions that are idle for an hour. A new session
 * costs only one log entry, while using an expired one leaves a command's outcome unknown.
 */
const sessionIdleMs = 1_800_000;
/** The way to the cluster counts as slow if bytes move for this long without a reply. */
const slowReplyMs = 200;
/** A command that has waited this long, while replies arrive, is taken to be in a backlog. */
const backlogMs = 500;

/**
 * The callback-based implementation behind {@link Client}. It reacts to calls, frames and timers, and batches what it sends until
 * the end of the event loop iteration.
 */
export class NativeClient {
  readonly #options: ResolvedClientOptions;
  readonly #callbacks: CallbackQueue;
  readonly #connection: Connection;
  readonly #commands: CommandWindow;
  readonly #ids: IdWindow;
  readonly #queries: QueryWindow;
  readonly #alarm: Alarm;
  readonly #sendAlarm: Alarm;
  readonly #commandProgress: ProgressTracker;
  readonly #queryProgress: ProgressTracker;
  readonly #login: Login;
  #session = 0;
  #opening = 0;
  #openings = 0;
  #isFlushScheduled = false;
  #closed = false;
  #fatal: Reason | undefined;
  #linksLost = 0;
  #sessionsOpened = 0;
  /** True if the last reply said that the member is not ready. */
  #wasNotReady = false;
  #sessionUsedMs = 0;
  /** The time of the first sign of progress since the last reply. */
  #movingSinceMs: number | undefined;
  #slowUntilMs = -Infinity;

  constructor(options: ResolvedClientOptions) {
    this.#options = options;
    this.#callbacks = new CallbackQueue(options.host);
    this.#login = new Login(options, options.host);
    this.#commandProgress = new ProgressTracker(options.host, options.stallMs);
    this.#queryProgress = new ProgressTracker(options.host, options.stallMs);
    const limits = { count: options.maxInFlight, bytes: options.maxInFlightBytes };
    const rules = { sessions: options.sessions, deliversOnce: options.transport.delivery === 'fifo' };
    this.#commands = new CommandWindow(rules, limits, this.#callbacks);
    this.#ids = new IdWindow(rules.deliversOnce, limits, this.#callbacks);
    this.#queries = new QueryWindow(limits, this.#callbacks);
    this.#alarm = new Alarm(options.host, () => this.#wake());
    this.#sendAlarm = new Alarm(options.host, () => this.#scheduleFlush());
    this.#connection = new Connection(options, {
      up: () => this.#up(),
      down: (reason) => this.#down(reason),
      progress: () => this.#moving(),
      message: (message, rest) => this.#message(message, rest),
      fatal: (text) => this.#giveUpAll(text),
    });
  }

  start(): void {
    this.#connection.start();
  }

  /** Starts a command, or a read if `read` is given. The client keeps a reference to `body` until `done` is called. */
  submit(
    body: Uint8Array,
    read: ReadChoice | undefined,
    caller: { readonly deadlineMs: number; readonly done: Done; readonly id?: string | undefined },
  ): Operation {
    const operation = createOperation(body, read, caller, this.#now());
    const refusal = this.#refusal(operation);
    if (refusal !== undefined) {
      this.#callbacks.fail(operation, refusal, 'not-applied');
      // Defer the callback, so that it never runs in the middle of the caller's own code.
      this.#options.host.endOfTurn(() => this.#callbacks.deliver());
      return operation;
    }
    const isCommand = read === undefined;
    const [window, progress] = isCommand ? [this.#commands, this.#commandProgress] : [this.#queries, this.#queryProgress];
    if (window.pending + (isCommand ? this.#ids.pending + this.#ids.inFlight : 0) === 0) progress.began();
    (operation.id === undefined ? window : this.#ids).add(operation);
    this.#login.retry();
    this.#alarm.set(operation.deadlineMs);
    this.#alarm.set(progress.stalledAtMs);
    this.#scheduleFlush();
    return operation;
  }

  /** Cancels an operation whose caller stops waiting. */
  cancel(operation: Operation): void {
    const due = (other: Operation): boolean => other === operation;
    const reason = (): Reason => reasonOf('E_ABORTED', 'the caller stopped waiting.');
    this.#giveUpWhere(due, reason);
  }

  status(): ClientStatus {
    return {
      connected: this.#connection.isUp,
      endpoint: this.#connection.endpoint,
      session: this.#session,
      pending: this.#pending(),
      inFlight: this.#commands.inFlight + this.#ids.inFlight + this.#queries.inFlight,
      sessionsOpened: this.#sessionsOpened,
      linksLost: this.#linksLost,
      malformed: this.#connection.malformed,
    };
  }

  /**
   * Fails all operations and closes the connection. Commands that were sent but not answered get the outcome `unknown`. It is
   * safe to call more than once.
   */
  close(done: () => void): void {
    if (this.#closed) return this.#options.host.endOfTurn(done);
    this.#closed = true;
    this.#alarm.clear();
    this.#sendAlarm.clear();
    this.#giveUpWhere(always, () => reasonOf('E_STOPPED', 'the client was closed.'));
    this.#connection.close(done);
  }

  #now(): number {
    return this.#options.host.monotonicMs();
  }

  #pending(): number {
    return this.#commands.pending + this.#ids.pending + this.#queries.pending;
  }

  #refusal(operation: Operation): Reason | undefined {
    const { body } = operation;
    if (this.#closed) return reasonOf('E_STOPPED', 'the client is closed. Create another one.');
    if (this.#fatal !== undefined) return this.#fatal;
    const tooLarge = this.#connection.isUp ? sizeRefusal(operation, this.#connection.requestLimits) : undefined;
    if (tooLarge !== undefined) return tooLarge;
    const { maxPending, maxPendingBytes } = this.#options;
    if (body.length > maxPendingBytes) {
      const text = `the command has ${body.length} bytes, but the limit is ${maxPendingBytes}. Send less, or raise maxPendingBytes.`;
      return reasonOf('E_TOO_LARGE', text);
    }
    const bytes = this.#commands.pendingBytes + this.#ids.pendingBytes + this.#queries.pendingBytes + body.length;
    if (this.#pending() < maxPending && bytes <= maxPendingBytes) return undefined;
    const text = `too many operations are pending: ${this.#pending()} with ${bytes} bytes (the limits are ${maxPending} operations and ${maxPendingBytes} bytes). Send more slowly.`;
    return reasonOf('E_OVERLOADED', text);
  }

  #scheduleFlush(): void {
    if (this.#isFlushScheduled || this.#closed) return;
    this.#isFlushScheduled = true;
    this.#options.host.endOfTurn(() => {
      this.#isFlushScheduled = false;
      this.#flush();
    });
  }

  /** Sends all operations that were submitted in this turn, in as few frames as possible. */
  #flush(): void {
    if (this.#closed || !this.#connection.isUp) return;
    const now = this.#now();
    if (!this.#login.isDone) return this.#logIn(now);
    if (this.#queries.barrier === undefined && this.#maySend(this.#commandProgress, now))
      this.#flushCommands({ nowMs: now, minMs: this.#commandProgress.timeoutMs });
    if (this.#maySend(this.#queryProgress, now)) {
      const time = { nowMs: now, minMs: this.#queryProgress.timeoutMs };
      for (const run of this.#queries.take(now)) this.#connection.send(queriesMessage(run, time), bodiesOf(run.operations));
    }
    this.#connection.flush();
    if (this.#ids.pending > 0 && !this.#connection.takesIds) this.#giveUpWhere(({ id }) => id !== undefined, takesNoIds);
    this.#callbacks.deliver();
  }

  #logIn(now: number): void {
    const message = this.#pending() > 0 && this.#maySend(this.#login, now) ? this.#login.take() : undefined;
    if (message !== undefined) this.#connection.send(message, []);
    this.#connection.flush();
  }

  #loggedIn(message: ClientLoggedIn): void {
    const reason = this.#login.answered(message);
    if (reason !== undefined) this.#giveUpWhere(always, () => reason);
    else if (message.code === undefined) for (const progress of [this.#commandProgress, this.#queryProgress]) progress.began();
    this.#scheduleFlush();
  }

  #maySend({ backoff }: ProgressTracker | Login, now: number): boolean {
    if (now >= backoff.untilMs) return true;
    this.#sendAlarm.set(backoff.untilMs);
    return false;
  }

  #flushCommands(time: { readonly nowMs: number; readonly minMs: number }): void {
    if (this.#options.sessions) this.#openSession(time.nowMs);
    if (this.#options.sessions && this.#session === 0 && this.#commands.pending > 0) return;
    for (const run of this.#commands.take(time.nowMs)) {
      const session = { id: this.#session, lowestUnanswered: this.#commands.lowestUnanswered };
      this.#connection.send(commandsMessage(run, session, time), bodiesOf(run.operations));
    }
    if (this.#ids.pending > 0 && this.#connection.takesIds)
      this.#ids.flush(time, (message, operation) => this.#connection.send(message, bodiesOf([operation])));
  }

  #openSession(now: number): void {
    if (this.#commands.pending === 0) return;
    const stale = this.#commands.inFlight === 0 && now - this.#sessionUsedMs > sessionIdleMs;
    this.#sessionUsedMs = now;
    if (this.#commands.mustReopen || stale) {
      this.#commands.reopen();
      this.#session = 0;
    }
    if (this.#session !== 0 || this.#opening !== 0) return;
    this.#opening = ++this.#openings;
    this.#connection.send({ kind: 'session-open', request: this.#opening }, []);
  }

  #up(): void {
    // The cluster may have been restored from a backup, and may have given this session's id to another client. So treat the
    // session as stale, and keep it only while commands are in flight, which need it for deduplication.
    if (this.#connection.followsOutage) this.#sessionUsedMs = -Infinity;
    this.#login.linkUp(this.#connection.takesLogins);
    this.#opening = 0;
    this.#commandProgress.began();
    this.#queryProgress.began();
    this.#scheduleFlush();
    // These calls began without a link, or on one to a member with other limits.
    const tooLarge = (operation: Operation): Reason | undefined => sizeRefusal(operation, this.#connection.requestLimits);
    this.#commands.refuse(tooLarge);
    this.#giveUpWhere(
      (operation) => tooLarge(operation) !== undefined,
      (operation) => tooLarge(operation) as Reason,
    );
  }

  #down(reason: string): void {
    this.#linksLost++;
    this.#opening = 0;
    this.#commands.linkLost(
      reasonOf(
        'E_LINK_LOST',
        `the link to the cluster was closed (${reason}). Check whether the command took effect before you send it again.`,
      ),
    );
    this.#ids.linkLost();
    this.#queries.linkLost();
    this.#callbacks.deliver();
  }

  /** Commands and reads share the link, so each may be waiting behind the other. */
  #moving(): void {
    for (const progress of [this.#commandProgress, this.#queryProgress]) if (!progress.isRefused) progress.began();
    const now = this.#now();
    this.#movingSinceMs ??= now;
    if (now - this.#movingSinceMs >= slowReplyMs) this.#slowUntilMs = now + this.#options.stallMs;
  }

  #message(message: RuntimeMessage, rest: Uint8Array): void {
    if (message.kind === 'client-results') this.#results(message, rest);
    else if (message.kind === 'session-opened') this.#opened(message);
    else if (message.kind === 'client-logged-in') this.#loggedIn(message);
    else this.#connection.malformedFrame();
  }

  #opened(message: SessionOpened): void {
    if (message.request !== this.#opening) return;
    this.#opening = 0;
    this.#wasNotReady = message.code === 'E_NOT_READY';
    this.#commandProgress.began();
    if (message.session === 0) {
      this.#commandProgress.backoff.refused();
      // No command waits at this member yet, so leaving costs nothing, and one whose state is wrong would refuse for ever.
      if (this.#wasNotReady || failoverCodes.has(message.code ?? '')) this.#connection.turnedAway();
    } else {
      this.#session = message.session;
      this.#sessionsOpened++;
      this.#commandProgress.backoff.accepted();
    }
    this.#scheduleFlush();
  }

  #results(message: ClientResults, rest: Uint8Array): void {
    const answers = answersOf(message, rest);
    if (answers === undefined) return this.#connection.malformedFrame();
    // The member is waiting for a slow link to another member.
    if (answers.length === 0) return this.#moving();
    // Ignore replies from an earlier session, in which the same numbers meant other commands.
    if (message.of === 'commands' && message.session !== this.#session && message.session !== 0) return;
    const progress = message.of === 'commands' ? this.#commandProgress : this.#queryProgress;
    let refused = false;
    let stopped = false;
    for (const received of answers) {
      const answer = this.#login.review(received);
      const commands = answer.number < firstIdNumber ? this.#commands : this.#ids;
      const window = message.of === 'commands' ? commands : this.#queries;
      const sentOnce = window.answered(answer);
      const { code } = answer;
      const retryable = code !== undefined && isRetryable(code);
      refused ||= retryable && !answer.isLate;
      stopped ||= code !== undefined && failoverCodes.has(code);
      // Only a final reply counts as progress, because a member in a minority partition also responds quickly, with retryable
      // errors.
      progress.isRefused = code === 'E_NOT_READY' || code === 'E_UNAVAILABLE';
      this.#wasNotReady = code === 'E_NOT_READY';
      if (retryable) continue;
      progress.progressed(sentOnce);
      this.#queries.saw(message.served?.applied);
    }
    if (refused) progress.backoff.refused();
    else progress.backoff.accepted();
    if (!refused && (message.of === 'commands' || this.#commands.pending + this.#ids.pending === 0)) this.#connection.served();
    this.#callbacks.deliver();
    this.#afterResults(message, stopped);
  }

  #afterResults(message: ClientResults, stopped: boolean): void {
    if (this.#closed) return;
    const { leader } = message;
    this.#movingSinceMs = undefined;
    // On a slow link, sending everything again costs more than the detour through a follower. In a backlog, the commands that are sent
    // again would get their replies only after all others.
    const isInTransfer = (): boolean =>
      (this.#pending() > 0 && this.#now() < this.#slowUntilMs) || this.#now() - this.#commands.oldestStartMs > backlogMs;
    if (stopped && this.#mayLeave()) this.#connection.turnedAway();
    else if (leader !== undefined && leader !== this.#connection.member && !isInTransfer() && this.#mayLeave())
      this.#connection.follow(leader);
    if (this.#pending() > 0) this.#scheduleFlush();
  }

  /**
   * True if the client may close its link. Without sessions, that would leave the outcome of outstanding commands unknown, so the
   * client stays while a caller waits for one.
   */
  #mayLeave(): boolean {
    return this.#options.sessions || !this.#commands.isAwaited();
  }

  #wake(): void {
    if (this.#closed) return;
    const now = this.#now();
    this.#giveUpWhere(
      (operation) => operation.deadlineMs <= now,
      () => this.#lateReason(),
    );
    let nextMs = Infinity;
    const visit = (operation: Operation): void => {
      if (operation.done !== undefined && operation.deadlineMs < nextMs) nextMs = operation.deadlineMs;
    };
    this.#commands.each(visit);
    this.#ids.each(visit);
    this.#queries.each(visit);
    this.#watchStall(now);
    this.#alarm.set(nextMs);
  }

  /** Fails over to another member if pending commands or reads have stalled. */
  #watchStall(now: number): void {
    if (this.#pending() === 0) return;
    const stalled = [
      this.#isStalled(
        this.#commandProgress,
        this.#opening !== 0 || [this.#commands, this.#ids].some((window) => this.#awaits(window, this.#commandProgress)),
        now,
      ),
      this.#isStalled(this.#queryProgress, this.#login.isWaiting || this.#awaits(this.#queries, this.#queryProgress), now),
    ];
    if (!stalled.includes(true) || !this.#connection.isUp || !this.#mayLeave()) return;
    this.#connection.stalled();
  }

  /** A member that keeps refusing at once has no operation in flight most of the time, and yet does not serve. */
  #awaits({ inFlight, pending }: CommandWindow | IdWindow | QueryWindow, { isRefused }: ProgressTracker): boolean {
    return inFlight > 0 || (pending > 0 && isRefused);
  }

  #isStalled(progress: ProgressTracker, waits: boolean, now: number): boolean {
    const late = now >= progress.stalledAtMs;
    if (late && waits) progress.stalled();
    else if (late) progress.began();
    this.#alarm.set(progress.stalledAtMs);
    return late && waits;
  }

  #lateReason(): Reason {
    const { attempts, failures, isUp, isRedialling, endpoint } = this.#connection;
    if (this.#wasNotReady && (isUp || isRedialling))
      return reasonOf(
        'E_TIMEOUT',
        'no member took the call before the deadline. The last one was not ready, and its log says why.',
      );
    if (isUp) return reasonOf('E_TIMEOUT', `no response before the deadline. The client is connected to ${endpoint}.`);
    if (isRedialling) return reasonOf('E_TIMEOUT', `no response before the deadline. The client is reconnecting to ${endpoint}.`);
    const latestFirst = [...failures].map((failure) => failure.join(': ')).toReversed();
    const text = `no member could be reached, attempts=${attempts} (last: ${latestFirst.join('; before: ')}). Check the endpoints and the cluster.`;
    return reasonOf('E_UNAVAILABLE', text);
  }

  #giveUpWhere(due: (operation: Operation) => boolean, reason: (operation: Operation) => Reason): void {
    // The operations behind a barrier may be sent once it has failed.
    if (this.#queries.barrier !== undefined) this.#scheduleFlush();
    this.#commands.giveUp(due, reason);
    this.#ids.giveUp(due, reason);
    this.#queries.giveUp(due, reason);
    this.#callbacks.deliver();
  }

  #giveUpAll(text: string): void {
    const reason = fatalReason(text);
    this.#fatal = reason;
    this.#giveUpWhere(always, () => reason);
  }
}

// The errors that trigger failover, because the member is stopping or is cut off from the leader.
const failoverCodes: ReadonlySet<string> = new Set(['E_STOPPED', 'E_NO_LEADER']);

const always = (): boolean => true;
