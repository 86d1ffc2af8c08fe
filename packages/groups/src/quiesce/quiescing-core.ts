import { sameEpoch } from '@quorate/interface';
import type {
  Core,
  CoreInput,
  CoreKind,
  CoreSetup,
  CoreStatus,
  Effects,
  EntryBatch,
  Index,
  LinkId,
  LinkProgress,
  MemberId,
  Send,
} from '@quorate/interface';
import { hasQuorum } from '@quorate/runtime/internal';
import { CoreClock } from './core-clock.ts';
import type { IdleTime } from './idle-time.ts';
import { QuiesceSignal } from './signals.ts';
import type { QuiesceMessage } from './signals.ts';

/** What a member remembers while the timers of its core are stopped. */
interface Pause<M> {
  readonly leader: MemberId;
  /** The members that have not confirmed this leader's request yet. The group is quiescent once there are none. */
  readonly awaited: Set<MemberId>;
  /** The time at which the leader stops waiting for them. */
  readonly untilMs: number;
  /** What they sent before they got the request. The core might reply to it, which would wake them again. */
  readonly held: CoreInput<M>[];
}

/** The maximum number of messages that a leader holds. It expects only the replies to its last few heartbeats. */
const maxHeld = 256;
const none: readonly never[] = [];
const awake = new QuiesceSignal('awake');

/**
 * Stops the timers of a core while its group is idle.
 *
 * 1. A settled leader without work stops its timers, and sends `quiesce` to the members that it has links to.
 * 2. Each of them that is as far as the leader, and has no work either, stops its timers and answers `quiesced`. Any other
 *    answers `awake`.
 * 3. Every input except `wake` starts the timers again. A follower then sends `awake` to its leader, and a leader to everybody.
 *
 * To the core this is only a delay of messages and of its `wake`, so safety depends on nothing here but the clock. A follower's
 * clock stops, or it would wake with its election timeout over; that can only lengthen the leases that it has granted. A leader's
 * clock runs on, so that its lease expires. The core takes the gap for a stall of the process, and does not blame its peers.
 */
export class QuiescingCore<M> implements Core<QuiesceMessage<M>> {
  private readonly kind: CoreKind<M>;
  private readonly core: Core<M>;
  private readonly clock: CoreClock;
  private readonly self: MemberId;
  private readonly idleTime: IdleTime;
  private readonly links = new Map<MemberId, LinkId>();
  private pause: Pause<M> | undefined;
  /** The time of the last work. Messages without entries are not work, because heartbeats are among them. */
  private workedAtMs: number;
  /** A leadership transfer that may still be pending keeps the leader awake until then, however short the idle time is. */
  private transferUntilMs = 0;
  private isSettledLeader = false;
  private lastWrite = 0;
  private durableWrite = 0;
  /** The number of reads and fetches that have no result yet. */
  private unanswered = 0;
  private lastRequest = 0;
  /** A request that is answered at the end of this turn, after the core has replied to what came before it. */
  private asked: { readonly from: MemberId; readonly link: LinkId; readonly signal: QuiesceSignal } | undefined;
  /** The links on which `awake` is sent at the end of this turn. */
  private readonly toWake = new Set<LinkId>();

  constructor(kind: CoreKind<M>, setup: CoreSetup, idleTime: IdleTime) {
    this.kind = kind;
    this.core = kind.create(setup);
    this.clock = new CoreClock(setup.now);
    this.self = setup.self;
    this.idleTime = idleTime;
    idleTime.noteWake(setup.now);
    this.workedAtMs = setup.now;
  }

  step(input: CoreInput<QuiesceMessage<M>>, now: number): void {
    if (input.type === 'message' && input.message instanceof QuiesceSignal) {
      this.onSignal(input.from, input.link, input.message, now);
      return;
    }
    const forCore = input as CoreInput<M>;
    if (this.pause !== undefined) {
      if (input.type === 'wake' || hold(this.pause, forCore)) return;
      this.resume(now);
    } else if (input.type === 'wake') this.idleTime.noteTimer(now, this.clock.lateMs(now));
    if (input.type !== 'wake') this.note(forCore, now);
    this.core.step(forCore, this.clock.read(now));
  }

  /** Progress only postpones timeouts, so it is no work, and does not start stopped timers. */
  progress(peer: MemberId, progress: LinkProgress, now: number): void {
    if (this.pause === undefined) this.core.progress?.(peer, progress, this.clock.read(now));
  }

  drain(now: number): Effects<QuiesceMessage<M>> {
    const { pause } = this;
    if (pause !== undefined) {
      // Without input or time the core has no effects, but it does shrink its cache if the replica has lowered the limit.
      if (pause.awaited.size === 0 || now < pause.untilMs)
        return { ...this.clock.convert(this.core.drain(this.clock.stopped)), ...timersOf(pause) };
      this.resume(now);
    }
    const effects = this.clock.convert(this.core.drain(this.clock.read(now)));
    if (effects.write !== undefined) this.lastWrite += 1;
    if (effects.role !== undefined) this.isSettledLeader = effects.role.settled;
    if (effects.write !== undefined || effects.role !== undefined) this.workedAtMs = now;
    this.unanswered += effects.fetches.length - effects.reads.length;
    let signal: Send<QuiesceSignal> | undefined;
    if (this.asked !== undefined) signal = this.answer(this.asked, effects, now);
    else if (this.isSettledLeader && this.isIdle(effects, now, this.idleTime.at(now))) signal = this.ask(now);
    return this.pause === undefined && this.toWake.size === 0 ? effects : this.withSignals(effects, signal);
  }

  cached(from: Index, maxBytes: number): EntryBatch | undefined {
    return this.core.cached(from, maxBytes);
  }

  metaAt(index: Index): ReturnType<Core<M>['metaAt']> {
    return this.core.metaAt(index);
  }

  status(): CoreStatus {
    const status = this.core.status();
    return { ...status, role: this.clock.convertRole(status.role), quiescent: this.pause?.awaited.size === 0 };
  }

  /** Keeps track of an input that the core is about to get. */
  private note(input: CoreInput<M>, now: number): void {
    this.refuse();
    if (input.type === 'message' && input.entries.length === 0) return;
    this.workedAtMs = now;
    if (input.type === 'persisted') this.durableWrite = input.write;
    else if (input.type === 'transfer') this.transferUntilMs = now + this.idleTime.maxMs;
    else if (input.type === 'read') this.unanswered += 1;
    else if (input.type === 'fetched') this.unanswered -= 1;
    else if (input.type === 'linkUp') this.links.set(input.peer, input.link);
    else if (input.type === 'linkDown' && this.links.get(input.peer) === input.link) this.links.delete(input.peer);
  }

  private onSignal(from: MemberId, link: LinkId, signal: QuiesceSignal, now: number): void {
    if (signal.kind === 'quiesced') {
      if (signal.request === this.lastRequest) this.pause?.awaited.delete(from);
      return;
    }
    this.refuse();
    this.resume(now, from);
    if (signal.kind === 'quiesce') this.asked = { from, link, signal };
  }

  /** Refuses this turn's request, if there is one, because something else has happened since. */
  private refuse(): void {
    if (this.asked === undefined) return;
    this.toWake.add(this.asked.link);
    this.asked = undefined;
  }

  /** Starts the core's timers again. `signaller` is the member whose signal caused that, and which needs no `awake` in return. */
  private resume(now: number, signaller?: MemberId): void {
    const { pause } = this;
    if (pause === undefined) return;
    this.pause = undefined;
    this.workedAtMs = now;
    this.idleTime.noteWake(now);
    const isLeader = pause.leader === this.self;
    if (!isLeader) this.clock.skipTo(now);
    for (const [peer, link] of this.links) if (peer !== signaller && (isLeader || peer === pause.leader)) this.toWake.add(link);
    for (const input of pause.held) this.core.step(input, this.clock.read(now));
  }

  private isIdle(effects: Effects<M>, now: number, forMs: number): boolean {
    const isDone = this.unanswered === 0 && this.durableWrite === this.lastWrite && effects.nextDeadline > now;
    return isDone && now >= this.transferUntilMs && now - this.workedAtMs >= forMs;
  }

  /** Stops this leader's timers if its group can quiesce, and returns the request to the other members. */
  private ask(now: number): Send<QuiesceSignal> | undefined {
    // Whatever the outcome, the next attempt is a whole idle time away.
    this.workedAtMs = now;
    const { role, applied, last, config, isCutOff } = this.core.status();
    const isChanging = config.next !== undefined || config.members.some(({ becomes }) => becomes !== undefined);
    if (applied !== last || isChanging || isCutOff === true) return undefined;
    // Without a quorum the leader must step down, for which it needs its timers. Members beyond a quorum may be down: the `linkUp`
    // of their return wakes the group.
    const { voters, learners } = config;
    if (!hasQuorum(this.kind, voters, (id) => id === this.self || this.links.has(id), this.self)) return undefined;
    const peers = [...this.links].filter(([peer]) => voters.includes(peer) || learners.includes(peer));
    const awaited = new Set(peers.map(([peer]) => peer));
    this.pause = { leader: this.self, awaited, untilMs: now + this.idleTime.maxMs, held: [] };
    const links = peers.map(([, link]) => link);
    return links.length === 0
      ? undefined
      : signalOn(links, new QuiesceSignal('quiesce', ++this.lastRequest, role.epoch, applied));
  }

  /** Stops this member's timers and returns the confirmation, or else refuses the request. */
  private answer(asked: NonNullable<typeof this.asked>, effects: Effects<M>, now: number): Send<QuiesceSignal> | undefined {
    const { from, link, signal } = asked;
    const { role, applied } = this.core.status();
    const isInStep = role.leader === from && sameEpoch(role.epoch, signal.epoch) && applied === signal.index;
    // A follower finishes its work later than the leader, so it has been idle for less time.
    if (!isInStep || this.links.get(from) !== link || !this.isIdle(effects, now, this.idleTime.at(now) / 2)) {
      this.refuse();
      return undefined;
    }
    this.asked = undefined;
    this.pause = { leader: from, awaited: new Set(), untilMs: now, held: [] };
    return signalOn([link], new QuiesceSignal('quiesced', signal.request));
  }

  /** Adds `awake` before the core's messages, which would otherwise cause an `awake` in return, and `signal` after them. */
  private withSignals(effects: Effects<M>, signal: Send<QuiesceSignal> | undefined): Effects<QuiesceMessage<M>> {
    const sends: Send<QuiesceMessage<M>>[] = this.toWake.size === 0 ? [] : [signalOn([...this.toWake], awake)];
    this.toWake.clear();
    sends.push(...effects.sends);
    if (signal !== undefined) sends.push(signal);
    return { ...effects, sends, ...(this.pause && timersOf(this.pause)) };
  }
}

/** Holds a message that its sender sent before it got the leader's request. Returns false for any other input. */
function hold<M>({ awaited, held }: Pause<M>, input: CoreInput<M>): boolean {
  if (input.type !== 'message' || !awaited.has(input.from) || input.entries.length > 0 || held.length >= maxHeld) return false;
  held.push(input);
  return true;
}

/** Signals share the lane of heartbeats and their replies, so that they stay in order with those. */
function signalOn(links: readonly LinkId[], message: QuiesceSignal): Send<QuiesceSignal> {
  return { links, lane: 'control', gate: 0, message, entries: none };
}

function timersOf<M>({ awaited, untilMs }: Pause<M>): Pick<Effects<M>, 'nextDeadline' | 'quiescent'> {
  const quiescent = awaited.size === 0;
  return { nextDeadline: quiescent ? Number.POSITIVE_INFINITY : untilMs, quiescent };
}
