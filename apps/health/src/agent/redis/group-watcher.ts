import { fixedTimeout } from '@quorate/failure-detector';
import type { FailureDetector } from '@quorate/interface';
import { addressText, isSameAddress, redisLimits, type Address, type Group } from '../../machine/redis/group.ts';
import { submit, type Member } from '../member.ts';
import { ConflictReports } from './conflict-reports.ts';
import type { Dial } from './dial.ts';
import { PauseProbe } from './pause-probe.ts';
import type { RateLimit } from './rate-limit.ts';
import { eventsBetween, serverEvent, type SentinelEvent } from './sentinel-events.ts';
import type { ServerInfo } from './server-info.ts';
import { ServerProbe, type ProbeOwner } from './server-probe.ts';
import { answerOf, findConflicts, replicaAt, type Sightings } from './standing.ts';
import type { TurnQueue } from './turn-queue.ts';

/** What all groups of a member share. A group is silent if none of its servers answers, and must then delay no other group. */
export interface SharedLimits {
  readonly redials: RateLimit;
  readonly silentGroupRedials: RateLimit;
  readonly silentGroupTicks: TurnQueue;
}

/** Where a watcher reports. */
export interface WatcherOutput {
  readonly publish: (event: SentinelEvent) => void;
  /** Called after each answer, each change of the group, and at least once in each probe interval. */
  readonly onChange: (watcher: GroupWatcher) => void;
}

/** A timer that is later than this shows that the member itself has stalled. */
const stallToleranceMs = 20;
/** Answers arrive one by one, so a conflict is reported only after it has lasted for this many probes. */
const conflictProbes = 5;
/** How long the leader may take to record a group's first replicas, before any member does. */
const leaderRecordsWithinMs = 3000;

/** Probes the servers of one group, and keeps this member's verdict on the primary in the log. */
export class GroupWatcher {
  group: Group;
  readonly conflicts: ConflictReports;
  readonly sightings: Sightings = {
    view: (address) => this.probe(address),
    isOtherPrimary: (address, runId) => this.#isOtherPrimary(address, runId),
  };
  readonly #member: Member;
  readonly #output: WatcherOutput;
  readonly #owner: ProbeOwner;
  readonly #pause: PauseProbe;
  readonly #limits: SharedLimits;
  readonly #probes = new Map<string, ServerProbe>();
  readonly #detector: FailureDetector<ServerProbe> = fixedTimeout().create();
  /** Each ends its survey if that is complete, or if it is told to. */
  readonly #surveys = new Set<(mustEnd: boolean) => void>();
  #timer: { cancel(): void } | undefined;
  #dueMs = Infinity;
  #nextProbeMs = 0;
  #hasMissedProbe = false;
  #primaryAnsweredMs = -Infinity;
  #nextVerdictMs = 0;
  #recoveredMs = -Infinity;
  #loadingSinceMs: number | undefined;
  #hasWarnedOfWrites = false;
  #checkedQuorum = 0;
  #recordAtMs: number | undefined;

  constructor(member: Member, { dial, limits }: { dial: Dial; limits: SharedLimits }, group: Group, output: WatcherOutput) {
    this.group = group;
    this.#member = member;
    this.#output = output;
    this.#limits = limits;
    this.conflicts = new ConflictReports(member, output.publish);
    this.#owner = {
      dial,
      now: () => this.#now(),
      settings: () => this.group.settings,
      onAnswer: (probe, info) => this.#answered(probe, info),
      onClose: () => this.#changed(),
      onUnasked: (probe) => void (probe.isDown || this.#detector.heartbeat(probe, this.#now())),
      warn: ({ address }, problem) =>
        member.logger.warn(`a Redis server ${problem}`, { group: group.name, server: addressText(address) }),
    };
    this.#pause = new PauseProbe(this.#owner);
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

  get lateProbes(): number {
    return [...this.#probes.values()].filter(({ isLate }) => isLate || this.#hasMissedProbe).length;
  }

  /** This member's verdict. A primary that it cannot ask only because of TLS may be serving its clients well. */
  get callsPrimaryDown(): boolean {
    const probe = this.probe(this.group.primary);
    return probe?.isDown === true && !this.hasTlsMismatch(this.group.primary);
  }

  /** True if the server has just shown that it runs, but that this member's TLS settings do not fit it. */
  hasTlsMismatch(address: Address): boolean {
    const mismatchMs = this.probe(address)?.tlsMismatchMs ?? -Infinity;
    return this.#member.host.monotonicMs() - mismatchMs <= Math.max(1000, this.group.settings.downAfterMs);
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
      if (replicaAt(group, address)?.status !== 'deposed') probe.wasReplacedAlive = false;
      else if (isSameAddress(address, before.primary)) probe.wasReplacedAlive = before.plan?.reason === 'restarted';
      if (authUser !== before.settings.authUser || authPass !== before.settings.authPass) {
        probe.disconnect();
        probe.forgetProblems();
      }
      if (known && downAfterMs === before.settings.downAfterMs) continue;
      // A new timeout does not bring a server back that is down.
      if (!probe.isDown) this.#detector.expect(probe, nowMs, { timeoutMs: downAfterMs });
      this.#nextProbeMs = nowMs;
    }
    if (group.epoch !== before.epoch) {
      this.#nextProbeMs = nowMs;
      this.#pause.reset();
    }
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
    const { host } = this.#member;
    const endMs = this.#now() + Math.min(1000, this.group.settings.downAfterMs / 4);
    let timer = host.at(endMs, () => {
      // After a stall, the answer of the best replica may be waiting unread.
      if (host.monotonicMs() - endMs <= stallToleranceMs) check(true);
      else timer = host.at(host.monotonicMs() + this.intervalMs, () => check(true));
    });
    this.#surveys.add(check);
    for (const { probe } of before) probe.ask();
  }

  stop(): void {
    this.#pause.reset();
    this.#timer?.cancel();
    for (const probe of this.#probes.values()) probe.disconnect();
    for (const check of this.#surveys) check(true);
  }

  /** Returns the time. If the timer is overdue, this member has stalled, and the servers are not blamed for that silence. */
  #now(): number {
    const nowMs = this.#member.host.monotonicMs();
    if (nowMs - this.#dueMs > stallToleranceMs) {
      this.#detector.stalled(this.#dueMs, nowMs);
      for (const probe of this.#probes.values()) probe.stalled(nowMs - this.#dueMs);
      this.#dueMs = nowMs;
    }
    return nowMs;
  }

  #schedule(atMs: number): void {
    this.#timer?.cancel();
    this.#dueMs = atMs;
    this.#timer = this.#member.host.at(atMs, () => {
      // A tick that waits in the queue is overdue, so that time counts as a stall.
      if (this.#answering().length > 0) this.#tick();
      else this.#timer = this.#limits.silentGroupTicks.add(() => this.#tick());
    });
  }

  #answering(): ServerProbe[] {
    return [...this.#probes.values()].filter(({ isConnected, isDown }) => isConnected && !isDown);
  }

  /** A group that includes this one's primary monitors the same servers under another name. */
  #isOtherPrimary(address: Address, runId: string | undefined): boolean {
    const { primary, runId: ownRunId } = this.group;
    return [...this.#member.machine.state.redis.values()].some((other) => {
      if (!isSameAddress(other.primary, address) && other.runId !== runId) return false;
      return (
        !isSameAddress(other.primary, primary) && !replicaAt(other, primary) && (ownRunId === '' || other.runId !== ownRunId)
      );
    });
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
      this.#hasMissedProbe = nowMs - this.#nextProbeMs > this.intervalMs;
      this.#nextProbeMs = nowMs + this.intervalMs;
      const limit = this.#redialLimit();
      for (const probe of this.#probes.values()) {
        // A primary never waits, because a late verdict could depose it. Nor does a deposed one, which takes writes when it returns.
        const replica = replicaAt(this.group, probe.address);
        probe.tick(replica && replica.status !== 'deposed' ? limit : undefined);
      }
      const primary = answerOf(this.sightings, this.group.primary);
      // A hand-over holds writes on purpose.
      if (primary?.role === 'master' && !primary.isHandingOver) this.#pause.tick(this.group.primary);
      else this.#pause.reset();
    }
    for (const probe of this.#detector.expired(nowMs)) this.#setDown(probe, true);
    this.#schedule(Math.min(this.#nextProbeMs, this.#detector.nextDeadlineMs));
    this.conflicts.update(this.group, findConflicts(this.group, this.sightings), conflictProbes * this.intervalMs);
    this.#changed();
  }

  /** Returns the limit on dials of failed replicas. There is none while a failover may need them. */
  #redialLimit(): RateLimit | undefined {
    const answering = this.#answering();
    if (answering.length === 0) return this.#limits.silentGroupRedials;
    const { primary, runId, plan } = this.group;
    const hasPrimary = answering.some(({ address, info }) => isSameAddress(address, primary) && info?.runId === runId);
    return hasPrimary && !plan ? this.#limits.redials : undefined;
  }

  #answered(probe: ServerProbe, info: ServerInfo): void {
    const nowMs = this.#now();
    const { primary, plan, settings } = this.group;
    const isPrimary = isSameAddress(probe.address, primary);
    if (isPrimary && this.#loadsTooLong(info, nowMs)) {
      this.#detector.forget(probe);
      this.#setDown(probe, true);
    } else if (probe.isServing && (!isPrimary || (info.role === 'master' && !this.#pause.isPaused) || plan)) {
      if (probe.isDown) this.#detector.expect(probe, nowMs, { timeoutMs: settings.downAfterMs });
      else this.#detector.heartbeat(probe, nowMs);
      this.#setDown(probe, false);
    }
    if (isPrimary && info.role === 'master') this.#primaryAnswered(info, nowMs);
    this.#changed();
  }

  #loadsTooLong({ isLoading, runId }: ServerInfo, nowMs: number): boolean {
    const { rebootDownAfterMs = 0 } = this.group.settings;
    this.#loadingSinceMs = isLoading && runId !== this.group.runId ? (this.#loadingSinceMs ?? nowMs) : undefined;
    return rebootDownAfterMs > 0 && nowMs - (this.#loadingSinceMs ?? nowMs) >= rebootDownAfterMs;
  }

  #primaryAnswered(info: ServerInfo, nowMs: number): void {
    // The time in which the primary or this member was silent does not count against a replica.
    const elapsedMs = Math.min(this.intervalMs, nowMs - this.#primaryAnsweredMs);
    this.#primaryAnsweredMs = nowMs;
    for (const probe of this.#probes.values()) {
      probe.unlistedMs = info.online.some((one) => isSameAddress(one, probe.address)) ? 0 : probe.unlistedMs + elapsedMs;
    }
    this.#recordFirstReplicas(info, nowMs);
    if (info.needsReplicasToWrite || this.#hasWarnedOfWrites) return;
    this.#hasWarnedOfWrites = true;
    this.#member.logger.warn(
      'min-replicas-to-write is not set on a Redis primary. If it is cut off, it goes on acknowledging writes that a failover loses. To limit that loss, set min-replicas-to-write 1 and a small min-replicas-max-lag on all servers of the group',
      { group: this.group.name },
    );
  }

  /** A leader that cannot ask the primary learns of no replica. If the primary died then, no later leader could replace it. */
  #recordFirstReplicas({ online, runId, isLoading }: ServerInfo, nowMs: number): void {
    const { name, revision, primary, replicas: known, runId: knownRunId } = this.group;
    const listed = online.filter((address) => !isSameAddress(address, primary)).slice(0, redisLimits.replicas);
    const isMissed = known.length === 0 && listed.length > 0 && !isLoading && [runId, ''].includes(knownRunId);
    this.#recordAtMs = isMissed ? (this.#recordAtMs ?? nowMs + leaderRecordsWithinMs) : undefined;
    if (nowMs < (this.#recordAtMs ?? Infinity)) return;
    this.#recordAtMs = Infinity;
    const replicas = listed.map((address) => ({ ...address, status: 'current' as const }));
    submit(this.#member, { op: 'recordServers', name, revision, runId, replicas }, () => (this.#recordAtMs = undefined), true);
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
    const { name, id, epoch, verdicts } = this.group;
    const node = this.#member.self.name;
    const isDown = this.callsPrimaryDown;
    if (verdicts.includes(node) === isDown || this.#now() < this.#nextVerdictMs) return;
    this.#nextVerdictMs = Infinity;
    const done = (): void => void (this.#nextVerdictMs = this.#member.host.monotonicMs() + this.intervalMs / 2);
    submit(this.#member, { op: 'reportVerdict', name, id, epoch, node, isDown }, done, true);
  }
}
