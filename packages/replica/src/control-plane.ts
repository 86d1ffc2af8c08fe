import { DrainingLink } from './commands/draining-link.ts';
import { CatchUp } from './reads/catch-up.ts';
import type { TurnParts } from './turn.ts';
import type { CoreSwap } from './eras/conversion.ts';
import { Eras } from './eras/eras.ts';

/** A point in the turn at which some components of the control plane run. */
export type Phase = (now: number) => void;

/**
 * The components that commands and reads do not need: startup and shutdown, membership, versions, and catching up. A turn that only
 * moves commands, reads and the core's messages skips them.
 *
 * Invariant: a phase that is skipped would have done nothing. So whatever they react to must set `Member.isControlDue`, as
 * `Member.request` does, or have a deadline here. The simulator checks that in every turn (`checkWakeUps`).
 */
export class ControlPlane<M> {
  /** Undefined for a replica of a node's group, which keeps its protocol. */
  readonly eras: Eras<M> | undefined;
  readonly draining: DrainingLink<M>;
  /** The earliest deadline of the components, as of their last visit. */
  deadlineMs: number = Number.POSITIVE_INFINITY;
  /** Is told of each phase that is skipped. */
  onSkipped: ((phase: Phase, now: number) => void) | undefined;
  readonly parts: TurnParts<M>;
  private readonly catchUp: CatchUp<M>;
  private isVisiting = false;

  constructor(parts: TurnParts<M>, swap: CoreSwap<M>) {
    parts.member.eras = this.eras = parts.member.share === undefined ? new Eras(parts, swap) : undefined;
    this.parts = parts;
    this.draining = new DrainingLink(parts);
    this.catchUp = new CatchUp(parts);
  }

  /** Decides whether this turn visits the components. A wake-up later in the turn holds for the remaining phases, and for the next turn. */
  begin(now: number): void {
    const { member } = this.parts;
    this.isVisiting ||= member.isControlDue || now >= this.deadlineMs;
    member.isControlDue = false;
  }

  visit(phase: Phase, now: number): void {
    if (this.isVisiting || this.parts.member.isControlDue) phase(now);
    else this.onSkipped?.(phase, now);
  }

  readonly transfers: Phase = (now) => {
    this.parts.pull.expire(now);
    this.parts.throttle.proceed(now);
  };

  readonly beforeCommands: Phase = (now) => {
    const { startup, links, versions, membership } = this.parts;
    startup.proceed();
    links.history.proceed();
    versions.proceed(now);
    membership.proceed(now);
    membership.leadership.cutLink.proceed(now);
  };

  readonly afterCommands: Phase = (now) => {
    this.parts.membership.adoptApplied();
    this.eras?.proceed(now);
    this.draining.proceed(now);
    this.catchUp.proceed();
  };

  readonly stopping: Phase = (now) => this.parts.shutdown.proceed(now);

  /** Components that wait for the progress of commands are visited in every turn until they are done. */
  readonly end: Phase = () => {
    const { member, pull, throttle, versions, shutdown, membership } = this.parts;
    const waitingMs = Math.min(
      pull.nextDeadlineMs(),
      throttle.nextDeadlineMs(),
      this.draining.deadlineMs,
      this.eras?.deadlineMs ?? Number.POSITIVE_INFINITY,
    );
    this.deadlineMs = Math.min(
      waitingMs,
      versions.deadlineMs,
      shutdown.nextDeadlineMs(),
      membership.deadlineMs,
      membership.leadership.cutLink.deadlineMs,
    );
    this.isVisiting =
      Number.isFinite(waitingMs) ||
      member.state !== 'running' ||
      !member.caughtUp ||
      pull.meta !== undefined ||
      member.versionInForce < member.options.stateMachine.version;
  };
}
