import { runtimeCodec } from '@quorate/codec-protobuf';
import { failure, invariant, isFailure } from '@quorate/interface';
import type { ConsensusError, Failure, MemberId, StateMachine, Storage } from '@quorate/interface';
import { advised, splitCode } from '@quorate/runtime/internal';
import { callEngine, warnOfHang } from '@quorate/member/internal';
import { createReplica } from '@quorate/replica';
import type { Replica, ReplicaEvent, ReplicaOptions, StopOptions } from '@quorate/replica';
import { engineKey } from '@quorate/replica/internal';
import { isPartitionMachineKey } from '../directory/partition-names.ts';
import { parseReplicaUrl, replicaUrl } from '../identifiers.ts';
import type { NodeId } from '../identifiers.ts';
import { hostedReplicaLimits } from '../limits/node-limits.ts';
import type { HostingContext } from '../node/hosting-context.ts';
import { createMachine, machineFor } from './create-machine.ts';
import type { ReplicaDescription } from './replica-description.ts';
import { replicaStorage } from './replica-storage.ts';
import { VersionLimit } from './version-limit.ts';
import type { LocalReplicas } from './version-limit.ts';

/** An event of a replica, the end of its start, or news of whose states are wrong. A start that fails is reported as `fatal`. */
export type HostedEvent = ReplicaEvent | { readonly type: 'started' | 'standing' };

/**
 * One replica of a group on this node. It starts at most once in a run of the node, because replies to commands are matched by the
 * member's id and the node's incarnation.
 */
export class HostedReplica {
  readonly member: MemberId;
  readonly description: ReplicaDescription;
  /** `closed` before the start, after `stop`, and after the replica has learned that it was removed from its group. */
  state: 'closed' | 'starting' | 'running' | 'stopping' | 'failed' = 'closed';
  failure: Failure | undefined;
  replica: Replica | undefined;
  machine: StateMachine | undefined;
  /** The storage that the replica has open. Others may only read its log. */
  storage: Storage | undefined;
  isLeader = false;
  /** The node of the group's leader, as far as this replica knows. */
  leaderNode: NodeId | undefined;
  /** The node that led before this one, if this one leads. */
  formerLeaderNode: NodeId | undefined;
  /** True if the replica is a voter, and the membership change in progress, if any, leaves it one. */
  staysVoter = false;
  /** True until `start` or `stop` is called. */
  mayStart = true;
  /** True if the group is new, and the placer has chosen this replica to lead it. */
  isFirstLeader = false;
  private releaseMemory: (() => void) | undefined;
  /** While the engine is being cleared, the calls of `stop` that wait for that. */
  private afterClearing: (() => void)[] | undefined;
  private readonly context: HostingContext;
  private readonly versionLimit: VersionLimit;
  private readonly notify: (hosted: HostedReplica, event: HostedEvent) => void;

  constructor(context: HostingContext, description: ReplicaDescription, notify: HostedReplica['notify'], all: LocalReplicas) {
    this.context = context;
    this.description = description;
    this.member = description.member;
    this.notify = notify;
    this.versionLimit = new VersionLimit(context, description, all);
  }

  /** True until the replica's start is over, for better or worse. */
  get isComing(): boolean {
    return this.mayStart || this.state === 'starting';
  }

  /**
   * True if this replica is to be replaced. The wrong replicas of a partition go on voting, and take turns, so that the placer still sees a
   * quorum. Those of other groups are left to the operator, who can impose any of the states.
   */
  get needsReplacing(): boolean {
    const { wrong = [], healthy = [] } = this.replica?.hooks.standing ?? {};
    const isFirstWrong = this.state === 'running' && wrong[0] === this.member && healthy.length > 0;
    return this.state === 'failed' || (isFirstWrong && isPartitionMachineKey(this.description.machine));
  }

  /** Returns the error for all calls but local reads, while this replica's state is known to be wrong. */
  stateProblem(): ConsensusError | undefined {
    return this.replica?.hooks.stateProblem();
  }

  start(): void {
    invariant(this.mayStart, 'a replica must start at most once');
    this.mayStart = false;
    this.state = 'starting';
    const { options } = this.context;
    const machine = this.machine ?? machineFor(options, this.description);
    if (isFailure(machine)) return this.fail(machine);
    this.machine = machine;
    try {
      this.replica = (options.createReplica ?? createReplica)(this.replicaOptions(machine), this.description);
    } catch (error) {
      return this.fail(failure('E_USAGE', `machines.${this.description.machine} is invalid: ${String(error)}`, 64));
    }
    this.releaseMemory = this.context.memory?.add(this.description.group, this.replica);
    this.replica.hooks.standing.onChange = () => this.onStanding();
    if (this.isFirstLeader) this.replica.hooks.campaign();
    return this.replica.start((problem) => {
      if (problem !== undefined) return this.fail(problem);
      if (this.state !== 'starting') return undefined;
      this.state = 'running';
      this.refresh();
      return this.notify(this, { type: 'started' });
    });
  }

  /** Stops the replica for good, and closes its journal. */
  stop(options: StopOptions, done: () => void): void {
    this.mayStart = false;
    if (this.afterClearing !== undefined) return void this.afterClearing.push(done);
    if (this.replica === undefined) return done();
    if (this.state === 'starting' || this.state === 'running') this.state = 'stopping';
    // A failure during the shutdown also arrives as a `fatal` event, which reports it.
    return this.replica.stop(options, (problem) => {
      // A replica that fails while it stops leaves its journal open. A second call closes that, and reports no failure.
      if (problem !== undefined) return this.stop(options, done);
      if (this.state === 'stopping') this.state = 'closed';
      return done();
    });
  }

  /** Deletes what the state machine keeps on disk for this replica, which must have stopped. */
  clearEngine(done: (failure?: Failure) => void): void {
    const machine = this.machine ?? createMachine(this.context.options, this.description);
    const durable = isFailure(machine) ? undefined : machine.durable;
    // Data that the start has refused as somebody else's is not this replica's to delete.
    if (durable === undefined || ['E_MEMBER_ID', 'E_SERVICE'].includes(this.failure?.code ?? '')) return done();
    const waiting: (() => void)[] = (this.afterClearing = []);
    const { host, electionTimeoutMs } = this.context;
    const report = (text: string): void => this.context.log('warn', text, this.description.name);
    const timer = warnOfHang('clear', { host, electionTimeoutMs, report });
    return callEngine<Failure | undefined>(
      (cleared) => durable.clear(engineKey(this.member, true), cleared),
      (problem) => {
        timer.cancel();
        this.afterClearing = undefined;
        done(problem);
        for (const resume of waiting) resume();
      },
    );
  }

  /** Marks the replica as failed. The other replicas of the node go on. */
  fail(cause: Failure): void {
    const problem = advised(cause, this.context.options.audience);
    const isRemoved = problem.code === 'E_REMOVED';
    this.mayStart = false;
    this.state = isRemoved ? 'closed' : 'failed';
    this.isLeader = false;
    this.staysVoter = false;
    this.leaderNode = undefined;
    if (isRemoved) return this.notify(this, { type: 'stopped' });
    this.failure = problem;
    const text = `${problem.code}: this node's replica has failed, and is replaced if its group has a quorum. The cause: ${problem.text}`;
    this.context.log('error', text, this.description.name);
    return this.notify(this, { type: 'fatal', failure: problem });
  }

  private replicaOptions(stateMachine: StateMachine): ReplicaOptions<unknown> {
    const { context, description, member } = this;
    const { options, directory } = context;
    const { group, genesis } = description;
    return {
      host: context.host,
      core: context.protocol.core,
      codec: context.protocol.codec,
      runtimeCodec,
      transport: context.network.transportOf({
        member,
        nodeOf: (peer) => directory.groups.get(group)?.replicas.find((replica) => replica.member === peer)?.node,
        isBusy: () => this.isBusy(),
      }),
      storage: (this.storage = replicaStorage(context, description)),
      stateMachine,
      self: member,
      // The node may have been renamed since. Keeping the first name spares every group a membership change.
      name: genesis.members.find(({ id }) => id === member)?.name ?? options.name,
      clusterId: `${context.clusterId}/${group}`,
      genesis,
      peerUrls: [replicaUrl(context.self, member)],
      newMemberId: idInUrl,
      newDiskId: 'node',
      peerProgress: () => context.directoryReplica.hooks.takePeerProgress(),
      versionLimit: (isLinked) => this.versionLimit.get(isLinked),
      // A replica of this group may move to any node.
      featureObstacle: (feature) => context.directoryReplica.hooks.featureObstacle(feature),
      // The directory's replica does the waiting for peers that know more. Here the option only sets the pace of polls.
      graceMs: context.electionTimeoutMs,
      snapshotCount: options.snapshotCount,
      scrubIntervalMs: options.scrubIntervalMs,
      idRetentionMs: options.idRetentionMs,
      limits: hostedReplicaLimits,
      shared: context.shared,
      audience: options.audience,
      onEvent: (event) => this.onEvent(event),
    };
  }

  private isBusy(): boolean {
    const queues = this.replica?.queues();
    return queues !== undefined && queues.inFlight + queues.reads > 0;
  }

  private onEvent(event: ReplicaEvent): void {
    if (event.type === 'fatal' || event.type === 'stopped') this.releaseMemory?.();
    if (event.type === 'fatal') return this.fail(event.failure);
    if (event.type === 'role' || event.type === 'config') this.refresh();
    this.notify(this, event);
    // A replica that has moved away is refused by its former peers, which is no cause for a warning.
    if (event.type === 'log' && splitCode(event.text).code === 'E_REMOVED') return undefined;
    return event.type === 'stopped' ? undefined : this.context.options.onEvent({ group: this.description.name, ...event });
  }

  private onStanding(): void {
    const { hooks } = this.replica ?? {};
    const expectsCopy = (hooks?.standing.wrong.length ?? 0) > 0 && isPartitionMachineKey(this.description.machine);
    // A replacement must not replay the log, because its code may be what has changed. A snapshot that fails logs its own error.
    if (expectsCopy && this.stateProblem() === undefined) hooks?.snapshot(Number.POSITIVE_INFINITY, () => {});
    this.notify(this, { type: 'standing' });
  }

  private refresh(): void {
    if (this.replica === undefined) return;
    const { config, role } = this.replica.hooks.outline();
    const info = (id: MemberId | undefined) => config.members.find((member) => member.id === id);
    this.isLeader = role?.role === 'leader';
    this.leaderNode = parseReplicaUrl(info(role?.leader)?.peerUrls[0])?.node;
    if (!this.isLeader) this.formerLeaderNode = this.leaderNode ?? this.formerLeaderNode;
    this.staysVoter = config.voters.includes(this.member) && info(this.member)?.becomes === undefined;
  }
}

/** The directory chooses the ids of new members, and passes them in their URLs. */
function idInUrl({ peerUrls }: { readonly peerUrls: readonly string[] }): MemberId {
  const member = parseReplicaUrl(peerUrls[0])?.member;
  invariant(member !== undefined, "a new member's URL must name its id");
  return member;
}
