import { runtimeCodec } from '@quorate/codec-protobuf';
import { PutRequest } from '@quorate/codec-protobuf/etcd';
import { crc32 as portableCrc32, encodeText } from '@quorate/interface';
import type { ConsensusError, Crc32, Effects, RoleChange } from '@quorate/interface';
import { kvStateMachine, Method } from '@quorate/kv/state-machine';
import { attemptMs, IdealClient } from '@quorate/playground/internal';
import { simulate } from '@quorate/simulator';
import { referencePlan } from '@quorate/simulator/internal';
import type { AssemblyContext, MemberParts, Observer, Plan, SimMember, SimulationContext } from '@quorate/simulator';
import { Fault } from '../../measure/faults.ts';
import type { Operation } from '../../measure/workload/workload.ts';
import type { Times } from '../simulated/variants.ts';

/** The system and the network of an experiment. The script adds the load and the fault. */
export interface ExperimentSetup extends Times {
  /** Returns the parts of one incarnation of a member. The default state machine is the key-value store. */
  readonly parts: (context: AssemblyContext) => Pick<MemberParts, 'core' | 'codec' | 'storage'> & Partial<MemberParts>;
  readonly voters: number;
  /** The machines that the script may add as members. */
  readonly spares?: number;
  readonly seed: number;
  /** The base delay of every message. */
  readonly delayMs: number;
  /** The mean of an additional, exponentially distributed delay. */
  readonly jitterMs?: number;
  /** An additional one-way delay for each pair of machines. */
  readonly distancesMs?: readonly (readonly number[])[] | undefined;
  /** The share of messages that are dropped. Above 0, the links carry datagrams. */
  readonly loss?: number;
  /** The bytes per millisecond that one member can send to another. Default: unlimited. */
  readonly bandwidth?: number;
  readonly queueBytes?: number;
  /** The limits against which the simulator checks the members' queues. Default: those of a member without overrides. */
  readonly limits?: Plan['limits'] | undefined;
  /** The least time of a sync. By default neither disks nor turns take time, so that only message delays are measured. */
  readonly syncMs?: number;
  readonly crc32?: Crc32;
  /** Receives the hash of all events, once the script has ended. */
  readonly ended?: (traceHash: string) => void;
}

/** The size of each put's value. */
export const valueBytes = 100;
/** The default idle timeout of real links. After it, members learn that a silent peer is gone. */
const idleMs = 5000;
const neverMs = 1e12;

/** Runs a script on a new cluster, and returns its result. Throws a `Fault` if an invariant is violated. */
export function runExperiment<Result>(setup: ExperimentSetup, script: (experiment: Experiment) => Result): Result {
  let experiment: Experiment | undefined;
  let result: Result | undefined;
  const nothing = (): void => undefined;
  // There is no fault phase: the script takes the place of the recovery check, and advances the time itself.
  const recover = (): 'live' => {
    result = script(experiment as Experiment);
    return 'live';
  };
  const { traceHash } = simulate({
    plan: planOf(setup),
    crc32: setup.crc32 ?? portableCrc32,
    assembly: (context) => {
      const { stateMachine = kvStateMachine(), ...parts } = setup.parts(context);
      const rest = { runtimeCodec, limits: {}, snapshotCount: 1_000_000 };
      return { ...rest, stateMachine, stateHash: () => stateMachine.stateHash?.() ?? 0, ...parts };
    },
    isUnique: () => false,
    electsThroughPartialLinks: false,
    changesAtOnce: true,
    workload: (context) => {
      experiment = new Experiment(context);
      return { clients: [], pending: 0, begin: nothing, rest: nothing, check: nothing, succeededSince: () => 0, recover };
    },
    observers: () => [],
  });
  // After a violation at the very start, the script has not run.
  experiment?.until(0, () => true);
  setup.ended?.(traceHash);
  return result as Result;
}

function planOf(setup: ExperimentSetup): Plan {
  const base = referencePlan(setup.seed, 0);
  const { voters, spares = 0, electionTimeoutMs, heartbeatMs, distancesMs, syncMs = 0 } = setup;
  const { delayMs, jitterMs = 0, loss = 0, bandwidth = base.network.bandwidth } = setup;
  const cluster = { voters, spares, electionTimeoutMs, heartbeatMs, realCodec: true, idleMs };
  return {
    ...base,
    ...cluster,
    queueBytes: setup.queueBytes ?? base.queueBytes,
    limits: setup.limits ?? base.limits,
    delivery: loss > 0 ? 'datagram' : 'fifo',
    network: { ...base.network, delayMs, jitterMs, loss, bandwidth },
    ...(distancesMs && { distancesMs }),
    loop: { ...base.loop, ...(syncMs === 0 && { turnMs: 0 }) },
    disk: { ...base.disk, syncMs },
  };
}

/** Returns a put for the key-value store. */
export function putOf(key = 0, bytes: number = valueBytes): Operation {
  const request = PutRequest.create({ key: encodeText(`key ${key}`), value: encodeText('x'.repeat(bytes)) });
  return { body: new Uint8Array([Method.put, ...PutRequest.encode(request)]), isRead: false };
}

/** Rounds to six decimal places, which removes the floating-point error from sums of virtual times. */
export function rounded(value: number): number {
  return Math.round(value * 1e6) / 1e6;
}

type Done = (error: ConsensusError | undefined, reply?: Uint8Array) => void;

/** A running cluster whose virtual time a script advances step by step. */
export class Experiment {
  readonly context: SimulationContext;
  /** The members that became a ready leader, in order, once for each epoch. */
  readonly leaders: SimMember[] = [];
  /** Called after each turn of a core. */
  onTurn: ((member: number, effects: Effects<unknown>) => void) | undefined;
  /** Called for each member that is added to `leaders`. */
  onLeader: ((member: SimMember) => void) | undefined;
  readonly client: IdealClient;
  private readonly epochs = new Set<string>();

  constructor(context: SimulationContext) {
    this.context = context;
    this.client = new IdealClient(context);
    this.watch(this.observer);
    this.watch(this.client.observer);
  }

  private readonly observer: Observer = {
    drained: ({ id }, effects) => {
      this.onTurn?.(id, effects);
      const { role } = effects;
      if (role?.role !== 'leader' || !role.ready) return;
      const epoch = `${id} ${role.epoch.round}`;
      if (this.epochs.has(epoch)) return;
      const leader = this.context.cluster.member(id);
      this.epochs.add(epoch);
      this.leaders.push(leader);
      this.onLeader?.(leader);
    },
  };

  get nowMs(): number {
    return this.context.world.time.nowMs;
  }

  /** Advances the time until the condition holds, but by at most `limitMs`. Returns whether it holds. */
  until(limitMs: number, condition: () => boolean): boolean {
    const { time, ledger } = this.context.world;
    const endMs = time.nowMs + limitMs;
    while (ledger.violations.length === 0 && !condition() && time.step(endMs));
    const [violation] = ledger.violations;
    if (violation === undefined) return condition();
    const text = `${violation.invariant}: ${violation.text}`.split('\n', 2).join(' ');
    throw new Fault(/Error\b/u.test(text) ? 'threw' : 'violated-invariant', `${text} (seed ${this.context.plan.seed})`);
  }

  advance(ms: number): void {
    this.until(ms, () => false);
  }

  /** Waits for a settled leader. Returns undefined if there is none within `limitMs`. */
  leader(limitMs: number): SimMember | undefined {
    const { cluster } = this.context;
    return this.until(limitMs, () => cluster.leader?.record.role?.settled === true) ? cluster.leader : undefined;
  }

  /** Like {@link until} for a step that has to succeed. Throws a `Fault` that begins with `failure` if the step does not. */
  expect(failure: string, condition: () => boolean): void {
    if (!this.until(this.patienceMs, condition)) throw new Fault('hung', `${failure} in ${Math.round(this.patienceMs / 1000)} s`);
  }

  /** Waits for a settled leader that is still there after `restMs`. Throws a `Fault` if there is none. */
  settle(restMs: number): SimMember {
    const { cluster } = this.context;
    for (const ms of [0, restMs]) {
      this.advance(ms);
      this.expect('no leader was elected', () => cluster.leader?.record.role?.settled === true);
    }
    return cluster.leader as SimMember;
  }

  /** Waits for the next ready leader, and also returns when that member began to suspect its predecessor. Throws a `Fault`. */
  successor(): { readonly leader: SimMember; readonly role: RoleChange; readonly suspectedMs: number } {
    const { length } = this.leaders;
    this.expect('no new leader was elected', () => this.leaders.length > length);
    const leader = this.leaders.at(-1) as SimMember;
    const role = leader.record.role as RoleChange;
    return { leader, role, suspectedMs: this.nowMs - (role.readyAt - role.suspectedAt) };
  }

  /** Moves leadership to a member, as `--preferred-leaders` does, and lets the followers catch up. Returns false if that fails. */
  lead(member: SimMember): boolean {
    const { cluster, plan } = this.context;
    const waitMs = 3 * plan.electionTimeoutMs;
    for (let tries = 0; tries < 10 && this.leader(this.patienceMs) !== undefined; tries++) {
      const { process, replica } = member;
      // The check below shows whether the transfer worked.
      if (cluster.leader !== member)
        process?.input(() => replica?.moveLeader({ to: member.id }, process.host.monotonicMs() + waitMs, () => undefined));
      this.advance(waitMs);
      if (this.leader(0) === member) return true;
    }
    return false;
  }

  /** Adds an observer for the rest of the run. */
  watch(observer: Observer): void {
    this.context.world.ledger.add(observer);
  }

  /** Sends operations to a member in one turn, and calls `done` for each. */
  send(member: SimMember, operations: readonly Operation[], done: Done = () => undefined): void {
    const { process, replica } = member;
    process?.input(() => {
      const deadlineMs = process.host.monotonicMs() + attemptMs;
      for (const { body, isRead, isLocal = false, next } of operations) {
        const answered: Done = (error, reply) => (next && !error ? this.send(member, [next], done) : done(error, reply));
        if (isRead) replica?.query(body, isLocal ? 'local' : 'linearizable', deadlineMs, answered);
        else replica?.submit(body, deadlineMs, answered);
      }
    });
  }

  /** Sends an operation to a member and waits for the reply. Returns the latency, or undefined if the operation failed. */
  call(member: SimMember, operation: Operation = putOf(), done?: Done): number | undefined {
    const sentMs = this.nowMs;
    let succeeded: boolean | undefined;
    this.send(member, [operation], (error, reply) => {
      succeeded = error === undefined;
      done?.(error, reply);
    });
    this.until(this.patienceMs, () => succeeded !== undefined);
    return succeeded === true ? rounded(this.nowMs - sentMs) : undefined;
  }

  /** Injects a fault, and returns how long a put that the ideal client sends then takes, or undefined if more than `limitMs`. */
  pauseAfter(strike: () => void, limitMs: number = this.patienceMs): number | undefined {
    strike();
    const request = this.client.send((member, done) => this.send(member, [putOf()], done));
    return this.until(limitMs, () => request.endedMs !== null) ? rounded(this.nowMs - request.sentMs) : undefined;
  }

  /** Ends a member for good. If it fails `silently`, its connections stay open. */
  fail(member: SimMember, silently: boolean): void {
    this.context.nemesis.supervisor.end(member, silently, neverMs);
  }

  /** Long enough for several elections with several split votes each. */
  private get patienceMs(): number {
    const { plan, cluster } = this.context;
    return 40 * Math.max(plan.electionTimeoutMs, ...cluster.members.map(({ parts }) => parts?.core.electionTimeoutMs ?? 0));
  }
}
