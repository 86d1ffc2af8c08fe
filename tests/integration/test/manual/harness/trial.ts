import { at, ConsensusError } from '@quorate/interface';
import type { CoreKind } from '@quorate/interface';
import { openNode } from '@quorate/shards';
import type { ShardNode } from '@quorate/shards';
import { createRandomSource } from '@quorate/simulator';
import { drawKinds } from '@quorate/simulator/internal';
import { testCluster, testNodes } from '@quorate/testing';
import type { TestCluster } from '@quorate/testing';
import { compile } from './printed.ts';
import type { Program, Scope } from './printed.ts';
import { VirtualProcess } from './virtual-process.ts';

/** What a trial calls on a member or a node. */
interface Opened {
  readonly name: string;
  leader?(): { readonly name: string } | undefined;
  transferLeadership?(): Promise<string>;
  snapshot(): Promise<unknown>;
  close(): Promise<void>;
}

type Controls = Pick<
  TestCluster<Opened, never>,
  'crash' | 'pause' | 'partition' | 'heal' | 'advance' | 'until' | 'now' | 'close'
> & {
  restart(name: string): Promise<void>;
};

/** How the program of an example runs. */
export interface Launch {
  /** Further names that the program sees. */
  readonly scope?: (process: VirtualProcess) => Scope;
  /** Its command line. Default: its name. */
  readonly argument?: (name: string) => string;
  /** True for a script that has no answer to a failed call, and may end with that error. It is then started again. */
  readonly mayGiveUp?: boolean;
  /** Further options of `openNode`. */
  readonly options?: object;
}

const names = ['n1', 'n2', 'n3'];
/** Each trial has all of these, in an order of its own. */
const faultKinds = ['crash', 'crash all', 'close', 'partition', 'pause'] as const;
/** Long enough for every call to time out, and for every connection to return. */
const calmMs = 8000;

/** One seed of one example: three processes that run its program on a test cluster, and the faults that hit them. */
export class Trial {
  /** Every process that has run, in the order of their starts. */
  readonly processes: VirtualProcess[] = [];
  /** What they have printed, in the order of time. */
  readonly printed: { readonly line: string; readonly by: VirtualProcess; readonly atMs: number }[] = [];
  readonly source: string;
  readonly #seed: number;
  readonly #core: CoreKind<never>;
  readonly #next: () => number;
  readonly #opened = new Map<string, Opened>();
  readonly #errors: unknown[] = [];
  #cluster: Controls | undefined;
  #launch: (name: string) => void = () => undefined;
  #isCalm = false;

  constructor(source: string, core: CoreKind<never>, seed: number) {
    this.source = source;
    this.#core = core;
    this.#seed = seed;
    this.#next = createRandomSource(seed).stream(drawKinds.workload);
  }

  get cluster(): Controls {
    if (this.#cluster === undefined) throw new Error('the trial has not been started');
    return this.#cluster;
  }

  /** Returns a whole number from 0 to below `limit`. */
  below(limit: number): number {
    return Math.floor(this.#next() * limit);
  }

  pick<T>(items: readonly T[]): T {
    return at(items, this.below(items.length));
  }

  /** Returns the last process of a machine, by default of a random one. */
  process(name: string = this.pick(names)): VirtualProcess {
    return this.processes.findLast((process) => process.name === name) as VirtualProcess;
  }

  /** Returns the member or the node of a machine, by default of a random one. */
  opened(name: string = this.pick(names)): Opened {
    return this.#opened.get(name) as Opened;
  }

  /** Returns the node of a random machine. */
  node(): ShardNode {
    return this.opened() as unknown as ShardNode;
  }

  /** Starts a program that calls `openMember`. */
  async startMembers(launch: Launch = {}): Promise<TestCluster<Opened, unknown>> {
    const program = await compile(this.source);
    const { state, stateMachine } = await this.#optionsOf(program, launch);
    const cluster = await testCluster({
      ...((state === undefined ? { stateMachine } : { state }) as { state: never }),
      core: this.#core,
      seed: this.#seed,
      onEvent: () => undefined,
      onStart: (member) => void this.#opened.set(member.name, member),
    });
    this.#begin(cluster as Controls, program, launch);
    return cluster;
  }

  /** Starts a program that calls `openNode`, with one node in each of three regions. */
  async startNodes(launch: Launch = {}): Promise<void> {
    const program = await compile(this.source);
    const { machines, records, healAfterMs } = await this.#optionsOf(program, launch);
    const options = { machines, records, healAfterMs, onEvent: () => undefined, ...launch.options } as object;
    const open = (parts: Parameters<typeof openNode>[0]) => openNode({ ...parts, ...options });
    const cluster = await testNodes({ open, core: this.#core, seed: this.#seed, regions: ['eu', 'us', 'ap'] });
    for (const node of Object.values(cluster.nodes)) this.#opened.set(node.name, node as never);
    this.#begin(cluster, program, launch);
  }

  /**
   * Injects the faults while each client repeats its step, and then heals the cluster and lets it settle. `burst` runs a few milliseconds
   * before each fault, so that the fault finds work in flight. Transfers of leadership are cheap, and their races narrow, so an example may ask for more.
   */
  async underFaults(clients: readonly (() => Promise<unknown>)[], burst?: () => Promise<unknown>, transfers = 3): Promise<void> {
    const repeat = async (step: () => Promise<unknown>): Promise<void> => {
      while (!this.#isCalm) await step().then(() => this.cluster.advance(this.below(1500)));
    };
    const running = clients.map((step) => this.watch(repeat(step)));
    const kinds = [...faultKinds, ...Array.from({ length: transfers }, () => 'transfer' as const)];
    while (kinds.length > 0) {
      const [kind = 'transfer'] = kinds.splice(this.below(kinds.length), 1);
      await this.cluster.advance(this.below(kind === 'transfer' ? 300 : 1500));
      const leader = this.#leader();
      if (burst !== undefined) running.push(this.watch(burst()));
      await this.cluster.advance(this.#next() * 20);
      await this.#fault(kind, this.below(3) === 0 ? this.pick(names) : leader);
      await this.#restartAll();
    }
    this.#isCalm = true;
    await Promise.all([...running, this.cluster.advance(calmMs)]);
    if (await this.#restartAll()) await this.cluster.advance(calmMs);
    this.#throwErrors();
  }

  /** Makes a rejection fail the trial. */
  watch(pending: Promise<unknown>): Promise<unknown> {
    return pending.catch((error: unknown) => this.#errors.push(error));
  }

  async close(): Promise<void> {
    for (const process of this.processes) process.isAlive = false;
    await this.#cluster?.close();
  }

  #throwErrors(): void {
    for (const error of this.#errors) throw error;
  }

  /** A node has no single leader, so any one is taken. */
  #leader(): string {
    return this.opened().leader?.()?.name ?? this.pick(names);
  }

  async #fault(kind: (typeof faultKinds)[number] | 'transfer', name: string): Promise<void> {
    const { cluster } = this;
    const opened = this.opened(name);
    // Short faults are survived without an election, and long ones outlast the default timeout of a call.
    const forMs = this.pick([300, 1500, 3000, 6000]) + this.below(500);
    if (kind === 'transfer' && opened.transferLeadership !== undefined)
      return void (await unlessFailed(opened.transferLeadership()));
    if (kind === 'partition') cluster.partition(name);
    else if (kind === 'pause') {
      cluster.pause(name, forMs);
      this.process(name).pausedUntilMs = cluster.now() + forMs;
    } else if (kind.startsWith('crash')) for (const each of kind === 'crash' ? [name] : names) this.#crash(each);
    else {
      // A node transfers its leaderships when it closes.
      this.process(name).isAlive = false;
      await opened.close();
    }
    await cluster.advance(forMs);
    // A member that was away must then catch up from a snapshot.
    if (opened.transferLeadership !== undefined && kind !== 'crash all' && this.below(3) === 0)
      await Promise.all(names.filter((other) => other !== name).map((other) => unlessFailed(this.opened(other).snapshot())));
    cluster.heal();
  }

  #crash(name: string): void {
    this.process(name).isAlive = false;
    this.cluster.crash(name);
  }

  async #restartAll(): Promise<boolean> {
    const down = names.filter((name) => !this.process(name).isAlive);
    for (const name of down) await this.cluster.restart(name).then(() => this.#launch(name));
    return down.length > 0;
  }

  #begin(cluster: Controls, program: Program, launch: Launch): void {
    this.#cluster = cluster;
    this.#launch = (name) => {
      const process = this.#newProcess(name);
      const opened = this.opened(name);
      const open = (): Promise<Opened> => Promise.resolve(opened);
      this.processes.push(process);
      program(scopeOf(process, open, launch)).catch((error: unknown) => {
        if (!process.isAlive) return;
        this.#crash(name);
        if (launch.mayGiveUp === true && error instanceof ConsensusError) return;
        this.#errors.push(new Error(`the program of ${name} ended with ${String(error)}`, { cause: error }));
      });
    };
    for (const name of names) this.#launch(name);
  }

  #newProcess(name: string): VirtualProcess {
    const now = (): number => this.#cluster?.now() ?? 0;
    return new VirtualProcess(name, {
      now,
      sleep: (ms) => this.cluster.advance(ms),
      print: (line, by) => void this.printed.push({ line, by, atMs: now() }),
    });
  }

  /** Runs the program as far as its call of `openMember` or `openNode`, to learn what it replicates. */
  #optionsOf(program: Program, launch: Launch): Promise<Scope> {
    return new Promise((resolve, reject) => {
      const open = (options: Scope): Promise<never> => new Promise(() => resolve(options));
      program(scopeOf(this.#newProcess('n1'), open, launch)).catch(reject);
    });
  }
}

function scopeOf(process: VirtualProcess, open: unknown, launch: Launch): Scope {
  const own = process.scope(launch.argument?.(process.name) ?? process.name);
  return { ...own, openMember: open, openNode: open, ...launch.scope?.(process) };
}

/** Resolves with undefined if a call fails as calls may under faults. */
export function unlessFailed<T>(call: Promise<T>): Promise<T | undefined> {
  return call.catch((error: unknown) => {
    if (error instanceof ConsensusError && !['E_INTERNAL', 'E_USAGE', 'E_STATE_MACHINE'].includes(error.code)) return undefined;
    throw error;
  });
}

/** Repeats a call until it succeeds, as its page advises after an error. */
export async function persist<T>(trial: Trial, call: () => Promise<T | undefined>): Promise<T> {
  for (let attempts = 0; attempts < 100; attempts++) {
    const result = await call();
    if (result !== undefined) return result;
    await trial.cluster.advance(1000);
  }
  throw new Error('a call failed 100 times');
}
