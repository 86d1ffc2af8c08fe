import type { LinkId } from '@quorate/interface';
import type { Uses } from '../components.ts';
import type { Links } from '../peers/links.ts';
import type { Proposals } from './proposals.ts';

/**
 * How long the link may drain. The old leader was just heard from and replies within a round trip, and the new leader must not
 * wait much longer.
 */
const drainTimeoutMs = 50;

/**
 * Delays closing the link to a leader that is transferring its leadership, until the commands that were forwarded on it are
 * applied or refused.
 */
export class DrainingLink<M> {
  controlDeadlineMs: number = Number.POSITIVE_INFINITY;
  private readonly parts: {
    readonly links: Uses<Links<M>, 'end' | 'endLater'>;
    readonly proposals: Uses<Proposals<M>, 'waiters'>;
  };
  private draining: { readonly link: LinkId; readonly reason: string } | undefined;

  constructor(parts: DrainingLink<M>['parts']) {
    this.parts = parts;
  }

  get isWaiting(): boolean {
    return this.draining !== undefined;
  }

  begin(link: LinkId, reason: string, now: number): void {
    if (this.draining !== undefined) this.parts.links.endLater(this.draining.link, this.draining.reason);
    this.draining = { link, reason };
    this.controlDeadlineMs = now + drainTimeoutMs;
  }

  /** Closes the link once it has drained or its time is up. Called once per turn. */
  proceed(now: number): void {
    const { draining } = this;
    if (draining === undefined) return;
    const { pending, waiting } = this.parts.proposals.waiters;
    if (pending > waiting && now < this.controlDeadlineMs) return;
    this.draining = undefined;
    this.controlDeadlineMs = Number.POSITIVE_INFINITY;
    this.parts.links.end(draining.link, draining.reason);
  }
}
