import type { Config, MemberId } from '@quorate/interface';
import { at } from '@quorate/interface';
import type { ReplicaLimits } from '@quorate/replica';
import { defaultReplicaLimits } from '@quorate/replica';
import type { SimMedium } from '../disk/sim-medium.ts';
import { ConfigHistory } from '../recording/config-history.ts';
import { messageTap } from '../recording/message-tap.ts';
import type { MessageWatcher } from '../recording/message-tap.ts';
import { headBytes } from '../recording/numbered-transport.ts';
import { boundedMemory } from '../invariants/bounded-memory.ts';
import type { World } from '../world.ts';
import { peerUrl } from './assembly.ts';
import type { Assembly, BugInjectors } from './assembly.ts';
import { SimMember } from './sim-member.ts';

/** The setup of a cluster. */
export interface ClusterSetup {
  readonly world: World;
  readonly voters: number;
  readonly learners: number;
  /** The number of spare machines. Each starts only after a membership change has added it. */
  readonly spares?: number;
  readonly assembly: Assembly;
  readonly plants?: BugInjectors;
  readonly tracing: boolean;
  readonly numbering: boolean;
  readonly medium: (member: MemberId) => SimMedium;
  readonly limits: Partial<ReplicaLimits>;
}

/** The members of a simulated cluster. */
export class SimCluster {
  readonly genesis: Config;
  readonly configs: ConfigHistory;
  readonly members: readonly SimMember[];
  readonly limits: ReplicaLimits;
  /**
   * The names of the learners that may replace dead voters. All members share this array. A member that starts while it is empty
   * has self-healing turned off.
   */
  readonly standbys: string[] = [];
  private readonly setup: ClusterSetup;

  constructor(setup: ClusterSetup) {
    this.setup = setup;
    this.limits = { ...defaultReplicaLimits, ...setup.limits };
    const ids = Array.from({ length: setup.voters + setup.learners }, (_, i) => i + 1);
    const infos = ids.map((id) => ({ id, name: `n${id}`, peerUrls: [peerUrl(id)], diskId: '' }));
    this.genesis = { id: 0, voters: ids.slice(0, setup.voters), learners: ids.slice(setup.voters), members: infos };
    const { world, assembly, tracing, numbering, plants } = setup;
    const shape = {
      world,
      assembly,
      tracing,
      numbering,
      genesis: this.genesis,
      standbys: this.standbys,
      ...(plants === undefined ? {} : { plants }),
    };
    this.configs = new ConfigHistory(world.ledger, this.genesis);
    const spares = Array.from({ length: setup.spares ?? 0 }, (_, i) => ids.length + i + 1);
    this.members = [...ids, ...spares].map((id) => new SimMember(shape, id, setup.medium(id)));
    this.watchQueues();
  }

  member(id: MemberId): SimMember {
    return at(this.members, id - 1);
  }

  get voters(): readonly SimMember[] {
    return this.configs.newest.voters.map((id) => this.member(id));
  }

  /** The members of the newest committed configuration. */
  get present(): readonly SimMember[] {
    return this.configs.newest.members.map(({ id }) => this.member(id));
  }

  /** The member that considers itself the leader; of several, the one with the highest epoch. */
  get leader(): SimMember | undefined {
    let best: SimMember | undefined;
    for (const member of this.members) {
      const { role } = member.record;
      if (!member.isUp || role?.role !== 'leader') continue;
      if (best === undefined || role.epoch.round > (best.record.role?.epoch.round ?? 0)) best = member;
    }
    return best;
  }

  /** Reports every message between members from now on, in place of an earlier watcher. Watching does not change the run. */
  watchMessages(watcher: MessageWatcher): void {
    const { world, numbering } = this.setup;
    const { delivery, numbered } = world.network.setup;
    const hasHeaders = numbering && (numbered || delivery === 'fifo');
    world.network.tap = messageTap(this.members, hasHeaders ? headBytes : 0, watcher);
  }

  private watchQueues(): void {
    const { world } = this.setup;
    const check = boundedMemory(world.ledger, this.limits);
    world.ledger.add({
      drained: (record) => {
        const { replica } = this.member(record.id);
        if (replica !== undefined) check(record, replica.queues());
      },
    });
  }
}
