import { at, ConsensusError, frameHead, frameTypes, isBytes, parseFrame } from '@quorate/interface';
import type { Admission, LinkId, MemberId, Transport, TransportHandlers } from '@quorate/interface';
import type { ClientCommands, ClientLogin, ClientQueries, RuntimeMessage, SessionOpen } from '@quorate/runtime';
import { pacedClientVersion, PacedTransport, textOf } from '@quorate/runtime/internal';
import type { AppliedState } from '../apply/applied-state.ts';
import type { Uses } from '../components.ts';
import type { PeerAdmission } from '../peers/admission.ts';
import type { PollHandler } from '../replica-hooks.ts';
import { Answers, ClientLink } from './client-answers.ts';
import { pacedClient } from './client-pacing.ts';
import { GuardedRequests } from './guarded-requests.ts';
import { ClientPolls } from './client-polls.ts';
import { ClientSessions } from './client-sessions.ts';
import { envelopeKinds } from '../apply/envelope.ts';
import { fitsFrame } from './fits-frame.ts';
import { GuardedLink, refusedSession } from './guarded-link.ts';
import type { ReplicaContext } from '../replica-context.ts';
import type { Proposals } from '../commands/proposals.ts';
import type { Reads } from '../reads/reads.ts';
import type { LinkStatus } from '../replica-status.ts';
import type { CallerCommands } from '../commands/caller-commands.ts';
import { storedId } from './stored-id.ts';
import type { Done } from '../replica.ts';

/**
 * All requests that are shed under load share this error. Only its code is sent, and creating an error costs more than the rest
 * of a rejection.
 */
const overloaded = new ConsensusError('E_OVERLOADED', 'this member is overloaded. Try again later.', 'not-applied');
const cutOff = new ConsensusError('E_NO_LEADER', 'this member reaches no leader. Ask another member.', 'not-applied');
/** The sizes of the clients' send queues are checked each time this many bytes have been sent. */
const queueCheckBytes = 1_048_576;
/** An incomplete request counts as queued after this time. Bursts of many clients on fast links end sooner. */
const slowRequestMs = 2000;
/** The shortest time between two rounds of notices to waiting clients, and between two checks of slow requests. */
const roundMs = 250;
/** A follower asks for one round of patience per so many bytes that the client would have to send again. */
const bytesPerRound = 4096;

/** The maximum length of a user name, password or token. It bounds what an unauthenticated client can make the member process. */
const maxCredentialLength = 16_384;

/** One client with its unanswered requests. */
interface Client {
  readonly state: ClientLink;
  readonly isPaced: boolean;
  /** Undefined if the member has no `clientGuard`. */
  readonly guard: GuardedLink | undefined;
  /** Defined if `guard` is. */
  readonly requests: GuardedRequests<ClientCommands | ClientQueries> | undefined;
  readonly queries: Answers;
  /** The replies to commands, by session id. */
  readonly commands: Map<number, Answers>;
}

/**
 * Serves the sessions, commands and reads of native clients, on a transport that is separate from the one between members. For
 * backpressure, each link may have at most `limits.clientBytes` of unanswered requests.
 */
export class NativeClientServer<M> {
  /** Undefined unless the member serves long polls. */
  private polls: ClientPolls<M> | undefined;
  private readonly member: ReplicaContext<M>;
  private readonly transport: Transport;
  private readonly admission: Uses<PeerAdmission<M>, 'hello' | 'admit'>;
  private readonly proposals: Uses<Proposals<M>, 'refusals' | 'submit'>;
  private readonly reads: Uses<Reads<M>, 'applied' | 'query'>;
  private readonly callers: Uses<CallerCommands<M>, 'submit'>;
  private readonly cutLink: { readonly cutOffAtMs: number };
  private readonly sessions: ClientSessions<M>;
  private readonly clients = new Map<LinkId, Client>();
  private readonly due = new Set<Answers>();
  private unflushed = false;
  /** The number of bytes sent since the send queues were last checked. */
  private uncheckedBytes = 0;
  private nextCheckMs = 0;
  private nextNoticeMs = 0;

  constructor(
    transport: Transport,
    parts: {
      member: ReplicaContext<M>;
      admission: Uses<PeerAdmission<M>, 'hello' | 'admit'>;
      apply: AppliedState;
      commands: Uses<CallerCommands<M>, 'submit'>;
      proposals: Uses<Proposals<M>, 'refusals' | 'submit'>;
      reads: Uses<Reads<M>, 'applied' | 'query'>;
    },
    cutLink: { readonly cutOffAtMs: number },
  ) {
    this.transport = transport;
    this.member = parts.member;
    this.admission = parts.admission;
    this.proposals = parts.proposals;
    this.reads = parts.reads;
    this.callers = parts.commands;
    this.cutLink = cutLink;
    this.sessions = new ClientSessions(parts);
  }

  /** A service's clients have sessions only, because its limits do not count the memory of ids. */
  private get takesIds(): boolean {
    return this.member.options.service === '';
  }

  servePolls(handler: PollHandler): void {
    this.polls = new ClientPolls(this.member, handler);
  }

  handlers(receive: (link: LinkId, frame: Uint8Array) => void): TransportHandlers {
    const { member } = this;
    const { commandBytes, clientBytes } = member.options.limits;
    const requestLimits = { commandBytes: Math.min(commandBytes, clientBytes), readBytes: clientBytes };
    const currentHello = (): Uint8Array => this.admission.hello(false, { takesClientIds: this.takesIds, requestLimits });
    return {
      // The members may agree on their history after the transport has started.
      get hello() {
        return currentHello();
      },
      self: member.options.self,
      admit: (hello) => {
        const { clientLinks } = member.options.limits;
        if (this.clients.size < clientLinks) return this.admit(hello);
        return {
          refuse: `E_OVERLOADED: this member has reached its limit of ${clientLinks} native clients. Use another member.`,
        };
      },
      linkUp: (peer, link) => member.post(() => this.linkUp(link, peer === pacedClient)),
      linkDown: (_peer, link) => member.post(() => this.linkDown(link)),
      frame: receive,
      progress: () => member.post(() => this.checkSlowRequests()),
      drained: () => {},
      trouble: (_peer, text) => member.log('warn', `${text} (native clients)`),
    };
  }

  private admit(bytes: Uint8Array): Admission {
    const admission = this.admission.admit(bytes, 'client');
    const hello = this.member.options.runtimeCodec.decode(bytes);
    const isPaced = hello?.kind === 'hello' && hello.maxVersion >= pacedClientVersion;
    return isPaced && 'peer' in admission ? { ...admission, peer: pacedClient } : admission;
  }

  /**
   * Called while a slow link to a peer carries the log, or calls wait in a backlog. Waiting clients get a reply without results, so that they do not send everything
   * again to another member. A follower may be the only slow member, so it keeps its clients only for a limited time.
   */
  logAdvances(peer: MemberId | undefined): void {
    const { member } = this;
    if (member.now() < this.nextNoticeMs || !(member.leading || peer === member.leader)) return;
    this.nextNoticeMs = member.now() + roundMs;
    const empty = { session: 0, numbers: [], codes: [], lengths: [], leader: undefined };
    for (const { state, isPaced } of this.clients.values()) {
      if (!isPaced || state.bytes === 0 || state.waitedRounds++ === 0 || state.queuedBytes > 0) continue;
      if (member.leading || state.waitedRounds * bytesPerRound <= state.bytes)
        this.send(state, { kind: 'client-results', of: 'commands', ...empty }, []);
    }
  }

  private linkUp(link: LinkId, isPaced: boolean): void {
    this.checkSlowRequests();
    const state = new ClientLink(this.transport, link, this.member.options.limits.clientBytes);
    const queries = new Answers(state, { of: 'queries', session: 0 }, this.due);
    const { clientGuard } = this.member.options;
    const warn = (text: string): void => this.member.log('warn', text);
    const guard = clientGuard && new GuardedLink(clientGuard, { state, remote: this.transport.remoteOf?.(link) }, warn);
    const requests: Client['requests'] =
      guard && new GuardedRequests(this.member, state, (message, raw, untilMs) => this.serve(client, message, raw, untilMs));
    const client: Client = { state, isPaced, guard, requests, queries, commands: new Map() };
    this.clients.set(link, client);
  }

  private linkDown(link: LinkId): void {
    const client = this.clients.get(link);
    if (client !== undefined) client.state.up = false;
    this.clients.delete(link);
  }

  frame(link: LinkId, bytes: Uint8Array): void {
    const client = this.clients.get(link);
    if (client === undefined) return;
    this.member.counters.framesIn += 1;
    const frame = parseFrame(bytes);
    const head = frame?.type === frameTypes.runtime && frame.group === 0 ? frame.head : undefined;
    const message = head === undefined ? undefined : this.member.options.runtimeCodec.decode(head);
    if (frame !== undefined && message !== undefined && this.take(client, message, frame.rest)) return;
    this.member.counters.malformed += 1;
    this.linkDown(link);
    this.transport.closeLink(link, 'E_DECODE: a malformed frame. Use a client of the same release as the members.');
  }

  private take(client: Client, message: RuntimeMessage, raw: Uint8Array): boolean {
    if (message.kind === 'client-commands' || message.kind === 'client-queries') {
      if (!fitsFrame(message.lengths, raw) || (message.kind === 'client-commands' && !this.isValid(message))) return false;
      if (client.requests === undefined) this.serve(client, message, raw, Number.POSITIVE_INFINITY);
      else client.requests.take(message, raw);
      return true;
    }
    if (message.kind === 'session-open' && raw.length === 0) return this.openSession(client, message);
    if (message.kind === 'client-login' && raw.length === 0) return this.logIn(client, message);
    return false;
  }

  private isValid({ first, session, id, lengths }: ClientCommands): boolean {
    return first >= 1 && (id === undefined || (this.takesIds && session === 0 && lengths.length === 1));
  }

  private serve(client: Client, message: ClientCommands | ClientQueries, raw: Uint8Array, untilMs: number | undefined): number {
    if (message.kind === 'client-commands') return this.commands(client, message, raw, untilMs);
    return this.queries(client, message, raw, untilMs);
  }

  private commands({ state, guard, commands }: Client, message: ClientCommands, raw: Uint8Array, untilMs?: number): number {
    const { session, id } = message;
    const shed = untilMs === undefined ? overloaded : undefined;
    let answers = commands.get(session);
    if (answers === undefined) {
      for (const [name, other] of commands) if (other.idle) commands.delete(name);
      answers = new Answers(state, { of: 'commands', session }, this.due);
      commands.set(session, answers);
    }
    const deadlineMs = this.member.now() + message.deadlineMs;
    const refusal = shed ?? (guard && (guard.admit() ?? this.sessions.refusal(session, guard))) ?? this.cutOffRefusal();
    if (refusal === undefined) answers.owner = guard?.owner;
    // The client has moved past the rejected number, which an earlier link may have got applied. So that number no longer blocks
    // later ones.
    if (guard !== undefined && message.lowestUnanswered > answers.missing) answers.missing = Number.POSITIVE_INFINITY;
    let number = message.first;
    let start = 0;
    for (const length of message.lengths) {
      if (guard !== undefined && number > message.first && this.member.now() >= (untilMs ?? Infinity)) break;
      const sent = raw.subarray(start, start + length);
      const token = number;
      start += length;
      number += 1;
      if (answers.expects(token)) continue;
      const hasRoom = token <= answers.missing && this.proposals.refusals.hasCapacity && this.hasCredit(state, length);
      const command = refusal ?? (hasRoom ? (guard?.check(sent, 'command') ?? sent) : overloaded);
      if (!isBytes(command)) {
        if (session !== 0) answers.missing = Math.min(answers.missing, token);
        this.refuse(answers, token, command);
        continue;
      }
      if (token === answers.missing) answers.missing = Number.POSITIVE_INFINITY;
      answers.expect(token, length);
      const slackMs = message.slacksMs?.[token - message.first];
      if (id !== undefined) {
        const done: Done = (error, result) => answers.answer(token, error, result, true);
        const stored = storedId(id, guard?.owner ?? '');
        if (typeof stored === 'string') this.callers.submit(command, deadlineMs, { id: stored }, done, { slackMs, sent });
        else done(stored, undefined);
        continue;
      }
      const { lowestUnanswered } = message;
      const position = session === 0 ? undefined : { session, sequence: token, lowestUnanswered };
      const kind = session === 0 ? envelopeKinds.command : envelopeKinds.sessionCommand;
      this.proposals.submit({ kind, command, position, deadlineMs, slackMs, receiver: answers, token });
    }
    return number - message.first;
  }

  private queries({ state, guard, queries }: Client, message: ClientQueries, raw: Uint8Array, untilMs?: number): number {
    const shed = untilMs === undefined ? overloaded : undefined;
    const deadlineMs = this.member.now() + message.deadlineMs;
    state.wantsReports ||= message.wantsReports === true;
    const after = message.after?.index;
    const level = after === undefined ? message.consistency : 'session';
    const needsLeader = level === 'linearizable' && this.member.options.readFrom !== 'quorum';
    const refusal = shed ?? guard?.admit() ?? (needsLeader ? this.cutOffRefusal() : undefined);
    let token = message.first;
    let start = 0;
    for (const length of message.lengths) {
      if (guard !== undefined && token > message.first && this.member.now() >= (untilMs ?? Infinity)) break;
      const sent = raw.subarray(start, start + length);
      if (refusal === undefined && this.polls?.handler.isPoll(sent) === true && this.hasCredit(state, length)) {
        if (!queries.expects(token)) this.polls.take({ guard, queries }, token, sent);
      } else if (!queries.expects(token)) {
        const request = refusal ?? (this.hasCredit(state, length) ? (guard?.check(sent, 'query') ?? sent) : overloaded);
        if (isBytes(request)) {
          queries.expect(token, length);
          const onServed = queries.reporter(token);
          const slackMs = message.slacksMs?.[token - message.first];
          this.reads.query({ request, deadlineMs, slackMs, receiver: queries, token, consumer: state, after, onServed }, level);
        } else this.refuse(queries, token, request);
      }
      start += length;
      token += 1;
    }
    return token - message.first;
  }

  /** A client that is told at once can turn to a member that has a leader, instead of waiting for its stall timeout. */
  private cutOffRefusal(): ConsensusError | undefined {
    return this.member.now() >= this.cutLink.cutOffAtMs ? cutOff : undefined;
  }

  private hasCredit(state: ClientLink, bytes: number): boolean {
    return state.bytes + bytes <= this.member.options.limits.clientBytes;
  }

  private refuse(answers: Answers, token: number, error: ConsensusError): void {
    if (error === overloaded) this.member.counters.overloaded += 1;
    answers.answer(token, error, undefined);
  }

  private openSession({ state, guard }: Client, { request }: SessionOpen): boolean {
    const answer = (session: number, error?: ConsensusError): void =>
      this.send(state, { kind: 'session-opened', request, session, code: error?.code }, []);
    if (guard?.admit() !== undefined) answer(refusedSession);
    else if (this.cutOffRefusal() === undefined) this.sessions.open(guard?.owner ?? '', answer);
    else answer(0, cutOff);
    return true;
  }

  private logIn({ state, guard }: Client, { user, password, token }: ClientLogin): boolean {
    if (guard === undefined || Math.max(user.length, password.length, token.length) > maxCredentialLength) return false;
    guard.logIn({ user, password, token }, (wrong) =>
      this.member.post(() => {
        const error = wrong ?? guard.refusalAfterLogin();
        this.send(state, { kind: 'client-logged-in', code: error?.code, text: error === undefined ? '' : textOf(error) }, []);
      }),
    );
    return true;
  }

  /** Sends the replies of this turn, in one frame per client and session. */
  flush(): void {
    if (this.due.size > 0) {
      for (const answers of this.due) this.sendAnswers(answers);
      this.due.clear();
    }
    if (!this.unflushed) return;
    this.unflushed = false;
    this.transport.flush();
    if (this.uncheckedBytes >= queueCheckBytes) this.checkQueues();
  }

  private sendAnswers(answers: Answers): void {
    // A lagging member may have accepted these commands before it knew who owns their session, so check the owner again.
    if (answers.owner !== undefined && this.sessions.isForeign(answers.session, answers.owner)) answers.withhold();
    const { numbers, codes, lengths, results, session, of } = answers;
    if (of === 'commands' || answers.link.bytes === 0) answers.link.waitedRounds = 0;
    answers.numbers = [];
    answers.codes = [];
    answers.lengths = [];
    answers.results = [];
    const bound = this.member.options.limits.forwardBytes;
    const leader = this.member.role?.leader;
    let from = 0;
    let fromResult = 0;
    while (from < numbers.length) {
      let to = from;
      let toResult = fromResult;
      let bytes = 0;
      do {
        const length = at(lengths, to);
        bytes += length;
        if (length > 0) toResult += 1;
        to += 1;
      } while (to < numbers.length && bytes + at(lengths, to) <= bound);
      const part = { numbers: numbers.slice(from, to), codes: codes.slice(from, to), lengths: lengths.slice(from, to) };
      const message = answers.link.withHistory({ kind: 'client-results', session, ...part, leader, of }, this.member.history);
      const served = answers.link.wantsReports
        ? { applied: this.reads.applied, methods: answers.takeMethods(part.numbers) }
        : undefined;
      this.send(answers.link, served === undefined ? message : { ...message, served }, results.slice(fromResult, toResult));
      from = to;
      fromResult = toResult;
    }
  }

  private send(state: ClientLink, message: RuntimeMessage, raw: readonly Uint8Array[]): void {
    if (!state.up) return;
    this.unflushed = true;
    this.member.counters.framesOut += 1;
    const head = frameHead(frameTypes.runtime, 0, this.member.options.runtimeCodec.encode(message));
    for (const { length } of raw) this.uncheckedBytes += length;
    this.transport.send(state.link, 'log', [head, ...raw]);
  }

  private checkSlowRequests(): void {
    if (this.member.now() < this.nextCheckMs) return;
    this.nextCheckMs = this.member.now() + roundMs;
    this.checkQueues();
  }

  /**
   * Limits the memory held by replies that clients have not read, and by requests that arrive slowly. While the total exceeds the
   * limit, the client with the most is disconnected.
   */
  private checkQueues(): void {
    this.uncheckedBytes = 0;
    const { clientQueueBytes } = this.member.options.limits;
    const paced = this.transport instanceof PacedTransport ? this.transport : undefined;
    const beforeMs = this.member.now() - slowRequestMs;
    const links = [...this.clients.keys()]
      .map((link) => ({ link, queuedBytes: this.transport.queuedBytes(link) + (paced?.arrivingBytes(link, beforeMs) ?? 0) }))
      .toSorted((a, b) => b.queuedBytes - a.queuedBytes);
    let bytes = links.reduce((sum, link) => sum + link.queuedBytes, 0);
    for (const { link, queuedBytes } of links) {
      if (bytes <= clientQueueBytes) return;
      bytes -= queuedBytes;
      this.linkDown(link);
      this.transport.closeLink(
        link,
        `E_OVERFLOW: clients have more than ${clientQueueBytes} bytes of unread responses and incomplete requests, and this client has the most. Read responses faster, or send less at a time.`,
      );
    }
  }

  get linked(): number {
    return this.clients.size;
  }

  status(): readonly LinkStatus[] {
    return [...this.clients.values()].map(({ state: { link } }) => ({
      peer: 0,
      kind: 'client',
      queuedBytes: this.transport.queuedBytes(link),
      gatedBytes: 0,
    }));
  }
}
