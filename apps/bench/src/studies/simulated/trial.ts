import { protobufCodec, runtimeCodec } from '@quorate/codec-protobuf';
import { PutRequest } from '@quorate/codec-protobuf/etcd';
import { crc32, encodeText } from '@quorate/interface';
import { kvStateMachine, Method } from '@quorate/kv/state-machine';
import { referencePlan, simulate } from '@quorate/simulator';
import type { Assembly, Observer, Plan, SimulationContext, SimMember, Workload } from '@quorate/simulator';
import { fileStorage } from '@quorate/storage-file';
import type { Variant } from './variants.ts';

/** One experiment on a simulated cluster of production members. The only faults are those that its script injects. */
export interface Trial {
  readonly variant: Variant;
  readonly voters: number;
  readonly seed: number;
  readonly electionTimeoutMs: number;
  readonly heartbeatMs: number;
  /** The base delay of every message. */
  readonly delayMs: number;
  /** The mean of an additional, exponentially distributed delay. Default: 0. */
  readonly jitterMs?: number;
  /** An additional one-way delay for each pair of machines. */
  readonly distancesMs?: readonly (readonly number[])[];
  /** `datagram` drops each message with the probability `loss`. The default, `fifo`, drops none. */
  readonly delivery?: 'fifo' | 'datagram';
  readonly loss?: number;
  /** The bytes per millisecond that one member can send to another. Default: unlimited. */
  readonly bandwidth?: number;
  readonly lengthMs: number;
  /** Called once the cluster has started, to submit commands and inject failures. */
  readonly script: (context: SimulationContext) => void;
  readonly observer: Observer;
  /** True if the cluster may legitimately stop making progress, so that this is not reported as a violation. */
  readonly mayStall?: boolean;
}

/** The size of each put's value. */
export const valueBytes = 100;

/** The idle timeout of links: long enough that no script makes it expire. */
const idleMs = 60_000;

/** Runs a trial to its end. Throws if the simulator finds a violated invariant, because the figures would then be meaningless. */
export function runTrial(trial: Trial): void {
  const plan = planOf(trial);
  const { violations } = simulate({
    plan,
    crc32,
    assembly: assemblyOf(trial.variant, plan),
    isUnique: () => false,
    electsThroughPartialLinks: false,
    needsFifo: trial.delivery !== 'datagram',
    workload: (context) => scripted(context, trial.script),
    observers: () => [trial.observer],
  });
  const first = violations.find(({ invariant }) => trial.mayStall !== true || invariant !== 'progress');
  if (first !== undefined) throw new Error(`${first.invariant}: ${first.text}`);
}

/** Returns the simulator's plan for a trial. CPU and disks take no virtual time, so that only message delays are measured. */
export function planOf(trial: Omit<Trial, 'variant' | 'script' | 'observer'>): Plan {
  const { seed, voters, lengthMs, electionTimeoutMs, heartbeatMs, delayMs, distancesMs, bandwidth } = trial;
  const { jitterMs = 0, loss = 0, delivery = 'fifo' } = trial;
  const base = referencePlan(seed, lengthMs);
  return {
    ...base,
    voters,
    electionTimeoutMs,
    heartbeatMs,
    realCodec: true,
    idleMs,
    delivery,
    network: { ...base.network, delayMs, jitterMs, loss, bandwidth: bandwidth ?? base.network.bandwidth },
    ...(distancesMs && { distancesMs }),
    loop: { inputsPerTurn: 64, turnMs: 0, lookMs: 0 },
    disk: { ...base.disk, syncMs: 0 },
  };
}

function assemblyOf({ protocol, core }: Variant, plan: Plan): Assembly {
  const codec = protobufCodec(protocol);
  if (codec === undefined) throw new RangeError(`there is no codec for ${protocol}`);
  return ({ host, disk, report }) => {
    const stateMachine = kvStateMachine();
    return {
      core: core({ electionTimeoutMs: plan.electionTimeoutMs, heartbeatMs: plan.heartbeatMs }, plan.voters),
      codec,
      runtimeCodec,
      storage: fileStorage({ directory: 'data', disk, host, reserve: false, segmentBytes: 65_536, report }),
      stateMachine,
      stateHash: () => stateMachine.stateHash(),
      limits: {},
      snapshotCount: 1_000_000,
      graceMs: plan.electionTimeoutMs,
    };
  };
}

/** Returns a workload without clients: only the script sends commands, and liveness is not checked. */
export function scripted(context: SimulationContext, script: (context: SimulationContext) => void): Workload {
  return {
    clients: [],
    pending: 0,
    begin: () => script(context),
    rest: () => undefined,
    succeededSince: () => Number.POSITIVE_INFINITY,
    check: () => undefined,
  };
}

/** Returns the current leader. Throws if there is none. */
export function leaderOf({ cluster }: SimulationContext): SimMember {
  const { leader } = cluster;
  if (leader === undefined) throw new Error('there is no leader to measure');
  return leader;
}

/** Submits one put per number to a member, all in the same turn. `answered` is called for each put that succeeds. */
export function submitPuts(member: SimMember, numbers: readonly number[], options: PutOptions = {}): void {
  const { process, replica } = member;
  if (process === undefined || replica === undefined) throw new Error(`member ${member.id} is not running`);
  const { bytes = valueBytes, answered } = options;
  process.input(() => {
    for (const number of numbers) {
      const request = PutRequest.encode(
        PutRequest.create({ key: encodeText(`key ${number}`), value: encodeText('x'.repeat(bytes)) }),
      );
      replica.submit(new Uint8Array([Method.put, ...request]), process.host.monotonicMs() + 60_000, (error) => {
        if (error === undefined) answered?.();
        // With `mayFail`, ignore the error of a put whose member was killed while it waited.
        else if (options.mayFail !== true) throw error;
      });
    }
  });
}

/** The options of `submitPuts`. */
export interface PutOptions {
  readonly bytes?: number;
  readonly answered?: () => void;
  readonly mayFail?: boolean;
}

/** Rounds to six decimal places, which removes the floating-point error from sums of virtual times. */
export function rounded(value: number): number {
  return Math.round(value * 1e6) / 1e6;
}
