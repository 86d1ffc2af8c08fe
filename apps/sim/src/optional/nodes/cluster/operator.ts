import type { Placement } from '@quorate/groups';
import type { GroupRecord, NodeContext } from '@quorate/groups/assembly';
import type { Config, ConsensusError, MemberId } from '@quorate/interface';
import { drawKinds, peerUrl } from '@quorate/simulator/internal';
import type { NodeAction, SimMember } from '@quorate/simulator';
import type { NodeMark, ShardMark } from './node-marks.ts';
import { pick } from '../../../workloads/pick.ts';
import type { NodeCluster } from './node-cluster.ts';
import { breakReplica, cutOffRegion, loseRegion, stopDirectory } from './node-faults.ts';
import type { NodeActionKind } from '../../../shrink/node-actions.ts';
import { hasQuorum } from './unsettled.ts';

export type Random = () => number;
export type Finished = (error: ConsensusError | undefined) => void;
export type AdminCall = (context: NodeContext, until: { readonly deadlineMs: number }, done: Finished) => void;

/** What the kinds of a plan's `nodeActions` do. */
export type NodeActions = Readonly<
  Partial<Record<NodeActionKind, (nodes: NodeCluster, action: NodeAction, next: Random) => void>>
>;

/** The time limit of a call, in election timeouts. */
export const callTimeouts = 8;

/** How long the survivors of a group get to learn of its newest configuration. */
const learningMs = 20_000;

/** Carries out the plan's `nodeActions`, whatever else is going on, and repairs after the faults what a cluster cannot repair itself. */
export abstract class Operator {
  protected readonly nodes: NodeCluster;
  /** The spare machines that a call may have added. */
  private readonly taken = new Set<MemberId>();
  protected readonly repairs: Random;
  protected isResting = false;
  /** The actions that concern what the nodes hold. */
  protected abstract readonly ownActions: NodeActions;
  /** The calls in flight, with the process that each was made in. */
  private readonly calls = new Set<{ readonly machine: SimMember; readonly lives: number }>();
  private repairsSinceMs: number | undefined;

  constructor(nodes: NodeCluster) {
    const { world } = nodes.scene;
    this.nodes = nodes;
    this.repairs = world.chance.stream(drawKinds.nodes, 1);
  }

  /** True if the directory has lost its majority for good. */
  get isHelpless(): boolean {
    const { cluster, nemesis } = this.nodes.scene;
    const isIntact = (id: MemberId): boolean => {
      const { record } = cluster.member(id);
      return !record.wiped && !record.damaged && !nemesis.supervisor.retired.has(id);
    };
    return [cluster.configs.newest, ...cluster.configs.open].some((config) => !hasQuorum(config, isIntact));
  }

  begin(): void {
    const { plan, world, nemesis } = this.nodes.scene;
    const actions = { ...this.actions, ...this.ownActions };
    this.createAll(world.chance.stream(drawKinds.nodes, 2));
    for (const action of plan.nodeActions ?? [])
      nemesis.later(action.atMs, () =>
        actions[action.kind as NodeActionKind]?.(this.nodes, action, world.chance.stream(drawKinds.nodeAction, action.id)),
      );
  }

  rest(): void {
    this.isResting = true;
  }

  /** Starts the next repair. Returns a description if a call is still in flight, which may change the cluster. */
  repair(): string | undefined {
    const { nodes } = this;
    const { cluster, nemesis } = nodes.scene;
    for (const call of this.calls) if (!call.machine.isUp || call.machine.record.lives !== call.lives) this.calls.delete(call);
    if (this.calls.size > 0) return 'a call of the operator has not ended';
    if (nodes.releases.finish()) return 'nodes are being upgraded';
    for (const machine of cluster.members) if (machine.isUp && nodes.isLost(machine)) nemesis.supervisor.retire(machine);
    const lost = cluster.present.find((machine) => nodes.isLost(machine));
    const stuck = [...(nodes.directory?.groups.values() ?? [])].find((group) => this.lacksQuorum(group));
    if (lost !== undefined) this.replace(lost, this.repairs);
    else if (stuck !== undefined) this.rescue(stuck);
    return undefined;
  }

  /** Creates what the clients call. */
  protected abstract createAll(next: Random): void;

  /** Deals with a group that has lost its majority for good. */
  protected abstract majorityLost(name: string): void;

  /** Chooses the node to replace. Only one is lost at a time, so that the directory usually keeps its quorum. */
  protected nodeToLose(next: Random): SimMember {
    const { present } = this.nodes.scene.cluster;
    return present.find((other) => this.nodes.isLost(other)) ?? pick(present, next());
  }

  private readonly actions: NodeActions = {
    'lose-region': loseRegion,
    'cut-off-region': cutOffRegion,
    'stop-directory': stopDirectory,
    'break-replica': breakReplica,
    upgrade: ({ releases }, action, next) => releases.roll(action, next),
    'upgrade-and-roll-back': ({ releases }, action, next) => releases.roll(action, next),
    'add-node': (_nodes, _action, next) => this.addNode(next),
    'drain-node': (_nodes, { forMs }, next) => this.drain(forMs, next),
    'replace-node': (nodes, { forMs }, next) => {
      const { nemesis } = nodes.scene;
      const machine = this.nodeToLose(next);
      if (machine.record.isCopy) return;
      nemesis.supervisor.retired.add(machine.id);
      machine.kill(true);
      nemesis.later(forMs, () => this.replace(machine, next));
    },
  };

  /** Makes a call at a random node. `then` is not called if that node's process ends first. */
  protected call(mark: NodeMark | ShardMark | undefined, next: Random, call: AdminCall, then?: Finished): void {
    const { nodes } = this;
    const { plan, world } = nodes.scene;
    const { machine, context } = pick(nodes.running, next()) ?? {};
    if (machine === undefined || context === undefined) return;
    const { process } = machine;
    const pending = { machine, lives: machine.record.lives };
    this.calls.add(pending);
    process?.input(() =>
      call(context, { deadlineMs: context.host.monotonicMs() + callTimeouts * plan.electionTimeoutMs }, (error) => {
        if (!process.alive) return;
        if (!this.calls.delete(pending)) world.ledger.violate('true-outcomes', `the operator's call (${mark}) ended twice`);
        world.ledger.event(machine.record, {
          type: 'log',
          level: 'info',
          text: `operator: ${mark}: ${error?.message ?? 'done'}`,
          peer: undefined,
        });
        if (error?.code === 'E_PLACEMENT') nodes.count('placement refused');
        if (error === undefined && mark !== undefined) nodes.count(mark);
        // The next call may be made at another node, whose turn must not run within this one.
        if (then !== undefined) world.time.at(world.time.nowMs, () => then(error));
      }),
    );
  }

  protected drawPlacement(next: Random): Placement {
    const { nodes } = this;
    const region = (): string => nodes.regionOf(1 + Math.floor(next() * nodes.settings.regions));
    const leaderRegion = region();
    return {
      ...pick<Placement>([{}, {}, { replicas: 3 }, { replicas: 3 }, { replicas: 1 }, { replicas: 5 }], next()),
      ...(next() < 0.25 && { survive: pick(['machine', 'zone', 'region'] as const, next()) }),
      ...(next() < 0.3 && { leaderRegion }),
      ...(next() < 0.2 && { regions: [...new Set([leaderRegion, region()])] }),
    };
  }

  protected move(name: string, next: Random): void {
    const { nodes } = this;
    const holders = nodes.directory?.named(name)?.replicas.map(({ node }) => node) ?? [];
    const others = nodes.scene.cluster.present.filter(({ id }) => !holders.includes(id));
    if (holders.length === 0 || others.length === 0) return;
    const move = { from: `n${pick(holders, next())}`, to: `n${pick(others, next()).id}` };
    this.call('move requested', next, ({ admin }, ...rest) => admin.groups.move(name, move, ...rest));
  }

  private addNode(next: Random): void {
    const { cluster } = this.nodes.scene;
    const id = cluster.members.slice(cluster.genesis.members.length).find((spare) => !this.taken.has(spare.id))?.id;
    if (id === undefined) return;
    this.taken.add(id);
    const node = { name: `n${id}`, peerUrls: [peerUrl(id)] };
    this.call(
      'node added',
      next,
      ({ admin }, ...rest) => admin.nodes.add(node, ...rest),
      (error) => {
        if (error?.outcome === 'not-applied') this.taken.delete(id);
      },
    );
  }

  private drain(forMs: number, next: Random): void {
    const { cluster, nemesis } = this.nodes.scene;
    const name = `n${pick(cluster.present, next()).id}`;
    const isUndone = next() < 0.4;
    this.call(
      'node drained',
      next,
      ({ admin }, ...rest) => admin.nodes.drain(name, ...rest),
      (error) => {
        if (error === undefined && !isUndone && !this.isResting)
          this.call('node removed', next, ({ admin }, ...rest) => admin.nodes.remove(name, ...rest));
      },
    );
    if (isUndone)
      nemesis.later(forMs, () => this.call(undefined, next, ({ admin }, ...rest) => admin.nodes.undrain(name, ...rest)));
  }

  private replace({ id }: SimMember, next: Random): void {
    this.call(
      'node removed',
      next,
      ({ admin }, until, done) => admin.nodes.remove(`n${id}`, { ...until, force: true }, done),
      (error) => {
        if (error === undefined) this.addNode(next);
      },
    );
  }

  /** True if a group can no longer form a majority of the voters that it has, or that it is about to have. */
  private lacksQuorum({ id, replicas, seeding }: GroupRecord): boolean {
    const { nodes } = this;
    const isAvailable = (member: MemberId): boolean => {
      const node = replicas.find((replica) => replica.member === member)?.node;
      if (node === undefined || nodes.isLost(nodes.scene.cluster.member(node))) return false;
      const hosted = nodes.running.find(({ context }) => context.self === node)?.context.replicas.all() ?? [];
      return ![...hosted].some((other) => other.member === member && other.state === 'failed');
    };
    const { configs } = nodes.groups.get(id) ?? {};
    const all: readonly (Config | undefined)[] =
      configs === undefined ? [replicas[0]?.genesis] : [configs.newest, ...configs.open];
    const known = this.configOfSurvivors(id);
    return seeding === undefined && [...all, known].some((config) => config !== undefined && !hasQuorum(config, isAvailable));
  }

  /**
   * Returns the newest configuration that the running replicas of a group know, once they have had time to learn a later one. If only lost
   * replicas knew that a change was committed, the survivors need a quorum of the former voters.
   */
  private configOfSurvivors(group: number): Config | undefined {
    const { nodes } = this;
    const { nowMs } = nodes.scene.world.time;
    if (nowMs < (this.repairsSinceMs ??= nowMs) + learningMs) return undefined;
    const configs = nodes.running.flatMap(({ context }) => context.replicas.of(group)?.replica?.status().core?.config ?? []);
    return configs.toSorted((a, b) => b.id - a.id)[0];
  }

  /** A replica that a disk fault has ended runs again after a restart of its node. Otherwise the group's majority is gone. */
  private rescue({ id, name }: GroupRecord): void {
    const { nodes } = this;
    const failed = nodes.running.find(({ context }) =>
      [...context.replicas.all()].some(
        ({ description, state, member }) => description.group === id && state === 'failed' && !nodes.broken.has(member),
      ),
    );
    if (failed === undefined) this.majorityLost(name);
    else nodes.scene.nemesis.supervisor.end(failed.machine, false, 0);
  }
}
