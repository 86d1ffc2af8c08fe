import type { Placement } from '@quorate/groups';
import type { GroupRecord, NodeContext } from '@quorate/groups/assembly';
import { ConsensusError, isFailure } from '@quorate/interface';
import type { Config, Failure, MemberId } from '@quorate/interface';
import { drawKinds, peerUrl } from '@quorate/simulator';
import type { NodeAction, SimMember } from '@quorate/simulator';
import type { NodeMark } from './node-marks.ts';
import { pick } from '../workloads/pick.ts';
import { machineKey } from './node-cluster.ts';
import type { NodeCluster } from './node-cluster.ts';
import { breakReplica, cutOffRegion, loseRegion, stopDirectory } from './node-faults.ts';
import type { NodeActionKind } from './node-plan.ts';
import { hasQuorum } from './unsettled.ts';

type Random = () => number;
type Finished = (error: ConsensusError | undefined) => void;
type AdminCall = (context: NodeContext, until: { readonly deadlineMs: number }, done: Finished) => void;

type Backup = Parameters<NodeContext['recovery']['restore']>[1];

/** The time limit of a call, in election timeouts. */
const callTimeouts = 8;

/** How long the survivors of a group get to learn of its newest configuration. */
const learningMs = 20_000;

/** Carries out the plan's `nodeActions`, whatever else is going on, and repairs after the faults what a cluster cannot repair itself. */
export class Operator {
  /** The names of the groups, which need not exist at all times. */
  readonly names: readonly string[];
  private readonly nodes: NodeCluster;
  /** The spare machines that a call may have added. */
  private readonly taken = new Set<MemberId>();
  /** The names whose groups a call may have dropped or replaced. */
  private readonly removedNames = new Set<string>();
  private readonly repairs: Random;
  /** The calls in flight, with the process that each was made in. */
  private readonly calls = new Set<{ readonly machine: SimMember; readonly lives: number }>();
  private isResting = false;
  private repairsSinceMs: number | undefined;
  /** Called when a backup begins. The function that it returns gets the state machine's snapshot, if the backup succeeds. */
  onBackup: ((name: string, isLinearizable: boolean) => (state: Iterable<Uint8Array>) => void) | undefined;

  constructor(nodes: NodeCluster) {
    const { plan, world } = nodes.scene;
    this.nodes = nodes;
    this.names = Array.from({ length: plan.workload.keys }, (_, i) => `list-${i}`);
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

  mayHaveRemoved(name: string): boolean {
    return this.removedNames.has(name);
  }

  begin(): void {
    const { plan, world, nemesis } = this.nodes.scene;
    const next = world.chance.stream(drawKinds.nodes, 2);
    for (const name of this.names) this.createSoon(name, next, 0);
    for (const action of plan.nodeActions ?? [])
      nemesis.later(action.atMs, () =>
        this.actions[action.kind as NodeActionKind](this.nodes, action, world.chance.stream(drawKinds.nodeAction, action.id)),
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
    for (const machine of cluster.members) if (machine.isUp && nodes.isLost(machine)) nemesis.supervisor.retire(machine);
    const lost = cluster.present.find((machine) => nodes.isLost(machine));
    const stuck = [...(nodes.directory?.groups.values() ?? [])].find((group) => this.lacksQuorum(group));
    if (lost !== undefined) this.replace(lost, this.repairs);
    else if (stuck !== undefined) this.rescue(stuck);
    return undefined;
  }

  private readonly actions: Readonly<Record<NodeActionKind, (nodes: NodeCluster, action: NodeAction, next: Random) => void>> = {
    'lose-region': loseRegion,
    'cut-off-region': cutOffRegion,
    'stop-directory': stopDirectory,
    'break-replica': breakReplica,
    'add-node': (_nodes, _action, next) => this.addNode(next),
    'drain-node': (_nodes, { forMs }, next) => this.drain(forMs, next),
    'replace-node': (nodes, { forMs }, next) => {
      const { cluster, nemesis } = nodes.scene;
      // Only one node is lost at a time, so that the directory usually keeps its quorum.
      const machine = cluster.present.find((other) => nodes.isLost(other)) ?? pick(cluster.present, next());
      if (machine.record.isCopy) return;
      nemesis.supervisor.retired.add(machine.id);
      machine.kill(true);
      nemesis.later(forMs, () => this.replace(machine, next));
    },
    'create-group': (_nodes, _action, next) => this.createSoon(pick(this.names, next()), next, 0),
    'drop-group': (_nodes, { forMs }, next) => {
      const name = pick(this.names, next());
      this.drop(name, next);
      this.createSoon(name, next, forMs / 2);
    },
    'move-group': (nodes, _action, next) => {
      const name = pick(this.names, next());
      const holders = nodes.directory?.named(name)?.replicas.map(({ node }) => node) ?? [];
      const others = nodes.scene.cluster.present.filter(({ id }) => !holders.includes(id));
      if (holders.length === 0 || others.length === 0) return;
      const move = { from: `n${pick(holders, next())}`, to: `n${pick(others, next()).id}` };
      this.call('move requested', next, ({ admin }, ...rest) => admin.groups.move(name, move, ...rest));
    },
    'set-placement': (_nodes, _action, next) => {
      const [name, placement] = [pick(this.names, next()), this.drawPlacement(next)];
      this.call('placement changed', next, ({ admin }, ...rest) => admin.groups.setPlacement(name, placement, ...rest));
    },
    'restore-group': (_nodes, _action, next) => this.restore(pick(this.names, next()), next),
    'revive-group': (nodes, { forMs }, next) => {
      const { cluster, nemesis, plan } = nodes.scene;
      const name = pick(this.names, next());
      const replicas = nodes.directory?.named(name)?.replicas ?? [];
      const survivor = pick(replicas, next());
      // The operator may be wrong to give up on the others: those whose nodes were only killed come back.
      for (const { member, node } of replicas.filter((replica) => replica !== survivor))
        if (next() < 0.6) nodes.broken.add(member);
        else nemesis.supervisor.end(cluster.member(node), false, forMs);
      nemesis.later(3 * plan.electionTimeoutMs, () => this.revive(name, next));
    },
  };

  /** Makes a call at a random node. `then` is not called if that node's process ends first. */
  private call(mark: NodeMark | undefined, next: Random, call: AdminCall, then?: Finished): void {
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

  /** Creates a group, and tries again until it exists. */
  private createSoon(name: string, next: Random, afterMs: number): void {
    const { nemesis, plan } = this.nodes.scene;
    nemesis.later(afterMs, () => {
      if (this.nodes.directory?.named(name) !== undefined && afterMs > 0) return;
      const group = { name, machine: machineKey, placement: this.drawPlacement(next) };
      this.call('group created', next, ({ admin }, ...rest) => admin.groups.create(group, ...rest));
      this.createSoon(name, next, plan.electionTimeoutMs);
    });
  }

  private drop(name: string, next: Random, then?: Finished): void {
    this.removedNames.add(name);
    this.call('group dropped', next, ({ admin }, ...rest) => admin.groups.drop(name, ...rest), then);
  }

  /** Backs a group up, drops it, and restores it. */
  private restore(name: string, next: Random): void {
    const consistency = pick(['linearizable', 'local'] as const, next());
    const group = { name, machine: machineKey, placement: this.drawPlacement(next) };
    const check = this.onBackup?.(name, consistency === 'linearizable');
    let backup: Backup | undefined;
    const take: AdminCall = (context, { deadlineMs }, done) =>
      readBackup(context, { name, consistency }, deadlineMs, (error, read) => {
        backup = read;
        if (read !== undefined) check?.(read.state);
        done(error);
      });
    this.call('group backed up', next, take, () => {
      const taken = backup;
      if (taken === undefined || this.isResting) return;
      this.drop(name, next, () =>
        this.call('group restored', next, ({ recovery }, until, done) =>
          recovery.restore(group, taken, until, (error) => done(errorOf(error))),
        ),
      );
      this.createSoon(name, next, callTimeouts * this.nodes.scene.plan.electionTimeoutMs);
    });
  }

  private revive(name: string, next: Random, then?: Finished): void {
    this.removedNames.add(name);
    this.call('group revived', next, ({ recovery }, ...rest) => recovery.revival.revive(name, undefined, ...rest), then);
  }

  private drawPlacement(next: Random): Placement {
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
    if (failed !== undefined) return void nodes.scene.nemesis.supervisor.end(failed.machine, false, 0);
    return this.revive(name, this.repairs, (error) => {
      if (error?.code === 'E_UNAVAILABLE' || error?.code === 'E_NOT_CAUGHT_UP') this.drop(name, this.repairs);
    });
  }
}

function readBackup(
  { recovery }: NodeContext,
  request: Parameters<NodeContext['recovery']['backups']['open']>[0],
  deadlineMs: number,
  done: (error: ConsensusError | undefined, backup?: Backup) => void,
): void {
  recovery.backups.open(request, deadlineMs, (refusal, backup) => {
    if (backup === undefined) return done(refusal);
    const state: Uint8Array[] = [];
    const take: Parameters<typeof backup.next>[0] = (error, chunk) => {
      if (chunk === undefined) {
        backup.close();
        return error === undefined ? done(undefined, { info: backup.info, state }) : done(error);
      }
      state.push(chunk.slice());
      return backup.next(take);
    };
    return backup.next(take);
  });
}

function errorOf(error: ConsensusError | Failure | undefined): ConsensusError | undefined {
  return isFailure(error) ? new ConsensusError('E_UNAVAILABLE', error.text, 'unknown') : error;
}
