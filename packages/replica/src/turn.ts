import { failure, isFailure, payloadBytes } from '@quorate/interface';
import type { Core, Effects, Failure, LinkId, RoleChange, WriteNumber } from '@quorate/interface';
import type { Apply } from './apply/apply.ts';
import { ControlPlane } from './control-plane.ts';
import type { NativeClientServer } from './clients/native-client-server.ts';
import type { ClusterClock } from './commands/cluster-clock.ts';
import type { LearnerThrottle } from './snapshots/learner-throttle.ts';
import { sendCoreMessages } from './peers/core-sends.ts';
import { DiskLag } from './disk-lag.ts';
import { stalledReason } from './disk-stall.ts';
import type { JournalWriter } from './journal-writer.ts';
import type { Links } from './peers/links.ts';
import { diverged, MemberStop } from './member-stop.ts';
import type { Member } from './member.ts';
import type { Membership } from './membership/membership.ts';
import type { Proposals } from './commands/proposals.ts';
import type { Reads } from './reads/reads.ts';
import type { Shutdown } from './shutdown.ts';
import type { DamageRepair } from './snapshots/damage-repair.ts';
import type { SnapshotPull } from './snapshots/snapshot-pull.ts';
import type { Snapshots } from './snapshots/snapshots.ts';
import type { Startup } from './startup.ts';
import { stopParts } from './stop-parts.ts';
import type { TenureManager } from './commands/tenure-manager.ts';
import type { VersionNegotiator } from './versions/version-negotiator.ts';
import { TurnTimer } from './turn-timer.ts';
import { reportedEpoch } from './eras/era.ts';

/** The components of the member that `Turn` drives. */
export interface TurnParts<M> {
  readonly member: Member<M>;
  readonly membership: Membership<M>;
  readonly writer: JournalWriter<M>;
  readonly links: Links<M>;
  readonly apply: Apply<M>;
  readonly clock: ClusterClock;
  readonly proposals: Proposals<M>;
  readonly tenures: TenureManager<M>;
  readonly versions: VersionNegotiator<M>;
  readonly reads: Reads<M>;
  readonly snapshots: Snapshots<M>;
  readonly repair: DamageRepair<M>;
  readonly pull: SnapshotPull<M>;
  readonly throttle: LearnerThrottle<M>;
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
/** The maximum time slice of apply, so that messages and heartbeats are handled in between. */
const maxSliceMs = 50;

/**
 * The main loop of a member, and the path of every write. One turn passes the inbox to the core and drains its effects. It
 * appends to the journal, sends the messages that need no sync, and syncs. It then sends the messages that waited for the sync,
 * applies committed entries, and replies to callers.
 *
 * All inputs wait in the inbox until the end of the event loop iteration. So messages are handled before timeouts, no function is
 * re-entered, and a single `catch` handles all errors.
 */
export class Turn<M> {
  readonly control: ControlPlane<M>;
  private readonly parts: TurnParts<M>;
  private readonly timer: TurnTimer<M>;
  private readonly diskLag: DiskLag<M>;
  private isScheduled = false;
  private running = false;
  private journalFailure: Failure | undefined;
  /**
   * The frames and tasks for the next turn. `from` holds the source of each: a member's link id, a client's link id negated, or 0
   * for a task.
   */
  private inbox: (Uint8Array | (() => void))[] = [];
  private from: LinkId[] = [];
  /** The latest write that was reported to the core as durable. */
  private reportedDurable: WriteNumber = 0;
  private coreDeadlineMs = Number.POSITIVE_INFINITY;
  /**
   * The time at which the last turn ended, if it left entries to apply; otherwise Infinity. The process has been busy with other
   * work since then.
   */
  private leftAtMs = Number.POSITIVE_INFINITY;
  /** The time at which the last slice of background work ended. */
  private backgroundEndedMs = 0;

  constructor(parts: TurnParts<M>) {
    this.parts = parts;
    this.control = new ControlPlane(parts, this);
    this.timer = new TurnTimer(parts.member);
    this.diskLag = new DiskLag(parts);
    const { member } = parts;
    member.schedule = () => this.request();
    member.post = (task) => this.receive(0, task);
  }

  /** Installs the journal's callbacks. Called after the storage is opened and before the journal is. */
  listenToJournal(): void {
    const { journal } = this.parts.member.options.storage;
    journal.onDurable = (write) => {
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

  private request(): void {
    if (this.isScheduled) return;
    this.isScheduled = true;
    this.parts.member.options.host.endOfTurn(this.run);
  }

  // This is an arrow function, so that scheduling a turn allocates no closure.
  private readonly run = (): void => {
    this.isScheduled = false;
    if (!this.parts.member.alive) return;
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
    const { member, apply, proposals, versions, reads, snapshots, pull, clientServer, links } = this.parts;
    const { control } = this;
    member.counters.turns += 1;
    snapshots.guard.update();
    this.takeInbox();
    const now = member.now();
    member.share?.beginTurn(this.parts);
    this.reportDurable();
    proposals.refusals.expire(now);
    proposals.observe(now);
    reads.expire(now);
    control.begin(now);
    control.visit(control.transfers, now);
    if (member.diskStall.isStalled) links.endAll(stalledReason);
    links.proceed(now);
    if (now >= this.coreDeadlineMs) member.step({ type: 'wake' });
    control.visit(control.beforeCommands, now);
    const isHeld = versions.holdsCommands();
    if (!member.isSealing) {
      if (!isHeld) proposals.flush(now);
      reads.flush(now);
    }
    this.drainAll();
    if (member.share?.beginTrim(now, links.watch.isQuiescent) === true) this.drainAll();
    if (!member.alive) return;
    control.visit(control.afterCommands, now);
    this.diskLag.proceed(now);
    reads.answer();
    clientServer?.flush();
    links.flush();
    this.storeCommit(now);
    // Background work runs after all latency-sensitive work.
    const backgroundMs = Math.min(
      Math.max(member.now() - this.backgroundEndedMs, minBackgroundMs),
      member.options.limits.sliceMs,
    );
    reads.work(backgroundMs);
    snapshots.work(pull.meta !== undefined);
    this.tidy(backgroundMs);
    this.backgroundEndedMs = member.now();
    control.visit(control.stopping, now);
    if (!member.alive) return;
    if (member.needsDrain || apply.due || (isHeld && !versions.holdsCommands())) this.request();
    // On a node the time until the next turn goes to other replicas, which is no reason for a longer slice.
    this.leftAtMs = apply.due && member.share === undefined ? member.now() : Number.POSITIVE_INFINITY;
    member.share?.endTurn(now, this.parts);
    control.visit(control.end, now);
    this.timer.arm(
      Math.min(
        this.coreDeadlineMs,
        proposals.nextDeadlineMs(now),
        reads.nextDeadlineMs(now),
        control.deadlineMs,
        this.parts.writer.deadlineMs,
        links.nextDeadlineMs(),
        snapshots.nextDeadlineMs(now),
        snapshots.calls.deadlineMs,
        member.diskStall.deadlineMs,
        this.diskLag.deadlineMs,
        member.share?.deadlineMs ?? Number.POSITIVE_INFINITY,
      ),
      now,
    );
  }

  private storeCommit(now: number): void {
    const { writer, apply } = this.parts;
    writer.proceed(now, apply.applied);
    if (this.journalFailure !== undefined) throw new MemberStop(this.journalFailure);
    // The first progress of an incarnation is reported to the peers as it is written.
    this.parts.links.flush();
    // A synchronous flush may also have completed writes of the core.
    if (writer.durable !== this.reportedDurable) this.request();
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
        this.parts.member.isControlDue = true;
        item();
      } else if (link > 0) links.frame(link, item);
      else clientServer?.frame(-link, item);
      if (!this.parts.member.alive) return;
    }
  }

  private drainAll(): void {
    const { member, apply, links } = this.parts;
    let applied = false;
    for (let drains = 0; drains < maxDrains; drains++) {
      if (member.needsDrain && member.core !== undefined) {
        member.needsDrain = false;
        this.performEffects(member.core.drain(member.now()));
        links.endDue();
        this.reportDurable();
      }
      if (member.needsDrain) continue;
      // Apply gets only one time slice per turn, so that messages are handled in between.
      if (applied || !apply.due || member.core === undefined) return;
      applied = true;
      if (apply.slice(this.sliceMs())) member.step({ type: 'applied', index: apply.applied });
    }
  }

  /**
   * Returns the length of apply's next time slice, which matches the time that other work took since the last one. Otherwise a
   * flood of requests could starve apply, and accepted commands would never complete.
   */
  private sliceMs(): number {
    const { member } = this.parts;
    const elsewhereMs = member.now() - this.leftAtMs;
    return Math.max(member.options.limits.sliceMs, Math.min(elsewhereMs, maxSliceMs));
  }

  /** Carries out the core's effects. They are valid only until its next step, so nothing here may call `step`. */
  private performEffects(effects: Effects<M>): void {
    const { member, writer, links, apply, proposals, reads, snapshots } = this.parts;
    if (effects.diverged !== undefined) throw new MemberStop(diverged(effects.diverged));
    const { write } = effects;
    if (write !== undefined) {
      const number = writer.append(write);
      if (write.snapshotMark !== undefined) snapshots.marked(write.snapshotMark, number);
    }
    sendCoreMessages(this.parts, effects);
    if (effects.closes.length + effects.fetches.length + effects.snapshots.length > 0) member.isControlDue = true;
    for (const { link, reason, orderly } of effects.closes)
      if (orderly === true) this.control.draining.begin(link, reason, member.now());
      else links.endLater(link, reason);
    for (const { first, count, index } of effects.appended) proposals.appended(first, count, index);
    for (const { first, count, reason } of effects.rejected) proposals.rejected(first, count, reason);
    for (const result of effects.reads) reads.found(result);
    for (const fetch of effects.fetches) this.admitFetch(fetch);
    links.watch.setQuiescent(effects.quiescent === true);
    if (effects.role !== undefined) this.roleChanged(effects.role);
    if (effects.config !== undefined) this.parts.membership.reached(effects.config);
    if (effects.config?.stage === 'committed') writer.configCommitted(effects.config.index);
    for (const order of effects.snapshots) this.orderSnapshot(order);
    if (effects.trace.length > 0) member.emit({ type: 'trace', events: [...effects.trace] });
    apply.commit(effects.commit.index, effects.commit.gate, writer.durable);
    this.coreDeadlineMs = effects.nextDeadline;
    // Send before syncing, so that the followers write in parallel with this member's disk.
    links.flush();
    if (write !== undefined) member.options.storage.journal.flush();
    if (this.journalFailure !== undefined) throw new MemberStop(this.journalFailure);
  }

  /**
   * Tells all components which writes are durable. Waiting frames are released before the core is told, so that they leave before
   * the frames that the core sends in response.
   */
  private reportDurable(): void {
    const { durable } = this.parts.writer;
    if (durable === this.reportedDurable) return;
    const { member, links, apply, snapshots } = this.parts;
    this.reportedDurable = durable;
    links.release(durable);
    apply.release(durable);
    snapshots.release(durable);
    member.step({ type: 'persisted', write: durable });
  }

  private admitFetch(fetch: Effects<M>['fetches'][number]): void {
    const { core } = this.parts.member;
    this.parts.throttle.admit(fetch.peer, fetch.maxBytes, (maxBytes, spent) => this.fetch(core, { ...fetch, maxBytes }, spent));
  }

  private fetch(core: Member<M>['core'], wanted: Effects<M>['fetches'][number], spent: (bytes: number) => void): void {
    const { member } = this.parts;
    const { fetch } = wanted;
    member.options.storage.journal.read(wanted.range, wanted.maxBytes, (entries) =>
      member.post(() => {
        // The core of a later era may use the same number for another request.
        if (member.core !== core) return;
        if (entries === 'compacted') member.step({ type: 'fetched', fetch, entries: [], lost: 'compacted' });
        else if (isFailure(entries)) {
          member.log('error', `${entries.code}: ${entries.text}`);
          this.parts.snapshots.cover(wanted.range.from);
          member.step({ type: 'fetched', fetch, entries: [], lost: 'damaged' });
        } else {
          this.parts.snapshots.checkpoints?.peerCatchesUp(true);
          spent(entries.reduce((sum, batch) => sum + payloadBytes(batch), 0));
          member.step({ type: 'fetched', fetch, entries });
        }
      }),
    );
  }

  private orderSnapshot(order: Effects<M>['snapshots'][number]): void {
    const { pull } = this.parts;
    if (order.do === 'receive') pull.receive(order.peer, order.meta);
    else if (pull.meta?.id === order.meta.id) pull.cancel();
  }

  /** See `CoreSwap`. */
  retireCore(): void {
    const { member } = this.parts;
    const { role } = (member.core as Core<M>).status();
    member.isBetweenCores = true;
    this.coreDeadlineMs = Number.POSITIVE_INFINITY;
    this.roleChanged({
      ...role,
      role: role.role === 'learner' ? 'learner' : 'follower',
      leader: undefined,
      ready: false,
      settled: false,
    });
  }

  /** See `CoreSwap`. */
  replaceCore(create: () => Core<M>): void {
    const { member, writer, links } = this.parts;
    this.reportDurable();
    writer.restart();
    links.outbox.restart();
    this.reportedDurable = 0;
    const { role } = create().status();
    member.isBetweenCores = false;
    this.roleChanged(role);
  }

  private roleChanged(change: RoleChange): void {
    const { member, links, clock, apply, proposals, tenures, reads } = this.parts;
    const before = member.role;
    const toLeader = before?.leader === undefined ? undefined : links.linkOf(before.leader);
    if (toLeader !== undefined) proposals.inDoubt.awaitRefusals(toLeader, links.watch.answersUntilMs);
    const role = { ...change, epoch: reportedEpoch(member.era, change.epoch) };
    member.role = role;
    const wasSettled = before?.role === 'leader' && before.settled;
    const isSettled = role.role === 'leader' && role.settled;
    if (isSettled && !wasSettled) clock.begin(apply.clusterMs, member.now());
    if (!isSettled) clock.end();
    proposals.resume();
    reads.resume();
    const sameEpoch = before?.epoch.round === role.epoch.round && before.epoch.owner === role.epoch.owner;
    if (wasSettled && !(isSettled && sameEpoch)) {
      tenures.end();
      proposals.refusals.failLeaderTasks();
    }
    if (isSettled && !(wasSettled && sameEpoch)) tenures.begin();
    if (before?.leader !== role.leader || !sameEpoch) proposals.lost((done) => reads.confirm(done));
    if (role.leader !== undefined && role.leader !== before?.leader) member.counters.leaderChanges += 1;
    member.request();
    member.emit({ type: 'role', role });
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
  private fail(problem: Failure): void {
    const { member, startup, shutdown } = this.parts;
    if (!member.alive) return;
    const starting = member.state === 'starting';
    member.state = 'failed';
    this.timer.cancel();
    this.inbox = [];
    this.from = [];
    const { transport, clientTransport } = member.options;
    if (!starting || startup.listening) {
      transport.close(() => {});
      clientTransport?.close(() => {});
    }
    try {
      stopParts(this.parts, 'failed');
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
