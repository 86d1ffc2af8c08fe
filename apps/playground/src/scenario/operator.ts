import type { MemberRequest } from '@quorate/replica';
import { peerUrl } from '@quorate/simulator/internal';
import type { SimMember, SimulationContext } from '@quorate/simulator';
import { commandOf } from './checksum-service.ts';
import { burst, cpuLimit, lateMs, lossShare, slowSyncMs, throttledRate } from './scenario.ts';
import type { Fault, FaultName } from './scenario.ts';

/** Applies the faults of a scenario to one cluster, and reports what each of them did there. */
export class Operator {
  private readonly scene: SimulationContext;
  private readonly report: (text: string) => void;
  /** The spare machines that a request may have added. */
  private readonly taken = new Set<SimMember>();
  /** The voters at the first fault that found a leader, with the leader first. */
  private roles: readonly SimMember[] | undefined;
  private burstWrites = 0;
  /** The next stop of each member that has a CPU limit. */
  private readonly stops = new Map<SimMember, { cancel(): void }>();
  private readonly late = new Set<number>();

  constructor(scene: SimulationContext, report: (text: string) => void) {
    this.scene = scene;
    this.report = report;
  }

  apply({ name, targets }: Fault): void {
    const { leader, voters } = this.scene.cluster;
    this.roles ??= leader && [leader, ...voters.filter((voter) => voter !== leader)];
    const members: SimMember[] = [];
    for (const target of targets) {
      const member = this.resolve(target);
      if (member === undefined) return this.report(`Nothing done: there is no ${target} now`);
      members.push(member);
    }
    const [first, second] = members;
    if (first === undefined) this.report(this.applyToCluster(name));
    else if (name === 'partition') this.report(this.partition(members));
    else if (first === second) this.report(`Nothing done: ${nameOf(first)} is both ends of the link`);
    else this.report(second === undefined ? this.applyToMember(name, first) : this.cut(first, second, name === 'cut'));
  }

  private resolve(target: string): SimMember | undefined {
    const { leader, voters, present } = this.scene.cluster;
    if (target === 'leader') return leader;
    if (target === 'follower') return voters.find(({ isUp, record }) => isUp && record.role?.role !== 'leader');
    if (target === 'first-leader') return this.roles?.[0];
    if (target.startsWith('follower')) return this.roles?.[Number(target.slice('follower'.length))];
    return present.find((member) => nameOf(member) === target);
  }

  private applyToCluster(name: FaultName): string {
    const { world, cluster, plan } = this.scene;
    if (name === 'add') return this.add();
    if (name === 'burst') return this.burst();
    const { faults } = world.network.setup;
    if (name === 'lose-packets') {
      faults.retransmit = lossShare;
      return `Made TCP lose and resend ${lossShare * 100} % of the messages`;
    }
    if (name === 'throttle') {
      faults.bandwidth = throttledRate;
      return `Throttled all links to ${throttledRate} kB/s`;
    }
    if (name === 'restart') {
      const down = cluster.present.filter(({ isUp }) => !isUp);
      for (const member of down) this.start(member);
      return down.length === 0 ? 'Nothing done: no member is down' : `Restarted ${namesOf(down)}`;
    }
    world.network.heal();
    world.network.widen(plan.network.bandwidth);
    delete faults.retransmit;
    for (const stop of this.stops.values()) stop.cancel();
    this.late.clear();
    this.delayPackets();
    for (const { medium, process } of cluster.members) {
      medium.faults.sync.ms = plan.disk.syncMs;
      process?.release();
    }
    return 'Healed all links, disks and frozen members';
  }

  private applyToMember(name: FaultName, member: SimMember): string {
    const { supervisor } = this.scene.nemesis;
    if (name === 'remove') return this.change({ do: 'remove', id: member.id }, `remove ${nameOf(member)}`, member);
    if (name === 'slow-disk') {
      member.medium.faults.sync.ms = slowSyncMs;
      return `Slowed the disk of ${nameOf(member)}`;
    }
    if (name === 'limit-cpu') {
      this.limitCpu(member);
      return `Limited the CPU of ${nameOf(member)}`;
    }
    if (name === 'delay-packets') {
      this.late.add(member.id);
      this.delayPackets();
      return `Delayed the packets of ${nameOf(member)} by ${lateMs} ms`;
    }
    if (name === 'restart') {
      supervisor.retire(member);
      this.start(member);
      return `Restarted ${nameOf(member)}`;
    }
    if (!member.isUp) return `Nothing done: ${nameOf(member)} is down`;
    if (name === 'stop') {
      supervisor.retired.add(member.id);
      member.stop(this.scene.plan.electionTimeoutMs);
      return `Asked ${nameOf(member)} to stop`;
    }
    if (name === 'kill') supervisor.retire(member);
    else member.process?.hold(Number.POSITIVE_INFINITY);
    return `${name === 'kill' ? 'Killed' : 'Froze'} ${nameOf(member)}`;
  }

  /** The limit belongs to the machine, so it also holds after a restart. */
  private limitCpu(member: SimMember): void {
    const { time } = this.scene.world;
    const resumeMs = time.nowMs + cpuLimit.stoppedMs;
    member.process?.hold(resumeMs);
    this.stops.get(member)?.cancel();
    this.stops.set(
      member,
      time.at(resumeMs + cpuLimit.runningMs, () => this.limitCpu(member)),
    );
  }

  /** Gives the network the distances of the plan, and adds the delay of the late members. */
  private delayPackets(): void {
    const { world, cluster, plan } = this.scene;
    const distancesMs = cluster.members.map(({ id }, from) =>
      cluster.members.map((_, to) => (plan.distancesMs?.[from]?.[to] ?? 0) + (this.late.has(id) ? lateMs : 0)),
    );
    Object.assign(world.network.setup, { distancesMs });
  }

  private burst(): string {
    const { replica, process } = this.scene.cluster.leader ?? {};
    if (replica === undefined || process === undefined) return 'Nothing done: there is no leader now';
    const commands = Array.from({ length: burst.writes }, () => {
      const command = new Uint8Array(burst.bytes);
      command.set(commandOf(-++this.burstWrites));
      return command;
    });
    const done = (error: Error | undefined): void => error && this.report(`A write of the burst failed: ${error.message}`);
    process.input(() => {
      for (const command of commands) replica.submit(command, process.host.monotonicMs() + 60_000, done);
    });
    return `Sent ${burst.writes} writes of ${burst.bytes / 1000} kB to the leader`;
  }

  private start(member: SimMember): void {
    this.scene.nemesis.supervisor.retired.delete(member.id);
    member.start();
  }

  private cut(a: SimMember, b: SimMember, bothWays: boolean): string {
    const { network } = this.scene.world;
    const block = (x: number, y: number): void => network.block(`${x}>${y}`, (from, to) => from === x && to === y);
    block(a.id, b.id);
    if (bothWays) block(b.id, a.id);
    return `Cut the link ${bothWays ? `between ${nameOf(a)} and` : `from ${nameOf(a)} to`} ${nameOf(b)}`;
  }

  /** Replaces an earlier partition. The client still reaches both sides. */
  private partition(side: readonly SimMember[]): string {
    const { world, cluster } = this.scene;
    const ids = new Set(side.map(({ id }) => id));
    const { length } = cluster.members;
    world.network.block('partition', (from, to) => from <= length && to <= length && ids.has(from) !== ids.has(to));
    return `Cut off ${namesOf([...new Set(side)])} from the others`;
  }

  private add(): string {
    const { members, genesis, configs } = this.scene.cluster;
    const spare = members.slice(genesis.members.length).find((member) => !this.taken.has(member));
    if (spare === undefined) return `Nothing done: all ${members.length} machines have been used`;
    const name = nameOf(spare);
    const voters = [...configs.newest.voters, { name, peerUrls: [peerUrl(spare.id)] }];
    return this.change({ do: 'reconfigure', voters }, `add ${name}`, spare);
  }

  /** Asks a running member, as an operator would. It should not be the subject of the change, which may stop before it answers. */
  private change(request: MemberRequest, what: string, subject: SimMember): string {
    const { cluster, plan } = this.scene;
    const asked = [cluster.leader, ...cluster.present].find((one) => one !== subject && one?.process?.isPaused === false);
    const { replica, process } = asked ?? {};
    if (replica === undefined || process === undefined) return `Could not ${what}: no other member is running`;
    this.taken.add(subject);
    const deadlineMs = process.host.monotonicMs() + 20 * plan.electionTimeoutMs;
    // The answer may come at once, and must be reported after the request.
    this.scene.world.time.at(this.scene.world.time.nowMs, () =>
      process.input(() =>
        replica.changeMembers(request, deadlineMs, (error, config) => {
          if (error?.outcome === 'not-applied' && request.do !== 'remove') this.taken.delete(subject);
          const voters = config?.voters.map((id) => `n${id}`).join(', ');
          this.report(error === undefined ? `The voters are now ${voters}` : `Could not ${what}: ${error.message}`);
        }),
      ),
    );
    return `Asked to ${what}`;
  }
}

function nameOf({ id }: SimMember): string {
  return `n${id}`;
}

function namesOf(members: readonly SimMember[]): string {
  return members.map(nameOf).join(', ');
}
