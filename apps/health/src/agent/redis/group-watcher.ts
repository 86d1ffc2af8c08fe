import { fixedTimeout } from '@quorate/failure-detector';
import type { FailureDetector } from '@quorate/interface';
import { addressText, isSameAddress, type Address, type Group } from '../../machine/redis/group.ts';
import { submit, type Member } from '../member.ts';
import type { Dial } from './dial.ts';
import { eventsBetween, serverEvent, type SentinelEvent } from './sentinel-events.ts';
import type { ServerInfo } from './server-info.ts';
import { ServerProbe, type ProbeOwner } from './server-probe.ts';

/** Where a watcher reports. */
export interface WatcherOutput {
  readonly publish: (event: SentinelEvent) => void;
  /** Called after each answer, each change of the group, and at least once in each probe interval. */
  readonly onChange: (watcher: GroupWatcher) => void;
}

/** A timer that is later than this shows that the member itself has stalled. */
const stallToleranceMs = 20;

/** Probes the servers of one group, and keeps this member's verdict on the primary in the log. */
export class GroupWatcher {
  group: Group;
  readonly #member: Member;
  readonly #output: WatcherOutput;
  readonly #owner: ProbeOwner;
  readonly #probes = new Map<string, ServerProbe>();
  readonly #detector: FailureDetector<ServerProbe> = fixedTimeout().create();
  /** Each ends its survey if that is complete, or if it is told to. */
  readonly #surveys = new Set<(mustEnd: boolean) => void>();
  #timer: { cancel(): void } | undefined;
  #dueMs = Infinity;
  #nextProbeMs = 0;
  #primaryAnsweredMs = -Infinity;
  #nextVerdictMs = 0;
  #recoveredMs = -Infinity;
  #hasWarnedOfWrites = false;
  #checkedQuorum = 0;

  constructor(member: Member, dial: Dial, group: Group, output: WatcherOutput) {
    this.group = group;
    this.#member = member;
    this.#output = output;
    this.#owner = {
      dial,
      now: () => this.#now(),
      settings: () => this.group.settings,
      onAnswer: (probe, info) => this.#answered(probe, info),
      onClose: () => this.#changed(),
      warn: ({ address }, problem) =>
        member.logger.warn(`a Redis server ${problem}`, { group: group.name, server: addressText(address) }),
    };
  }

  get intervalMs(): number {
    return Math.min(1000, this.group.settings.downAfterMs / 10);
  }

  /**
   * True shortly after a server has come back. The silence may have been the members' own, from a wrong password or a broken
   * network, so the verdicts in the log count only once all members have probed the primary again.
   */
  get isRecovering(): boolean {
    return this.#member.host.monotonicMs() < this.#recoveredMs + 2 * this.intervalMs;
  }

  probe(address: Address): ServerProbe | undefined {
    return this.#probes.get(addressText(address));
  }

  /** Adopts the group's present state. The first call starts the probes. */
  update(group: Group): void {
    const before = this.group;
    const nowMs = this.#now();
    this.group = group;
    const { downAfterMs, authUser, authPass } = group.settings;
    this.#checkQuorum();
    const addresses = new Map([group.primary, ...group.replicas].map((address) => [addressText(address), address]));
    for (const [key, probe] of this.#probes) {
      if (addresses.has(key)) continue;
      this.#probes.delete(key);
      this.#detector.forget(probe);
      probe.disconnect();
    }
    for (const [key, address] of addresses) {
      const known = this.#probes.get(key);
      const probe = known ?? new ServerProbe(address, this.#owner);
      this.#probes.set(key, probe);
      if (group.epoch !== before.epoch) probe.unlistedMs = 0;
      if (authUser !== before.settings.authUser || authPass !== before.settings.authPass) {
        probe.disconnect();
        probe.forgetProblems();
      }
      if (known && downAfterMs === before.settings.downAfterMs) continue;
      // A new timeout does not bring a server back that is down.
      if (!probe.isDown) this.#detector.expect(probe, nowMs, { timeoutMs: downAfterMs });
      this.#nextProbeMs = nowMs;
    }
    if (group.epoch !== before.epoch) this.#nextProbeMs = nowMs;
    for (const event of eventsBetween(before, group)) this.#output.publish(event);
    this.#schedule(nowMs);
  }

  /** Asks all servers now. `done` gets the probes that have answered, once those that are reachable have, or after a timeout. */
  survey(done: (answered: ReadonlySet<ServerProbe>) => void): void {
    const before = [...this.#probes.values()].map((probe) => ({ probe, answers: probe.answers }));
    const check = (mustEnd: boolean): void => {
      const isAwaited = before.some(({ probe, answers }) => probe.answers === answers && probe.isConnected && !probe.isDown);
      if (isAwaited && !mustEnd) return;
      this.#surveys.delete(check);
      timer.cancel();
      done(new Set(before.filter(({ probe, answers }) => probe.answers > answers).map(({ probe }) => probe)));
    };
    const timer = this.#member.host.at(this.#now() + Math.min(1000, this.group.settings.downAfterMs / 4), () => check(true));
    this.#surveys.add(check);
    for (const { probe } of before) probe.ask();
  }

  stop(): void {
    this.#timer?.cancel();
    for (const probe of this.#probes.values()) probe.disconnect();
    for (const check of this.#surveys) check(true);
  }

  /** Returns the time. If the timer is overdue, this member has stalled, and the servers are not blamed for that silence. */
  #now(): number {
    const nowMs = this.#member.host.monotonicMs();
    if (nowMs - this.#dueMs > stallToleranceMs) {
      this.#detector.stalled(this.#dueMs, nowMs);
      this.#dueMs = nowMs;
    }
    return nowMs;
  }

  #schedule(atMs: number): void {
    this.#timer?.cancel();
    this.#dueMs = atMs;
    this.#timer = this.#member.host.at(atMs, () => this.#tick());
  }

  #checkQuorum(): void {
    const { name, settings } = this.group;
    if (settings.quorum === this.#checkedQuorum) return;
    this.#checkedQuorum = settings.quorum;
    const members = this.#member.replica.status().config.members.length;
    if (settings.quorum <= members) return;
    this.#member.logger.warn(
      'the quorum of a Redis group exceeds the number of members, so its primary is never called down. Lower it with SENTINEL SET, or add members',
      { group: name, quorum: settings.quorum, members },
    );
  }

  #tick(): void {
    const nowMs = this.#now();
    if (nowMs >= this.#nextProbeMs) {
      this.#nextProbeMs = nowMs + this.intervalMs;
      for (const probe of this.#probes.values()) probe.tick();
    }
    for (const probe of this.#detector.expired(nowMs)) this.#setDown(probe, true);
    this.#schedule(Math.min(this.#nextProbeMs, this.#detector.nextDeadlineMs));
    this.#changed();
  }

  #answered(probe: ServerProbe, info: ServerInfo): void {
    const nowMs = this.#now();
    const { primary, plan, settings } = this.group;
    const isPrimary = isSameAddress(probe.address, primary);
    if (!isPrimary || info.role === 'master' || plan) {
      if (probe.isDown) this.#detector.expect(probe, nowMs, { timeoutMs: settings.downAfterMs });
      else this.#detector.heartbeat(probe, nowMs);
      this.#setDown(probe, false);
    }
    if (isPrimary && info.role === 'master') this.#primaryAnswered(info, nowMs);
    this.#changed();
  }

  #primaryAnswered(info: ServerInfo, nowMs: number): void {
    // The time in which the primary or this member was silent does not count against a replica.
    const elapsedMs = Math.min(this.intervalMs, nowMs - this.#primaryAnsweredMs);
    this.#primaryAnsweredMs = nowMs;
    for (const probe of this.#probes.values()) {
      probe.unlistedMs = info.online.some((one) => isSameAddress(one, probe.address)) ? 0 : probe.unlistedMs + elapsedMs;
    }
    if (info.needsReplicasToWrite || this.#hasWarnedOfWrites) return;
    this.#hasWarnedOfWrites = true;
    this.#member.logger.warn(
      'min-replicas-to-write is not set on a Redis primary. If it is cut off, it goes on acknowledging writes that a failover loses. To limit that loss, set min-replicas-to-write 1 and a small min-replicas-max-lag on all servers of the group',
      { group: this.group.name },
    );
  }

  #setDown(probe: ServerProbe, isDown: boolean): void {
    if (probe.isDown === isDown) return;
    probe.isDown = isDown;
    if (!isDown) {
      probe.forgetProblems();
      this.#recoveredMs = this.#member.host.monotonicMs();
    }
    this.#output.publish(serverEvent(isDown ? '+sdown' : '-sdown', this.group, probe.address));
  }

  #changed(): void {
    for (const check of this.#surveys) check(false);
    this.#reportVerdict();
    this.#output.onChange(this);
  }

  #reportVerdict(): void {
    const { name, id, epoch, primary, verdicts } = this.group;
    const node = this.#member.self.name;
    const isDown = this.probe(primary)?.isDown ?? false;
    if (verdicts.includes(node) === isDown || this.#now() < this.#nextVerdictMs) return;
    this.#nextVerdictMs = Infinity;
    const done = (): void => void (this.#nextVerdictMs = this.#member.host.monotonicMs() + this.intervalMs / 2);
    submit(this.#member, { op: 'reportVerdict', name, id, epoch, node, isDown }, done, true);
  }
}
