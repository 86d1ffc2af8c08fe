import { encodeConfig, frameHead, frameTypes, parseFrame } from '@quorate/interface';
import type { Lane, LinkId, LinkProgress, MemberId, Send, TransportHandlers } from '@quorate/interface';
import type { RuntimeMessage } from '@quorate/runtime';
import type { PeerFeatures } from '../features/features.ts';
import type { PeerAdmission } from './admission.ts';
import { decodeEntries, encodeEntries } from './entry-section.ts';
import { Exclusion, wipedReason } from './exclusion.ts';
import { DurabilityMarks, durabilityMarkBytes, readDurabilityMark } from '../incarnations/durability-mark.ts';
import { IncarnationHandshake } from '../incarnations/incarnation-handshake.ts';
import { History } from './history.ts';
import { LeaderWatch } from './leader-watch.ts';
import { LinkCauses } from './link-causes.ts';
import type { IncarnationTracker } from '../incarnations/incarnation-tracker.ts';
import { IncarnationGossip } from '../incarnations/incarnation-gossip.ts';
import type { ReplicaContext } from '../replica-context.ts';
import { messageKind } from './message-kind.ts';
import { Outbox } from './outbox.ts';
import type { LinkStatus, LinkProblem } from '../replica-status.ts';
import { isAnsweredBySuccessor } from '../membership/same-address.ts';
import { advanceEra, attach, linkStatus, newMemberLink } from './member-link.ts';
import type { LinkListener, MemberLink } from './member-link.ts';
import { isProbe } from '../slowness/probe-round.ts';
import { readRefusal } from './refusal-fields.ts';

/** What most components need of the links: who is connected, and a way to send. */
export type PeerLinks = Pick<Links<unknown>, 'linkOf' | 'peerOf' | 'peers' | 'sendRuntime'>;

/**
 * Manages the links to the other members. A new link passes admission and the incarnation handshake, and its frames are buffered
 * until the peer's disk id is durable. A link that delivers a malformed frame is closed.
 */
export class Links<M> {
  readonly outbox: Outbox;
  readonly watch: LeaderWatch<M>;
  readonly causes: LinkCauses<M>;
  readonly history: History<M>;
  readonly handshakes: Readonly<IncarnationHandshake<M>>;
  private readonly listener: () => LinkListener;
  private readonly member: ReplicaContext<M>;
  private readonly admission: PeerAdmission<M>;
  private readonly tracker: IncarnationTracker<M>;
  private readonly gossip: IncarnationGossip<M>;
  private readonly exclusion: Exclusion<M>;
  private readonly marks = new DurabilityMarks();
  private readonly byLink = new Map<LinkId, MemberLink>();
  private readonly byPeer = new Map<MemberId, MemberLink>();
  private readonly sentByKind = new Map<string, number>();
  private readonly lastProblems = new Map<MemberId, LinkProblem>();
  private hasBegun = false;
  private ending: { readonly link: LinkId; readonly reason: string }[] = [];
  private unflushed = false;
  private postponed = false;

  constructor(parts: {
    member: ReplicaContext<M>;
    admission: PeerAdmission<M>;
    tracker: IncarnationTracker<M>;
    features: PeerFeatures;
    listener: () => LinkListener;
  }) {
    const { member, admission, tracker } = parts;
    this.member = member;
    this.admission = admission;
    this.tracker = tracker;
    this.listener = parts.listener;
    this.watch = new LeaderWatch(member);
    this.causes = new LinkCauses(member, (peer) => this.linkOf(peer));
    this.history = new History(member, {
      features: parts.features,
      all: () => this.byLink.values(),
      isUp: (peer) => this.linkOf(peer) !== undefined,
      send: (link, report) => this.sendRuntime(link, 'control', report, []),
      refuse: (link, refusal, isNew) => {
        if (isNew) this.onWarning(this.peerOf(link), refusal);
        this.end(link, refusal);
      },
    });
    this.exclusion = new Exclusion(parts, () => {
      for (const link of this.byLink.keys()) this.end(link, wipedReason);
    });
    this.handshakes = new IncarnationHandshake(parts, {
      send: (link, message) => this.sendRuntime(link, 'control', message, []),
      end: (link, reason) => this.end(link, reason),
      recordProblem: (peer, code) => this.lastProblems.set(peer, { peer, code, wiped: false }),
    });
    this.gossip = new IncarnationGossip(parts, (message) => {
      for (const { link, up, sentSequence } of this.byLink.values())
        if (up && sentSequence !== undefined) this.sendRuntime(link, 'control', message, []);
    });
    this.outbox = new Outbox(
      {
        send: (link, lane, chunks) => this.transmit(link, lane, this.withMark(link, chunks)),
        overflow: (link) =>
          this.endLater(
            link,
            'E_OVERLOADED: too many messages are waiting for the disk of this member. The link is closed and will reconnect.',
          ),
      },
      member.options.limits.gatedBytes,
    );
  }

  /** Returns the transport's handlers, which put frames and link events into the turn's inbox in order of arrival. */
  handlers(receive: (link: LinkId, frame: Uint8Array) => void): TransportHandlers {
    const { member } = this;
    return {
      hello: this.admission.hello(this.tracker.isEnabled),
      self: member.options.self,
      admit: (hello, credentials) => {
        const verdict = this.admission.admit(hello, 'member', credentials);
        if ('peer' in verdict) member.post(() => this.watch.onHello(verdict.peer, verdict.incarnation));
        return verdict;
      },
      unreachable: (peer) =>
        member.post(() => {
          if (!this.byPeer.has(peer)) this.watch.reportLost(peer);
        }),
      linkUp: (peer, link, kind) =>
        member.post(() => (kind === 'client' ? this.listener().membersAsked(link) : this.linkUp(peer, link))),
      linkDown: (_peer, link, reason) => member.post(() => this.linkDown(link, reason)),
      frame: receive,
      progress: (link, progress) => {
        // A quiescent core has no timeouts, and a node may have thousands of them behind one slow link.
        if (!this.watch.isQuiescent || progress === 'bulk') member.post(() => this.progress(this.byLink.get(link), progress));
      },
      drained: () => {},
      trouble: (peer, text) => this.onWarning(peer, text),
    };
  }

  setPeers(): void {
    if (!this.hasBegun) return;
    const peers = this.member.roster.peers();
    for (const peer of this.lastProblems.keys()) if (!peers.some(({ id }) => id === peer)) this.lastProblems.delete(peer);
    this.causes.keepOnly(peers);
    this.member.options.transport.setPeers(peers);
    this.admission.forgetRemoved();
  }

  /** Sends the committed configuration, to a member or to a process that wants to join. */
  sendMembers(link: LinkId): void {
    const { runtimeCodec, transport, clusterId } = this.member.options;
    const head = frameHead(frameTypes.runtime, 0, runtimeCodec.encode({ kind: 'members', clusterId }));
    transport.send(link, 'control', [head, encodeConfig(this.admission.config)]);
    this.unflushed = true;
  }

  /** Returns the link to a member, or undefined if none is up. */
  linkOf(peer: MemberId): LinkId | undefined {
    const state = this.byPeer.get(peer);
    return state?.up === true ? state.link : undefined;
  }

  peerOf(link: LinkId): MemberId | undefined {
    return this.byLink.get(link)?.peer;
  }

  /** The members whose links are up. */
  peers(): readonly MemberId[] {
    return [...this.byPeer.values()].filter(({ up }) => up).map(({ peer }) => peer);
  }

  private onWarning(peer: MemberId | undefined, warning: string): void {
    const refusal = readRefusal(warning);
    const { code, text } = refusal;
    if (code === 'E_PEER_ID' && isAnsweredBySuccessor(this.admission.config, this.member.options.self, peer)) return;
    const wiped = this.exclusion.namesOwnDisk(refusal);
    // While its disk is stalled this member refuses the links itself, which is no problem of the peer.
    if (peer !== undefined && !this.member.diskHealth.isStalled) this.lastProblems.set(peer, { peer, code, wiped });
    this.causes.warned(peer, text, this.exclusion.causeOf(refusal));
    this.exclusion.onWarning(peer, refusal);
  }

  private linkUp(peer: MemberId, link: LinkId): void {
    if (this.admission.isExcluded) {
      // The transport admitted this link before the member learned that it is excluded.
      this.member.options.transport.closeLink(link, wipedReason);
      return;
    }
    if (!this.admission.isMember(peer) && !this.member.roster.presences.has(peer)) {
      // The peer was removed after its hello was accepted. When it redials, the refusal tells it so.
      this.member.options.transport.closeLink(link, 'E_NOT_MEMBER: no longer a peer');
      return;
    }
    const old = this.byPeer.get(peer);
    if (old !== undefined) this.end(old.link, 'superseded by a newer link');
    this.lastProblems.delete(peer);
    const sentSequence = this.tracker.isEnabled && this.admission.keepsLives(peer) ? 0 : undefined;
    const state = newMemberLink(link, peer, sentSequence);
    this.byLink.set(link, state);
    this.byPeer.set(peer, state);
    this.admission.linked(peer, true);
    this.history.announce(peer, link);
    this.handshakes.link(peer, link, () => {
      state.handshakeDone = true;
      this.open(peer);
    });
    // Start writing a new peer's disk id now, in parallel with the handshake.
    this.open(peer);
  }

  /** Announces the peer's current link to the core, if the peer's disk id is durable and the handshake is complete. */
  private open(peer: MemberId): void {
    // The callback looks the link up again, because a newer one may have replaced it by the time the disk id is durable.
    const isKnown = this.admission.remember(peer, () => this.open(peer));
    const state = this.byPeer.get(peer);
    if (!isKnown || state === undefined || state.up || !state.handshakeDone) return;
    state.up = true;
    this.causes.connected(peer);
    this.member.wakeControl();
    const { held } = state;
    state.held = [];
    this.member.emit({ type: 'link', stage: 'up', peer: state.peer, link: state.link, reason: undefined });
    attach(this.member, state);
    this.listener().up(state.peer);
    for (const frame of held) this.frame(state.link, frame);
  }

  /** Tells a new core of the links to the peers in its era. */
  attachAll(): void {
    for (const state of this.byLink.values()) attach(this.member, state);
  }

  eraOf(peer: MemberId): number | undefined {
    return this.byPeer.get(peer)?.era;
  }

  private linkDown(link: LinkId, cause: string): void {
    const { code, text: reason } = readRefusal(cause);
    const state = this.byLink.get(link);
    if (state === undefined) return; // This member closed the link itself.
    this.byLink.delete(link);
    this.member.wakeControl();
    this.handshakes.linkDown(link);
    if (this.byPeer.get(state.peer) === state) {
      this.byPeer.delete(state.peer);
      this.admission.linked(state.peer, false);
      this.tracker.linkDown(state.peer);
      this.causes.disconnected(state.peer, reason);
    }
    this.outbox.drop(link);
    // Record the reason here, because the transport may suppress a repeated warning, and the status must show the closed link at
    // once.
    if (this.admission.isMember(state.peer)) this.lastProblems.set(state.peer, { peer: state.peer, code, wiped: false });
    if (!state.up) return;
    state.up = false;
    this.member.emit({ type: 'link', stage: 'down', peer: state.peer, link, reason });
    if (state.isAttached) this.member.step({ type: 'linkDown', peer: state.peer, link });
    this.listener().down(state.peer, link);
  }

  /** Closes a link at once and tells the core. While the core's effects are being carried out, use `endLater` instead. */
  end(link: LinkId, reason: string): void {
    if (!this.byLink.has(link)) return;
    this.linkDown(link, reason);
    this.member.options.transport.closeLink(link, reason);
  }

  /** Closes all links for a reason that lies with this member. */
  endAll(reason: string): void {
    for (const link of this.byLink.keys()) this.end(link, reason);
    this.lastProblems.clear();
  }

  /** Closes the link to a process that is dead, or runs on a stale directory. */
  endSuperseded(peer: MemberId): void {
    const state = this.byPeer.get(peer);
    if (state !== undefined) this.end(state.link, 'other members know a later incarnation of the peer');
  }

  endLater(link: LinkId, reason: string): void {
    this.ending.push({ link, reason });
  }

  endDue(): void {
    if (this.ending.length === 0) return;
    const { ending } = this;
    this.ending = [];
    for (const { link, reason } of ending) this.end(link, reason);
  }

  /** Handles one frame of the inbox. */
  frame(link: LinkId, bytes: Uint8Array): void {
    const state = this.byLink.get(link);
    if (state === undefined) return;
    if (!state.up) {
      if (this.handshakes.take(link, bytes) || this.history.take(state.peer, link, bytes)) return;
      const { heldBytes } = this.member.options.limits;
      // One frame above the limit is not counted, because its entry may have been admitted under higher limits.
      if (bytes.length <= heldBytes || state.held.some(({ length }) => length > heldBytes)) state.heldBytes += bytes.length;
      if (state.heldBytes > heldBytes)
        this.end(
          link,
          'E_OVERLOADED: too many messages arrived before the handshake was complete. The link is closed and will reconnect.',
        );
      else state.held.push(bytes);
      return;
    }
    this.member.counters.framesIn += 1;
    this.member.counters.memberBytesIn += bytes.length;
    if (this.take(state, bytes)) return;
    this.member.counters.malformed += 1;
    this.end(link, 'E_DECODE: a malformed frame. Upgrade the older member. The link is closed and will reconnect.');
  }

  private progress(state: MemberLink | undefined, progress: LinkProgress): void {
    if (state?.up !== true) return;
    if (progress === 'delayed') this.watch.onFrame(state.peer);
    if (state.isAttached) this.member.progress(state.peer, progress);
    this.listener().progress(state.link, progress);
  }

  private take(state: MemberLink, bytes: Uint8Array): boolean {
    const { link, peer } = state;
    const held = readDurabilityMark(bytes);
    if (held !== undefined) this.tracker.onDurabilityMark(peer, held);
    const frame = parseFrame(held === undefined ? bytes : bytes.subarray(durabilityMarkBytes));
    if (frame === undefined) return false;
    if (frame.group > state.era) advanceEra(this.member, state, frame.group);
    const isOfThisEra = frame.group === this.member.protocols.eraNumber && state.isAttached;
    if (frame.type === frameTypes.core) {
      this.watch.onFrame(peer);
      // A peer's core gets a link only after this member has reached its era.
      if (!isOfThisEra) return frame.group <= this.member.protocols.eraNumber;
      const message = this.member.protocols.codec.decode(frame.head);
      const entries = decodeEntries(frame.rest);
      if (message === undefined || entries === undefined) return false;
      this.member.step({ type: 'message', from: peer, link, message, entries });
      return true;
    }
    const message = this.member.options.runtimeCodec.decode(frame.head);
    // A member that has stopped leading still probes, which must not keep its followers waiting for it.
    if (!isProbe(message)) this.watch.onFrame(peer);
    if (message?.kind !== 'forward') this.member.wakeControl();
    // The sender takes the commands of an era that has ended for void, and sends them again.
    else if (!isOfThisEra) return true;
    if (message?.kind === 'history') return this.history.receive(peer, link, message);
    if (message?.kind === 'lives') return this.gossip.receive(peer, message);
    // The peer resent its handshake message because the reply was slow.
    if (message?.kind === 'lives-agreed') return true;
    return message !== undefined && this.listener().message(link, peer, message, frame.rest);
  }

  /** Sends a message of the core. The message is encoded once for all links, and entry payloads are not copied. */
  sendCore(send: Send<M>): void {
    const head = frameHead(frameTypes.core, this.member.protocols.eraNumber, this.member.protocols.codec.encode(send.message));
    const chunks: Uint8Array[] = [head];
    encodeEntries(send.entries, chunks);
    let receivers = 0;
    for (const link of send.links) {
      if (!this.byLink.has(link)) continue;
      receivers += 1;
      this.outbox.send(link, send.lane, send.gate, chunks);
    }
    const kind = messageKind(send.message);
    this.sentByKind.set(kind, (this.sentByKind.get(kind) ?? 0) + receivers);
  }

  /**
   * Prepends a durability mark to the first frame after each sync. The core's messages rely on the synced data, so the peer must
   * learn how far this member's journal is durable.
   */
  private withMark(link: LinkId, chunks: readonly Uint8Array[]): readonly Uint8Array[] {
    const state = this.byLink.get(link);
    const sequence = this.member.options.storage.journal.sequence ?? 0;
    if (state?.sentSequence === undefined || state.sentSequence === sequence) return chunks;
    state.sentSequence = sequence;
    return this.marks.prepend(sequence, chunks);
  }

  sendRuntime(link: LinkId, lane: Lane, message: RuntimeMessage, raw: readonly Uint8Array[], era = 0): void {
    const head = frameHead(frameTypes.runtime, era, this.member.options.runtimeCodec.encode(message));
    this.transmit(link, lane, [head, ...raw]);
  }

  private transmit(link: LinkId, lane: Lane, chunks: readonly Uint8Array[]): void {
    if (!this.byLink.has(link)) return;
    this.unflushed = true;
    const { counters } = this.member;
    counters.framesOut += 1;
    for (let i = 0; i < chunks.length; i++) counters.memberBytesOut += (chunks[i] as Uint8Array).length;
    // The result is ignored: if the link has closed, its `linkDown` will follow.
    this.member.options.transport.send(link, lane, chunks);
  }

  /** Begins dialling the peers. Called once the transport has started. */
  begin(): void {
    this.handshakes.begin();
    this.hasBegun = true;
    this.setPeers();
  }

  /** Runs the timers of the handshakes, the gossip and the leader watch. Called once per turn. */
  proceed(now: number): void {
    this.unflushed ||= this.postponed;
    this.postponed = false;
    this.handshakes.proceed(now);
    this.gossip.proceed(now);
    this.watch.proceed(now);
  }

  nextDeadlineMs(): number {
    return Math.min(this.handshakes.nextDeadlineMs(), this.gossip.nextDeadlineMs(), this.watch.deadlineMs);
  }

  /** Like `sendCore`, but leaves flushing the transport to the next turn, so that replies to callers can go first. */
  sendCoreLater(send: Send<M>): void {
    const { unflushed } = this;
    this.sendCore(send);
    this.unflushed = unflushed;
    this.postponed = true;
    this.member.schedule();
  }

  /** Writes the queued frames to the network. */
  flush(): void {
    if (!this.unflushed) return;
    this.unflushed = false;
    this.member.options.transport.flush();
  }

  messagesOut(): Readonly<Record<string, number>> {
    return Object.fromEntries(this.sentByKind);
  }

  problems(): readonly LinkProblem[] {
    return [...this.lastProblems.values()];
  }

  status(): readonly LinkStatus[] {
    return [...this.byLink.values()].filter(({ up }) => up).map((state) => linkStatus(this.member, state, this.outbox));
  }
}
