import type { IncomingMessage, ServerResponse } from 'node:http';
import type { ConsensusError } from '@quorate/interface';
import { sendBody, type HttpTarget } from '@quorate/server/service';
import type { AccessLevel } from '../access/access.ts';
import { submit, type Member } from '../agent/member.ts';
import type { Command, Op, Reply } from '../machine/commands.ts';
import type { HealthState } from '../machine/health-state.ts';
import type { RunningMember } from '../running-member.ts';
import { HttpError, httpErrorOf } from './http-error.ts';
import type { BlockingReads } from './reads/blocking-reads.ts';
import type { ReadResult, Watch } from './reads/read.ts';
import { parseDuration } from './request/duration.ts';
import { Fields, parseJson } from './request/fields.ts';
import { Query } from './request/query.ts';
import { tokenOf } from './request/token.ts';
import { ignoredFields, ignoredParameters, refuseUnknownFields } from './request/unused-inputs.ts';
import type { Route } from './route.ts';

/** What all calls of a member share. */
export interface CallContext {
  readonly running: Pick<RunningMember, 'member' | 'agent' | 'access' | 'datacenter' | 'version'>;
  readonly reads: BlockingReads;
  /** What {@link Call.logIgnored} has logged. */
  readonly ignored: Set<string>;
}

/** These commands may be applied twice, so one that may have been lost with its leader is submitted again. */
const idempotent = new Set<Op>(['renewSession', 'destroySession']);
/** Clients choose how to spell a field, so the number that is remembered and logged needs a bound. */
const maxIgnored = 100;
const noBody = Buffer.alloc(0);

/** One request to Consul's API, and the means to answer it. A callback that is passed to a method may throw an `HttpError`. */
export class Call {
  readonly running: CallContext['running'];
  readonly member: Member;
  readonly response: ServerResponse;
  /** The path and the query as they were sent. */
  readonly target: HttpTarget;
  readonly query: Query;
  /** The decoded part of the path after the route's: a key, a name or an id. */
  rest = '';
  #body: Buffer = noBody;
  #hasUnreadBody = false;
  readonly #context: CallContext;
  readonly #request: IncomingMessage;
  readonly #fields: Fields[] = [];

  constructor(context: CallContext, request: IncomingMessage, response: ServerResponse, target: HttpTarget) {
    this.#context = context;
    this.#request = request;
    this.running = context.running;
    this.member = context.running.member;
    this.response = response;
    this.target = target;
    this.query = new Query(target.query);
  }

  get body(): Buffer {
    this.#hasUnreadBody = false;
    return this.#body;
  }

  set body(body: Buffer) {
    this.#body = body;
    // Some clients send an empty object for no body.
    this.#hasUnreadBody = body.length > '{}'.length;
  }

  /** True if the call has been answered, or its client has left. */
  get isOver(): boolean {
    return this.response.headersSent || this.response.destroyed;
  }

  /** True if the call may be answered from this member's state. The age of that is unknown, so `max_stale` rules it out. */
  get isStale(): boolean {
    const maxStaleMs = parseDuration(this.query.get('max_stale') || '0');
    if (maxStaleMs === undefined) throw new HttpError(400, 'Invalid max_stale value: use a duration, such as "5s".');
    return this.query.isOn('stale') && maxStaleMs <= 0;
  }

  /** Logs the inputs that the route has not read, once for each member. A call that has failed may not have come to them. */
  logIgnored({ method, path }: Route): void {
    if (!this.response.headersSent || this.response.statusCode !== 200) return;
    const ofBody = this.#hasUnreadBody ? ['the body'] : this.#fields.flatMap(ignoredFields);
    for (const input of [...ofBody, ...ignoredParameters(this.query)]) this.warnOnce(`${input} of ${method} ${path} is ignored`);
  }

  /** Logs a warning about an input that has no effect, unless this member has already logged that warning. */
  warnOnce(text: string): void {
    const { ignored } = this.#context;
    if (ignored.has(text) || ignored.size >= maxIgnored) return;
    ignored.add(text);
    this.member.logger.warn(text);
  }

  /** Returns what `read` makes of the JSON body, or of a part of it. Throws a 400 if that is not an object, or has an unknown field. */
  readFields<T>(read: (fields: Fields) => T, value: unknown = parseJson(this.body) ?? {}, what = 'the body'): T {
    const fields = new Fields(value, what);
    const result = read(fields);
    refuseUnknownFields(fields);
    this.#fields.push(fields);
    return result;
  }

  /** Throws a 403 unless the client has this level. */
  require(level: AccessLevel): void {
    const denial = this.running.access.httpDenial(level, this.#request.socket, tokenOf(this.#request));
    if (denial !== undefined) throw new HttpError(403, `Permission denied: ${denial}`);
  }

  /** Replicates a command and passes its reply to `done`, or answers with the cluster's error. */
  submit<O extends Op>(command: Command<O> & { readonly op: O }, done: (reply: Reply<O>) => void, urgent = false): void {
    const finish = (error: ConsensusError | undefined, reply: Reply<O>): void => this.proceed(error, () => done(reply));
    const repeatOrFinish: typeof finish = (error, reply) =>
      error?.code === 'E_NOT_LEADER' && idempotent.has(command.op)
        ? submit<O>(this.member, command, finish, urgent)
        : finish(error, reply);
    submit<O>(this.member, command, repeatOrFinish, urgent);
  }

  /**
   * Answers with what `read` returns, following the parameters `stale`, `consistent`, `index` and `wait`. A blocking query calls
   * `read` again after each change that `watch` names. Without `watch` the call never blocks.
   */
  read(watch: Watch | undefined, read: (state: HealthState) => ReadResult): void {
    this.#context.reads.start(this, watch, read);
  }

  /** Calls `read` once the state is as fresh as the call demands. It is for reads that build their own answer. */
  whenFresh(read: () => void): void {
    this.#context.reads.queue.addWhenFresh(this, read);
  }

  /** Calls `next` if this version of the state machine is active, so that all members can apply `what`. Otherwise answers with 400. */
  withVersion(version: number, what: string, next: () => void): void {
    const isActive = (): boolean => this.member.machine.activeVersion >= version;
    if (isActive()) return next();
    // A member that has just started may not have applied the activation yet.
    this.whenFresh(() => {
      if (!isActive()) throw new HttpError(400, `${what} works once all members have been upgraded and are connected.`);
      next();
    });
  }

  /** Answers with a small JSON value. */
  json(value: unknown): void {
    this.send(200, JSON.stringify(value), 'application/json');
  }

  /** Answers with this body, by default with 200 and none. */
  send(status = 200, body: string | Buffer = '', type = 'text/plain; charset=utf-8'): void {
    sendBody(this.response, status, { 'Content-Type': type }, body);
  }

  fail({ status, message }: HttpError): void {
    if (this.isOver) return;
    // The text may quote the request.
    this.response.setHeader('X-Content-Type-Options', 'nosniff');
    this.send(status, message);
  }

  /** Answers with `error` if there is one. Otherwise runs `next`, and answers with whatever it throws. */
  proceed(error: ConsensusError | undefined, next: () => void): void {
    if (error !== undefined) return this.fail(httpErrorOf(error));
    try {
      next();
    } catch (thrown) {
      if (thrown instanceof HttpError) return this.fail(thrown);
      this.member.logger.warn('a request failed unexpectedly', { error: String((thrown as Error).stack) });
      this.fail(new HttpError(500, "Internal error. See the member's log."));
    }
  }
}
