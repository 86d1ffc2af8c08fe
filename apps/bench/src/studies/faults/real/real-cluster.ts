import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { at } from '@quorate/interface';
import { removeTemporary } from '@quorate/storage-file';
import { cpuLimit } from '@quorate/playground/internal';
import type { SystemDescription } from '../../../config/describe-config.ts';
import { RequestChild } from '../../../measure/child/request-child.ts';
import { freePorts } from '../../../systems/processes/free-ports.ts';
import type { Times } from '../../simulated/variants.ts';
import type { Takeover } from '../slowness.ts';
import type { Sent } from '../write-figures.ts';
import { RelayNetwork } from './relay-network.ts';

/** A system on one of the built-in transports. */
export interface RealSetup {
  readonly system: SystemDescription;
  readonly transport: string;
  readonly size: number;
  readonly timers: Times;
  readonly delayMs: number;
  readonly hangMs: number;
}

/** What a member is started with. `relays` has the URL to dial for the URL of each peer. */
export interface MemberStart extends RealSetup {
  readonly name: string;
  readonly directory: string;
  readonly members: Readonly<Record<string, string>>;
  readonly relays: Readonly<Record<string, string>>;
}

/** The requests that a member's process accepts. */
export interface MemberRequests {
  start: { readonly plan: MemberStart; readonly answer: null };
  /** Answers once the member is a ready leader, or with false once it is not. */
  untilLeading: { readonly plan: boolean; readonly answer: null };
  /** Answers once the member knows a leader, or after this many milliseconds. */
  findLeader: { readonly plan: number; readonly answer: null };
  /** Returns whether the write with this number succeeded. */
  write: { readonly plan: number; readonly answer: boolean };
  /** Makes the syncs slow, or with false fast again. */
  slowDisk: { readonly plan: boolean; readonly answer: null };
  burst: { readonly plan: undefined; readonly answer: null };
}

type Child = RequestChild<MemberRequests>;
type Write = Sent & { readonly number: number; endedMs: number | null };

const urlOf = (port: number): string => `tcp://127.0.0.1:${port}`;

/** Members in processes of their own, known by their positions, and a client that behaves like the ideal one of virtual time. */
export class RealCluster {
  readonly network: RelayNetwork;
  readonly sent: Write[] = [];
  /** The member that last became ready to lead, while it is. */
  leader: number | undefined;
  readonly takeovers: Takeover[] = [];
  /** Why the run cannot go on. */
  failure: Error | undefined;
  readonly #setup: RealSetup;
  readonly #directory = mkdtempSync(join(tmpdir(), 'quorate-cluster-'));
  readonly #plans: MemberStart[] = [];
  readonly #running = new Map<number, Child>();
  readonly #children: Child[] = [];
  readonly #spares: Child[] = [];
  readonly #slowDisks = new Set<number>();
  /** The timer of the next signal for each member that has a CPU limit. */
  readonly #limits = new Map<number, NodeJS.Timeout>();

  constructor(setup: RealSetup) {
    this.#setup = setup;
    this.network = new RelayNetwork(setup.delayMs);
  }

  /** Starts all members. Loading Node takes no virtual time, so the processes for `restarts` are loaded in advance. */
  async open(restarts: number): Promise<void> {
    const ports = await freePorts(this.#setup.size);
    const members = Object.fromEntries(ports.map((port, i) => [`n${i + 1}`, urlOf(port)]));
    for (const [from, name] of Object.keys(members).entries()) {
      const relays: Record<string, string> = {};
      for (const [to, port] of ports.entries())
        if (to !== from) relays[urlOf(port)] = urlOf(await this.network.open(from, to, port));
      this.#plans.push({ ...this.#setup, name, members, relays, directory: join(this.#directory, name) });
    }
    for (let i = 0; i < ports.length + restarts; i++) this.#spares.push(this.#fork());
    await Promise.all(this.#spares.map((child) => child.ask('untilLeading', false)));
    await Promise.all(ports.map((_, member) => this.start(member)));
  }

  get elections(): number {
    return this.takeovers.length;
  }

  isUp(member: number): boolean {
    return this.#running.has(member);
  }

  /** Starts a member that is down. If the member cannot open, `failure` says why. */
  async start(member: number): Promise<void> {
    const child = this.#spares.pop() ?? this.#fork();
    this.#running.set(member, child);
    await this.#use(member, () => child.askWithin(this.#setup.hangMs, 'start', at(this.#plans, member)));
    if (this.#slowDisks.has(member)) this.slowDisk(member);
    void this.#use(member, async () => {
      while (this.#running.get(member) === child) {
        await child.ask('untilLeading', true);
        this.leader = member;
        this.takeovers.push({ atMs: performance.now(), member });
        for (const write of this.sent) this.#submit(write);
        await child.ask('untilLeading', false);
        this.#lose(member);
      }
    });
    // In virtual time a member meets its leader within milliseconds. If the next step came first, it would cause another fault.
    if (this.leader !== undefined) await this.#use(member, () => child.ask('findLeader', this.#setup.timers.electionTimeoutMs));
  }

  async kill(member: number): Promise<void> {
    const child = this.#running.get(member);
    this.#running.delete(member);
    this.#lose(member);
    await child?.close();
  }

  write(isProbe: boolean): void {
    const write = { number: this.sent.length, sentMs: performance.now(), endedMs: null, isProbe };
    this.sent.push(write);
    this.#submit(write);
  }

  burst(): void {
    void this.#use(this.leader, (child) => child.ask('burst', undefined));
  }

  slowDisk(member: number): void {
    this.#slowDisks.add(member);
    void this.#use(member, (child) => child.ask('slowDisk', true));
  }

  /** Stops and resumes the member's process in turn, until `heal`. */
  limitCpu(member: number, stops = true): void {
    if (this.failure !== undefined) return;
    clearTimeout(this.#limits.get(member));
    void this.#running.get(member)?.signal(stops ? 'SIGSTOP' : 'SIGCONT');
    const forMs = stops ? cpuLimit.stoppedMs : cpuLimit.runningMs;
    this.#limits.set(
      member,
      setTimeout(() => this.limitCpu(member, !stops), forMs),
    );
  }

  /** Ends the faults of the network, the disks and the CPUs. */
  heal(): void {
    this.network.heal();
    for (const member of this.#slowDisks) void this.#use(member, (child) => child.ask('slowDisk', false));
    for (const [member, timer] of this.#limits) {
      clearTimeout(timer);
      void this.#running.get(member)?.signal('SIGCONT');
    }
    this.#slowDisks.clear();
    this.#limits.clear();
  }

  async close(): Promise<void> {
    this.failure ??= new Error('the cluster was stopped');
    this.#running.clear();
    await Promise.all(this.#children.map((child) => child.close()));
    await this.network.close();
    await removeTemporary(this.#directory);
  }

  #fork(): Child {
    if (this.failure !== undefined) throw this.failure;
    const guard = { of: 'system', hangMs: this.#setup.hangMs } as const;
    const child: Child = new RequestChild({ module: 'studies/faults/real/member-process', name: 'a member', guard });
    this.#children.push(child);
    return child;
  }

  #lose(member: number): void {
    if (this.leader !== member) return;
    this.leader = undefined;
    this.write(true);
  }

  #submit(write: Write): void {
    const { leader, elections } = this;
    if (write.endedMs !== null) return;
    void this.#use(leader, async (child) => {
      if (await child.ask('write', write.number)) write.endedMs ??= performance.now();
      else await sleep(this.#setup.timers.heartbeatMs);
      // A new leader has been sent the write already.
      if (elections === this.elections) this.#submit(write);
    });
  }

  /** Works with a member if it runs. An error fails the run, unless the member was killed on purpose. */
  async #use(member: number | undefined, work: (child: Child) => Promise<unknown>): Promise<void> {
    const child = this.#running.get(member ?? -1);
    try {
      if (child !== undefined) await work(child);
    } catch (error) {
      if (this.#running.get(member ?? -1) === child) this.failure ??= error as Error;
    }
  }
}
