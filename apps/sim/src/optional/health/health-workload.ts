import { startAgent } from '@quorate/health/internal';
import type { HealthStateMachine, Member } from '@quorate/health/internal';
import type { MemberId, Stamp } from '@quorate/interface';
import { drawKinds } from '@quorate/simulator/internal';
import type { Observer, SimClientProcess, SimProcess, SimulationContext, Violation } from '@quorate/simulator';
import type { CoverageCounts } from '../../coverage.ts';
import type { HealthMark } from './health-marks.ts';
import { ClockGain } from '../../workloads/clock-gain.ts';
import type { CheckedWorkload, HistoryCheckResult, UnknownCall } from '../../workloads/workload.ts';
import { HealthClient } from './client.ts';
import type { Calls, RunningNode } from './client.ts';
import { commandOf } from './health-machine.ts';
import type { HealthState } from './health-machine.ts';
import { RedisGroups } from './redis/groups.ts';
import { Services } from './services.ts';
import { SessionCheck } from './sessions/session-check.ts';
import { SessionClient } from './sessions/session-client.ts';
import type { Setting } from './setting.ts';

/** Few keys, so that clients compete for them. */
const keys: readonly string[] = ['leader', '__proto__', 'a/Schloß 🔒'];
/** The time after the clients have stopped in which plans must end and the state must become true. `progress` allows 30 s. */
const settlingMs = 28_000;
/** More writes would make a run slower, and would not test the agents any harder. */
const maxOperationsPerSecond = 40;
const silentLogger = { info: () => undefined, warn: () => undefined };

/**
 * The health workload. Each member runs its production agent, against simulated services and Redis servers. Clients use sessions
 * and keys, register services, and ask for failovers.
 */
export class HealthWorkload implements CheckedWorkload {
  readonly clients: SimClientProcess[] = [];
  judgement: HistoryCheckResult | undefined;
  private readonly counts: Partial<Record<HealthMark, number>> = {};
  private readonly setting: Setting;
  private readonly start: typeof startAgent;
  private readonly nodes = new Map<MemberId, RunningNode>();
  private readonly calls: Calls = { pending: 0, isResting: false, answered: [], unknown: [], nodeOf: (id) => this.nodes.get(id) };
  private readonly clockGain = new ClockGain();
  private readonly sessions: SessionCheck;
  private readonly services: Services;
  private readonly redis: RedisGroups;
  private readonly beginnings: (() => void)[] = [];
  private newest: { readonly ordinal: number; readonly state: HealthState } | undefined;

  /** `start` is `startAgent`, or a variant with an injected bug. */
  constructor(scene: SimulationContext, start: typeof startAgent = startAgent) {
    const { world, plan } = scene;
    let streams = 0;
    this.start = start;
    this.setting = {
      ...scene,
      // Further violations in the same turn are consequences of the first.
      violate: (invariant, text) => void (world.ledger.violations.length === 0 && world.ledger.violate(invariant, text)),
      count: (mark) => void (this.counts[mark] = (this.counts[mark] ?? 0) + 1),
      newRandom: () => world.chance.stream(drawKinds.workload, streams++),
      later: (delayMs, run) => void world.time.at(world.time.nowMs + delayMs, run),
    };
    this.sessions = new SessionCheck(this.setting, this.clockGain, keys);
    this.services = new Services(this.setting);
    this.redis = new RedisGroups(this.setting);
    this.addClient(400, (client) => () => this.services.act(client));
    this.addClient(200, (client) => () => this.redis.act(client));
    const { clients, operationsPerSecond } = plan.workload;
    for (let i = 0; i < clients; i++) {
      this.addClient((clients * 1000) / Math.min(operationsPerSecond, maxOperationsPerSecond), (client) => {
        const actor = new SessionClient(client, this.sessions, keys);
        return () => actor.act();
      });
    }
  }

  readonly observer: Observer = {
    recovered: ({ id }) => this.startWhenRunning(id),
    applied: ({ id }, command, stamp) => this.applied(id, command, stamp),
    restored: ({ id }) => {
      if (this.nodes.has(id)) this.setting.count('snapshot installed under a running agent');
      this.redis.observe(id, this.machineOf(id).state, false);
    },
    struck: (action) => this.clockGain.struck(action, this.setting.world.time.nowMs),
    ended: ({ id }) => void this.nodes.delete(id),
  };

  /** Once the clients have stopped, what the members have yet to do counts as pending too. */
  get pending(): number {
    const { pending, isResting } = this.calls;
    return pending + (isResting ? this.sessions.lasting + Number(this.unsettled() !== undefined) : 0);
  }

  begin(): void {
    this.services.begin();
    this.redis.begin(this.nodes);
    for (const begin of this.beginnings) begin();
  }

  rest(): void {
    const { later, violate } = this.setting;
    this.calls.isResting = true;
    this.startRedisAfterPlans();
    later(settlingMs, () => {
      const left = this.unsettled();
      if (left !== undefined) violate(left.invariant, `${settlingMs} ms after the clients stopped, ${left.text}`);
    });
  }

  succeededSince(sinceMs: number): number {
    return this.calls.answered.filter((sentMs) => sentMs >= sinceMs).length;
  }

  unknownCalls(): readonly UnknownCall[] {
    return this.calls.unknown;
  }

  marks(): Partial<CoverageCounts> {
    return this.counts;
  }

  /** Every reply has been compared with the log on its arrival, so there is no history to search. */
  check(): void {
    this.judgement = { operations: this.calls.answered.length, partitions: 0, unknownPartitions: 0 };
  }

  private addClient(meanPauseMs: number, actorOf: (client: HealthClient) => () => void): void {
    const client = new HealthClient(this.setting, this.calls);
    this.clients.push(client.machine);
    this.beginnings.push(() => client.repeat(meanPauseMs, actorOf(client)));
  }

  private machineOf(id: MemberId): HealthStateMachine {
    return this.setting.cluster.member(id).parts?.stateMachine as HealthStateMachine;
  }

  /** As in production, the agent starts only once the member has replayed its log. */
  private startWhenRunning(id: MemberId): void {
    const { process, replica } = this.setting.cluster.member(id);
    process?.host.at(process.host.monotonicMs() + 10, () => {
      if (replica?.status().state === 'running') this.startNode(id, process, replica);
      else this.startWhenRunning(id);
    });
  }

  private startNode(id: MemberId, process: SimProcess, replica: Member['replica']): void {
    const [self, machine, { host }] = [{ id, name: `n${id}` }, this.machineOf(id), process];
    const member = { self, clientUrls: [`http://n${id}:8500`], machine, replica, host, logger: silentLogger };
    const agent = this.start(member, this.services.proberOf(id, process), this.redis.network.dialerOf(id, process));
    const node = { process, member, agent };
    this.nodes.set(id, node);
    this.services.sendHeartbeats(node);
  }

  private applied(id: MemberId, bytes: Uint8Array, { ordinal, clusterMs }: Stamp): void {
    const { state } = this.machineOf(id);
    const isNewest = ordinal > (this.newest?.ordinal ?? 0);
    this.redis.observe(id, state, isNewest);
    if (!isNewest) return;
    const command = commandOf(bytes);
    this.newest = { ordinal, state };
    this.sessions.applied(command, clusterMs, state);
    this.services.applied(command);
  }

  private startRedisAfterPlans(): void {
    if (this.redis.openPlan() === undefined) this.redis.startDeadServers();
    else this.setting.later(50, () => this.startRedisAfterPlans());
  }

  private unsettled(): Omit<Violation, 'atMs'> | undefined {
    const plan = this.redis.openPlan();
    if (plan !== undefined) return { invariant: 'plans-end', text: plan };
    const text = this.redis.disorder() ?? (this.newest && this.services.untruth(this.newest.state));
    return text === undefined ? undefined : { invariant: 'true-status', text };
  }
}
