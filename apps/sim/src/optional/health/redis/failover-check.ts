import type { MemberId } from '@quorate/interface';
import type { HealthState } from '../health-machine.ts';
import type { Setting } from '../setting.ts';
import { LossCheck } from './loss-check.ts';
import type { RoleChange } from './network.ts';
import type { RedisServer } from './server.ts';

type Group = NonNullable<ReturnType<HealthState['redis']['get']>>;

/** A committed plan, and what the servers have made of it. */
interface Decision {
  readonly candidate: string;
  readonly reason: NonNullable<Group['plan']>['reason'];
  endedMs: number;
  /** The first member whose order for this plan took effect. */
  begunBy: MemberId | undefined;
}

/** After this long without a fault, no member has a reason to think that a server is down. */
const recoveredMs = 3000;

/** Compares what the log says about one group with what its servers are told. */
export class FailoverCheck {
  /** The group after the newest command. */
  group: Group | undefined;
  private readonly setting: Setting;
  private readonly servers: readonly RedisServer[];
  private readonly healthyForMs: (server: RedisServer) => number;
  private readonly primaries = new Map<string, string>();
  private readonly losses: LossCheck;
  /** When the group was added, or was last restored from a backup. */
  private addedMs = 0;
  private readonly decisions: Decision[] = [];
  /** For each server that has been the named primary: when it ceased to be. */
  private readonly namedUntilMs = new Map<string, number>();

  constructor(setting: Setting, servers: readonly RedisServer[], healthyForMs: (server: RedisServer) => number) {
    this.setting = setting;
    this.servers = servers;
    this.losses = new LossCheck(setting);
    this.healthyForMs = healthyForMs;
  }

  /** Checks the primary that a member names, however far behind that member is. */
  named(member: MemberId, { name, id, epoch, primary }: Group): void {
    const known = this.primaries.get(`${id} ${epoch}`) ?? primary.host;
    this.primaries.set(`${id} ${epoch}`, known);
    if (known === primary.host) return;
    this.setting.violate('one-primary', `epoch ${epoch} of ${name} has ${known}, but member ${member} names ${primary.host}`);
  }

  /** Takes the group after each command, in the order of the log. `member` is the first to have applied it. */
  committed(member: MemberId, group: Group | undefined): void {
    const before = this.group;
    const { nowMs } = this.setting.world.time;
    this.group = group;
    if (group === undefined || group === before) return;
    if (before === undefined) {
      this.addedMs = nowMs;
      this.decisions.length = 0;
      this.namedUntilMs.clear();
    }
    this.losses.deposed(group.replicas.flatMap(({ host, status }) => (status === 'deposed' ? (this.serverAt(host) ?? []) : [])));
    if (group.revision === before?.revision) return;
    if (before !== undefined) this.namedUntilMs.set(before.primary.host, nowMs);
    this.namedUntilMs.set(group.primary.host, Infinity);
    const open = this.openDecision;
    if (before !== undefined && before.primary.host !== group.primary.host) this.switched(member, before, group);
    else if (open !== undefined) this.setting.count('plan dropped');
    if (open !== undefined) open.endedMs = nowMs;
    if (group.plan === undefined) return;
    const { candidate, reason } = group.plan;
    this.decisions.push({ candidate: candidate.host, reason, endedMs: Infinity, begunBy: undefined });
    const [primary, chosen] = [this.namedPrimary, this.serverAt(candidate.host)];
    if (reason === 'restarted' && primary && chosen?.runId === group.plan.runId) this.losses.replacing(primary, chosen);
  }

  /**
   * An order may arrive after its decision has ended. But it was sent after a linearizable read, on a connection that is older than
   * that read, so the decision must have been in force while the connection was open.
   */
  changing(change: RoleChange): void {
    const { command, server, target, member, dialedMs } = change;
    const { violate } = this.setting;
    // Nothing fences the orders that were on their way when the group was restored.
    if (dialedMs < this.addedMs) return;
    if (command === 'REPLICAOF' && target !== undefined) {
      if (server.host === this.group?.primary.host)
        violate('decided-roles', `member ${member} has demoted ${server.host}, which the log names as the primary`);
      else if (!this.namedUntilMs.has(target.host))
        violate('decided-roles', `member ${member} has pointed ${server.host} at ${target.host}, which was never the primary`);
      else this.losses.demoting(change);
      return;
    }
    const { host } = target ?? server;
    const decision = this.decisions.findLast(({ candidate, endedMs }) => candidate === host && endedMs >= dialedMs);
    if (decision !== undefined) decision.begunBy ??= member;
    else if ((this.namedUntilMs.get(host) ?? -1) < dialedMs)
      violate('decided-roles', `member ${member} has promoted ${host} by ${command} without a committed decision`);
    const primary = this.namedPrimary;
    if (command !== 'REPLICAOF' || decision !== this.openDecision || decision?.reason !== 'requested') return;
    // A primary whose restart is not in the log yet may have another history, and then it cannot hand over.
    if (primary?.acceptsWrites === true && primary.runId === this.group?.runId && this.healthyForMs(primary) > recoveredMs)
      violate('decided-roles', `a requested failover has promoted ${host} while the healthy ${primary.host} accepts writes`);
  }

  /** After the faults have ended: returns what keeps the group from having one primary with all its replicas, or undefined. */
  disorder(): string | undefined {
    const { group, namedPrimary: primary } = this;
    if (group === undefined || primary === undefined) return undefined;
    if (!primary.acceptsWrites) return `the primary ${primary.host} accepts no writes`;
    if (group.runId !== primary.runId) return `the log lacks the run id of ${primary.host}`;
    if (group.verdicts.length > 0) return `${group.verdicts.join(', ')} still call ${primary.host} down`;
    // A server that has never been attached to a primary while a leader watched cannot be known.
    for (const server of this.servers) {
      const known = group.replicas.find(({ host }) => host === server.host);
      const isAttached = server.isLinked && server.linkTo(primary) !== undefined;
      if (known !== undefined && !isAttached) return `${server.host} is not attached to the primary ${primary.host}`;
      if (isAttached && known?.status !== 'current') return `the replica ${server.host} is ${known?.status ?? 'unknown'}`;
    }
    return undefined;
  }

  private get openDecision(): Decision | undefined {
    return this.decisions.findLast(({ endedMs }) => endedMs === Infinity);
  }

  get namedPrimary(): RedisServer | undefined {
    return this.serverAt(this.group?.primary.host);
  }

  private serverAt(host: string | undefined): RedisServer | undefined {
    return this.servers.find((server) => server.host === host);
  }

  private switched(member: MemberId, before: Group, after: Group): void {
    const { count, violate } = this.setting;
    const decision = this.openDecision;
    if (decision?.candidate !== after.primary.host)
      return violate('decided-roles', `${after.primary.host} has become the primary of ${after.name} without a plan`);
    if (decision.begunBy !== undefined && decision.begunBy !== member) count('half-done plan finished by a new leader');
    if (decision.reason === 'requested') count('requested failover done');
    else if (decision.reason === 'restarted') count('restarted primary replaced');
    const old = this.servers.find(({ host }) => host === before.primary.host);
    if (old?.state === 'paused') count('paused primary replaced');
    else if (old?.state === 'dead') count('dead primary replaced');
  }
}
