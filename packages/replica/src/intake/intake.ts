// The intake decides which commands a leader logs, and when.
//
// Commands come from two sources: this member's callers and clients, whose commands wait in `Proposals` (own-commands.ts), and followers,
// which forward batches (forwarded-batches.ts). Both pass each command to `Staging`, which stamps it, lets the state machine prepare it, and
// hands the batch to the core. Usually that happens in the turn in which a command arrives.
//
// Commands stay outside the log for two reasons. The leader may hold all of them back, because its clock, a version, a chain of patches or a
// change of protocol must be settled first; `holdsCommands` and `take` ask for these. Or users' code is the bottleneck. `Backlog` then gives
// the sources time slices in turn, and the rest waits. Waiting outside the log matters, because a committed entry must run on every member,
// while a waiting command can be dropped for free. `Lateness` has the rule for that, which queries follow too.
//
// The commands of each source enter the log in their order. The only exception are those that may overtake, such as renewals, which get at
// most every second slice of their source. A dropped command of a client's session leaves a refusal in the log, because a session cannot skip
// a number.
//
// The intake does not answer callers, and does not decide how many commands a member accepts. `Proposals` and `Refusals` do that.

import type { Index, LinkId, RejectReason } from '@quorate/interface';
import type { Forward } from '@quorate/runtime';
import { invariant } from '@quorate/interface';
import type { ApplyCost } from '../apply/apply-cost.ts';
import type { Forwarding } from '../commands/forwarding.ts';
import type { PatchParts, PatchProposals } from '../commands/patch-proposals.ts';
import type { Proposals } from '../commands/proposals.ts';
import { refusalCodes } from '../commands/refusals.ts';
import { sequenceAt } from '../commands/run-builder.ts';
import type { Waiters } from '../commands/waiters.ts';
import type { Uses } from '../components.ts';
import type { EngineWatch } from '../disk-health/engine-watch.ts';
import type { Features } from '../features/features.ts';
import type { JournalWriter } from '../journal-writer.ts';
import type { ClusterClock } from '../time/cluster-clock.ts';
import type { Backlog } from './backlog.ts';
import { ForwardedBatches } from './forwarded-batches.ts';
import { OwnCommands } from './own-commands.ts';
import type { Staging } from './staging.ts';

/** The components of the member that the intake uses. */
export interface IntakeParts<M> extends PatchParts<M> {
  readonly features: Uses<Features<M>, 'entryObstacle'>;
  readonly apply: PatchParts<M>['apply'] & { readonly cost: ApplyCost };
  readonly clock: ClusterClock;
  readonly writer: Uses<JournalWriter<M>, 'isBehind'>;
  readonly waiters: Waiters;
  readonly forwarding: Uses<Forwarding<M>, 'refuse' | 'reportPrepareFailures' | 'commandAt'>;
  readonly proposals: Uses<Proposals<M>, 'collect' | 'isDue' | 'forwardQueued' | 'pause' | 'neverAppended' | 'refusals'>;
  readonly staging: Staging<M>;
  readonly backlog: Backlog<M>;
  /** Defined if the state has mutations. */
  readonly patches: PatchProposals<M> | undefined;
  /** Defined if the state is on disk. */
  readonly engineWatch: Pick<EngineWatch<M>, 'preloaded'> | undefined;
  /** True while a change of protocol is about to end the log. */
  readonly isSealing: () => boolean;
  /** True while a version of the state machine must be activated first. */
  readonly awaitsVersion: () => boolean;
  /** Called when this leader admits a new command id. */
  readonly onNewId: () => void;
}

/** Takes the commands of the leader's own callers and of its followers into the log. */
export class Intake<M> {
  /** The index of the last command that this member has appended as the leader. */
  appendedUpTo: Index = 0;
  private readonly parts: IntakeParts<M>;
  private readonly own: OwnCommands<M>;
  private readonly forwarded: ForwardedBatches<M>;
  /** The highest index that may hold a command forwarded by another member. */
  private forwardedUpTo: Index = 0;

  constructor(parts: IntakeParts<M>) {
    this.parts = parts;
    this.own = new OwnCommands(parts);
    this.forwarded = new ForwardedBatches(parts, () => parts.isSealing() || this.holdsCommands());
  }

  /** Called once per turn, before `take`. */
  observe(now: number): void {
    const { member, apply, backlog, staging } = this.parts;
    backlog.observe(now);
    if (!member.leading || staging.runs.list.length > 0 || apply.applied < this.appendedUpTo) return;
    member.memory.drained();
    // Fillers that the core has rejected, or that another leader has replaced, are never applied.
    apply.cost.pendingFillers = 0;
  }

  /** Proposes what this turn has time for. Returns true if the leader holds commands back. */
  take(now: number): boolean {
    const { backlog, isSealing } = this.parts;
    const isForwardedFirst = backlog.last === 'own';
    if (isForwardedFirst) this.forwarded.work();
    // The forwarded commands may have ended a chain of patches, so this question comes after them.
    const isHeld = this.holdsCommands();
    if (!isHeld && !isSealing()) this.own.work(now);
    if (!isForwardedFirst) this.forwarded.work();
    return isHeld;
  }

  /** True while the leader cannot stamp or run commands yet. It must be asked before commands are proposed. */
  holdsCommands(): boolean {
    const { clock, patches, staging, awaitsVersion } = this.parts;
    return awaitsVersion() || clock.holdsCommands() || patches?.holdsCommands(staging.runs.list.length > 0) === true;
  }

  /** Takes a validated batch of a follower. */
  receive(link: LinkId, message: Forward, raw: Uint8Array): void {
    this.forwarded.take(link, message, raw);
  }

  linkDown(link: LinkId): void {
    this.forwarded.linkDown(link);
  }

  nextDeadlineMs(now: number): number {
    return this.forwarded.nextDeadlineMs(now);
  }

  /**
   * True if this commit lets the leader reply to its own callers, and no follower is waiting to reply to any. The followers can
   * then be notified after the replies.
   */
  isOnlyOneToAnswer(commit: Index): boolean {
    const { member, apply, waiters } = this.parts;
    return member.leading && waiters.pending > 0 && commit > apply.applied && this.forwardedUpTo <= apply.applied;
  }

  /** Returns the link of the member that forwarded last, if this commit covers all forwarded commands. */
  forwarderAwaiting(commit: Index): LinkId | undefined {
    return this.forwardedUpTo > this.parts.apply.applied && this.forwardedUpTo <= commit ? this.forwarded.lastLink : undefined;
  }

  appended(first: number, count: number, index: Index): void {
    const { member, apply, staging } = this.parts;
    invariant(count > 0, 'the core reports only proposals that it has appended');
    invariant(index > apply.applied, 'a command is never appended in place of an applied entry');
    this.appendedUpTo = index + count - 1;
    if (staging.runs.list.some(({ own }) => own === undefined)) this.forwardedUpTo = this.appendedUpTo;
    if (member.share !== undefined)
      for (const { firstId, bytes, own } of staging.runs.list)
        if (firstId >= first && firstId < first + count) member.share.noteAppended(this.appendedUpTo, bytes, own !== undefined);
    staging.runs.report(first, count);
  }

  rejected(first: number, count: number, reason: RejectReason): void {
    const { patches, staging, forwarding, proposals } = this.parts;
    patches?.endChain();
    staging.runs.report(first, count, (run, from, to) => {
      if (run.forwarded !== undefined) forwarding.refuse(run.forwarded, refusalCodes[reason]);
      else if (run.own === undefined) run.onRejected?.();
      else
        for (let id = from; id < to; id++) proposals.neverAppended(sequenceAt(run.own, id - run.firstId), refusalCodes[reason]);
    });
  }
}
