import { encodeConfig, frameHead, frameTypes } from '@quorate/interface';
import type { Config, ConsensusError, LinkId, TransportHandlers } from '@quorate/interface';
import type { Hello, Presence, RuntimeMessage } from '@quorate/runtime';
import { scaledWaitMs, textOf } from '@quorate/runtime/internal';
import type { Uses } from '../components.ts';
import { missingIncarnations } from '../incarnations/compare-incarnations.ts';
import type { IncarnationTracker } from '../incarnations/incarnation-tracker.ts';
import type { ReplicaContext } from '../replica-context.ts';
import type { PeerLinks } from '../peers/links.ts';
import type { ChangeCall } from './change-call.ts';
import { nextJoinStep } from './join-rules.ts';
import type { MemberRequest } from './member-calls.ts';
import type { Membership } from './membership.ts';
import type { Refusal } from './plan-change.ts';
import type { Contacts, RepairHandler } from './repair-handler.ts';

/** The limit for requests in progress, and for admitted requests whose links are not up yet. A joiner beyond it asks again. */
const maxRequests = 16;
/** How long a request may take at the default election timeout. The asker waits longer. */
const timeoutMs = 5000;
/** A joiner has no id yet. Its connection is admitted under a number above all member ids, by which its link is recognised. */
const firstTicket = 2 ** 48;

type JoinHello = Hello & { readonly presence: Presence };

interface JoinRequest {
  readonly link: LinkId;
  readonly hello: JoinHello;
  readonly deadlineMs: number;
  call?: ChangeCall;
}

/**
 * Serves the processes that ask this member to add them to the cluster, or to replace a damaged member. The request is part of the hello, so it has passed the
 * transport's authentication and `PeerAdmission` before anything is done for it.
 */
export class JoinRequests<M> {
  private readonly parts: {
    readonly member: ReplicaContext<M>;
    readonly links: PeerLinks;
    readonly membership: Uses<Membership<M>, 'pending' | 'begin'>;
    readonly tracker: Uses<IncarnationTracker<M>, 'isEnabled' | 'report'>;
  };
  private readonly admitted = new Map<number, JoinHello>();
  private readonly requests = new Map<LinkId, JoinRequest>();
  private nextTicket = firstTicket;

  constructor(parts: JoinRequests<M>['parts']) {
    this.parts = parts;
  }

  /** Returns handlers for the transport between members that serve joiners, and leave everything else to `others`. */
  handlers(others: TransportHandlers): TransportHandlers {
    const { member } = this.parts;
    if (member.options.allowJoin === undefined && member.options.repairs === undefined) return others;
    return {
      ...others,
      admit: (bytes, credentials) => {
        const verdict = others.admit(bytes, credentials);
        const hello = 'refuse' in verdict ? undefined : member.options.runtimeCodec.decode(bytes);
        if (hello?.kind !== 'hello' || hello.join === undefined || hello.presence === undefined) return verdict;
        this.admitted.delete(this.nextTicket - maxRequests);
        this.admitted.set(this.nextTicket, { ...hello, presence: hello.presence });
        return { ...verdict, peer: this.nextTicket++ };
      },
      linkUp: (peer, link, kind) =>
        peer < firstTicket ? others.linkUp(peer, link, kind) : member.post(() => this.begin(peer, link)),
      linkDown: (peer, link, reason) =>
        peer < firstTicket ? others.linkDown(peer, link, reason) : member.post(() => this.cancel(link)),
      trouble: (peer, text) => others.trouble(peer !== undefined && peer < firstTicket ? peer : undefined, text),
    };
  }

  private begin(ticket: number, link: LinkId): void {
    const { member } = this.parts;
    const hello = this.admitted.get(ticket);
    this.admitted.delete(ticket);
    if (hello === undefined || this.requests.size >= maxRequests)
      return this.refuse(link, { code: 'E_OVERLOADED', text: 'too many processes are asking to join. Try again later.' });
    const request = { link, hello, deadlineMs: member.now() + scaledWaitMs(timeoutMs, member.protocols.core.electionTimeoutMs) };
    this.requests.set(link, request);
    const refusal = this.staleness(hello) ?? this.repairsFor(hello)?.screen(hello, member.roster.config, this.contacts);
    return refusal === undefined ? this.call(request, { do: 'list' }) : this.refuse(link, refusal);
  }

  /** A member on a stale directory must not replace the member that may hold what the directory lacks. */
  private staleness({ join, presence }: JoinHello): Refusal | undefined {
    const { member, tracker } = this.parts;
    const { self, name } = member.options;
    const witnessed = join?.repair?.witnessed?.known.find((history) => history.member === self);
    const [own] = tracker.isEnabled ? tracker.report().known : [];
    if (witnessed === undefined || own === undefined || missingIncarnations(witnessed, own).length === 0) return undefined;
    const text = `${name} runs on an older copy of its data directory than ${presence.name} has seen, so ${presence.name} keeps its damaged data. Start ${name} with its newest data.`;
    return { code: 'E_NOT_READY', text };
  }

  private repairsFor({ join }: Hello): RepairHandler | undefined {
    return join?.repair === undefined ? undefined : this.parts.member.options.repairs;
  }

  private get contacts(): Contacts {
    const { member, links, membership } = this.parts;
    return {
      hasRun: (id) => member.identity?.peerDisks.has(id) === true,
      isLinked: (id) => id === member.options.self || links.linkOf(id) !== undefined,
      isOverdue: membership.pending.isOverdue,
      overdueMs: membership.pending.overdueMs,
    };
  }

  /** Stops working for a joiner that has gone, so that it is not added when a quorum returns. */
  private cancel(link: LinkId): void {
    const request = this.requests.get(link);
    this.requests.delete(link);
    request?.call?.fail();
  }

  /** Lists or changes the members, and decides anew. A change is made only to the configuration for which it was decided. */
  private call(request: JoinRequest, step: MemberRequest, onlyConfigId?: number): void {
    const { member, membership } = this.parts;
    const done = (error: ConsensusError | undefined, config: Config | undefined): void => {
      if (!this.requests.has(request.link)) return;
      if (config !== undefined) this.decide(request, config);
      else if (error?.code === 'E_CONFIG_ID') this.call(request, { do: 'list' });
      else if (error !== undefined) this.refuse(request.link, { code: error.code, text: textOf(error) });
    };
    request.call = membership.begin(step, request.deadlineMs, (error, config) => member.post(() => done(error, config)));
    request.call.onlyConfigId = onlyConfigId;
    // A replacement is complete only when the asker has caught up, for which it needs the answer.
    request.call.endsOnceBegun = step.do === 'reconfigure';
  }

  private decide(request: JoinRequest, config: Config): void {
    const { hello } = request;
    const repairs = this.repairsFor(hello);
    if (repairs === undefined)
      return this.take(request, config, nextJoinStep(config, hello.presence, this.contacts, this.parts.member.advice));
    return repairs.decide(hello, config, this.contacts, (step) => this.parts.member.post(() => this.take(request, config, step)));
  }

  private take(request: JoinRequest, config: Config, step: MemberRequest | Refusal | undefined): void {
    const { member } = this.parts;
    const {
      link,
      hello: { presence },
    } = request;
    if (!this.requests.has(link)) return;
    if (step === undefined) {
      member.log('info', `${presence.name} at ${presence.peerUrls.join(',')} joins the cluster at its own request`);
      this.answer(link, { kind: 'members', clusterId: member.options.clusterId }, encodeConfig(config));
    } else if ('code' in step) this.refuse(link, step);
    else this.call(request, step, config.id);
  }

  private refuse(link: LinkId, refusal: Refusal): void {
    const hello = this.requests.get(link)?.hello;
    if (hello !== undefined) this.repairsFor(hello)?.refused(hello, refusal);
    this.answer(link, { kind: 'change-refused', token: 0, ...refusal });
  }

  private answer(link: LinkId, message: RuntimeMessage, ...raw: readonly Uint8Array[]): void {
    const { transport, runtimeCodec } = this.parts.member.options;
    this.requests.delete(link);
    transport.send(link, 'control', [frameHead(frameTypes.runtime, 0, runtimeCodec.encode(message)), ...raw]);
    transport.flush();
  }
}
