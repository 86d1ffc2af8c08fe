import { createNodeRuntime, quiescing } from '@quorate/groups/assembly';
import { defaultNodeLimits } from '@quorate/groups/internal';
import type {
  DirectoryView,
  GroupId,
  GroupRecord,
  NodeContext,
  NodeRuntimeOptions,
  ReplicaDescription,
} from '@quorate/groups/assembly';
import { invariant, isFailure } from '@quorate/interface';
import type { CoreKind, Index, MemberId, SharedStorage, StateMachine } from '@quorate/interface';
import type { Replica, ReplicaEvent, ReplicaOptions } from '@quorate/replica';
import { SimGroup } from '@quorate/simulator';
import type { Assembly, AssemblyContext, MemberParts, NodesPlan, SimMember, SimulationContext } from '@quorate/simulator';
import { fileSharedStorage } from '@quorate/storage-file';
import { assembly } from '@quorate/testing/internal';
import type { CoverageCounts } from '../../../coverage.ts';
import type { EngineMark } from '../../../engines/engine-marks.ts';
import { Engines } from '../../../engines/engines.ts';
import { decorateSend } from '../../../injected-bugs/decorate.ts';
import type { ProtocolUnderTest } from '../../../protocols.ts';
import type { NodeMark, ShardMark } from './node-marks.ts';
import { regionOf } from './node-plan.ts';
import { defaultNodes } from '../../../shrink/node-actions.ts';
import { Releases } from './releases.ts';
import { ReplicaLifetimes } from './replica-lifetimes.ts';

/** Decorators that inject known bugs into nodes. */
export interface NodeBugs {
  readonly storage?: (storage: SharedStorage) => SharedStorage;
  /** Decorates a replica of a group other than the directory. */
  readonly replica?: (replica: Replica, record: () => GroupRecord | undefined) => Replica;
  /** Changes a node that has just begun. */
  readonly node?: (context: NodeContext) => void;
  /** Replaces the wrapper that lets the core of such a replica quiesce. */
  readonly wrapCore?: (core: CoreKind<never>) => CoreKind<never>;
}

/** What runs on the nodes. */
export interface NodeSetup {
  readonly protocol: ProtocolUnderTest;
  /** The key of the only state machine that the nodes have. */
  readonly machineKey: string;
  /** True if `createMachine` puts the state on disk as `Plan.engines` says. */
  readonly hasOwnEngines?: boolean;
  readonly createMachine: (version: number, machine?: SimMember) => StateMachine & { stateHash(): number };
  /** Returns the state machine that a replica runs, given the one that its node has created. A stale data directory has no description. */
  readonly watchMachine: (created: StateMachine, description: ReplicaDescription | undefined) => StateMachine;
  /** True if no two commands of a group have the same bytes. */
  readonly hasUniqueCommands: boolean;
  readonly onBegin?: (node: RunningNode) => void;
  readonly bugs: NodeBugs;
}

/** A node that has begun. */
export interface RunningNode {
  readonly machine: SimMember;
  readonly context: NodeContext;
}

/** These errors mean a mistake of the caller or of the node, which no fault should cause. */
export const unexpectedCodes: ReadonlySet<string> = new Set(['E_USAGE', 'E_TOO_LARGE']);

/** Runs a whole node on each machine of a simulation. The simulation's own members and ledger are those of the directory group. */
export class NodeCluster {
  readonly scene: SimulationContext;
  readonly settings: NodesPlan;
  readonly groups: Map<GroupId, SimGroup> = new Map();
  /** The members whose state machines throw at every command. */
  readonly broken: Set<MemberId> = new Set();
  readonly releases: Releases = new Releases(this);
  readonly engines: Engines | undefined;
  readonly marks: Partial<CoverageCounts> = {};
  /** The newest frame or write of any group but the directory. */
  lastActivity: { readonly atMs: number; readonly member: MemberId; readonly what: string } | undefined;
  private readonly setup: NodeSetup;
  private readonly plain: Assembly;
  private readonly contexts = new Map<SimMember, NodeContext>();
  private readonly lifetimes: ReplicaLifetimes;
  /** The newest event of a directory's replica, which its node passes on with its own. */
  private directoryEvent: ReplicaEvent | undefined;
  private newest: DirectoryView | undefined;

  constructor(scene: SimulationContext, setup: NodeSetup) {
    const { plan, world, cluster } = (this.scene = scene);
    this.setup = setup;
    this.settings = plan.nodes ?? defaultNodes;
    this.lifetimes = new ReplicaLifetimes(this);
    this.engines =
      setup.hasOwnEngines === true ? undefined : plan.engines && new Engines(scene, plan.engines, (mark) => this.count(mark));
    this.plain = assembly(setup.protocol, plan, {
      stateMachine: () => setup.createMachine(1),
      storage: ({ disk, host, report }) =>
        fileSharedStorage({ directory: 'data', disk, host, reserve: false, segmentBytes: plan.segmentBytes, report }),
    });
    world.ledger.add({
      ended: ({ id }) => {
        const machine = cluster.member(id);
        if (Number(machine.lastStatus?.journal?.['relocatedBytes']) > 0) this.count('journal copied live records');
        this.contexts.delete(machine);
      },
      // A leader of Multi-Paxos is already a candidate of the new voters when it reports the commit, so every member counts.
      event: (_member, event) => {
        if (
          event.type === 'config' &&
          event.stage === 'committed' &&
          event.config.voters.join() !== cluster.genesis.voters.join()
        )
          this.count('voters of the directory changed');
      },
    });
  }

  /** The nodes that run on their own data directories. */
  get running(): readonly RunningNode[] {
    return [...this.contexts].flatMap(([machine, context]) =>
      machine.record.isCopy || machine.record.wiped ? [] : [{ machine, context }],
    );
  }

  /** The most advanced copy of the directory that a node has had, or undefined before the first one has begun. */
  get directory(): DirectoryView | undefined {
    for (const { context } of this.running)
      if (context.directory.ordinal >= (this.newest?.ordinal ?? 0)) this.newest = context.directory;
    return this.newest;
  }

  count(mark: NodeMark | ShardMark | EngineMark, times = 1): void {
    this.marks[mark] = (this.marks[mark] ?? 0) + times;
  }

  /** Returns the index of the last entry that a revived group has taken from its predecessor's log, or 0. */
  inheritedTo(group: GroupId): Index {
    return this.lifetimes.seeds.get(this.groups.get(group)?.configs.committed[0]?.config.voters[0] ?? 0)?.commit ?? 0;
  }

  regionOf(machine: MemberId): string {
    return `r${regionOf(machine, this.settings)}`;
  }

  /** True if a machine will never serve again. */
  isLost({ id, record }: SimMember): boolean {
    const { nemesis, cluster } = this.scene;
    const wasRemoved = !cluster.configs.newest.members.some((member) => member.id === id);
    return record.wiped || record.damaged || nemesis.supervisor.retired.has(id) || wasRemoved;
  }

  readonly assembly: Assembly = (context) => {
    const machine = this.scene.cluster.member(context.member);
    const parts = this.plain(context);
    const runtime = createNodeRuntime(this.runtimeOptions(machine, context, parts));
    const { host, transport, storage, stateMachine, onEvent } = runtime.directoryParts;
    return {
      ...parts,
      storage,
      stateMachine,
      stateHash: () => stateMachine.stateHash?.() ?? 0,
      node: {
        host,
        transport,
        onEvent: (event) => {
          this.directoryEvent = event;
          onEvent(event);
        },
        begin: (replica) => {
          const begun = runtime.begin(replica);
          if (isFailure(begun)) this.scene.world.ledger.violate('clean-end', `node ${machine.id} did not begin: ${begun.text}`);
          else if (machine.replica === replica) {
            this.contexts.set(machine, begun);
            this.setup.bugs.node?.(begun);
            this.setup.onBegin?.({ machine, context: begun });
          }
        },
        // A program can close a node only once it has opened.
        stop: (deadlineMs, done) => (this.contexts.has(machine) ? runtime.stop({ handOver: true, deadlineMs }, done) : done()),
      },
    };
  };

  private runtimeOptions(
    machine: SimMember,
    { host, transport, report }: AssemblyContext,
    parts: MemberParts,
  ): NodeRuntimeOptions {
    invariant(transport !== undefined, "a node needs its machine's transport");
    const { machineKey, createMachine, bugs } = this.setup;
    const { plan } = this.scene;
    const name = `n${machine.id}`;
    const storage = this.lifetimes.watch(machine, parts.storage as SharedStorage);
    const version = this.releases.start(machine.id);
    const isTight = plan.limits.core !== undefined;
    return {
      name,
      locality: { region: this.regionOf(machine.id), zone: name, machine: name },
      core: parts.core,
      codec: parts.codec,
      host,
      transport,
      storage: bugs.storage?.(storage) ?? storage,
      machines: new Map([
        [machineKey, () => this.engines?.attach(machine, createMachine(version)) ?? createMachine(version, machine)],
      ]),
      electionTimeoutMs: plan.electionTimeoutMs,
      healAfterMs: this.settings.healAfterMs,
      snapshotCount: plan.snapshotCount,
      limits: {
        ...defaultNodeLimits,
        ...(isTight && { cachedBytes: 2048, journalBytes: 32_768, snapshotsTaken: 1, snapshotsReceived: 1 }),
      },
      onEvent: (event) => {
        // The replicas' own events reach their ledgers directly.
        if (event.type === 'log' && event.group === undefined && event !== this.directoryEvent) report(event.text);
      },
      createReplica: (options, description) => {
        const replica = this.createReplica(machine, { ...(options as ReplicaOptions<never>), core: parts.core }, description);
        return bugs.replica?.(replica, () => this.contexts.get(machine)?.directory.groups.get(description.group)) ?? replica;
      },
    };
  }

  private createReplica(machine: SimMember, options: ReplicaOptions<never>, description: ReplicaDescription): Replica {
    const { plan } = this.scene;
    const { watchMachine, bugs } = this.setup;
    const { transport, self } = options;
    if (description.genesis.id > 0 && this.groups.get(description.group)?.machineOf(self) === undefined)
      this.count('replica joined a group');
    const stateMachine = watchMachine(options.stateMachine, machine.record.isCopy ? undefined : description);
    const group = this.groupOf(description);
    const record = machine.record.isCopy ? undefined : group.ledger.member(self);
    this.engines?.attach(machine, stateMachine, record);
    const apply = stateMachine.apply.bind(stateMachine);
    stateMachine.apply = (...command) => {
      if (this.broken.has(self)) throw new Error('this state machine was broken by a fault');
      if (!machine.record.isCopy) this.releases.activated(description.group, command[1].version ?? 1);
      apply(...command);
    };
    const send: typeof transport.send = (...frame) => {
      this.noteActivity(self, 'sent a frame');
      return transport.send(...frame);
    };
    const watched = {
      ...options,
      stateMachine,
      transport: decorateSend(transport, send),
      runtimeCodec: this.engines?.countDownloads(options.runtimeCodec) ?? options.runtimeCodec,
      limits: { ...options.limits, ...plan.limits },
    };
    const replica = group.createReplica(machine, watched, (recorded) => {
      const core = this.countQuiescence(
        quiescing(recorded, options.codec, { afterMs: this.settings.quiesceAfterMs }).core as CoreKind<never>,
      );
      return bugs.wrapCore?.(recorded) ?? core;
    });
    if (record !== undefined) this.engines?.reportFailedStart(replica, machine, group.ledger, record);
    return replica;
  }

  private countQuiescence(kind: CoreKind<never>): CoreKind<never> {
    return {
      ...kind,
      create: (setup) => {
        const core = kind.create(setup);
        const drain = core.drain.bind(core);
        let wasQuiescent = false;
        core.drain = (now) => {
          const effects = drain(now);
          if (wasQuiescent !== (effects.quiescent === true)) this.count(wasQuiescent ? 'quiescent group woke' : 'group quiesced');
          wasQuiescent = effects.quiescent === true;
          return effects;
        };
        return core;
      },
    };
  }

  private noteActivity(member: MemberId, what: string): void {
    this.lastActivity = { atMs: this.scene.world.time.nowMs, member, what };
  }

  private groupOf({ group: id, member: first, genesis }: ReplicaDescription): SimGroup {
    const known = this.groups.get(id);
    if (known !== undefined) return known;
    const { protocol, hasUniqueCommands } = this.setup;
    const changesAtOnce = protocol.changesAtOnce ?? protocol.core(this.scene.plan).abilities.changesAtOnce ?? true;
    const group: SimGroup = new SimGroup(this.scene, {
      name: `g${id}`,
      genesis,
      seed: this.lifetimes.seeds.get(first),
      changesAtOnce,
      isUnique: () => hasUniqueCommands,
      isBroken: (member) => this.broken.has(member),
      isOutdated: (member) => this.releases.excuse(group.machineOf(member)?.id ?? 0),
    });
    for (const observer of protocol.groupInvariants?.(group, this.scene.plan) ?? []) group.ledger.add(observer);
    group.ledger.add({
      appended: (member) => this.noteActivity(member.id, 'wrote to the journal'),
      event: (_member, { type }) => void (type === 'fatal' && this.count('replica failed alone')),
      transferring: (member) => {
        const node = this.running.find(({ machine }) => machine === group.machineOf(member.id));
        if (node?.context.meter.isYielding === true) this.count('slow node handed a group over');
      },
      recovered: (_member, { snapshot }) => {
        if (snapshot !== undefined) this.count('replica of a group restored from its snapshot');
      },
    });
    this.groups.set(id, group);
    return group;
  }
}
