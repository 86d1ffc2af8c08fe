import { argumentError, checkOptionNames, describeValue, invariant } from '@quorate/interface';
import type { Failure, MemberId } from '@quorate/interface';
import {
  callOptionNames,
  checkBytes,
  checkCallback,
  checkMilliseconds,
  executeOptionNames,
  readOptionNames,
} from '@quorate/runtime/internal';
import { assemble, type MemberParts } from './assemble.ts';
import type { CaptureDone } from './backup/captured-state.ts';
import { envelopeKinds } from './apply/envelope.ts';
import { entriesBetween } from './eras/era.ts';
import { applicationOf } from './deploys/application.ts';
import type { Feature } from './features/feature-table.ts';
import type { MemberRequest, MembersDone } from './membership/member-calls.ts';
import { checkedRequest } from './membership/request-check.ts';
import { addSubscriber } from './apply/listeners.ts';
import { checkedChoice } from './reads/checked-choice.ts';
import { toPromise } from './replica-facade.ts';
import type { CallOptions, ExecuteOptions, ReadOptions } from './replica-facade.ts';
import type { ReplicaHooks } from './replica-hooks.ts';
import type { ResolvedOptions } from './replica-options.ts';
import type { ReplicaQueues, ReplicaStatus } from './replica-status.ts';
import type { Done, EventListener, GapListener, LeaderMove, LeaderMoved, Replica, StopOptions } from './replica.ts';

/** The implementation of {@link Replica}. It checks the arguments of each call, and passes the call to a component. */
export class MemberRuntime<M> implements Replica {
  readonly parts: MemberParts<M>;
  readonly hooks: ReplicaHooks;
  /** Supplies `status().certificates`, if the platform watches them. */
  certificates: { status(): Pick<ReplicaStatus, 'certificates'> } | undefined;

  constructor(options: ResolvedOptions<M>) {
    this.parts = assemble(options);
    this.hooks = this.createHooks();
  }

  private createHooks(): ReplicaHooks {
    const { member, apply, links, tracker, features, tenures, commands, reads, membership, snapshots, eras, clientServer } =
      this.parts;
    return {
      observe: (observer) => void (member.observer = observer),
      servePolls: (handler) => clientServer?.servePolls(handler),
      onTenure: (listener) => tenures.listen(listener),
      execute: (command, deadlineMs, options, done) => commands.submit(command, deadlineMs, options, done),
      commandIds: () => apply.commandIds.encode(),
      featureObstacle: (feature) => features.obstacle(feature as Feature),
      linkCauses: links.causes,
      confirm: (done) => reads.confirm(done),
      campaign: () => this.parts.campaign.request(),
      marksOf: (peer) => tracker.marksOf(peer),
      takePeerProgress: () => tracker.progressToWrite(),
      outline: () => ({ config: member.roster.config, role: member.role, snapshot: { bytes: snapshots.current?.bytes ?? 0 } }),
      leader: () => (member.alive && member.leader !== undefined ? membership.survey.contactOf(member.leader) : undefined),
      peers: (deadlineMs, done) => membership.survey.begin(deadlineMs, done),
      snapshot: (deadlineMs, done) => snapshots.calls.begin(apply.applied, deadlineMs, done),
      ...(eras && { changeProtocol: eras.begin.bind(eras) }),
      ...(this.parts.divergence && { imposeState: this.parts.divergence.impose.bind(this.parts.divergence) }),
      stateProblem: () => member.stateProblem(),
      standing: member.standing,
      disk: snapshots.guard,
      diskStall: member.diskHealth,
      ageMs: (ordinal) => apply.marks.ageMs(ordinal, apply.clusterMs),
      replaceRank: () => member.diskHealth.replaceRank(),
      logName: () => `${member.options.clusterId} ${member.history ?? member.identity?.historyCandidate ?? ''}`,
      logError: (text) => member.log('error', text),
      progress: () => ({
        index: apply.visible,
        hasLeader: member.role?.leader !== undefined && member.core?.status().isCutOff !== true,
      }),
    };
  }

  start(done: (failure?: Failure) => void): void {
    checkCallback(done, 'done');
    if (this.parts.member.state !== 'created')
      throw new RangeError('E_USAGE: a replica can be started only once. Create a new one.');
    this.parts.startup.begin(done);
  }

  submit(command: Uint8Array, deadlineMs: number, done: Done, urgent = false, place?: 'first'): void {
    checkBytes(command, 'command');
    checkMilliseconds(deadlineMs, 'deadlineMs');
    checkCallback(done, 'done');
    if (place !== undefined && place !== 'first') throw argumentError(`place must be 'first', got ${describeValue(place)}.`);
    this.parts.proposals.submit({
      kind: envelopeKinds.command,
      command,
      position: undefined,
      deadlineMs,
      receiver: done,
      token: 0,
      urgent,
      overtakes: place === 'first',
    });
  }

  takesMore(): boolean {
    if (this.parts.proposals.refusals.hasCapacity) return true;
    this.parts.member.counters.overloaded += 1;
    return false;
  }

  query(...[request, choice, deadlineMs, done, onStream]: Parameters<Replica['query']>): void {
    checkBytes(request, 'request');
    const { consistency, after, onServed } = checkedChoice(choice);
    checkMilliseconds(deadlineMs, 'deadlineMs');
    checkCallback(done, 'done');
    if (onStream !== undefined) checkCallback(onStream, 'onStream');
    const { signal } = choice as ReadOptions;
    const urgent = signal ? this.parts.tenures.tenureOf(signal) !== undefined : false;
    this.parts.reads.query(
      { request, deadlineMs, urgent, receiver: done, token: 0, onStream, after, onServed },
      consistency ?? 'linearizable',
    );
  }

  clusterTime(...[deadlineMs, done]: Parameters<Replica['clusterTime']>): void {
    checkMilliseconds(deadlineMs, 'deadlineMs');
    checkCallback(done, 'done');
    this.parts.timeReads.read(deadlineMs, done);
  }

  capture(consistency: 'linearizable' | 'local', deadlineMs: number, done: CaptureDone, evenIfJoining = false): void {
    if (consistency !== 'linearizable' && consistency !== 'local')
      throw argumentError(`consistency must be linearizable or local, got ${describeValue(consistency)}.`);
    checkMilliseconds(deadlineMs, 'deadlineMs');
    checkCallback(done, 'done');
    this.parts.captures.begin(consistency, deadlineMs, done, evenIfJoining);
  }

  execute(command: Uint8Array, options?: ExecuteOptions): ReturnType<Replica['execute']> {
    if (options?.id === undefined && options?.signal === undefined)
      return toPromise(
        (done) => this.submit(command, this.deadline('execute', options, executeOptionNames), done),
        true,
        options,
      );
    let withdraw: (() => void) | undefined;
    const begin = (done: Done): void =>
      void (withdraw = this.parts.commands.submit(command, this.deadline('execute', options, executeOptionNames), options, done));
    return toPromise(begin, true, options, () => withdraw?.());
  }

  read(request: Uint8Array, options?: ReadOptions): ReturnType<Replica['read']> {
    return toPromise(
      (done) => this.query(request, options ?? 'linearizable', this.deadline('read', options, readOptionNames), done),
      false,
      options,
    );
  }

  /** Throws `E_USAGE` for an unknown option, so it must run before the call has any effect. */
  private deadline(call: string, options: CallOptions | undefined, known = callOptionNames): number {
    checkOptionNames(call, options, known);
    return this.parts.member.now() + (options?.timeoutMs ?? this.parts.member.options.limits.requestTimeoutMs);
  }

  subscribe(listener: EventListener, onGap?: GapListener): () => void {
    checkCallback(listener, 'listener');
    return addSubscriber(this.parts.apply.listeners.ofEvents, listener, onGap);
  }

  changeMembers(request: MemberRequest, deadlineMs: number, done: MembersDone): void {
    checkMilliseconds(deadlineMs, 'deadlineMs');
    checkCallback(done, 'done');
    this.parts.membership.begin(checkedRequest(request), deadlineMs, done);
  }

  transfer(to: MemberId): void {
    const { member } = this.parts;
    if (!Number.isSafeInteger(to)) throw argumentError(`the argument "to" must be the id of a member, got ${describeValue(to)}.`);
    member.post(() => member.step({ type: 'transfer', to }));
  }

  moveLeader(move: LeaderMove, deadlineMs: number, done: LeaderMoved): void {
    const { to } = move;
    if (to !== undefined && typeof to !== 'string' && !Number.isSafeInteger(to))
      throw argumentError(`the new leader must be given by its name or id, got ${describeValue(to)}.`);
    checkMilliseconds(deadlineMs, 'deadlineMs');
    checkCallback(done, 'done');
    this.parts.membership.leadership.begin(move, deadlineMs, done);
  }

  transferLeadership(name?: string, options?: CallOptions): ReturnType<Replica['transferLeadership']> {
    const move = { to: name, isCanceled: () => options?.signal?.aborted === true };
    return toPromise((done) => this.moveLeader(move, this.deadline('transferLeadership', options), done), true, options);
  }

  stop(options: StopOptions, done: (failure?: Failure) => void): void {
    checkMilliseconds((options as Partial<StopOptions> | undefined)?.deadlineMs, 'deadlineMs');
    checkCallback(done, 'done');
    this.parts.shutdown.begin(options, done);
  }

  queues(): ReplicaQueues {
    const { apply, proposals, reads, links, clientServer } = this.parts;
    return {
      inFlight: proposals.waiters.pending,
      inFlightBytes: proposals.waiters.bytes,
      waiting: proposals.waiters.waiting,
      reads: reads.pending,
      unapplied: entriesBetween(apply.applied, apply.applied + apply.unapplied),
      clientLinks: clientServer?.linked ?? 0,
      gatedBytes: links.outbox.maxGatedBytes,
    };
  }

  status(): ReplicaStatus {
    const { member, apply, snapshots, pull } = this.parts;
    const { role, identity } = member;
    const current = snapshots.current;
    const core = member.core?.status();
    const failingTimers = applicationOf(member.options.stateMachine)?.failingTimers() ?? [];
    const pendingChanges = this.parts.membership.pending.list();
    return {
      state: member.state,
      identity,
      ...(identity?.history !== undefined && { history: identity.history }),
      protocol: member.protocols.core.protocol,
      core,
      config: member.roster.config,
      role,
      leader: core?.isCutOff === true ? undefined : role?.leader,
      joining: this.parts.membership.joining.isActive,
      caughtUp: this.parts.catchUp.isDone,
      ...(member.diskHealth.isStalled && { isDiskStalled: true }),
      ...this.parts.slowness?.status(),
      ...(snapshots.checkpoints && { engine: snapshots.checkpoints.status() }),
      ready: member.leading,
      settled: member.leading && role?.settled === true,
      applied: apply.applied,
      ordinal: apply.midCommand ? apply.ordinal - 1 : apply.ordinal,
      clusterMs: apply.clusterMs,
      tenure: apply.tenure,
      ...(apply.tokens.offset > 0 && { tokenOffset: apply.tokens.offset }),
      machine: {
        service: member.options.service,
        name: member.options.stateMachine.name,
        version: member.options.stateMachine.version,
        versionInForce: member.versionInForce,
      },
      ...this.parts.versions.status(),
      ...this.parts.trials?.status(),
      ...(failingTimers.length > 0 && { failingTimers }),
      ...this.parts.features.status(),
      ...member.memory.status(),
      ...(member.alive && this.certificates?.status()),
      ...(member.options.repairs && { repairs: member.options.repairs.status() }),
      ...(pendingChanges.length > 0 && { pendingChanges }),
      differing: this.parts.comparison.differing,
      ...this.parts.divergence?.difference.status(),
      links: [...this.parts.links.status(), ...(this.parts.clientServer?.status() ?? [])],
      troubles: this.parts.links.problems(),
      sessions: apply.sessions.size,
      queues: this.queues(),
      snapshot: {
        index: current?.index ?? 0,
        bytes: current?.bytes ?? 0,
        doing: pull.meta === undefined ? snapshots.doing : 'pulling',
        doneBytes: pull.meta === undefined ? snapshots.doneBytes : pull.doneBytes,
        totalBytes: pull.meta?.bytes ?? 0,
      },
      journal: identity === undefined ? {} : member.options.storage.journal.stats(),
      counters: { ...member.counters },
      readsServed: { ...this.parts.reads.served },
      messagesOut: this.parts.links.messagesOut(),
    };
  }
}

/** Creates the source of a replica's `status().certificates`. It is asked until the replica stops, and its warnings become `log` events. */
export function reportCertificates<Source extends MemberRuntime<unknown>['certificates']>(
  replica: Replica,
  create: (warn: (text: string) => void) => Source,
): Source {
  invariant(replica instanceof MemberRuntime, 'only a replica from createReplica reports certificates');
  const { member } = replica.parts;
  const source = create((text) => member.log('warn', text));
  replica.certificates = source;
  return source;
}
