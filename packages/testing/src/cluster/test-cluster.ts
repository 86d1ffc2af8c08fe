import { checkCallback, checkMilliseconds, ConsensusError, crc32 } from '@quorate/interface';
import type { StateMachine } from '@quorate/interface';
import { connect } from '@quorate/member';
import type { ConnectOptions, Member, StateDefinition, StateMember } from '@quorate/member';
import { closable } from '@quorate/member/assembly';
import { createMachines } from '@quorate/simulator';
import { TimeDriver } from '@quorate/simulator/internal';
import type { MachineTestCluster, MemberName, Named, StateTestCluster, TestCluster } from './cluster-types.ts';
import { clientUrlOf, MemberMachine } from './member-machine.ts';
import type { ClusterContext } from './member-machine.ts';
import { splitOptions, usage } from './options.ts';
import type { GivenMemberOptions, TestClusterOptions } from './options.ts';
import { RunningProgram } from './running-program.ts';

/**
 * Starts a cluster of real members on simulated machines, in virtual time. The same seed and the same calls give the same run. It uses no
 * timers, so it works with fake ones too. Rejects with `E_USAGE` for invalid options.
 *
 * @example
 * ```ts
 * await using cluster = await testCluster({ state: counter });
 * await cluster.members.n1.execute({ add: 1 });
 * cluster.crash(await cluster.leader());
 * const leader = await cluster.leader();
 * console.log(await leader.read((state) => state.total));
 * ```
 */
export async function testCluster<
  State extends object,
  Command,
  Reply,
  Event extends object = object,
  const Size extends number = 3,
  M = never,
>(
  options: { readonly state: StateDefinition<State, Command, Reply, Event> } & TestClusterOptions<
    NoInfer<Named<StateMember<State, Command, Reply, Event>, MemberName<Size>>>,
    Size,
    M
  >,
): Promise<StateTestCluster<State, Command, Reply, Event, Size>>;
/** Starts a cluster with a state machine. The function is called for each start of a member, and must return a new one. */
export async function testCluster<const Size extends number = 3, M = never>(
  options: { readonly stateMachine: () => StateMachine } & TestClusterOptions<NoInfer<Named<Member, MemberName<Size>>>, Size, M>,
): Promise<MachineTestCluster<Size>>;
export async function testCluster(options: object): Promise<object> {
  const cluster = new Cluster(options);
  const members = await cluster.start();
  return closable({
    members,
    leader: async (limit) => members[(await cluster.leader(limit?.timeoutMs)).name] as Named<Member>,
    crash: (member) => cluster.find(member).crash(),
    restart: async (member, changes) => cluster.restart(member, changes),
    partition: (...groups) => cluster.partition(groups.map((group) => [group].flat())),
    heal: () => cluster.partition([]),
    advance: (ms) => cluster.advance(ms),
    until: (condition, limit) => cluster.until(condition, 'the condition was not true', limit?.timeoutMs),
    now: () => cluster.nowMs,
    connect: (given) => cluster.connect(given),
    close: async () => cluster.close(),
  } satisfies Omit<TestCluster<Member, object, string, GivenMemberOptions>, typeof Symbol.asyncDispose>);
}

type Chosen = string | { readonly name: string };

const pollMs = 10;
const closedText = 'the test cluster has been closed.';
/** The machines of clients are numbered above those of members. */
const firstClientMachine = 100;

class Cluster {
  readonly #context: ClusterContext;
  readonly #members: readonly MemberMachine[];
  readonly #clients: RunningProgram[] = [];
  readonly #sleepers = new Set<() => void>();
  readonly #failures: unknown[] = [];
  readonly #usesBytes: boolean;
  /** The side of the partition that each member's machine is on. */
  #sides = new Map<number, number>();
  #isClosed = false;

  constructor(options: object) {
    const { size, seed, onStart, shared } = splitOptions(options);
    const machines = createMachines(seed, crc32);
    const names = Array.from({ length: size }, (_, i) => `n${i + 1}`);
    const failed = (error: unknown): void => void this.#failures.push(error);
    this.#context = { machines, driver: new TimeDriver(machines.time), names, onStart, failed };
    this.#members = names.map((name) => new MemberMachine(name, this.#context, shared));
    this.#usesBytes = shared.state === undefined;
  }

  get nowMs(): number {
    return this.#context.machines.time.nowMs;
  }

  async start(): Promise<Record<string, Named<Member>>> {
    try {
      await Promise.all(this.#members.map((member) => member.start()));
    } catch (error) {
      this.#stop();
      throw error;
    }
    return Object.fromEntries(this.#members.map((member) => [member.name, member.handle()]));
  }

  find(chosen: Chosen): MemberMachine {
    const name = typeof chosen === 'string' ? chosen : chosen?.name;
    const found = this.#members.find((member) => member.name === name);
    if (found !== undefined) return found;
    const advice = chosen instanceof Promise ? 'Await the promise first' : `Pass one of ${this.#context.names.join(', ')}`;
    throw usage(`the test cluster has no member called ${JSON.stringify(name)}. ${advice}.`);
  }

  restart(chosen: Chosen, changes: GivenMemberOptions | undefined): Promise<void> {
    this.#checkOpen();
    return this.find(chosen).start(changes);
  }

  partition(groups: readonly (readonly Chosen[])[]): void {
    const named = groups.flatMap((group, side) => group.map((chosen) => [this.find(chosen).number, side] as const));
    if (new Map(named).size < named.length)
      throw usage('a member can be on only one side of a partition. Name each member once.');
    const sides = (this.#sides = new Map([...this.#members.map(({ number }) => [number, -1] as const), ...named]));
    this.#context.machines.partition((from, to) => sides.has(from) && sides.has(to) && sides.get(from) !== sides.get(to));
  }

  async advance(ms: number): Promise<void> {
    checkMilliseconds(ms, 'ms', 0);
    if (ms === Number.POSITIVE_INFINITY) throw usage('advance needs a finite number of milliseconds.');
    this.#checkOpen();
    const { machines, driver } = this.#context;
    await driver.call(
      new Promise<void>((resolve) => {
        this.#sleepers.add(resolve);
        machines.time.at(this.nowMs + ms, () => {
          this.#sleepers.delete(resolve);
          resolve();
        });
      }),
    );
  }

  async until(condition: () => boolean | Promise<boolean>, problem: string, timeoutMs = 60_000): Promise<void> {
    checkCallback(condition, 'condition');
    checkMilliseconds(timeoutMs, 'timeoutMs', 0);
    const deadlineMs = this.nowMs + timeoutMs;
    while (!(await condition())) {
      if (this.nowMs >= deadlineMs) {
        const text = `${problem} within ${timeoutMs} ms of virtual time (${this.#describe()}).`;
        throw new ConsensusError('E_TIMEOUT', text, 'not-applied');
      }
      await this.advance(pollMs);
    }
  }

  async leader(timeoutMs: number | undefined): Promise<MemberMachine> {
    let found: MemberMachine | undefined;
    const look = (): boolean => (found = this.#members.find((member) => this.#leads(member))) !== undefined;
    await this.until(look, 'no leader had a majority', timeoutMs);
    return found as MemberMachine;
  }

  connect(options: Omit<ConnectOptions, 'transport' | 'host'> | undefined): object {
    this.#checkOpen();
    const { machines, driver, names, failed } = this.#context;
    const boot = machines.boot(firstClientMachine + this.#clients.length, (error) => {
      failed(error);
      running.end(`the client threw ${String(error)}`);
    });
    const running = new RunningProgram(boot, driver);
    this.#clients.push(running);
    const parts = { transport: boot.transport(), host: boot.host, bytes: this.#usesBytes };
    return running.drive(connect(names.map(clientUrlOf), { ...options, ...parts }));
  }

  close(): void {
    this.#stop();
    for (const failure of this.#failures.splice(0)) throw failure;
  }

  #stop(): void {
    this.#isClosed = true;
    for (const member of this.#members) member.stop(closedText);
    for (const client of this.#clients) client.end(closedText);
    for (const wake of this.#sleepers) wake();
  }

  #checkOpen(): void {
    if (this.#isClosed) throw new ConsensusError('E_STOPPED', closedText, 'not-applied');
  }

  /** A leader that has just been cut off still believes that it leads, so only members on its side of a partition count. */
  #leads(member: MemberMachine): boolean {
    const own = member.status();
    if (own?.settled !== true || !own.ready) return false;
    const side = this.#sides.get(member.number);
    const followers = this.#members.filter(({ number }) => this.#sides.get(number) === side).map((other) => other.status());
    const { voters } = own.config;
    const votes = voters.filter((id) =>
      followers.some((status) => status?.identity?.member === id && status.leader === own.leader),
    );
    return own.leader !== undefined && votes.length > voters.length / 2;
  }

  #describe(): string {
    return this.#members.map((member) => `${member.name}: ${member.status()?.role?.role ?? 'down'}`).join(', ');
  }
}
