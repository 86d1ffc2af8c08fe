import type { GroupId } from '@quorate/groups/assembly';
import type { Config, MemberId } from '@quorate/interface';
import type { NodeAction, SimMember } from '@quorate/simulator';
import type { NodeCluster } from './node-cluster.ts';

/** The version of the state machine on each node: rolls new ones out and back, and checks when groups activate them. */
export class Releases {
  private readonly nodes: NodeCluster;
  private newest = 1;
  /** By node: the version of its next start, of its last start, and the highest that it has run. */
  private readonly installed = new Map<MemberId, number>();
  private readonly started = new Map<MemberId, number>();
  private readonly highest = new Map<MemberId, number>();
  private readonly active = new Map<GroupId, number>();
  /** True once a replica has failed for lack of a version, which only an upgrade repairs. */
  private needsUpgrade = false;

  constructor(nodes: NodeCluster) {
    this.nodes = nodes;
  }

  /** Returns the version that a starting node runs. */
  start(node: MemberId): number {
    const version = this.installed.get(node) ?? 1;
    this.started.set(node, version);
    this.highest.set(node, Math.max(version, this.highest.get(node) ?? 1));
    return version;
  }

  /** Restarts one node after another with a new version. A rollback turns around before the last node. */
  roll({ kind, forMs }: NodeAction, next: () => number): void {
    const { cluster, nemesis } = this.nodes.scene;
    const { present } = cluster;
    const version = ++this.newest;
    const first = Math.floor(next() * present.length);
    const isRolledBack = kind === 'upgrade-and-roll-back';
    const order = [...present, ...present].slice(first, first + present.length - (isRolledBack ? 1 : 0));
    const steps = order.map((machine) => ({ machine, to: version }));
    if (isRolledBack) for (const machine of order) steps.push({ machine, to: this.installed.get(machine.id) ?? 1 });
    else for (const spare of cluster.members) if (!present.includes(spare)) this.install(spare, version, false);
    for (const [i, { machine, to }] of steps.entries())
      nemesis.later((i * forMs) / steps.length, () => {
        this.nodes.count(to === version ? 'node upgraded' : 'node rolled back');
        this.install(machine, to, next() < 0.7);
      });
  }

  /** Completes the upgrade after the faults, unless all nodes are on one version that serves every group. Returns true if it restarts a node. */
  finish(): boolean {
    const { members } = this.nodes.scene.cluster;
    this.needsUpgrade ||= this.nodes.running.some(({ context }) =>
      [...context.replicas.all()].some(({ failure }) => failure?.code === 'E_VERSION'),
    );
    const versions = new Set(members.map(({ id }) => this.installed.get(id) ?? 1));
    const version = this.needsUpgrade ? this.newest : Math.max(...versions);
    for (const { id } of members) this.installed.set(id, version);
    const outdated = members.filter(({ id, isUp }) => isUp && this.started.get(id) !== version);
    for (const machine of outdated) this.install(machine, version, false);
    return outdated.length > 0;
  }

  /** Notes that a replica on this node lacks its group's version. Returns false if there is no version that it could lack. */
  excuse(node: MemberId): boolean {
    this.needsUpgrade = true;
    return (this.started.get(node) ?? 1) < this.newest;
  }

  /** Checks that a version, when a group first runs it, has reached the nodes of all members of one of the group's configurations. */
  activated(id: GroupId, version: number): void {
    const group = this.nodes.groups.get(id);
    if (group === undefined || version <= (this.active.get(id) ?? 1)) return;
    this.active.set(id, version);
    this.nodes.count('group activated a version');
    const hasIt = ({ members }: Config): boolean =>
      members.every(
        (member) => (this.highest.get(group.machineOf(member.id)?.id ?? this.placedOn(id, member.id)) ?? 1) >= version,
      );
    if (![...group.configs.committed.map(({ config }) => config), ...group.configs.open].some(hasIt))
      this.nodes.scene.world.ledger.violate(
        'common-version',
        `g${id} runs version ${version}, which one of its nodes has never had`,
      );
  }

  private placedOn(group: GroupId, member: MemberId): MemberId {
    return this.nodes.directory?.groups.get(group)?.replicas.find((replica) => replica.member === member)?.node ?? 0;
  }

  private install(machine: SimMember, version: number, isGraceful: boolean): void {
    const { nemesis, plan } = this.nodes.scene;
    this.installed.set(machine.id, version);
    if (isGraceful) machine.stop(plan.electionTimeoutMs);
    else nemesis.supervisor.end(machine, false, 50);
  }
}
