import { type Epoch, sameEpoch } from '@quorate/interface';
import type { ReplicaContext } from '../replica-context.ts';

/** A step that blocks for this share of an election timeout may start an election. */
const longShare = 0.75;
/** A single interruption may have had another cause, and the next attempt may well succeed. */
const interruptionsToRefuse = 2;

/** The beginning of the problem that is reported, by which a leader knows that a change of the state will not help. */
export const tooSlow = 'upgrade is too slow';

/**
 * Ends the trials of an `upgrade` that blocks members for so long that leaders or links are lost, upon which the trials begin again. Time
 * alone decides nothing, because a slow trial on a lone member, or on one of several followers, does no harm. The verdict lasts until this
 * process ends, which a deploy brings about.
 */
export class SlowTrials<M> {
  private readonly member: ReplicaContext<M>;
  /** The latest long step, until the next trial begins. */
  private suspect: { readonly epoch: Epoch | undefined; hasLostLink: boolean } | undefined;
  private version = 0;
  private longestMs = 0;
  private interruptions = 0;

  constructor(member: ReplicaContext<M>) {
    this.member = member;
  }

  /** Takes the duration of a step of this member's trial. */
  stepped(version: number, durationMs: number): void {
    const { electionTimeoutMs = Number.POSITIVE_INFINITY } = this.member.protocols.core;
    if (durationMs < longShare * electionTimeoutMs) return;
    if (version !== this.version) [this.version, this.longestMs, this.interruptions] = [version, 0, 0];
    this.longestMs = Math.max(this.longestMs, durationMs);
    this.suspect ??= { epoch: this.member.role?.epoch, hasLostLink: false };
  }

  linkChanged(): void {
    if (this.suspect !== undefined) this.suspect.hasLostLink = true;
  }

  /** Called before a trial. Says why it must not begin. */
  problem(version: number): string | undefined {
    const { suspect, member } = this;
    this.suspect = undefined;
    const isSameEpoch = suspect?.epoch === undefined || member.role === undefined || sameEpoch(suspect.epoch, member.role.epoch);
    if (suspect?.hasLostLink === true || !isSameEpoch) this.interruptions += 1;
    if (version !== this.version || this.interruptions < interruptionsToRefuse) return undefined;
    return (
      `${tooSlow}: it has blocked this member for ${Math.round(this.longestMs)} ms, and the cluster has lost its leader or a link twice. ` +
      'Deploy a quicker upgrade, or a longer election timeout.'
    );
  }
}
