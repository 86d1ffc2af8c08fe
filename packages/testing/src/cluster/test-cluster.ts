import { checkOptionNames, crc32 } from '@quorate/interface';
import { connect } from '@quorate/member';
import type { ConnectOptions, Member, Queries, QueryCalls, StateDefinition, StateMember } from '@quorate/member';
import { closable } from '@quorate/member/internal';
import { createMachines, createRandomSource } from '@quorate/simulator';
import { drawKinds, TimeDriver } from '@quorate/simulator/internal';
import { RollingDeploy } from '../deploy/rolling-deploy.ts';
import type { StateMachineFactory } from '../engines/machine-factory.ts';
import { RealEngines } from '../engines/real-engines.ts';
import { randomOf } from '../fuzz/random.ts';
import type { Random } from '../fuzz/random.ts';
import { ClusterControls } from './cluster-controls.ts';
import type { MachineTestCluster, MemberName, Named, StateTestCluster, TestCluster } from './cluster-types.ts';
import { clientUrlOf, MemberMachine } from './member-machine.ts';
import type { ClusterContext } from './member-machine.ts';
import { splitOptions } from './options.ts';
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
  Opened = unknown,
  Q extends Queries<State> = Queries<State>,
>(
  options: { readonly state: StateDefinition<State, Command, Reply, Event, Q> } & TestClusterOptions<
    NoInfer<Named<StateMember<State, Command, Reply, Event> & QueryCalls<Q, Event>, MemberName<Size>>>,
    Size,
    M,
    Opened
  >,
): Promise<StateTestCluster<State, Command, Reply, Event, Size, Opened, Q>>;
/** Starts a cluster with a state machine. The function is called for each start of a member, and must return a new one. */
export async function testCluster<const Size extends number = 3, M = never, Opened = unknown>(
  options: { readonly stateMachine: StateMachineFactory } & TestClusterOptions<
    NoInfer<Named<Member, MemberName<Size>>>,
    Size,
    M,
    Opened
  >,
): Promise<MachineTestCluster<Size, Opened>>;
export async function testCluster(options: object): Promise<object> {
  const cluster = new Cluster(options);
  const { controls } = cluster;
  await controls.start((member) => member.start());
  const members = Object.fromEntries(controls.all.map((member) => [member.name, member.handle()]));
  const calls = {
    members,
    ...controls.calls(),
    leader: async (limit) =>
      members[(await cluster.leader(checkOptionNames('leader', limit, ['timeoutMs'])?.timeoutMs)).name] as Named<Member>,
    async restart(member, changes) {
      controls.checkOpen();
      return controls.find(member).start(changes);
    },
    connect: (given) => cluster.connect(given),
  } satisfies Omit<TestCluster<Member, object, string, GivenMemberOptions>, typeof Symbol.asyncDispose>;
  return closable({ ...calls, deploy: async (given: object) => new RollingDeploy(controls, given, cluster.random).run() });
}

/** The machines of clients are numbered above those of members. */
const firstClientMachine = 100;

class Cluster {
  readonly controls: ClusterControls<MemberMachine>;
  readonly random: Random;
  readonly #context: ClusterContext;
  readonly #usesBytes: boolean;

  constructor(options: object) {
    const { size, seed, callMs, onStart, open, shared } = splitOptions(options);
    const machines = createMachines(seed, crc32, { callMs });
    const failed = (error: unknown): void => void this.controls.failures.push(error);
    const engines = new RealEngines(failed);
    const driver = new TimeDriver(machines.time, { step: (time, endMs) => engines.step(time, endMs) });
    const names = Array.from({ length: size }, (_, i) => `n${i + 1}`);
    this.controls = new ClusterControls('member', machines, driver, engines);
    this.#context = { machines, driver, engines, names, onStart, open, failed };
    this.controls.all.push(...names.map((name) => new MemberMachine(name, this.#context, shared)));
    this.random = randomOf(createRandomSource(seed).stream(drawKinds.workload, 0));
    this.#usesBytes = shared.state === undefined;
  }

  async leader(timeoutMs: number | undefined): Promise<MemberMachine> {
    let found: MemberMachine | undefined;
    const look = (): boolean => (found = this.controls.all.find((member) => this.#leads(member))) !== undefined;
    await this.controls.until(look, 'no leader had a majority', timeoutMs);
    return found as MemberMachine;
  }

  connect(options: Omit<ConnectOptions, 'transport' | 'host'> | undefined): object {
    this.controls.checkOpen();
    const { machines, driver, names, failed } = this.#context;
    const boot = machines.boot(firstClientMachine + this.controls.clients.length, (error) => {
      failed(error);
      running.end(`the client threw ${String(error)}`);
    });
    const running = new RunningProgram(boot, driver);
    this.controls.clients.push(running);
    const parts = { transport: boot.transport(), host: boot.host, bytes: this.#usesBytes };
    return running.drive(connect(names.map(clientUrlOf), { ...options, ...parts }));
  }

  /** A leader that has just been cut off still believes that it leads, so only members on its side of a partition count. */
  #leads(member: MemberMachine): boolean {
    const own = member.status();
    if (own?.settled !== true || !own.ready) return false;
    const side = this.controls.sides.get(member.number);
    const followers = this.controls.all
      .filter(({ number }) => this.controls.sides.get(number) === side)
      .map((other) => other.status());
    const { voters } = own.config;
    const votes = voters.filter((id) =>
      followers.some((status) => status?.identity?.member === id && status.leader === own.leader),
    );
    return own.leader !== undefined && votes.length > voters.length / 2;
  }
}
