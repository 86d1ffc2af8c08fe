import type { Placement } from '@quorate/groups';
import type { NodeContext, SpaceId } from '@quorate/groups/assembly';
import type { Shards } from '@quorate/shards/internal';
import type { SimMember } from '@quorate/simulator';
import type { NodeCluster } from '../cluster/node-cluster.ts';
import { Operator } from '../cluster/operator.ts';
import type { NodeActions, Random } from '../cluster/operator.ts';
import { isFeasible } from '../cluster/unsettled.ts';
import { pick } from '../../../workloads/pick.ts';
import { recordKind } from './list-records.ts';

/** The names of the spaces. Only the second is ever dropped. */
export const spaceNames = ['kept', 'renewed'] as const;

/** An operator who also creates and drops spaces, and moves their partitions. It cannot revive a partition, so it loses one node at most. */
export class SpaceOperator extends Operator {
  protected readonly ownActions: NodeActions;
  private readonly shardsOf: (context: NodeContext) => Shards;
  private hasLostPartition = false;

  constructor(nodes: NodeCluster, shardsOf: (context: NodeContext) => Shards, faults: NodeActions) {
    super(nodes);
    this.shardsOf = shardsOf;
    this.ownActions = {
      ...faults,
      'drop-space': (_nodes, _action, next) => {
        const [, name] = spaceNames;
        this.call('space dropped', next, (context, until, done) =>
          shardsOf(context).admin.drop(name, { ...until, force: false }, done),
        );
      },
      'move-group': (_nodes, _action, next) =>
        this.move(pick([...(nodes.directory?.groups.values() ?? [])], next())?.name ?? '', next),
      'set-placement': (_nodes, _action, next) =>
        this.place(nodes.directory?.spaceNamed(pick(spaceNames, next()))?.id ?? 0, this.drawPlacement(next), next),
    };
  }

  /** True also if a partition has lost its majority for good. */
  override get isHelpless(): boolean {
    return this.hasLostPartition || super.isHelpless;
  }

  /** Also repairs the broken state machines, so that a restart brings back a partition whose majority has failed. */
  override rest(): void {
    super.rest();
    this.nodes.broken.clear();
  }

  /** A split waits for its new partition, so a placement that the remaining nodes cannot meet has to be given up. */
  override repair(): string | undefined {
    const { nodes } = this;
    const busy = super.repair();
    const unplaced = [...(nodes.directory?.groups.values() ?? [])].find(
      (group) => group.replicas.length === 0 && !isFeasible(nodes, group),
    );
    if (busy === undefined && unplaced !== undefined) this.place(unplaced.partition?.space ?? 0, {}, this.repairs);
    return busy;
  }

  /** Creates each space whenever it is missing. The first attempt has a plain placement, so that the clients can begin early. */
  protected createAll(next: Random, isFirst = true): void {
    const { nodes } = this;
    for (const name of spaceNames.filter((other) => nodes.directory?.spaceNamed(other) === undefined)) {
      const placement = isFirst ? { replicas: 3 as const } : this.drawPlacement(next);
      const space = { name, kind: recordKind, placement, settings: 'null', exclusive: false };
      this.call('space created', next, (context, ...rest) => this.shardsOf(context).admin.create(space, ...rest));
    }
    const isEarly = isFirst && (nodes.directory?.spaces.size ?? 0) === 0;
    nodes.scene.nemesis.later(nodes.scene.plan.electionTimeoutMs / 2, () => this.createAll(next, isEarly));
  }

  protected majorityLost(): void {
    this.hasLostPartition = true;
  }

  protected override nodeToLose(): SimMember {
    const { cluster, plan } = this.nodes.scene;
    return cluster.member(plan.atlas[0] ?? 1);
  }

  protected override drawPlacement(next: Random): Placement {
    const placement = super.drawPlacement(next);
    return { ...placement, replicas: placement.replicas === 5 ? 5 : 3 };
  }

  private place(space: SpaceId, placement: Placement, next: Random): void {
    this.call('placement changed', next, (context, ...rest) =>
      this.shardsOf(context).admin.update({ space, placement }, ...rest),
    );
  }
}
