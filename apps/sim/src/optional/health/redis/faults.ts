import type { MemberId } from '@quorate/interface';
import type { FaultKind } from '@quorate/simulator';
import { pick } from '../../../workloads/pick.ts';
import type { Setting } from '../setting.ts';
import type { RedisNetwork } from './network.ts';
import type { RedisServer } from './server.ts';

/** The checks of these faults rely on the plan's list of faults, so the members of such a run suffer no others. */
const selfCheckedKinds: ReadonlySet<FaultKind> = new Set(['overload', 'older-copy', 'cut-off-leader', 'dead-voter']);

/** Faults of Redis servers and of the paths to them. They are drawn from the seed, and are not part of the plan. */
export class RedisFaults {
  private readonly setting: Setting;
  private readonly network: RedisNetwork;
  private readonly random: () => number;
  private readonly endedMs = new Map<RedisServer, number>();

  constructor(setting: Setting, network: RedisNetwork) {
    this.setting = setting;
    this.network = network;
    this.random = setting.newRandom();
  }

  /** Returns for how long no fault has affected the server. */
  healthyForMs(server: RedisServer): number {
    return server.state === 'running' ? this.setting.world.time.nowMs - (this.endedMs.get(server) ?? -Infinity) : 0;
  }

  /** Strikes the servers of one group, and its primaries most often, until the fault phase ends. */
  begin(servers: readonly RedisServer[], meanPauseMs: number = pick([700, 2000, 4000], this.random())): void {
    this.setting.later(500 + this.random() * 2 * meanPauseMs, () => {
      if (this.remainingMs <= 0) return;
      const primaries = servers.filter((server) => server.primary === undefined);
      this.strike(pick(primaries.length > 0 && this.random() < 0.6 ? primaries : servers, this.random()));
      this.begin(servers, meanPauseMs);
    });
  }

  /** A member has sent an order. Random faults would rarely hit the milliseconds until its outcome is in the log. */
  ordered(member: MemberId, server: RedisServer): void {
    const { plan, cluster, nemesis, world, later } = this.setting;
    const roll = this.random();
    if (this.remainingMs <= 0 || roll > 0.35) return;
    if (roll > 0.25) return later(0, () => this.strike(server));
    if (plan.enabled.length === 0 || plan.actions.some(({ kind }) => selfCheckedKinds.has(kind))) return;
    const forMs = this.duration();
    if (roll < 0.1) this.cut(server, forMs, (from) => from === member);
    later(0, () => {
      if (roll < 0.17) cluster.member(member).process?.hold(world.time.nowMs + forMs);
      else nemesis.supervisor.end(cluster.member(member), false, forMs);
    });
  }

  start(server: RedisServer): void {
    if (server.state !== 'dead') return;
    server.start(this.random() < 0.7);
    // A client that does not ask the members writes to whatever calls itself a primary.
    if (this.random() < 0.3) server.write(50);
    this.endedMs.set(server, Math.max(this.setting.world.time.nowMs, this.endedMs.get(server) ?? 0));
  }

  private get remainingMs(): number {
    return this.setting.plan.chaosMs - this.setting.world.time.nowMs;
  }

  /** Half of the faults are too short for anybody to call a server down. */
  private duration(): number {
    return Math.min(this.remainingMs, this.random() * (this.random() < 0.5 ? 400 : 5000));
  }

  private strike(server: RedisServer): void {
    const roll = this.random();
    const forMs = this.duration();
    if (roll < 0.12) return this.cut(server, forMs, () => true);
    if (roll < 0.3) {
      const members = new Set(this.setting.cluster.members.filter(() => this.random() < 0.6).map(({ id }) => id));
      return this.cut(server, forMs, (from) => typeof from === 'number' && members.has(from));
    }
    if (server.state !== 'running') return;
    if (roll < 0.36) {
      server.hasFailedDisk = true;
      return this.endAfter(server, forMs, () => (server.hasFailedDisk = false));
    }
    if (roll < 0.55) {
      server.state = 'paused';
      return this.endAfter(server, forMs, () => (server.state = 'running'));
    }
    if (this.random() < 0.5) server.save();
    this.network.kill(server);
    // A server that is dead at the end of the fault phase stays so, because a plan must end without its help.
    if (forMs < this.remainingMs) this.endAfter(server, forMs, () => this.start(server));
  }

  private cut(server: RedisServer, forMs: number, isApart: (other: MemberId | RedisServer) => boolean): void {
    const cut = (from: MemberId | RedisServer, to: RedisServer): boolean =>
      (to === server && isApart(from)) || (from === server && isApart(to));
    this.network.cuts.add(cut);
    this.endAfter(server, forMs, () => this.network.cuts.delete(cut));
  }

  private endAfter(server: RedisServer, forMs: number, end: () => unknown): void {
    const { world, later } = this.setting;
    this.endedMs.set(server, Math.max(world.time.nowMs + forMs, this.endedMs.get(server) ?? 0));
    later(forMs, () => {
      end();
      this.network.resume();
    });
  }
}
