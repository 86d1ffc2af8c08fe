import type { GroupRecord } from '@quorate/groups/assembly';
import { drawKinds } from '@quorate/simulator/internal';
import { pick } from '../../../workloads/pick.ts';
import type { NodeCluster, RunningNode } from './node-cluster.ts';
import type { RecoveryClients } from './recovery.ts';

/** How long the cluster may take to work around a fault, in election timeouts. It covers a failed transfer with its backoff. */
const limitTimeouts = 40;

/**
 * Checks that a settled cluster serves *while* a link is cut or a disk hangs. After the other faults, liveness is demanded only once
 * they have ended.
 */
export class HalfFailures {
  private readonly nodes: NodeCluster;
  private readonly clients: RecoveryClients;
  private readonly next: () => number;
  /** The reads that are in flight or have succeeded, by node and group. */
  private readonly reads = new Map<string, 'pending' | 'done'>();

  constructor(nodes: NodeCluster, clients: RecoveryClients) {
    this.nodes = nodes;
    this.clients = clients;
    this.next = nodes.scene.world.chance.stream(drawKinds.nodes, 49);
  }

  /** Returns true if a fault was injected, and has ended. */
  run(): boolean {
    const { running, scene, broken } = this.nodes;
    const group = this.redundantGroups()[0];
    const hosts = running.filter(({ context }) => group?.replicas.some(({ node }) => node === context.self) === true);
    const fault = halfFailureOf(scene.plan.seed);
    const isWhole = running.length === scene.cluster.configs.newest.members.length && broken.size === 0;
    if (hosts.length < 3 || !isWhole || scene.cluster.voters.length < 3 || fault === undefined) return false;
    const leader = hosts.find(({ context }) => context.replicas.of(group?.id ?? 0)?.isLeader === true) ?? pick(hosts, 0);
    const others = hosts.filter((host) => host !== leader);
    if (fault === 'cut link') this.cutLink(leader, pick(others, this.next()));
    else this.hangDisk(pick(hosts, this.next()));
    return true;
  }

  /** Only one direction fails, so that commands still arrive whose replies are lost. The connection ends all the same. */
  private cutLink(from: RunningNode, to: RunningNode): void {
    const { network } = this.nodes.scene.world;
    const ends = [from, to].map(({ machine }) => machine.id);
    network.block('cut link', (sender, receiver) => sender === ends[0] && receiver === ends[1]);
    const misled = (): string | undefined => {
      const spanning = this.redundantGroups().filter(({ replicas }) =>
        ends.every((end) => replicas.some(({ node }) => node === end)),
      );
      const group = spanning.find(({ id }) => [from, to].some(({ context }) => context.replicas.of(id)?.isLeader === true));
      return group && `g${group.id} is still led from there`;
    };
    this.demand(`the link from node ${ends[0]} to node ${ends[1]} was cut`, this.nodes.running, () =>
      from.context.network.isUp(to.machine.id) ? 'their connection is still up' : misled(),
    );
    network.block('cut link', undefined);
  }

  private hangDisk({ machine }: RunningNode): void {
    const others = this.nodes.running.filter((node) => node.machine !== machine);
    machine.medium.faults.stuck = true;
    this.demand(`the disk of node ${machine.id} stopped`, others, () => {
      const deceived = others.find(({ context }) => context.network.isUp(machine.id));
      return deceived && `node ${deceived.machine.id} counts it as up, so its replicas are never replaced`;
    });
    machine.medium.release();
  }

  /** Keeps writing until the fault has been noticed, and each of `callers` has then read every group with a spare replica. */
  private demand(fault: string, callers: readonly RunningNode[], unnoticed: () => string | undefined): void {
    const { world, plan } = this.nodes.scene;
    const limitMs = limitTimeouts * plan.electionTimeoutMs;
    const untilMs = world.time.nowMs + limitMs;
    for (let text = unnoticed(); text !== undefined; text = unnoticed() ?? this.unread(callers)) {
      if (world.time.nowMs >= untilMs) world.ledger.violate('progress', `${limitMs} ms after ${fault}, ${text}`);
      this.clients.unserved(world.time.nowMs);
      if (!world.runUntil(world.time.nowMs + plan.electionTimeoutMs / 4)) return;
    }
  }

  private unread(callers: readonly RunningNode[]): string | undefined {
    let text: string | undefined;
    for (const { machine, context } of callers)
      for (const { id, name } of this.redundantGroups()) {
        const key = `${machine.id}/${id}`;
        if (this.reads.get(key) !== 'done') text = `node ${machine.id} cannot read g${id}`;
        if (this.reads.has(key)) continue;
        this.reads.set(key, 'pending');
        machine.process?.input(() => {
          const deadlineMs = context.host.monotonicMs() + 2 * context.electionTimeoutMs;
          context.router.query(name, undefined, new Uint8Array(0), 'linearizable', deadlineMs, (error) =>
            error === undefined ? this.reads.set(key, 'done') : this.reads.delete(key),
          );
        });
      }
    return text;
  }

  private redundantGroups(): GroupRecord[] {
    const { directory, running } = this.nodes;
    const runs = (node: number): boolean => running.some(({ machine }) => machine.id === node);
    return [...(directory?.groups.values() ?? [])].filter(
      ({ replicas }) => replicas.length >= 3 && replicas.every(({ node }) => runs(node)),
    );
  }
}

/** One seed in eight cuts a link, and another seed lets a disk hang. */
export function halfFailureOf(seed: number): 'cut link' | 'hanging disk' | undefined {
  if (seed % 4 !== 1) return undefined;
  return seed % 8 === 1 ? 'cut link' : 'hanging disk';
}
