import type { Command } from '@quorate/health/internal';
import type { MemberId } from '@quorate/interface';
import { pick } from '../../../workloads/pick.ts';
import type { HealthClient, RunningNode } from '../client.ts';
import type { HealthState } from '../health-machine.ts';
import type { Setting } from '../setting.ts';
import { FailoverCheck } from './failover-check.ts';
import { RedisFaults } from './faults.ts';
import { RedisNetwork } from './network.ts';
import { redisPort, RedisServer } from './server.ts';

interface SimulatedGroup {
  readonly servers: readonly RedisServer[];
  /** Adds the group as it was first configured, or as its last backup has it. */
  monitor: Command<'monitorGroup'>;
  readonly check: FailoverCheck;
}

const stepMs = 20;
const operatorMs = 700;

/** The Redis servers of a run, with their faults, their operator and their checks. */
export class RedisGroups {
  readonly network: RedisNetwork;
  private readonly setting: Setting;
  private readonly random: () => number;
  private readonly faults: RedisFaults;
  private readonly servers: RedisServer[] = [];
  private readonly groups: readonly SimulatedGroup[];
  private ids = 0;

  constructor(setting: Setting) {
    this.setting = setting;
    this.random = setting.newRandom();
    this.network = new RedisNetwork({
      time: setting.world.time,
      random: setting.newRandom(),
      servers: this.servers,
      ordered: (member, server) => this.faults.ordered(member, server),
      changing: (change) => this.groups.find(({ servers }) => servers.includes(change.server))?.check.changing(change),
      fenced: () => setting.count('late order met a closed connection'),
    });
    this.faults = new RedisFaults(setting, this.network);
    this.groups = (this.random() < 0.8 ? ['a'] : ['a', 'b']).map((name) => this.drawGroup(name));
  }

  /** `nodes` has the running members, at which the operator looks for conflicts. */
  begin(nodes: ReadonlyMap<MemberId, RunningNode>): void {
    for (const { servers } of this.groups) this.faults.begin(servers);
    this.step();
    this.resolveConflicts(nodes);
  }

  /**
   * Adds a group that is not monitored, or sometimes asks for a failover, takes a backup or restores it. A restore leaves a group
   * with old addresses and no decisions, and so does removing it and adding it again.
   */
  act(client: HealthClient): void {
    const { world, plan } = this.setting;
    const simulated = pick(this.groups, client.random());
    const [{ monitor }, { group }, roll] = [simulated, simulated.check, client.random()];
    client.moveOn();
    if (group === undefined) return client.submit(monitor);
    if (world.time.nowMs >= plan.chaosMs) return;
    if (roll < 0.07) client.call('failover', ({ agent }, answer) => agent.redis.failover(monitor.name, answer));
    else if (roll < 0.1) simulated.monitor = { ...monitor, primary: group.primary, replicas: group.replicas };
    else if (roll < 0.13 && group.epoch > 0) client.submit({ op: 'removeGroup', name: monitor.name });
  }

  /** Checks a member's state after a command or a restore. `isNewest` is true for the first member that applies a command. */
  observe(member: MemberId, state: HealthState, isNewest: boolean): void {
    for (const { monitor, check } of this.groups) {
      const group = state.redis.get(monitor.name);
      if (group !== undefined) check.named(member, group);
      if (isNewest) check.committed(member, group);
    }
  }

  /** Describes a plan that has not ended, if there is one. */
  openPlan(): string | undefined {
    const group = this.groups.find(({ check }) => check.group?.plan)?.check.group;
    return group && `the plan to promote ${group.plan?.candidate.host} (${group.plan?.reason}) has not ended`;
  }

  startDeadServers(): void {
    for (const server of this.servers) this.faults.start(server);
  }

  /** Describes a group that has not converged, if there is one. */
  disorder(): string | undefined {
    return this.groups.map(({ check }) => check.disorder()).find(Boolean);
  }

  private resolveConflicts(nodes: ReadonlyMap<MemberId, RunningNode>): void {
    this.setting.later(operatorMs, () => this.resolveConflicts(nodes));
    if (nodes.size === 0) return;
    const { process, agent } = pick([...nodes.values()], this.random());
    for (const { monitor, servers, check } of this.groups) {
      const [conflict] = agent.redis.conflicts(monitor.name);
      const named = check.namedPrimary;
      // A primary that is merely down must be replaced, or come back, without the operator.
      if (!conflict || !named || (conflict.kind === 'no-candidate' && named.primary === undefined)) continue;
      const kept = this.random() < 0.4 ? named : pick(servers, this.random());
      process.input(() =>
        agent.redis.resolve(monitor.name, { host: kept.host, port: redisPort }, (_error, refusal) => {
          if (refusal?.endsWith('REPLICAOF NO ONE') && kept === check.namedPrimary) kept.promote();
        }),
      );
    }
  }

  private step(): void {
    for (const { check } of this.groups) if (check.namedPrimary?.acceptsWrites) check.namedPrimary.hasClients = true;
    for (const server of this.servers) {
      if (this.random() < 0.3 && server.hasClients) server.write(50);
      // A replica that skips a step lags behind the others.
      if (this.random() < 0.7) server.step((other) => !this.network.isCut(server, other));
    }
    this.setting.later(stepMs, () => this.step());
  }

  private drawGroup(name: string): SimulatedGroup {
    const { random } = this;
    const { plan, world } = this.setting;
    const shared = {
      hasConfigFile: random() < 0.7,
      persistence: pick(['none', 'dump', 'append-only'] as const, random()),
      fullCopyDelayMs: pick([0, 1000, 5000], random()),
      nowMs: () => world.time.nowMs,
      newId: () => `${Math.floor(random() * 10)}${String(++this.ids).padStart(39, '0')}`,
    };
    const primary = new RedisServer({ ...shared, host: `${name}0`, priority: 100 });
    const replicas = Array.from({ length: pick([1, 2, 2, 3], random()) }, (_, i) => {
      const priority = i === 0 ? 100 : pick([0, 50, 100, 100], random());
      return new RedisServer({ ...shared, host: `${name}${i + 1}`, priority }, primary);
    });
    const servers = [primary, ...replicas];
    // The replicas have their first copy when the run begins.
    for (const replica of replicas) replica.history = primary.history;
    this.servers.push(...servers);
    // The members that remain after the fault phase must be enough for the quorum.
    const majority = plan.actions.some(({ kind }) => kind === 'reconfigure') ? 1 : Math.floor(plan.voters / 2) + 1;
    const settings = {
      quorum: random() < 0.3 ? 1 : majority,
      downAfterMs: pick([600, 1000], random()),
      failoverTimeoutMs: pick([1000, 3000], random()),
      parallelSyncs: pick([1, 2], random()),
    };
    const seeds = random() < 0.5 ? replicas.map(({ host }) => ({ host, port: redisPort })) : [];
    return {
      servers,
      monitor: { op: 'monitorGroup', name, primary: { host: primary.host, port: redisPort }, settings, replicas: seeds },
      check: new FailoverCheck(this.setting, servers, (server) => this.faults.healthyForMs(server)),
    };
  }
}
