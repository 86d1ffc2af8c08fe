import { failure } from '@quorate/interface';
import type { Failure, LinkId } from '@quorate/interface';
import { advised } from '@quorate/runtime/internal';
import type { Apply } from './apply/apply.ts';
import type { Components } from './components.ts';
import { ControlPlane } from './control-plane.ts';
import type { NativeClientServer } from './clients/native-client-server.ts';
import type { CoreDriver } from './core-driver.ts';
import type { JournalWatch } from './disk-health/journal-watch.ts';
import type { Divergence } from './divergence/divergence.ts';
import { entriesBetween } from './eras/era.ts';
import type { Eras } from './eras/eras.ts';
import type { Backlog } from './intake/backlog.ts';
import type { Intake } from './intake/intake.ts';
import type { JournalWriter } from './journal-writer.ts';
import type { Links } from './peers/links.ts';
import { MemberStop } from './member-stop.ts';
import type { ReplicaContext } from './replica-context.ts';
import type { Proposals } from './commands/proposals.ts';
import type { Reads } from './reads/reads.ts';
import type { Shutdown } from './shutdown.ts';
import type { SnapshotPull } from './snapshots/snapshot-pull.ts';
import type { Snapshots } from './snapshots/snapshots.ts';
import type { Startup } from './startup.ts';
import type { ClusterClock } from './time/cluster-clock.ts';
import { TurnTimer } from './turn-timer.ts';
import type { Claim } from './user-code/time-budget.ts';

/** The components of the member that `Turn` drives. */
interface TurnParts<M> {
  readonly member: ReplicaContext<M>;
  readonly components: Components;
  readonly control: ControlPlane<M>;
  readonly driver: CoreDriver<M>;
  readonly writer: JournalWriter<M>;
  readonly journalWatch: JournalWatch<M>;
  readonly links: Links<M>;
  readonly apply: Apply<M>;
  readonly clock: ClusterClock;
  readonly proposals: Proposals<M>;
  readonly intake: Intake<M>;
  readonly backlog: Backlog<M>;
  readonly divergence: Divergence<M> | undefined;
  readonly eras: Eras<M> | undefined;
  readonly reads: Reads<M>;
  readonly snapshots: Snapshots<M>;
  readonly pull: SnapshotPull<M>;
  readonly clientServer: NativeClientServer<M> | undefined;
  readonly startup: Startup<M>;
  readonly shutdown: Shutdown<M>;
}

/**
 * The maximum number of drains per turn. Draining again lets the core react in the same turn to writes that were synced
 * synchronously, and to applied entries.
 */
const maxDrains = 8;
/**
 * The minimum time slice for background work, which otherwise gets as much time as all other work took since its last slice. The
 * minimum is short, because one request may need ten event loop iterations, and each would be delayed by a slice.
 */
const minBackgroundMs = 0.5;
/**
 * The maximum number of `StateMachine.tidy` steps per turn. It matters if the clock stands still within a turn, as in the
 * simulator.
 */
const maxBackgroundSteps = 32;

/**
 * The main loop of a member, and the path of every write. The core, which is the consensus protocol, does no I/O: it takes inputs, and
 * says which effects it wants. A turn gives it all inputs of one iteration of the event loop, and then carries out those effects
 * together, so that many commands share one message and one sync.
 *
 * Five steps are essential, and are numbered in `turn`:
 *
 * 1. The core gets the messages in the inbox, and learns which of its writes have become durable.
 * 2. The core is woken if one of its timeouts has passed.
 * 3. The callers' commands and reads go to the core, or to the leader if another member leads.
 * 4. The core is drained: its entries are appended to the journal, its messages are sent, and committed entries are applied, which
 *    answers their callers. A message that promises durability waits in the outbox until its write is durable. On a fast disk the sync
 *    ends within this step, and the core is drained again. Otherwise a later turn reports the write in step 1.
 * 5. Reads whose index has been applied are answered, and the links are flushed.
 *
 * A cluster would commit without the calls between those steps. They enforce limits and deadlines, and serve features such as
 * membership, versions and the comparison of states. Most features are phases of the `ControlPlane`, which a turn skips unless something
 * has woken it. Work that no caller waits for, such as a snapshot, comes last and gets a slice of time.
 *
 * All inputs wait in the inbox until the end of the event loop iteration. So messages are handled before timeouts, no function is
 * re-entered, and a single `catch` handles all errors.
 */
export class Turn<M> {
  private readonly parts: TurnParts<M>;
  private readonly timer: TurnTimer<M>;
  private readonly applyClaim: Claim;
  private isScheduled = false;
  private running = false;
  private journalFailure: Failure | undefined;
  /**
   * The frames and tasks for the next turn. `from` holds the source of each: a member's link id, a client's link id negated, or 0
   * for a task.
   */
  private inbox: (Uint8Array | (() => void))[] = [];
  private from: LinkId[] = [];
  /** The time at which the last slice of background work ended. */
  private backgroundEndedMs = 0;

  constructor(parts: TurnParts<M>) {
    this.parts = parts;
    this.timer = new TurnTimer(parts.member);
    this.applyClaim = parts.member.userTime.budget.claim('apply', parts.member.schedule);
  }

  /** Installs the journal's callbacks. Called after the storage is opened and before the journal is. */
  listenToJournal(): void {
    const { journal } = this.parts.member.options.storage;
    journal.onDurable = (write) => {
      this.parts.journalWatch.written();
      this.parts.writer.noteDurable(write);
      if (!this.running) this.request();
    };
    journal.onFailure = (problem) => {
      if (this.running) this.journalFailure = problem;
      else this.fail(problem);
    };
  }

  /** Puts a frame or a task into the inbox, and schedules a turn. */
  receive(from: LinkId, item: Uint8Array | (() => void)): void {
    if (!this.parts.member.alive) return;
    this.inbox.push(item);
    this.from.push(from);
    this.request();
  }

  request(): void {
    if (this.isScheduled) return;
    this.isScheduled = true;
    this.parts.member.options.host.endOfTurn(this.run);
  }

  // This is an arrow function, so that scheduling a turn allocates no closure.
  private readonly run = (): void => {
    this.isScheduled = false;
    // The functions of reads that were served before the stop may still wait for their time.
    if (!this.parts.member.alive) return this.beginRound();
    this.running = true;
    try {
      this.turn();
    } catch (error) {
      // Fail-stop: after any error this member sends nothing more.
      this.fail(error instanceof MemberStop ? error.failure : this.internal(error));
    }
    this.running = false;
  };

  private turn(): void {
    const { member, control, driver, intake, eras, reads, snapshots, links } = this.parts;
    member.counters.turns += 1;
    snapshots.guard.update();

    // 1. Messages and durable writes.
    this.takeInbox();
    const now = this.beginWork();
    driver.reportDurable();
    this.checkLimits(now);

    // 2. Timeouts.
    if (now >= driver.nextDeadlineMs()) member.step({ type: 'wake' });
    control.visit(control.beforeCommands, now);

    // 3. Commands and reads.
    const isHeld = intake.take(now);
    if (this.parts.backlog.exists || reads.hasBacklog) this.parts.clientServer?.logAdvances(member.options.self);
    if (eras?.sealing.isActive !== true) reads.flush(now);

    // 4. The core's effects.
    this.drainAll();
    if (member.share?.beginTrim(now, links.watch.isQuiescent) === true) this.drainAll();
    if (!member.alive) return;
    this.followProgress(now);

    // 5. Answers and messages.
    reads.answer();
    this.parts.divergence?.proceed(now);
    this.parts.clientServer?.flush();
    links.flush();

    this.storeCommit(now);
    this.workInBackground();
    control.visit(control.stopping, now);
    if (member.alive) this.planNext(now, isHeld && !intake.holdsCommands());
  }

  /** Runs the users' callbacks that have waited for their time, and returns the time of this turn. */
  private beginWork(): number {
    const { member } = this.parts;
    this.beginRound();
    member.callbacks.work();
    const now = member.now();
    member.share?.beginTurn(this.parts);
    return now;
  }

  /** Fails the calls and transfers whose time is over, updates the load limits, and looks after the links. */
  private checkLimits(now: number): void {
    const { member, control, proposals, intake, reads, links } = this.parts;
    proposals.refusals.expire(now);
    proposals.observe(now);
    intake.observe(now);
    reads.expire(now);
    control.begin(now);
    control.visit(control.transfers, now);
    if (member.diskHealth.isStalled) links.endAll(member.diskHealth.linkReason);
    links.proceed(now);
  }

  /** Lets the features react to the entries that were committed and applied in this turn. */
  private followProgress(now: number): void {
    const { clock, control, journalWatch } = this.parts;
    clock.follow(now);
    control.visit(control.afterCommands, now);
    journalWatch.checkLag(now);
  }

  /** On a node a round lasts until all replicas have had their turns, so the budget begins the rounds itself. */
  private beginRound(): void {
    const { member } = this.parts;
    if (member.share === undefined) member.userTime.budget.beginRound();
  }

  /** Runs after all latency-sensitive work. */
  private workInBackground(): void {
    const { member, reads, snapshots, pull } = this.parts;
    const sliceMs = Math.min(Math.max(member.now() - this.backgroundEndedMs, minBackgroundMs), member.options.limits.sliceMs);
    reads.work(sliceMs);
    snapshots.work(pull.meta !== undefined);
    this.tidy(sliceMs);
    this.backgroundEndedMs = member.now();
  }

  private planNext(now: number, hasReleasedCommands: boolean): void {
    const { member, apply, control, components } = this.parts;
    if (member.needsDrain || (apply.due && !this.applyClaim.isWaiting) || hasReleasedCommands) this.request();
    member.share?.endTurn(now, this.parts);
    control.visit(control.end, now);
    this.timer.arm(Math.min(components.nextDeadlineMs(now), control.deadlineMs), now);
  }

  private storeCommit(now: number): void {
    const { writer, journalWatch, apply, driver } = this.parts;
    writer.storeCommit(now, apply.applied);
    journalWatch.checkWrites(now);
    if (this.journalFailure !== undefined) throw new MemberStop(this.journalFailure);
    // The first progress of an incarnation is reported to the peers as it is written.
    this.parts.links.flush();
    // A synchronous flush may also have completed writes of the core.
    if (driver.hasUnreported) this.request();
  }

  /** Lets the state machine do background work, such as freeing memory, between commands. */
  private tidy(backgroundMs: number): void {
    const { member, apply } = this.parts;
    if (member.options.stateMachine.tidy === undefined || apply.midCommand) return;
    const until = member.now() + backgroundMs;
    for (let steps = 0; member.machine.tidy(); steps++) {
      if (!apply.due && !member.needsDrain && steps < maxBackgroundSteps && member.now() < until) continue;
      this.request();
      return;
    }
  }

  private takeInbox(): void {
    if (this.inbox.length === 0) return;
    const { links, clientServer } = this.parts;
    const { inbox, from } = this;
    // Inputs that arrive during this loop wait for the next turn. Otherwise a storage that completes synchronously could keep
    // this turn running forever.
    this.inbox = [];
    this.from = [];
    for (let i = 0; i < inbox.length; i++) {
      const item = inbox[i] as Uint8Array | (() => void);
      const link = from[i] as LinkId;
      if (typeof item === 'function') {
        this.parts.member.wakeControl();
        item();
      } else if (link > 0) links.frame(link, item);
      else clientServer?.frame(-link, item);
      if (!this.parts.member.alive) return;
    }
  }

  private drainAll(): void {
    const { member, driver, apply, links } = this.parts;
    let applied = false;
    for (let drains = 0; drains < maxDrains; drains++) {
      const effects = member.drain();
      if (effects !== undefined) {
        driver.performEffects(effects);
        if (this.journalFailure !== undefined) throw new MemberStop(this.journalFailure);
        links.endDue();
        driver.reportDurable();
      }
      if (member.needsDrain) continue;
      // Apply gets only one time slice per turn, so that messages are handled in between.
      if (applied || !apply.due || member.core === undefined) return;
      applied = true;
      this.applySlice();
    }
  }

  private applySlice(): void {
    const { member, apply, backlog } = this.parts;
    const claim = this.applyClaim;
    if (!claim.begin()) return;
    const { applied } = apply;
    // On a node one replica must not take the slice of all.
    const maxMs = member.share === undefined ? Number.POSITIVE_INFINITY : member.options.limits.sliceMs;
    const hasApplied = apply.slice(Math.min(claim.untilMs, claim.startMs + maxMs));
    apply.cost.add(claim.end(apply.due) - claim.startMs, entriesBetween(applied, apply.applied));
    if (!hasApplied) return;
    member.step({ type: 'applied', index: apply.applied });
    // The log has room for more of the backlog.
    if (backlog.exists) this.request();
  }

  private internal(error: unknown): Failure {
    const text = error instanceof Error ? (error.stack ?? error.message) : String(error);
    const near = `near entry ${this.parts.apply.applied + 1}`;
    return failure('E_INTERNAL', `${text} (${near}). Report this as a bug, and keep the data directory.`, 70);
  }

  /**
   * Stops the member after a fatal error. It first stops the timer and the transports, so that nothing more is sent, and then
   * reports the failure. Commands in flight fail with the outcome `unknown`.
   */
  private fail(cause: Failure): void {
    const { member, startup, shutdown } = this.parts;
    if (!member.alive) return;
    const problem = advised(cause, member.options.audience);
    const starting = member.state === 'starting';
    member.become('failed');
    this.timer.cancel();
    this.inbox = [];
    this.from = [];
    const { transport, clientTransport } = member.options;
    if (!starting || startup.listening) {
      transport.close(() => {});
      clientTransport?.close(() => {});
    }
    try {
      this.parts.components.end('failed');
    } catch {
      // A caller's callback threw. The member has failed already, and the first reason is the one to report.
    }
    if (!starting) member.emit({ type: 'fatal', failure: problem });
    const notifyCallers = (): void => {
      startup.done(problem);
      shutdown.failed(problem);
    };
    // A member that fails during startup has acknowledged nothing. Release its lock first, so that the callback can start a new
    // member on the same storage.
    if (starting && member.identity !== undefined) startup.closeStorage(notifyCallers);
    else notifyCallers();
  }
}
