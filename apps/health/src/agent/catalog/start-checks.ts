import type { ConsensusError } from '@quorate/interface';
import { isMaintenance, type CheckRecord, type CheckResult, type Probe } from '../../machine/catalog/records.ts';
import { readBarrier, submit, type Member } from '../member.ts';
import { Streak } from './streak.ts';
import type { TtlDeadline, TtlDeadlines } from './ttl-deadlines.ts';
import { outlookAfter, ProbePool, tickMs, type Outlook, type ProbeJob, type Prober } from './probe-pool.ts';

export type { Prober };

/** Runs the checks of this member's node. */
export interface ChecksAgent {
  /**
   * Takes a heartbeat of a TTL check. `done` is called once the state has the status, which is at once if that is unchanged. Returns
   * false, and does not call `done`, if this node has no such TTL check.
   */
  report(id: string, result: CheckResult, done: (error: ConsensusError | undefined) => void): boolean;
  /** Returns the newest result of a check. The state has only the output with which the status last changed. */
  latest(id: string): CheckResult | undefined;
  /** Calls `done` once the state has no status from before this start that has expired, or that a new probe has not confirmed. */
  whenVerified(done: () => void): void;
  /** Counts the probes that are open, and those that have waited for their turn for a second or more. */
  probes(): { readonly open: number; readonly late: number };
  stop(): void;
}

/** A longer gap between ticks is a stall of this process, and the excess counts towards no TTL. */
const maxGapMs = 300;
const retryMs = 500;
const maxHeartbeatWaitMs = 60_000;
/** A new check is probed within this time, so that its service need not wait a whole interval to be found. */
const firstProbeMs = 1000;
/** After a start, a check keeps its stored status until its probe has been open for this long. */
const unverifiedMs = 2000;
const unverified: CheckResult = { status: 'critical', output: 'No answer since the member has started' };
/** The limit on commands in flight, so that an outage of many services does not crowd out the clients. */
const maxCommands = 256;

/** One registration of a check. Its times are on the clock that stands still during stalls. */
interface Run {
  check: CheckRecord;
  latest: CheckResult | undefined;
  /** When the TTL expires, or the next probe is due. */
  dueMs: number;
  /** When the check got its present status. */
  sinceMs: number;
  /** For how long the check had been critical before this start, if it still is. */
  earlierMs?: number;
  job: ProbeJob | undefined;
  outlook: Outlook;
  commandsInFlight: number;
  retryAtMs: number;
  streak?: Streak;
}

/** Runs the checks that the state lists for this member's node. It writes to the log only while a result differs from the state. */
export function startChecks(member: Member, prober: Prober, deadlines?: TtlDeadlines): ChecksAgent {
  return new CheckRunner(member, new ProbePool(prober, member.maxProbes ?? 256), deadlines);
}

class CheckRunner implements ChecksAgent {
  readonly #member: Member;
  readonly #pool: ProbePool;
  readonly #runs = new Map<string, Run>();
  readonly #deadlines: TtlDeadlines | undefined;
  /** The runs whose status in the state is from before this start. */
  readonly #unverified = new Set<Run>();
  /** Undefined once all runs are verified. */
  #onVerified: (() => void)[] | undefined = [];
  /** Undefined while the state may still be older than the stored deadlines. */
  #caughtUpMs: number | undefined;
  #catchUpTimer: { cancel(): void } | undefined;
  #isStopped = false;
  readonly #unsubscribe: () => void;
  #timer: { cancel(): void } | undefined;
  #commands = 0;
  #awakeMs = 0;
  #readAtMs = 0;

  constructor(member: Member, pool: ProbePool, deadlines: TtlDeadlines | undefined) {
    this.#deadlines = deadlines;
    this.#member = member;
    this.#pool = pool;
    this.#unsubscribe = member.machine.subscribe((events) => {
      for (const event of events) {
        if (event.kind === 'restored') this.#followAll();
        else if (event.kind === 'check-changed' && event.node === member.self.name) this.#follow(event.id, firstProbeMs);
      }
    });
    this.#followAll();
    this.#catchUp();
  }

  report(id: string, result: CheckResult, done: (error: ConsensusError | undefined) => void): boolean {
    const run = this.#runs.get(id);
    if (run?.check.source.kind !== 'ttl' || isMaintenance(run.check)) return false;
    run.latest = result;
    run.dueMs = this.#now() + run.check.source.ttlMs;
    this.#storeDeadline(run);
    if (result.status === run.check.status && run.commandsInFlight === 0) done(undefined);
    else this.#write(run, result, done);
    return true;
  }

  latest(id: string): CheckResult | undefined {
    return this.#runs.get(id)?.latest;
  }

  whenVerified(done: () => void): void {
    if (this.#onVerified) this.#onVerified.push(done);
    else done();
  }

  probes(): ReturnType<ChecksAgent['probes']> {
    return this.#pool.counts(this.#now());
  }

  stop(): void {
    this.#isStopped = true;
    this.#catchUpTimer?.cancel();
    this.#unsubscribe();
    this.#timer?.cancel();
    for (const run of this.#runs.values()) this.#end(run);
  }

  #now(): number {
    const nowMs = this.#member.host.monotonicMs();
    this.#awakeMs += Math.min(nowMs - this.#readAtMs, maxGapMs);
    this.#readAtMs = nowMs;
    return this.#awakeMs;
  }

  #catchUp(): void {
    const { host } = this.#member;
    readBarrier(this.#member, (error) => {
      if (this.#isStopped) return;
      if (error) this.#catchUpTimer = host.at(host.monotonicMs() + tickMs, () => this.#catchUp());
      else this.#resume();
    });
  }

  /** Judges the checks that were registered before this start. Their services may have died while the member was down. */
  #resume(): void {
    const nowMs = (this.#caughtUpMs = this.#now());
    for (const run of this.#runs.values()) {
      const { source, status } = run.check;
      if (source.kind === 'ttl') run.dueMs = Math.min(run.dueMs, nowMs + this.#timeLeftMs(run.check, source.ttlMs));
      if (status === 'critical') {
        const { replica, machine } = this.#member;
        const ageMs = replica.hooks?.ageMs(machine.state.timeline.ordinalOf(run.check.modifyIndex)) ?? 0;
        run.earlierMs = Math.max(0, ageMs - (nowMs - run.sinceMs));
        continue;
      }
      this.#unverified.add(run);
      if (source.kind !== 'ttl' && !run.job && !run.latest) run.dueMs = nowMs;
    }
    this.#deadlines?.replace([...this.#runs.values()].flatMap((run) => this.#deadlineOf(run) ?? []));
    this.#timer?.cancel();
    this.#tick();
  }

  /** A restored check has had no heartbeat since its backup. One that an older release stored has no deadline, and gets a whole TTL. */
  #timeLeftMs({ id, registration }: CheckRecord, ttlMs: number): number {
    if (!this.#deadlines) return ttlMs;
    const [stored, wallMs] = [this.#deadlines.get(id), this.#deadlines.wallMs()];
    if (stored?.registration === registration) return stored.atMs - wallMs;
    return (this.#member.machine.state.timeline.savedAtMs(registration) ?? wallMs) + ttlMs - wallMs;
  }

  #deadlineOf({ check: { id, registration, source }, dueMs }: Run): TtlDeadline | undefined {
    if (!this.#deadlines || source.kind !== 'ttl') return undefined;
    return { id, registration, atMs: Math.round(this.#deadlines.wallMs() + dueMs - this.#now()) };
  }

  #storeDeadline(run: Run): void {
    const deadline = this.#deadlineOf(run);
    if (deadline) this.#deadlines?.set(deadline);
  }

  #verify(): void {
    const waiting = this.#onVerified;
    if (this.#caughtUpMs === undefined || waiting === undefined) return;
    for (const run of this.#unverified) {
      const { source, status } = run.check;
      if (run.latest ? run.latest.status === status : source.kind === 'ttl') this.#unverified.delete(run);
      else if ((run.job?.silentMs ?? 0) >= unverifiedMs) run.latest ??= unverified;
      // The next attempt may be minutes away, and the healthy services of the node must not wait for it.
      else if (run.job?.outlook === 'interrupted' && !run.latest) this.#unverified.delete(run);
    }
    if (this.#unverified.size > 0) return;
    this.#onVerified = undefined;
    for (const done of waiting) done();
  }

  #followAll(): void {
    const { machine, self } = this.#member;
    for (const id of [...this.#runs.keys(), ...machine.state.catalog.checksOn(self.name).map((check) => check.id)])
      this.#follow(id, Infinity);
  }

  /** Starts, updates or ends the run of a check, so that it matches the state. */
  #follow(id: string, maxDelayMs: number): void {
    const { machine, self, host } = this.#member;
    const check = machine.state.catalog.check(self.name, id);
    const run = this.#runs.get(id);
    const sinceMs = run && run.check.modifyIndex === check?.modifyIndex ? run.sinceMs : this.#now();
    if (run && run.check.modifyIndex !== check?.modifyIndex) run.earlierMs = 0;
    if (run && run.check.registration === check?.registration) return void Object.assign(run, { check, sinceMs });
    if (run) this.#end(run);
    const isCaughtUp = this.#caughtUpMs !== undefined;
    if (isCaughtUp) this.#deadlines?.delete(id);
    if (!check || check.source.kind === 'serf') return;
    // The first probe comes at a random time, so that the checks of a restarted member do not run in step.
    const dueMs =
      this.#now() +
      (check.source.kind === 'ttl' ? check.source.ttlMs : host.random() * Math.min(check.source.intervalMs, maxDelayMs));
    const outlook = check.status === 'critical' && check.output !== '' ? outlookAfter(check) : 'unknown';
    const started: Run = { check, dueMs, sinceMs, outlook, latest: undefined, job: undefined, commandsInFlight: 0, retryAtMs: 0 };
    // The state lacks the output of the last heartbeat, which a new registration must not lose.
    if (check.source.kind === 'ttl' && run?.latest?.status === check.status) started.latest = run.latest;
    this.#runs.set(id, started);
    if (isCaughtUp) this.#storeDeadline(started);
    this.#setTimer();
  }

  #end(run: Run): void {
    this.#runs.delete(run.check.id);
    this.#unverified.delete(run);
    if (run.job) this.#pool.remove(run.job);
  }

  #setTimer(): void {
    const { host } = this.#member;
    this.#timer ??= host.at(host.monotonicMs() + tickMs, () => this.#tick());
  }

  #tick(): void {
    this.#timer = undefined;
    const nowMs = this.#now();
    for (const run of this.#runs.values()) {
      if (nowMs >= run.dueMs) this.#onDue(run, nowMs);
      this.#reconcile(run, nowMs);
    }
    this.#pool.tick();
    this.#verify();
    // The timer is set last, so that the open probes get a whole tick however long this one took.
    if (this.#runs.size > 0) this.#setTimer();
  }

  #onDue(run: Run, nowMs: number): void {
    const { source } = run.check;
    run.dueMs = Infinity;
    if (source.kind === 'ttl') {
      const output = (run.latest ?? run.check).output;
      const isRepeated = output.startsWith('TTL expired');
      run.latest = {
        status: 'critical',
        output: output && !isRepeated ? `TTL expired (last output before timeout follows): ${output}` : 'TTL expired',
      };
    } else if (source.kind !== 'serf') {
      const service = this.#member.machine.state.catalog.service(run.check.node, run.check.serviceId)?.name ?? '';
      const done = (result: CheckResult): void => this.#finishProbe(run, source, result);
      this.#pool.add((run.job = { probe: source, service, dueMs: nowMs, done, outlook: run.outlook, silentMs: 0 }));
    }
  }

  #finishProbe(run: Run, probe: Probe, result: CheckResult): void {
    run.job = undefined;
    run.outlook = outlookAfter(result);
    run.latest = (run.streak ??= new Streak()).add(result, probe.thresholds) ?? run.latest;
    // The probes that verify stored statuses start together, so the next ones are spread out.
    run.dueMs = this.#now() + probe.intervalMs * (this.#unverified.has(run) ? this.#member.host.random() : 1);
    // A new result has a reserve, so that it need not wait behind the backlog of an outage.
    this.#reconcile(run, this.#now(), 2 * maxCommands);
  }

  /** Proposes what the state lacks. It runs at each tick, which also corrects a lost command, or one that was applied late. */
  #reconcile(run: Run, nowMs: number, limit = maxCommands): void {
    if (run.commandsInFlight > 0 || nowMs < run.retryAtMs || this.#commands >= limit) return;
    const { node, id, status, serviceId, deregisterAfterMs, modifyIndex } = run.check;
    if (run.latest && run.latest.status !== status) this.#write(run, run.latest);
    else if (
      status === 'critical' &&
      serviceId !== '' &&
      deregisterAfterMs > 0 &&
      this.#criticalMs(run, nowMs) >= deregisterAfterMs
    ) {
      submit(this.#member, { op: 'reapService', node, id, modifyIndex }, this.#track(run));
    }
  }

  /** The time before this start counts only once the service has had a chance to show that it has recovered meanwhile. */
  #criticalMs({ check: { source }, latest, sinceMs, earlierMs = 0 }: Run, nowMs: number): number {
    const isConfirmed =
      source.kind === 'ttl'
        ? nowMs - (this.#caughtUpMs ?? nowMs) >= Math.min(source.ttlMs, maxHeartbeatWaitMs)
        : latest !== undefined;
    return nowMs - sinceMs + (isConfirmed ? earlierMs : 0);
  }

  #write(run: Run, { status, output }: CheckResult, done?: (error: ConsensusError | undefined) => void): void {
    const { node, id, registration } = run.check;
    submit(this.#member, { op: 'setCheckStatus', node, id, registration, status, output }, this.#track(run, done), true);
  }

  /** Counts a command as in flight, and returns the callback for its end. */
  #track(run: Run, done?: (error: ConsensusError | undefined) => void): (error: ConsensusError | undefined) => void {
    run.commandsInFlight += 1;
    this.#commands += 1;
    return (error) => {
      run.commandsInFlight -= 1;
      this.#commands -= 1;
      if (error) run.retryAtMs = this.#now() + retryMs;
      done?.(error);
    };
  }
}
