import { at, crc32, type CoreKind } from '@quorate/interface';
import { openMember, type Member as Replica, type MemberOptions } from '@quorate/member';
import { multiPaxos } from '@quorate/multi-paxos';
import { raft } from '@quorate/raft';
import { defaultReplicaLimits } from '@quorate/replica';
import { createMachines, type SimBoot, type SimMachines } from '@quorate/simulator';
import { TimeDriver } from '@quorate/simulator/internal';
import { fileStorage } from '@quorate/storage-file';
import { zab } from '@quorate/zab';
import { onTestFinished } from 'vitest';
import { Access } from '../../src/access/access.ts';
import type { Prober } from '../../src/agent/catalog/start-checks.ts';
import type { TtlDeadline, TtlDeadlines } from '../../src/agent/catalog/ttl-deadlines.ts';
import { submit, type Member } from '../../src/agent/member.ts';
import type { Dial } from '../../src/agent/redis/dial.ts';
import { startAgent, type Agent } from '../../src/agent/start-agent.ts';
import { ConsulApi } from '../../src/consul/consul-api.ts';
import type { Command, Op, Reply } from '../../src/machine/commands.ts';
import { healthStateMachine } from '../../src/machine/health-state-machine.ts';
import { Exchange, type RequestOptions } from './exchange.ts';

const cores = { raft, 'multi-paxos': multiPaxos, zab };

/** The names of all protocols. */
export const protocols = ['raft', 'multi-paxos', 'zab'] as const;

/** The options of {@link startCluster}. */
export interface ClusterOptions {
  /** Default `raft`. */
  readonly protocol?: (typeof protocols)[number];
  /** Default 3. The members are called `n1`, `n2` and so on. */
  readonly size?: number;
  readonly snapshotCount?: number;
  readonly requestTimeoutMs?: number;
  /** The state machine versions of the members that run an older release, by name. They are read at each start. */
  readonly versions?: Readonly<Record<string, number>>;
  /** The tokens of `--token-file`. */
  readonly tokens?: readonly string[];
  /** By default no probe and no Redis server ever answers. */
  readonly prober?: (member: Member) => Prober;
  readonly dial?: (member: Member) => Dial;
}

/** One incarnation of a member. */
export interface TestMember extends Member {
  readonly name: string;
  readonly replica: Replica;
  readonly agent: Agent;
  readonly api: ConsulApi;
  /** Sends a request such as `PUT /v1/kv/a?cas=0`, and lets time pass until it is answered. */
  http(line: string, body?: unknown, options?: RequestOptions): Exchange;
  /** Sends a request, and lets no time pass. */
  begin(line: string, body?: unknown, options?: RequestOptions): Exchange;
  /** Submits a command, and lets time pass until its reply. Throws the cluster's error. */
  execute<O extends Op>(command: Command<O> & { readonly op: O }): Reply<O>;
}

/** Starts members with their agents and Consul's API in virtual time, and waits until all are ready. They end with the test. */
export async function startCluster(options: ClusterOptions = {}): Promise<Cluster> {
  const cluster = new Cluster(options);
  onTestFinished(() => cluster.names.forEach((name) => cluster.crash(name)));
  for (const name of cluster.names) await cluster.restart(name);
  cluster.until(() => cluster.members.every(({ agent }) => agent.node.notReadyReason() === undefined));
  return cluster;
}

/** A cluster in which time passes only during a call. What a member throws is thrown by that call. */
export class Cluster {
  readonly names: readonly string[];
  /** The stored TTL deadlines, by member and check. */
  readonly deadlines: Map<string, Map<string, TtlDeadline>> = new Map();
  /** What the members' agents and listeners have logged as warnings. */
  readonly warnings: string[] = [];
  readonly #options: ClusterOptions;
  readonly #machines: SimMachines = createMachines(1, crc32);
  readonly #running = new Map<string, { readonly boot: SimBoot; readonly member: TestMember }>();
  readonly #failures: unknown[] = [];

  constructor(options: ClusterOptions) {
    this.#options = options;
    this.names = Array.from({ length: options.size ?? 3 }, (_, i) => `n${i + 1}`);
  }

  get nowMs(): number {
    return this.#machines.time.nowMs;
  }

  /** The members that are up. */
  get members(): TestMember[] {
    return this.names.flatMap((name) => this.#running.get(name)?.member ?? []);
  }

  member(name: string): TestMember {
    const running = this.#running.get(name);
    if (running === undefined) throw new Error(`${name} is down`);
    return running.member;
  }

  /** Lets time pass until there is exactly one leader, and it has caught up. */
  leader(): TestMember {
    const leaders = (): TestMember[] => this.members.filter(({ replica }) => replica.status().settled);
    this.until(() => leaders().length === 1);
    return at(leaders(), 0);
  }

  followers(): [TestMember, TestMember] {
    const leader = this.leader();
    return this.members.filter((member) => member !== leader) as [TestMember, TestMember];
  }

  advance(ms: number): void {
    this.#machines.time.runUntil(this.nowMs + ms);
    for (const failure of this.#failures.splice(0)) throw failure;
  }

  /** Lets time pass until `condition` holds, and returns how long that took. */
  until(condition: () => boolean, timeoutMs = 60_000): number {
    const startMs = this.nowMs;
    while (!condition()) {
      if (this.nowMs - startMs > timeoutMs) throw new Error(`still false after ${timeoutMs} ms: ${String(condition)}`);
      this.advance(this.nowMs - startMs < 20 ? 1 : 10);
    }
    return this.nowMs - startMs;
  }

  /** Cuts these members off from the others. Without names, it ends the partition. */
  isolate(...names: readonly string[]): void {
    const isCutOff = (machine: number): boolean => names.includes(`n${machine}`);
    this.#machines.partition((from, to) => isCutOff(from) !== isCutOff(to));
  }

  /** Cuts a member's power. */
  crash(name: string): void {
    this.#running.get(name)?.boot.powerOff();
    this.#running.delete(name);
  }

  /** Starts a member from its disk, after crashing it if it is up. */
  async restart(name: string, changes: Pick<MemberOptions<never>, 'forceNewCluster'> = {}): Promise<TestMember> {
    this.crash(name);
    const { protocol = 'raft', snapshotCount = 10_000 } = this.#options;
    const boot = this.#machines.boot(this.names.indexOf(name) + 1, (error) => this.#failures.push(error));
    const { host, disk } = boot;
    const machine = healthStateMachine();
    Object.assign(machine, { version: this.#options.versions?.[name] ?? machine.version });
    const opening = openMember({
      name,
      members: Object.fromEntries(this.names.map((each) => [each, `sim://${each}:8300`])),
      stateMachine: machine,
      core: cores[protocol]() as unknown as CoreKind<never>,
      transport: boot.transport(`sim://${name}:8300`),
      storage: fileStorage({ directory: name, disk, host, segmentBytes: 65_536 }),
      host,
      snapshotCount,
      // By default the log keeps so many entries that a lagging member needs no snapshot.
      ...(this.#options.snapshotCount === undefined ? {} : { limits: { core: { ...defaultReplicaLimits.core, tailBytes: 1 } } }),
      onEvent: () => {},
      onFailure: ({ code, text }) => void (code === 'E_REMOVED' || this.#failures.push(new Error(`${code}: ${text}`))),
      ...changes,
    });
    const replica = await new TimeDriver(this.#machines.time, { step: () => (this.advance(5), true) }).run(opening);
    const self = { id: replica.status().identity?.member ?? 0, name };
    const clientUrls = [`http://127.0.0.${name.slice(1)}:8500`, `redis://127.0.0.${name.slice(1)}:26379`];
    const logger = { info() {}, warn: (text: string) => void this.warnings.push(text) };
    const member = this.#complete(
      { self, clientUrls, requestTimeoutMs: this.#options.requestTimeoutMs, machine, replica, host, logger },
      this.#deadlinesOf(name, () => host.wallMs()),
    );
    this.#running.set(name, { boot, member });
    return member;
  }

  #deadlinesOf(name: string, wallMs: () => number): TtlDeadlines {
    const stored = this.deadlines.get(name) ?? new Map<string, TtlDeadline>();
    this.deadlines.set(name, stored);
    const set = (deadline: TtlDeadline): void => void stored.set(deadline.id, deadline);
    const replace = (all: readonly TtlDeadline[]): void => {
      stored.clear();
      all.forEach(set);
    };
    return { wallMs, get: (id) => stored.get(id), delete: (id) => void stored.delete(id), set, replace };
  }

  #complete(member: Member & { readonly replica: Replica }, deadlines: TtlDeadlines): TestMember {
    const { tokens = [], prober, dial } = this.#options;
    const agent = startAgent(
      member,
      prober?.(member) ?? (() => () => undefined),
      dial?.(member) ?? (() => ({ send() {}, close() {} })),
      deadlines,
    );
    const access = new Access({ tokens, password: undefined, insecure: false });
    const api = new ConsulApi({ member, agent, access, datacenter: 'dc1', version: '0.0.0' });
    const begin: TestMember['begin'] = (...request) => new Exchange(api, ...request);
    const http: TestMember['http'] = (...request) => {
      const exchange = begin(...request);
      this.until(() => exchange.isDone, 700_000);
      return exchange;
    };
    const execute = <O extends Op>(command: Command<O> & { readonly op: O }): Reply<O> => {
      const replies: Reply<O>[] = [];
      submit<O>(member, command, (error, reply) => (error ? this.#failures.push(error) : replies.push(reply)));
      this.until(() => replies.length > 0);
      return replies.reduce((first) => first);
    };
    return { ...member, name: member.self.name, agent, api, begin, http, execute };
  }
}
