import { failure, frameTypes, parseFrame } from '@quorate/interface';
import type { IncarnationHistory, LinkId, MemberId } from '@quorate/interface';
import type { KnownIncarnations, RuntimeMessage } from '@quorate/runtime';
import type { Uses } from '../components.ts';
import type { PeerAdmission } from '../peers/admission.ts';
import { judge } from './compare-incarnations.ts';
import type { IncarnationTracker } from './incarnation-tracker.ts';
import { staleData, historySplitText, divergedPeerText, stalePeerText } from './error-texts.ts';
import { MemberStop } from '../member-stop.ts';
import type { ReplicaContext } from '../replica-context.ts';

/** The state of a link whose handshake is in progress. The cores do not know of the link yet. */
interface PendingHandshake {
  readonly peer: MemberId;
  readonly link: LinkId;
  /** Called once the core may use the link. */
  readonly done: () => void;
  /** The incarnation histories that the peer reported. */
  theirs: readonly IncarnationHistory[] | undefined;
  /** True if this member's verdict allows the link. */
  isAccepted: boolean;
  agreed: boolean;
  theyAgreed: boolean;
  /**
   * When to resend this member's message if the handshake is still incomplete. Some transports notice a lost frame only when the
   * next one arrives.
   */
  resendAtMs: number;
  /** The last error that was logged about the peer, so that it is not repeated. */
  lastLogged: string;
}

const resendMs = 1000;

/** The operations on links that the handshake needs. */
export interface HandshakeLinks {
  send(link: LinkId, message: RuntimeMessage): void;
  end(link: LinkId, reason: string): void;
  /** Records, for the status, why there is no link to the peer. */
  recordProblem(peer: MemberId, code: string): void;
}

/**
 * Before their cores use a link, two members exchange and compare the incarnation histories that they know, to detect a stale
 * data directory (docs/internals/data-directory.md). A starting member accepts no link until it has heard from all other members or `graceMs` has
 * passed. That gives any member that knows of a newer directory the chance to object.
 */
export class IncarnationHandshake<M> {
  /** True once all peers have reported or `graceMs` has passed. Only then does the member take part. */
  staleCheckDone = false;
  private readonly member: ReplicaContext<M>;
  private readonly admission: Uses<PeerAdmission<M>, 'config' | 'keepsLives'>;
  private readonly tracker: Readonly<IncarnationTracker<M>>;
  private readonly links: HandshakeLinks;
  private readonly open = new Map<LinkId, PendingHandshake>();
  private readonly met = new Set<MemberId>();
  private graceEndsMs = Number.POSITIVE_INFINITY;

  constructor(
    parts: {
      member: ReplicaContext<M>;
      admission: Uses<PeerAdmission<M>, 'config' | 'keepsLives'>;
      tracker: Readonly<IncarnationTracker<M>>;
    },
    links: HandshakeLinks,
  ) {
    this.member = parts.member;
    this.admission = parts.admission;
    this.tracker = parts.tracker;
    this.links = links;
  }

  /** Resends the histories to peers that were not accepted yet, because the verdict depends on whether this incarnation took part in a commit. */
  worked(): void {
    for (const handshake of this.open.values()) if (!handshake.isAccepted) this.sendReport(handshake);
  }

  /** Begins the startup check for a stale data directory. Called once the transport has started. */
  begin(): void {
    const { member, tracker } = this;
    if (tracker.isEnabled) this.graceEndsMs = member.now() + member.options.graceMs;
    else this.endStaleCheck();
  }

  /** Begins the handshake on a new link. `done` is called once the core may use the link. */
  link(peer: MemberId, link: LinkId, done: () => void): void {
    if (!this.tracker.isEnabled || !this.admission.keepsLives(peer)) {
      this.met.add(peer);
      done();
      return;
    }
    const state = { theirs: undefined, isAccepted: false, agreed: false, theyAgreed: false, resendAtMs: 0, lastLogged: '' };
    const handshake = { ...state, peer, link, done };
    this.open.set(link, handshake);
    this.sendReport(handshake);
  }

  linkDown(link: LinkId): void {
    this.open.delete(link);
  }

  private sendReport(handshake: PendingHandshake): void {
    const { link, agreed } = handshake;
    handshake.resendAtMs = this.member.now() + resendMs;
    this.links.send(link, this.tracker.report());
    if (agreed) this.links.send(link, { kind: 'lives-agreed' });
  }

  /** Handles a handshake frame. Returns false for any other frame, which the caller must buffer. */
  take(link: LinkId, bytes: Uint8Array): boolean {
    const handshake = this.open.get(link);
    const frame = handshake === undefined ? undefined : parseFrame(bytes);
    if (handshake === undefined || frame?.type !== frameTypes.runtime) return false;
    const message = this.member.options.runtimeCodec.decode(frame.head);
    if (message?.kind === 'lives') this.compare(handshake, message);
    else if (message?.kind === 'lives-agreed') {
      handshake.theyAgreed = true;
      this.finish(handshake);
    } else return false;
    return true;
  }

  private compare(handshake: PendingHandshake, theirs: KnownIncarnations): void {
    const { member, admission, links } = this;
    const { peer, link } = handshake;
    if (!isPlausible(theirs.known, peer)) {
      member.counters.malformed += 1;
      links.end(link, 'E_DECODE: a malformed list of incarnations');
      return;
    }
    const { config } = admission;
    const reports = { self: member.options.self, peer, mine: this.tracker.report(), theirs };
    const verdict = judge(reports);
    if (verdict.action === 'stale') {
      this.tracker.stopAsStale(staleData(config, reports, this.member.advice));
      return;
    }
    if (verdict.action === 'split') {
      throw new MemberStop(failure('E_HISTORY_SPLIT', historySplitText(config, reports, verdict.member, this.member.advice), 65));
    }
    handshake.theirs = theirs.known;
    handshake.isAccepted = verdict.action === 'join';
    this.met.add(peer);
    if (handshake.isAccepted) {
      this.agree(handshake);
      return;
    }
    const { isParted } = verdict;
    const text = isParted ? divergedPeerText(config, reports, verdict.member) : stalePeerText(config, peer);
    links.recordProblem(peer, isParted ? 'E_HISTORY_SPLIT' : 'E_DATA_OLD');
    if (text !== handshake.lastLogged) member.log('error', text, peer);
    handshake.lastLogged = text;
    if (handshake.agreed) links.end(link, text);
  }

  private agree(handshake: PendingHandshake): void {
    if (!this.staleCheckDone || !handshake.isAccepted) return;
    for (const history of handshake.theirs ?? []) if (history.member === handshake.peer) this.tracker.reportMissing(history);
    if (handshake.agreed) return;
    this.tracker.recordCurrent(() => {
      if (this.open.get(handshake.link) !== handshake || !handshake.isAccepted || handshake.agreed) return;
      handshake.agreed = true;
      this.links.send(handshake.link, { kind: 'lives-agreed' });
      this.finish(handshake);
    });
  }

  /**
   * Completes the handshake once both members have agreed. The peer's running incarnation is made durable before the link opens.
   */
  private finish(handshake: PendingHandshake): void {
    const { peer, link, theirs, agreed, theyAgreed, done } = handshake;
    const lives = theirs?.find(({ member }) => member === peer);
    if (lives === undefined || !agreed || !theyAgreed) return;
    if (this.tracker.isOutdated(lives)) {
      this.links.end(link, 'other members reported newer incarnations of the peer; reconnecting to compare again');
      return;
    }
    this.tracker.learn(theirs?.filter(({ member }) => member !== peer) ?? []);
    this.tracker.recordPeer(lives, () => {
      if (this.open.get(link) !== handshake) return;
      this.open.delete(link);
      done();
    });
  }

  /** Resends overdue handshake messages, and ends the startup check when it is complete. Called once per turn. */
  proceed(now: number): void {
    if (this.open.size === 0 && this.staleCheckDone) return;
    for (const handshake of this.open.values()) if (now >= handshake.resendAtMs) this.sendReport(handshake);
    const { member, admission, met } = this;
    if (this.staleCheckDone || this.graceEndsMs === Number.POSITIVE_INFINITY) return;
    const hasMetAll = admission.config.members.every(({ id }) => id === member.options.self || met.has(id));
    if (hasMetAll || now >= this.graceEndsMs) this.endStaleCheck();
  }

  private endStaleCheck(): void {
    this.staleCheckDone = true;
    for (const handshake of this.open.values()) this.agree(handshake);
  }

  nextDeadlineMs(): number {
    let next = this.staleCheckDone ? Number.POSITIVE_INFINITY : this.graceEndsMs;
    if (this.open.size > 0) for (const { resendAtMs } of this.open.values()) next = Math.min(next, resendAtMs);
    return next;
  }
}

/** True if the histories include the peer's own, and none is implausibly long. */
export function isPlausible(known: readonly IncarnationHistory[], peer: MemberId): boolean {
  const own = known.find(({ member }) => member === peer);
  return own !== undefined && own.lives.length > 0 && known.every(({ lives }) => lives.length <= maxReportedIncarnations);
}

/**
 * The maximum length of a received history, far above what any member keeps. It is needed because a comparison takes quadratic
 * time.
 */
const maxReportedIncarnations = 1000;
