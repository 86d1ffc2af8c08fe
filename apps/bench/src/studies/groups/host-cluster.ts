import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { at } from '@quorate/interface';
import { removeTemporary } from '@quorate/storage-file';
import type { Closable } from '../../measure/child-processes.ts';
import { RequestChild } from '../../measure/child/request-child.ts';
import type { Footprint, Outage, Usage } from '../../report/result/many-groups.ts';
import type { Calls } from '../../report/result/shard-study.ts';
import { freePorts } from '../../systems/processes/free-ports.ts';
import type { HostPlan, HostRequests } from './host-requests.ts';
import { outageOf } from './subjects.ts';
import type { BenchRun } from '../../measure/bench-run.ts';

type ClusterPlan = Pick<HostPlan, 'kind' | 'protocol' | 'groups' | 'commandBytes' | 'space'>;

type SpaceLoad = Pick<HostRequests['load']['plan'], 'isTransfer' | 'inFlight' | 'ms'>;

/** How long a step may take before it counts as failed. */
const withinMs = 120_000;
const pollMs = 100;

/** Opens a cluster, passes it to `use`, and always closes it. */
export function withCluster(run: BenchRun, plan: ClusterPlan, use: (cluster: HostCluster) => Promise<void>): Promise<void> {
  const start = (): HostCluster => new HostCluster(plan, run.directory);
  return run.children.using(start, (cluster) => cluster.open().then(() => use(cluster)));
}

/** Three processes that run the same groups, either as nodes or as three plain members for each group; or the nodes of a space. */
export class HostCluster implements Closable {
  readonly #plan: ClusterPlan;
  readonly #directory: string;
  readonly #hosts: readonly RequestChild<HostRequests>[];
  #loads = 0;

  constructor(plan: ClusterPlan, parent: string) {
    this.#plan = plan;
    this.#directory = mkdtempSync(join(parent, 'groups-'));
    this.#hosts = Array.from(
      { length: plan.space?.nodes ?? 3 },
      (_, i) => new RequestChild({ module: 'studies/groups/host-process', name: `process ${i} of ${plan.kind}` }),
    );
  }

  /** Opens the nodes or members, and resolves once every group has acknowledged a write. A space is left to `fill`. */
  async open(): Promise<void> {
    const lists = this.#plan.kind === 'nodes' ? 1 : this.#plan.groups;
    const { length } = this.#hosts;
    const free = await freePorts(length * lists);
    const ports = Array.from({ length: lists }, (_, i) => free.slice(length * i, length * (i + 1)));
    await this.#askAll('open', (position) => ({
      ...this.#plan,
      position,
      ports,
      directory: join(this.#directory, `${position}`),
    }));
    if (this.#plan.space !== undefined) return;
    await at(this.#hosts, 0).ask('create', null);
    await this.#writeToAll(this.#hosts);
  }

  /** Creates the space with its accounts, and resolves with the number of its partitions once they have stopped splitting. */
  async fill(): Promise<number> {
    return at(await this.#askAll('create', () => null), 0);
  }

  /** Measures `ms` without load. */
  idle(ms: number): Promise<Usage> {
    return this.#measure(() => pause(ms));
  }

  /** Measures `ms` of writes into the first `groups` groups. Each is called in its leader's process. */
  async load({
    groups,
    inFlight,
    ms,
  }: {
    readonly groups: number;
    readonly inFlight: number;
    readonly ms: number;
  }): Promise<Usage> {
    const leads = await this.#leads(groups);
    const seed = ++this.#loads;
    return this.#measureLoad(() =>
      this.#askAll('load', (position) => {
        const own = at(leads, position).groups;
        return { targets: own, inFlight: Math.ceil((inFlight * own.length) / groups), ms, seed };
      }),
    );
  }

  /** Measures `ms` of writes or transfers on random accounts, called in all processes alike. */
  loadSpace(load: SpaceLoad): Promise<Usage> {
    return this.#measureLoad(() => Promise.all(this.#callSpace(load)));
  }

  /** Kills the first node after a quarter of a load, and returns how the calls at the others fared. */
  async killUnder(load: SpaceLoad): Promise<Calls> {
    const [lost, ...others] = this.#callSpace(load);
    const killing = pause(load.ms / 4).then(() => at(this.#hosts, 0).close());
    const [all] = await Promise.all([Promise.all(others), killing, lost?.catch(() => undefined)]);
    const sum = (what: keyof Calls): number => all.reduce((total, calls) => total + calls[what], 0);
    return { succeeded: sum('succeeded'), failed: sum('failed'), longestMs: Math.max(...all.map(({ longestMs }) => longestMs)) };
  }

  async footprint(): Promise<Footprint> {
    const all = await this.#askAll('footprint', () => null);
    const mean = (of: (one: Footprint) => number): number => all.reduce((sum, one) => sum + of(one), 0) / all.length;
    const openFiles = mean((one) => one.openFiles ?? 0);
    return { bytes: mean(({ bytes }) => bytes), ...(openFiles > 0 && { openFiles }) };
  }

  /** Kills the node that leads the directory, and at once writes to every group through the two others. */
  async kill(): Promise<Outage> {
    const leads = await this.#leads(this.#plan.groups);
    const victim = Math.max(
      leads.findIndex(({ directory }) => directory),
      0,
    );
    const killedMs = Date.now();
    await at(this.#hosts, victim).close();
    const times = await this.#writeToAll(this.#hosts.toSpliced(victim, 1));
    return outageOf(
      at(leads, victim).groups.length,
      times.map((ms) => ms - killedMs),
    );
  }

  async close(): Promise<void> {
    await Promise.all(this.#hosts.map((host) => host.close()));
    await removeTemporary(this.#directory);
  }

  async #writeToAll(hosts: readonly RequestChild<HostRequests>[]): Promise<readonly number[]> {
    const all = Array.from({ length: this.#plan.groups }, (_, group) => group);
    const shares = hosts.map((host, i) =>
      host.ask('writeOnce', { groups: all.filter((group) => group % hosts.length === i), withinMs }),
    );
    return (await Promise.all(shares)).flat();
  }

  /** Waits until each of the first `count` groups has a leader, and returns those that each process leads. */
  async #leads(count: number): Promise<readonly HostRequests['leads']['answer'][]> {
    for (const deadlineMs = performance.now() + withinMs; performance.now() < deadlineMs; await pause(pollMs)) {
      const all = await this.#askAll('leads', () => null);
      const leads = all.map((one) => ({ ...one, groups: one.groups.filter((group) => group < count) }));
      if (new Set(leads.flatMap(({ groups }) => groups)).size === count) return leads;
    }
    throw new Error(`some groups of the ${this.#plan.kind} had no leader for ${withinMs / 1000} s`);
  }

  #callSpace(load: SpaceLoad): Promise<Calls>[] {
    const plan = { ...load, targets: this.#plan.space?.accounts ?? 0, inFlight: Math.ceil(load.inFlight / this.#hosts.length) };
    return this.#hosts.map((host) => host.askWithin(withinMs, 'load', { ...plan, seed: ++this.#loads }));
  }

  async #measureLoad(run: () => Promise<unknown>): Promise<Usage> {
    const usage = await this.#measure(run);
    if (usage.writes === 0) throw new Error(`the ${this.#plan.kind} completed no write, and ${usage.failed} failed`);
    return usage;
  }

  async #measure(run: () => Promise<unknown>): Promise<Usage> {
    const before = await this.#askAll('usage', () => null);
    await run();
    const after = await this.#askAll('usage', () => null);
    const used = (what: keyof Usage): number => after.reduce((sum, one, i) => sum + one[what] - at(before, i)[what], 0);
    const seconds = used('seconds') / this.#hosts.length;
    return { seconds, cpuSeconds: used('cpuSeconds'), syncs: used('syncs'), writes: used('writes'), failed: used('failed') };
  }

  #askAll<What extends keyof HostRequests>(
    what: What,
    planOf: (position: number) => HostRequests[What]['plan'],
  ): Promise<readonly HostRequests[What]['answer'][]> {
    return Promise.all(this.#hosts.map((host, position) => host.askWithin(withinMs, what, planOf(position))));
  }
}
