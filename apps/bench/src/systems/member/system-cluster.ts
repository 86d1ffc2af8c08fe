import { mkdtemp } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { at } from '@quorate/interface';
import { removeTemporary } from '@quorate/storage-file';
import type { SystemDescription, WorkloadDescription } from '../../config/describe-config.ts';
import type { RemoteHost } from '../../hosts/remote-host.ts';
import type { BenchRun } from '../../measure/bench-run.ts';
import { RequestChild } from '../../measure/child/request-child.ts';
import { Fault } from '../../measure/faults.ts';
import type { ClientRoundTrips } from '../../measure/load/load-plan.ts';
import type { Distance, SystemUnderTest } from '../../report/result/cell.ts';
import { parseMetrics } from '../cluster/metrics-page.ts';
import { countersOf, leadershipOf, timingFlags } from '../cluster/quorate-cluster.ts';
import type { MemberPage, MemberTiming } from '../cluster/quorate-cluster.ts';
import { startingAt } from '../cluster/running-cluster.ts';
import type { Leadership, MemberCounters, FailoverCluster, Supervisor } from '../cluster/running-cluster.ts';
import { movedTo, roundTripMs } from '../distance/placement.ts';
import { optionEntries } from '../option-entries.ts';
import { planCluster } from '../processes/launcher.ts';
import { launchOf } from '../processes/member-cluster.ts';
import { memberFlags } from '../processes/member-process.ts';
import type { ClusterPlan, MemberPlan } from '../processes/member-process.ts';
import type { Member, MemberReport, MemberRequests } from './member-requests.ts';
import { bundled } from '../../measure/child/bundled.ts';
import { sharesProcess } from '../../report/systems.ts';
import { sharedProcess } from './shared-process.ts';

/** A cluster of one system, with the state of one workload. */
export interface SystemClusterOptions {
  readonly description: SystemDescription;
  readonly system: SystemUnderTest;
  readonly workload: WorkloadDescription;
  /** The parent directory for the members' data. */
  readonly directory: string;
  readonly timing: MemberTiming;
  /** How long a member may make no progress before it counts as hung. */
  readonly hangMs: number;
  /** Default: all members run on this machine. */
  readonly hosts?: BenchRun['hosts'];
}

/** Starts the members' processes. It does not wait for the members: `supervisor.during` does. */
export async function startSystem(options: SystemClusterOptions): Promise<FailoverCluster> {
  const { description, system, timing } = options;
  const directory = await mkdtemp(join(options.directory, 'quorate-cluster-'));
  const entries = optionEntries(system.protocolOptions);
  const extraFlags = [...timingFlags(timing), ...(entries.length === 0 ? [] : [`--protocol-options=${entries.join(',')}`])];
  if (system.leaseMs !== undefined) extraFlags.push(`--read-lease=${system.leaseMs}`);
  const kind = { ...description.builtIn, service: system.service ?? 'kv', native: true } as const;
  const plan = await planCluster(directory, ...launchOf({ program: '', size: system.members, ...kind, extraFlags }));
  const members = plan.members.map(async (member, i) => {
    const there = await options.hosts?.remotes[i]?.agent.ask('plan', undefined);
    return there === undefined ? member : { ...member, ...there, zooKeeperPort: member.zooKeeperPort && there.zooKeeperPort };
  });
  return new SystemCluster(options, { ...plan, members: await Promise.all(members) }, directory);
}

type NamedReport = MemberReport & { readonly name: string };

const program = 'systems/member/member-program';
const pollMs = 25;

class SystemCluster implements FailoverCluster {
  readonly supervisor: Supervisor;
  readonly #options: SystemClusterOptions;
  readonly #plan: ClusterPlan;
  readonly #directory: string;
  /** The members that should be running. */
  readonly #members = new Map<string, Member>();
  /** The latest process of each member. */
  readonly #started = new Map<string, Member>();
  readonly #failed: Promise<Error>;
  #fail: (reason: Error) => void = () => undefined;
  /** The current site of each member. Empty without a distance. */
  #placement: readonly string[];
  #phase = 'at the start';
  #isClosed = false;
  #shared: ((name: string) => Member) | undefined;

  constructor(options: SystemClusterOptions, plan: ClusterPlan, directory: string) {
    this.#options = options;
    this.#plan = plan;
    this.#directory = directory;
    this.#placement = options.system.distance?.placement ?? [];
    this.#failed = new Promise((resolve) => (this.#fail = resolve));
    this.supervisor = {
      during: (work) => this.#during(work),
      checkProgress: () => this.#checkProgress(),
      checkDurability: (stopLoad) => this.#checkDurability(stopLoad),
    };
    for (const member of plan.members) this.#start(member, false);
  }

  get endpoints(): readonly string[] {
    return this.#plan.members.map(({ name, nativePort, clientPort }) =>
      this.#options.system.door === 'native'
        ? `tcp://${this.#addressOf(name)}:${nativePort}`
        : `http://${this.#addressOf(name)}:${clientPort}`,
    );
  }

  async leaderFirst(): Promise<readonly string[]> {
    const { name } = await this.#settledLeader();
    const leader = this.#plan.members.findIndex((member) => member.name === name);
    return startingAt(this.endpoints, leader);
  }

  async placeLeader(): Promise<ClientRoundTrips | undefined> {
    const { distance } = this.#options.system;
    if (this.#options.hosts !== undefined) await this.#leadFromFirstHost();
    if (distance === undefined) return undefined;
    const { name } = await this.#settledLeader();
    const { members } = this.#plan;
    this.#placement = movedTo(
      this.#placement,
      members.findIndex((member) => member.name === name),
      distance.leader,
    );
    for (const plan of members) await this.#members.get(plan.name)?.ask('place', this.#peerRoundTrips(distance, plan));
    return distance.clients.map((site, i) => ({
      roundTripsMs: this.#roundTrips(distance, site, this.endpoints),
      weight: distance.shares?.[i] ?? 1,
      localReads: distance.localReads === true,
    }));
  }

  async counters(): Promise<readonly MemberCounters[]> {
    const counters = (await this.#pages()).map(countersOf);
    // Each member reports the CPU time of its whole process.
    return this.#shared ? counters.map((one) => ({ ...one, cpuSeconds: one.cpuSeconds / counters.length })) : counters;
  }

  pids(): readonly number[] {
    return [...new Set([...this.#members.values()].map(({ pid }) => pid))].filter((pid) => pid > 0);
  }

  async leadership(): Promise<Leadership | undefined> {
    const pages = await this.#pages();
    return leadershipOf(pages, await this.#hostOf(leadershipOf(pages)?.leader)?.clockOffsetMs());
  }

  async whyNoFailover(): Promise<string | undefined> {
    const [member] = this.#members.values();
    const why = await member?.ask('whyNoFailover', undefined);
    return why === '' ? undefined : why;
  }

  signal(name: string, signal: 'SIGKILL' | 'SIGSTOP'): Promise<number> {
    this.#members.delete(name);
    return (this.#started.get(name) as Member).signal(signal);
  }

  async restart(name: string): Promise<void> {
    await this.#started.get(name)?.close();
    for (const member of this.#plan.members) if (member.name === name) this.#start(member, false);
    await this.#untilHealthy();
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await Promise.all([...this.#started.values()].map((member) => member.close()));
    await removeTemporary(this.#directory);
    // A lost host removes its files by itself.
    await Promise.allSettled(
      this.#plan.members.flatMap(({ name, directory }) => this.#hostOf(name)?.agent.ask('remove', directory) ?? []),
    );
  }

  #hostOf(name: string | undefined): RemoteHost | undefined {
    return this.#options.hosts?.remotes[this.#plan.members.findIndex((member) => member.name === name)];
  }

  readonly #addressOf = (name: string): string => this.#hostOf(name)?.entry.address.replace(/.*:.*/u, '[$&]') ?? '127.0.0.1';
  readonly #peerUrlOf = ({ name, peerPort }: MemberPlan): string => `tcp://${this.#addressOf(name)}:${peerPort}`;

  /** Hosts differ in speed and distance, so the luck of an election would otherwise decide the ranking. */
  async #leadFromFirstHost(): Promise<void> {
    const first = at(this.#plan.members, 0).name;
    // A transfer is refused if its target lags behind, and a target under load can fall behind again.
    for (let attempt = 0; attempt < 4; attempt++) {
      await this.#checkProgress();
      const { name } = await this.#settledLeader();
      if (name === first) return;
      if (attempt < 3)
        await this.#members
          .get(name)
          ?.ask('transfer', first)
          .catch(() => undefined);
    }
    this.#options.hosts?.warn(`The leader of ${this.#options.system.label} could not be moved to the first host`);
  }

  /** Returns the round trip from a site to each member, by the member's URL. */
  #roundTrips(distance: Distance, from: string, urls: readonly string[]): Record<string, number> {
    return Object.fromEntries(urls.map((url, i) => [url, roundTripMs(distance, from, at(this.#placement, i))]));
  }

  #peerRoundTrips(distance: Distance, plan: MemberPlan): Record<string, number> {
    const { members } = this.#plan;
    return this.#roundTrips(distance, at(this.#placement, members.indexOf(plan)), members.map(this.#peerUrlOf));
  }

  #start(plan: MemberPlan, isQuiet: boolean): void {
    if (this.#isClosed) throw new Error('the cluster was stopped');
    const { description: system, workload, timing, hangMs } = this.#options;
    const { name, directory } = plan;
    const module = system.config === undefined && workload.own === undefined ? bundled(program) : program;
    const guard = { of: 'system', hangMs } as const;
    const child = { module: program, name: `member ${name}`, guard };
    const host = this.#hostOf(name);
    if (sharesProcess(system.builtIn)) this.#shared ??= sharedProcess({ ...child, module });
    const member = this.#shared?.(name) ?? host?.start(child) ?? new RequestChild<MemberRequests>({ ...child, module });
    this.#members.set(name, member);
    this.#started.set(name, member);
    void member.ended.then((reason) => this.#members.get(name) === member && this.#fail(reason));
    const timers = { electionTimeoutMs: timing.electionTimeoutMs, heartbeatMs: timing.heartbeatMs };
    const members = this.#plan.members.map((one) => one.name);
    const argv = [...memberFlags(this.#plan, plan, this.#addressOf), '--log-level=warn', ...(host ? ['--insecure'] : [])];
    const { distance, protocolOptions } = this.#options.system;
    const setup = { url: this.#peerUrlOf(plan), roundTripsMs: distance && this.#peerRoundTrips(distance, plan), protocolOptions };
    member.ask('start', { ...workload, ...setup, system, name, members, timers, argv, directory, isQuiet }).catch(this.#fail);
  }

  async #during<T>(work: () => Promise<T>): Promise<T> {
    const run = async (): Promise<T> => {
      await this.#untilHealthy();
      this.#phase = 'under load';
      try {
        return await work();
      } catch (error) {
        // A client's timeout is only a symptom if the cluster hangs.
        if (!(error instanceof Fault)) await this.#checkProgress();
        throw error;
      }
    };
    try {
      return await Promise.race([run(), this.#failed.then((reason) => Promise.reject(reason))]);
    } catch (error) {
      throw error instanceof Fault ? this.#explained(error) : error;
    }
  }

  #explained({ kind, message, of }: Fault): Error {
    // Ports are chosen before the members listen, so another program can take one.
    if (/E_ADDRESS_IN_USE/u.test(message)) return new Error(message);
    const isOwnMachine = this.#options.workload.own !== undefined && /E_STATE_MACHINE/u.test(message);
    return new Fault(kind, `${this.#phase}, ${message}`, isOwnMachine ? 'workload' : of);
  }

  /** Waits until every member has applied what is in the leader's log now. A majority can hide a member that hangs. */
  async #checkProgress(): Promise<void> {
    const { last } = await this.#settledLeader();
    const reports = await this.#until(({ applied }) =>
      applied >= last ? undefined : `has applied ${applied} of ${last} entries`,
    );
    const confused = reports.find(({ malformed }) => malformed > 0);
    if (confused === undefined) return;
    const log = this.#members.get(confused.name)?.logSuffix();
    throw new Fault('threw', `member ${confused.name} could not decode ${confused.malformed} messages of its peers${log}`);
  }

  /**
   * Kills all members at once, restarts them, and compares the number of commands. A member applies a command only once it is
   * committed, which is also when the leader acknowledges it. The restarted members add no commands, so none can hide a lost one.
   */
  async #checkDurability(stopLoad: () => Promise<void>): Promise<void> {
    const members = [...this.#members.values()];
    this.#members.clear();
    const before = await Promise.all(members.map((member) => member.ask('crash', undefined)));
    await Promise.all([stopLoad(), ...members.map((member) => member.close())]);
    this.#shared = undefined;
    this.#phase = 'after all members were killed and restarted';
    for (const member of this.#plan.members) this.#start(member, true);
    const acknowledged = Math.max(...before.map(({ ordinal }) => ordinal));
    const { ordinal } = await this.#settledLeader();
    if (ordinal < acknowledged)
      throw new Fault(
        'lost-writes',
        `${acknowledged - ordinal} of ${acknowledged} acknowledged writes were missing. If the system is not meant to be durable, set durable: false.`,
      );
    await this.#checkProgress();
  }

  async #untilHealthy(): Promise<void> {
    await this.#until(({ problem }) => (problem === undefined ? undefined : `is not ready (${problem})`));
  }

  async #settledLeader(): Promise<NamedReport> {
    const reports = await this.#until(({ problem = 'none has committed an entry' }, all) =>
      all.some(({ isSettled }) => isSettled) ? undefined : `has no working leader (${problem})`,
    );
    return reports.find(({ isSettled }) => isSettled) as NamedReport;
  }

  /** Polls the members until none has a problem. Throws a `Fault` if one with a problem applies no entry for too long. */
  async #until(
    problemOf: (report: NamedReport, all: readonly NamedReport[]) => string | undefined,
  ): Promise<readonly NamedReport[]> {
    const { hangMs, timing, description } = this.#options;
    // An election may need several timeouts.
    const limitMs = hangMs + 3 * (description.electionTimeoutMs ?? timing.electionTimeoutMs);
    let progress = '';
    let sinceMs = 0;
    for (;;) {
      const reports = await Promise.all(
        [...this.#members].map(async ([name, member]) => ({ name, ...(await member.ask('report', undefined)) })),
      );
      const late = reports.find((report) => problemOf(report, reports) !== undefined);
      if (late === undefined) return reports;
      const now = `${late.name} ${late.applied}`;
      if (now !== progress) [progress, sinceMs] = [now, performance.now()];
      if (performance.now() - sinceMs > limitMs) {
        const waited = `made no progress for ${Math.round(limitMs / 1000)} s`;
        throw new Fault(
          'hung',
          `member ${late.name} ${waited} and ${problemOf(late, reports)}${this.#members.get(late.name)?.logSuffix()}`,
        );
      }
      await sleep(pollMs);
    }
  }

  #pages(): Promise<readonly MemberPage[]> {
    return Promise.all(
      [...this.#members].map(async ([name, member]) => ({
        name,
        pid: member.pid,
        lines: parseMetrics(await member.ask('metrics', undefined)),
      })),
    );
  }
}
