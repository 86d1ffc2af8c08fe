import type { MemberId } from '@quorate/interface';
import type { KnownIncarnations, RuntimeMessage } from '@quorate/runtime';
import type { Uses } from '../components.ts';
import type { PeerAdmission } from '../peers/admission.ts';
import { compareHistories } from './compare-incarnations.ts';
import { isPlausible } from './incarnation-handshake.ts';
import type { IncarnationTracker } from './incarnation-tracker.ts';
import { staleData } from './error-texts.ts';
import type { ReplicaContext } from '../replica-context.ts';

/**
 * The minimum interval between gossip messages. A copy of a data directory that was made within this time before its member
 * stopped may not be detected as stale.
 */
const intervalMs = 1000;

/**
 * Regularly sends the known incarnation histories to all connected members. Only the leader sees directly how far the followers'
 * journals are durable, and the other members need that knowledge if the leader fails.
 */
export class IncarnationGossip<M> {
  private readonly member: ReplicaContext<M>;
  private readonly admission: Uses<PeerAdmission<M>, 'config'>;
  private readonly tracker: Readonly<IncarnationTracker<M>>;
  private readonly broadcast: (message: RuntimeMessage) => void;
  private sentChanges = 0;
  private sentSequence = 0;
  private dueMs = 0;

  constructor(
    {
      member,
      admission,
      tracker,
    }: { member: ReplicaContext<M>; admission: Uses<PeerAdmission<M>, 'config'>; tracker: Readonly<IncarnationTracker<M>> },
    broadcast: (message: RuntimeMessage) => void,
  ) {
    this.member = member;
    this.admission = admission;
    this.tracker = tracker;
    this.broadcast = broadcast;
  }

  /** Broadcasts the histories if they have changed and the interval has passed. Called once per turn. */
  proceed(now: number): void {
    if (now < this.dueMs || !this.hasUpdates()) return;
    this.sentChanges = this.tracker.changes;
    this.sentSequence = this.member.options.storage.journal.sequence ?? 0;
    this.dueMs = now + intervalMs;
    this.broadcast(this.tracker.report());
  }

  nextDeadlineMs(): number {
    return this.hasUpdates() ? this.dueMs : Number.POSITIVE_INFINITY;
  }

  private hasUpdates(): boolean {
    const { tracker, member } = this;
    if (!tracker.isEnabled) return false;
    return tracker.changes !== this.sentChanges || member.options.storage.journal.sequence !== this.sentSequence;
  }

  /**
   * Handles a peer's gossip, and stops this member if it shows that the data directory is stale. Returns false if the message is
   * malformed.
   */
  receive(peer: MemberId, theirs: KnownIncarnations): boolean {
    if (!isPlausible(theirs.known, peer)) return false;
    const { self } = this.member.options;
    const mine = this.tracker.report();
    const [own] = mine.known;
    const history = theirs.known.find(({ member }) => member === self);
    if (own !== undefined && history !== undefined && compareHistories(own, history, own.lives.at(-1)?.id) === 'behind') {
      this.tracker.stopAsStale(staleData(this.admission.config, { self, peer, mine, theirs }, this.member.advice));
      return true;
    }
    this.tracker.learn(theirs.known);
    return true;
  }
}
