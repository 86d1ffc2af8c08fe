import type { MemberId } from '@quorate/interface';
import type { ReplicaContext } from '../replica-context.ts';

/**
 * How long the leader may be silent before it counts as lost, in election timeouts. The cores randomise their own timeouts. This
 * value is near the low end of that range, so failover is quick, but a slow leader still gets about as long as the first follower
 * would give it. Among the strategies of packages/failure-detector, a fixed timeout makes the fewest mistakes.
 */
const silenceInTimeouts = 1.25;
/**
 * If the deadline is noticed later than this fraction of `silenceMs`, this process was paused itself and may not have read its
 * sockets yet.
 */
const lateShare = 0.1;
/** The fraction of `silenceMs` for which a reply from the leader is still expected. It equals half an election timeout. */
const answerShare = 0.4;

/**
 * Tells the core when the leader appears to be down: a dial fails, the leader has restarted, or it stays silent. A closed link
 * alone is not enough, because a proxy may have restarted. The core then finds out whether a quorum agrees.
 */
export class LeaderWatch<M> {
  private readonly member: ReplicaContext<M>;
  private readonly incarnations = new Map<MemberId, number>();
  /** The current leader. Undefined if there is none, or this member leads. */
  private leader: MemberId | undefined;
  /** The most recent leader. A core may forget its leader when the link closes, and still need the result of the redial. */
  private lastLeader: MemberId | undefined;
  private hasNewFrame = false;
  /** True while the core's timers are stopped. Only `setQuiescent` changes it. */
  isQuiescent = false;
  /** The time at which the silent leader counts as lost. Infinity if no frame is expected, or the core has already been told. */
  deadlineMs: number = Number.POSITIVE_INFINITY;
  /** Counts how often the leader's deadline has passed, even if this process was paused itself. */
  silences = 0;

  constructor(member: ReplicaContext<M>) {
    this.member = member;
  }

  private get silenceMs(): number {
    const { electionTimeoutMs = Number.POSITIVE_INFINITY, timesLeaderOut } = this.member.protocols.core;
    return timesLeaderOut === true ? Number.POSITIVE_INFINITY : silenceInTimeouts * electionTimeoutMs;
  }

  /**
   * The time until which a reply from the leader is expected, based on its last frame. For a silent leader it passes before any
   * election begins.
   */
  get answersUntilMs(): number {
    return Number.isFinite(this.deadlineMs) ? this.deadlineMs - (1 - answerShare) * this.silenceMs : 0;
  }

  /** Notes a frame from a peer. This runs for every frame, so it leaves reading the clock to `proceed`. */
  onFrame(peer: MemberId): void {
    if (peer === this.leader) this.hasNewFrame = true;
  }

  /** Called for each accepted hello. A peer with a new incarnation has restarted, so it cannot still be the leader. */
  onHello(peer: MemberId, incarnation: number): void {
    const before = this.incarnations.get(peer) ?? incarnation;
    this.incarnations.set(peer, incarnation);
    if (before !== incarnation) this.reportLost(peer);
  }

  /** Reports the peer as lost to the core, if it is the leader. */
  reportLost(peer: MemberId): void {
    if (peer === (this.member.role?.leader ?? this.lastLeader)) this.member.step({ type: 'suspect', peer, lost: true });
  }

  /** Suspends the deadline while the core is quiescent, and gives the leader the whole time again when it wakes. */
  setQuiescent(isQuiescent: boolean): void {
    if (isQuiescent === this.isQuiescent) return;
    this.isQuiescent = isQuiescent;
    this.deadlineMs = isQuiescent || this.leader === undefined ? Number.POSITIVE_INFINITY : this.member.now() + this.silenceMs;
  }

  /** Renews or checks the leader's deadline. Called once per turn, after the turn's frames are handled. */
  proceed(now: number): void {
    const { role, options } = this.member;
    const leader = role?.leader === options.self ? undefined : role?.leader;
    const wasPaused = now - this.deadlineMs > lateShare * this.silenceMs;
    if (now >= this.deadlineMs) {
      this.silences += 1;
      this.member.wakeControl();
    }
    if (leader === undefined || this.isQuiescent) this.deadlineMs = Number.POSITIVE_INFINITY;
    else if (this.hasNewFrame || leader !== this.leader || wasPaused) this.deadlineMs = now + this.silenceMs;
    else if (now >= this.deadlineMs) {
      this.deadlineMs = Number.POSITIVE_INFINITY;
      this.reportLost(leader);
    }
    this.leader = leader;
    this.lastLeader = role?.leader ?? this.lastLeader;
    this.hasNewFrame = false;
  }
}
