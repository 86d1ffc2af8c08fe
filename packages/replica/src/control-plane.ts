import { DrainingLink } from './commands/draining-link.ts';
import type { Components, Uses } from './components.ts';
import type { NewFields } from './deploys/new-fields.ts';
import type { UpgradeTrials } from './deploys/upgrade-trials.ts';
import type { ReplicaContext } from './replica-context.ts';
import type { Membership } from './membership/membership.ts';
import type { Links } from './peers/links.ts';
import type { RemovedMembers } from './peers/removed-members.ts';
import { CatchUp } from './reads/catch-up.ts';
import { Eras } from './eras/eras.ts';
import type { Shutdown } from './shutdown.ts';
import type { LearnerThrottle } from './snapshots/learner-throttle.ts';
import type { SnapshotPull } from './snapshots/snapshot-pull.ts';
import type { Startup } from './startup.ts';
import type { TimeRecorder } from './time/time-recorder.ts';
import type { VersionNegotiator } from './versions/version-negotiator.ts';

interface ControlParts<M> {
  readonly member: ReplicaContext<M>;
  readonly pull: Uses<SnapshotPull<M>, 'expire'>;
  readonly throttle: Uses<LearnerThrottle<M>, 'proceed'>;
  readonly startup: Uses<Startup<M>, 'proceed'>;
  readonly links: Uses<Links<M>, 'history'>;
  readonly versions: Uses<VersionNegotiator<M>, 'proceed'>;
  readonly time: Uses<TimeRecorder<M>, 'proceed'>;
  readonly membership: Uses<Membership<M>, 'leadership' | 'adoptApplied' | 'proceed'>;
  readonly eras: Uses<Eras<M>, 'proceed'> | undefined;
  readonly trials: Uses<UpgradeTrials<M>, 'work'> | undefined;
  readonly newFields: Uses<NewFields<M>, 'proceed'> | undefined;
  readonly draining: DrainingLink<M>;
  readonly catchUp: Uses<CatchUp<M>, 'proceed'>;
  readonly removed: Uses<RemovedMembers<M>, 'proceed'>;
  readonly shutdown: Uses<Shutdown<M>, 'proceed'>;
}

/** A point in the turn at which some components of the control plane run. */
export type Phase = (now: number) => void;

/**
 * The components that commands and reads do not need: startup and shutdown, membership, versions, and catching up. A turn that only
 * moves commands, reads and the core's messages skips them.
 *
 * Invariant: a phase that is skipped would have done nothing. So whatever they react to must call `wakeControl` or
 * `request` of the member, or have a `controlDeadlineMs`. The simulator checks that in every turn (`checkWakeUps`).
 */
export class ControlPlane<M> {
  /** The earliest deadline of the components, as of their last visit. */
  deadlineMs: number = Number.POSITIVE_INFINITY;
  /** Is told of each phase that is skipped. */
  onSkipped: ((phase: Phase, now: number) => void) | undefined;
  private readonly parts: ControlParts<M>;
  private readonly components: Components;
  private isVisiting = false;

  constructor(parts: ControlParts<M>, components: Components) {
    this.parts = parts;
    this.components = components;
  }

  /** Decides whether this turn visits the components. A wake-up later in the turn holds for the remaining phases, and for the next turn. */
  begin(now: number): void {
    const { member } = this.parts;
    this.isVisiting ||= member.isControlDue || now >= this.deadlineMs;
    member.controlVisited();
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
    this.parts.newFields?.proceed();
    versions.proceed(now);
    this.parts.time.proceed(now);
    membership.proceed(now);
    membership.leadership.cutLink.proceed(now);
  };

  readonly afterCommands: Phase = (now) => {
    this.parts.membership.adoptApplied();
    this.parts.trials?.work();
    this.parts.eras?.proceed(now);
    this.parts.draining.proceed(now);
    this.parts.catchUp.proceed();
    this.parts.removed.proceed();
  };

  readonly stopping: Phase = (now) => this.parts.shutdown.proceed(now);

  readonly end: Phase = () => {
    this.deadlineMs = this.components.controlDeadlineMs;
    this.isVisiting = this.parts.member.state !== 'running' || this.components.isWaiting;
  };
}
