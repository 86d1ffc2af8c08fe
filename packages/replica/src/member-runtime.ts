import { argumentError, checkBytes, checkCallback, checkMilliseconds, describeValue } from '@quorate/interface';
import type { Failure, LinkId, MemberId, RuntimeMessage } from '@quorate/interface';
import { PeerAdmission } from './peers/admission.ts';
import { Apply } from './apply/apply.ts';
import { StateCapture } from './backup/state-capture.ts';
import type { CaptureDone } from './backup/captured-state.ts';
import { NativeClientServer } from './clients/native-client-server.ts';
import { replaceRank, withdrawRank } from './checkpoints/spare.ts';
import { ClientPolls } from './clients/client-polls.ts';
import { CallerCommands } from './commands/caller-commands.ts';
import { ClusterClock } from './commands/cluster-clock.ts';
import { LearnerThrottle } from './snapshots/learner-throttle.ts';
import { DataOwner } from './apply/data-owner.ts';
import { envelopeKinds } from './apply/envelope.ts';
import { Forwarding } from './commands/forwarding.ts';
import { IncarnationTracker } from './incarnations/incarnation-tracker.ts';
import { JournalWriter } from './journal-writer.ts';
import { answerAddedMember } from './peers/answer-added-member.ts';
import { Links } from './peers/links.ts';
import { Member } from './member.ts';
import { JoinRequests } from './membership/join-requests.ts';
import type { MemberRequest, MembersDone } from './membership/member-calls.ts';
import { Membership } from './membership/membership.ts';
import { checkedRequest } from './membership/request-check.ts';
import { ForwardedBatches } from './commands/forwarded-batches.ts';
import { Proposals } from './commands/proposals.ts';
import { checkedChoice } from './reads/checked-choice.ts';
import { Reads } from './reads/reads.ts';
import { toPromise } from './replica-facade.ts';
import type { CallOptions, ExecuteOptions, ReadOptions } from './replica-facade.ts';
import type { ReplicaHooks } from './replica-hooks.ts';
import type { ResolvedOptions } from './replica-options.ts';
import type { ReplicaQueues, ReplicaStatus } from './replica-status.ts';
import type { Done, EventListener, LeaderMove, LeaderMoved, Replica, StopOptions } from './replica.ts';
import { Shutdown } from './shutdown.ts';
import { DamageRepair } from './snapshots/damage-repair.ts';
import { SnapshotPull } from './snapshots/snapshot-pull.ts';
import { SnapshotServe } from './snapshots/snapshot-serve.ts';
import { Snapshots } from './snapshots/snapshots.ts';
import { Startup } from './startup.ts';
import { StateComparison } from './apply/state-comparison.ts';
import { TenureManager } from './commands/tenure-manager.ts';
import { Turn } from './turn.ts';
import { commandIdObstacle, olderPeer } from './versions/command-id-support.ts';
import { VersionNegotiator } from './versions/version-negotiator.ts';
import { FirstCampaign } from './leadership/first-campaign.ts';

/** The implementation of {@link Replica}. It creates the components of one member and wires them together. */
export class MemberRuntime<M> implements Replica {
  readonly hooks: ReplicaHooks;
  readonly memory: Member<M>['memory'];
  readonly control: Turn<M>['control'];
  private readonly member: Member<M>;
  private readonly apply: Apply<M>;
  private readonly links: Links<M>;
  private readonly forwarding: Forwarding<M>;
  private readonly proposals: Proposals<M>;
  private readonly commands: CallerCommands<M>;
  private readonly reads: Reads<M>;
  private readonly captures: StateCapture<M>;
  private readonly snapshots: Snapshots<M>;
  private readonly pull: SnapshotPull<M>;
  private readonly serve: SnapshotServe<M>;
  private readonly clientServer: NativeClientServer<M> | undefined;
  private readonly startup: Startup<M>;
  private readonly versions: VersionNegotiator<M>;
  private readonly comparison: StateComparison<M>;
  private readonly shutdown: Shutdown<M>;
  private readonly membership: Membership<M>;
  private readonly campaign: FirstCampaign<M>;
  private forwarded: ForwardedBatches<M> | undefined;

  constructor(options: ResolvedOptions<M>) {
    const member = new Member(options);
    const admission = new PeerAdmission(member);
    const apply = new Apply(member);
    const clock = new ClusterClock();
    const tracker = new IncarnationTracker(member);
    const links = new Links({ member, admission, tracker });
    const forwarding = new Forwarding(member, links);
    const snapshots = new Snapshots(member, apply);
    const proposals = new Proposals({ member, apply, clock, forwarding, disk: snapshots.guard });
    const tenures = new TenureManager(member, apply, proposals);
    const versions = new VersionNegotiator({ member, admission, links, apply, proposals });
    const reads = new Reads(member, apply);
    const pull = new SnapshotPull(member, links, snapshots);
    const { clientTransport } = options;
    const clientServer =
      clientTransport && new NativeClientServer(clientTransport, { member, admission, apply, proposals, reads });
    const receive = (link: LinkId, frame: Uint8Array): void => turn.receive(link, frame);
    const listenToJournal = (): void => turn.listenToJournal();
    // Spreads come last. Otherwise V8 gives each of these objects its own hidden class, which is slow with many members in a process.
    const shared = { member, tracker, writer: new JournalWriter(member, tracker), links, apply, snapshots, clientServer };
    const membership = new Membership({ member, roster: member.roster, tracker, links, apply, reads });
    const joins = new JoinRequests({ member, links, membership, tracker });
    const repair = new DamageRepair({ member, apply, proposals, snapshots });
    const startup = new Startup({ repair, admission, owner: new DataOwner(member), joins, listenToJournal, receive, ...shared });
    const parts = { repair, proposals, tenures, reads, pull, startup, membership, ...shared };
    const shutdown = new Shutdown({ forwarding, ...parts });
    const throttle = new LearnerThrottle(member, apply);
    const turn = new Turn({ throttle, clock, versions, shutdown, ...parts });
    apply.waiters = proposals.waiters;
    member.noLeaderAdvice = () => links.causes.advice();
    admission.usesCommandIds = () => apply.commandIds.isUsed;
    const comparison = new StateComparison({ member, admission, links });
    if (options.compareStatesEvery > 0) apply.onApplied = (ordinal) => comparison.applied(ordinal);
    apply.onTenure = () => tenures.begun();
    // Commands that the snapshot covers are never applied on this member, so their callers would get no reply. Treat them as if
    // the leader had been lost.
    snapshots.onRestored = () => {
      this.captures.replacements += 1;
      tenures.restored();
      proposals.lost((done) => reads.confirm(done));
      this.control.eras?.conversion.onRestored?.();
    };
    snapshots.markForCore = (meta, done) => shared.writer.markForCore(meta, done);
    this.member = member;
    this.memory = member.memory;
    this.control = turn.control;
    this.apply = apply;
    this.links = links;
    this.forwarding = forwarding;
    this.proposals = proposals;
    this.commands = new CallerCommands(proposals, tenures);
    this.reads = reads;
    this.captures = new StateCapture(member, apply, reads, snapshots.checkpoints?.exports);
    this.snapshots = snapshots;
    this.pull = pull;
    this.serve = new SnapshotServe(member, links, snapshots, throttle);
    this.clientServer = clientServer;
    this.startup = startup;
    this.versions = versions;
    this.comparison = comparison;
    this.shutdown = shutdown;
    this.membership = membership;
    this.campaign = new FirstCampaign(member, links);
    this.hooks = this.hooksOf(tenures, tracker);
    if (snapshots.checkpoints !== undefined) snapshots.checkpoints.replaceRank = () => replaceRank(member, links);
    member.diskStall.rank = () => withdrawRank(member, links);
    this.listen();
  }

  private hooksOf(tenures: TenureManager<M>, tracker: IncarnationTracker<M>): ReplicaHooks {
    const { member, apply, clientServer } = this;
    return {
      observe: (observer) => void (member.observer = observer),
      servePolls: (handler) => {
        if (clientServer !== undefined) clientServer.polls = new ClientPolls(member, handler);
        return clientServer !== undefined;
      },
      onTenure: (listener) => tenures.listen(listener),
      execute: (command, deadlineMs, options, done) => this.commands.submit(command, deadlineMs, options, done),
      commandIdObstacle: (peer) => (peer === undefined ? commandIdObstacle(member) : olderPeer(member, peer)),
      linkCauses: this.links.causes,
      confirm: (done) => this.reads.confirm(done),
      campaign: () => this.campaign.request(),
      marksOf: (peer) => tracker.marksOf(peer),
      takePeerProgress: () => tracker.progressToWrite(),
      leader: () => (member.alive && member.leader !== undefined ? this.membership.survey.contactOf(member.leader) : undefined),
      peers: (deadlineMs, done) => this.membership.survey.begin(deadlineMs, done),
      snapshot: (deadlineMs, done) => this.snapshots.calls.begin(apply.applied, deadlineMs, done),
      ...(this.control.eras && { changeProtocol: this.control.eras.begin.bind(this.control.eras) }),
      disk: this.snapshots.guard,
      diskStall: member.diskStall,
      replaceRank: () => replaceRank(member, this.links),
      logError: (text) => member.log('error', text),
      progress: () => ({
        index: apply.visible,
        hasLeader: member.role?.leader !== undefined && member.core?.status().isCutOff !== true,
      }),
    };
  }

  private listen(): void {
    const { member, pull, forwarding, proposals, versions } = this;
    this.links.listener = {
      message: (link, peer, message, raw) => this.take({ link, peer }, message, raw),
      membersAsked: (link) => answerAddedMember({ member, links: this.links, membership: this.membership }, link),
      up: (peer) => {
        versions.linkUp(peer);
        this.control.eras?.announce(peer);
        this.membership.announceMembers(peer);
        pull.linkUp();
        this.campaign.beginIfLinked();
      },
      down: (peer, link) => {
        pull.linkDown(link);
        forwarding.linkDown(link);
        this.forwarded?.linkDown(link);
        proposals.inDoubt.linkDown(link);
        if (peer === member.role?.leader) proposals.lost((done) => this.reads.confirm(done));
      },
    };
  }

  /** Dispatches a runtime message from another member. Returns false if it is malformed. */
  private take(from: { link: LinkId; peer: MemberId }, message: RuntimeMessage, raw: Uint8Array): boolean {
    const { forwarding, proposals } = this;
    const { link, peer } = from;
    switch (message.kind) {
      case 'forward': {
        if (!forwarding.check(peer, message, raw)) return false;
        if (!forwarding.isNew(link, message.token)) return true;
        this.forwarded ??= new ForwardedBatches(proposals, this.versions);
        this.forwarded.take({ link, message, raw });
        return true;
      }
      case 'forward-refused':
        for (const sequences of forwarding.takeRefused(link, message)) proposals.refused(link, sequences, message.code);
        return true;
      case 'unprepared':
        return proposals.unprepared(link, message, raw);
      case 'snapshot-read':
        this.serve.read(link, message);
        return true;
      case 'state-hash':
        this.comparison.receive(peer, message);
        return true;
      case 'members':
      case 'change-asked':
      case 'change-refused':
      case 'progress-asked':
      case 'progress':
      case 'transfer-asked':
      case 'transfer-refused':
        return this.membership.take(from, message, raw);
      case 'era':
        return this.control.eras?.take(peer, raw) === true;
      case 'snapshot-chunk':
        return this.pull.chunk(link, peer, message, raw);
      default:
        return false; // A member must not send a client's message or a second hello.
    }
  }

  start(done: (failure?: Failure) => void): void {
    checkCallback(done, 'done');
    if (this.member.state !== 'created') throw new RangeError('E_USAGE: a replica can be started only once. Create a new one.');
    this.startup.begin(done);
  }

  submit(command: Uint8Array, deadlineMs: number, done: Done, urgent = false): void {
    checkBytes(command, 'command');
    checkMilliseconds(deadlineMs, 'deadlineMs');
    checkCallback(done, 'done');
    this.proposals.submit({
      kind: envelopeKinds.command,
      command,
      position: undefined,
      deadlineMs,
      receiver: done,
      token: 0,
      urgent,
    });
  }

  takesMore(): boolean {
    if (this.proposals.refusals.hasCapacity) return true;
    this.member.counters.overloaded += 1;
    return false;
  }

  query(...[request, choice, deadlineMs, done, onStream]: Parameters<Replica['query']>): void {
    checkBytes(request, 'request');
    const { consistency, after, onServed } = checkedChoice(choice);
    checkMilliseconds(deadlineMs, 'deadlineMs');
    checkCallback(done, 'done');
    if (onStream !== undefined) checkCallback(onStream, 'onStream');
    this.reads.query({ request, deadlineMs, receiver: done, token: 0, onStream, after, onServed }, consistency ?? 'linearizable');
  }

  capture(consistency: 'linearizable' | 'local', deadlineMs: number, done: CaptureDone, evenIfJoining = false): void {
    if (consistency !== 'linearizable' && consistency !== 'local')
      throw argumentError(`consistency must be linearizable or local, got ${describeValue(consistency)}.`);
    checkMilliseconds(deadlineMs, 'deadlineMs');
    checkCallback(done, 'done');
    this.captures.begin(consistency, deadlineMs, done, evenIfJoining);
  }

  execute(command: Uint8Array, options?: ExecuteOptions): ReturnType<Replica['execute']> {
    if (options?.id === undefined && options?.signal === undefined)
      return toPromise((done) => this.submit(command, this.deadline(options), done), true, options);
    let withdraw: (() => void) | undefined;
    const begin = (done: Done): void => void (withdraw = this.commands.submit(command, this.deadline(options), options, done));
    return toPromise(begin, true, options, () => withdraw?.());
  }

  read(request: Uint8Array, options?: ReadOptions): ReturnType<Replica['read']> {
    return toPromise((done) => this.query(request, options ?? 'linearizable', this.deadline(options), done), false, options);
  }

  private deadline(options: CallOptions | undefined): number {
    return this.member.now() + (options?.timeoutMs ?? this.member.options.limits.requestTimeoutMs);
  }

  subscribe(listener: EventListener): () => void {
    checkCallback(listener, 'listener');
    // Wrap the listener, so that subscribing the same function twice creates two subscriptions.
    const own: EventListener = (events, stamp) => listener(events, stamp);
    this.apply.listeners.add(own);
    return () => this.apply.listeners.delete(own);
  }

  changeMembers(request: MemberRequest, deadlineMs: number, done: MembersDone): void {
    checkMilliseconds(deadlineMs, 'deadlineMs');
    checkCallback(done, 'done');
    this.membership.begin(checkedRequest(request), deadlineMs, done);
  }

  transfer(to: MemberId): void {
    const { member } = this;
    if (!Number.isSafeInteger(to)) throw argumentError(`the argument "to" must be the id of a member, got ${describeValue(to)}.`);
    member.post(() => member.step({ type: 'transfer', to }));
  }

  moveLeader(move: LeaderMove, deadlineMs: number, done: LeaderMoved): void {
    const { to } = move;
    if (to !== undefined && typeof to !== 'string' && !Number.isSafeInteger(to))
      throw argumentError(`the new leader must be given by its name or id, got ${describeValue(to)}.`);
    checkMilliseconds(deadlineMs, 'deadlineMs');
    checkCallback(done, 'done');
    this.membership.leadership.begin(move, deadlineMs, done);
  }

  transferLeadership(name?: string, options?: CallOptions): ReturnType<Required<Replica>['transferLeadership']> {
    const move = { to: name, isCanceled: () => options?.signal?.aborted === true };
    return toPromise((done) => this.moveLeader(move, this.deadline(options), done), true, options);
  }

  stop(options: StopOptions, done: (failure?: Failure) => void): void {
    checkMilliseconds((options as Partial<StopOptions> | undefined)?.deadlineMs, 'deadlineMs');
    checkCallback(done, 'done');
    this.shutdown.begin(options, done);
  }

  queues(): ReplicaQueues {
    const { apply, proposals, reads, links, clientServer } = this;
    return {
      inFlight: proposals.waiters.pending,
      inFlightBytes: proposals.waiters.bytes,
      waiting: proposals.waiters.waiting,
      reads: reads.pending,
      unapplied: apply.unapplied,
      clientLinks: clientServer?.linked ?? 0,
      gatedBytes: links.outbox.maxGatedBytes,
    };
  }

  status(): ReplicaStatus {
    const { member, apply, snapshots, pull } = this;
    const { role, identity } = member;
    const current = snapshots.current;
    const core = member.core?.status();
    const pendingChanges = this.membership.pending.list();
    return {
      state: member.state,
      identity,
      ...(identity?.history !== undefined && { history: identity.history }),
      protocol: member.options.core.protocol,
      core,
      config: member.roster.config,
      role,
      leader: core?.isCutOff === true ? undefined : role?.leader,
      joining: member.joining,
      caughtUp: member.caughtUp,
      ...(member.diskStall.isStalled && { isDiskStalled: true }),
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
      ...this.versions.status(),
      ...member.memory.status(),
      ...(member.options.repairs && { repairs: member.options.repairs.status() }),
      ...(pendingChanges.length > 0 && { pendingChanges }),
      differing: this.comparison.differing,
      links: [...this.links.status(), ...(this.clientServer?.status() ?? [])],
      troubles: this.links.problems(),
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
      readsServed: { ...this.reads.served },
      messagesOut: this.links.messagesOut(),
    };
  }
}
