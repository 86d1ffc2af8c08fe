import { runtimeCodec } from '@quorate/codec-protobuf';
import { crc32 } from '@quorate/interface';
import type { Effects } from '@quorate/interface';
import { kvStateMachine } from '@quorate/kv/state-machine';
import { simulate } from '@quorate/simulator';
import type { Observer, SimMember, SimulationContext } from '@quorate/simulator';
import { Fault } from '../../measure/faults.ts';
import { planOf, scripted, submitPuts } from '../simulated/trial.ts';
import type { Trial } from '../simulated/trial.ts';
import type { SimulatedParts } from './simulated-parts.ts';

/** The cluster and the network of an experiment. */
export interface ExperimentSetup extends Pick<
  Trial,
  'voters' | 'seed' | 'electionTimeoutMs' | 'heartbeatMs' | 'delayMs' | 'distancesMs'
> {
  readonly parts: SimulatedParts['of'];
  readonly jitterMs: number;
}

/** The default idle timeout of real links. After it, members learn that a silent peer is gone. */
const idleMs = 5000;
const neverMs = 1e12;

/** Runs a script on a new cluster, and returns its result. Throws a `Fault` if an invariant is violated. */
export function runExperiment<Result>(setup: ExperimentSetup, script: (experiment: Experiment) => Result): Result {
  let result: Result | undefined;
  simulate({
    // There is no fault phase: the script takes the place of the recovery check, and advances the time itself.
    plan: { ...planOf({ ...setup, lengthMs: 0 }), idleMs },
    crc32,
    assembly: (context) => {
      const stateMachine = kvStateMachine();
      const rest = { runtimeCodec, limits: {}, snapshotCount: 1_000_000, graceMs: setup.electionTimeoutMs };
      return { ...setup.parts(context), stateMachine, stateHash: () => stateMachine.stateHash(), ...rest };
    },
    isUnique: () => false,
    electsThroughPartialLinks: false,
    needsFifo: true,
    workload: (context) => {
      const experiment = new Experiment(context);
      const recover = (): 'live' => {
        result = script(experiment);
        return 'live';
      };
      return { ...scripted(context, () => undefined), observer: experiment.observer, recover };
    },
    observers: () => [],
  });
  return result as Result;
}

/** A running cluster whose virtual time a script advances step by step. */
export class Experiment {
  readonly context: SimulationContext;
  /** The members that became a ready leader, in order, once for each epoch. */
  readonly leaders: SimMember[] = [];
  /** Called after each turn of a core. */
  onTurn: ((member: number, effects: Effects<unknown>) => void) | undefined;
  private readonly epochs = new Set<string>();

  constructor(context: SimulationContext) {
    this.context = context;
  }

  readonly observer: Observer = {
    drained: ({ id }, effects) => {
      this.onTurn?.(id, effects);
      const { role } = effects;
      if (role?.role !== 'leader' || !role.ready) return;
      const epoch = `${id} ${role.epoch.round}`;
      if (!this.epochs.has(epoch)) this.leaders.push(this.context.cluster.member(id));
      this.epochs.add(epoch);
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

  /** Submits a put, and calls `succeeded` if it does. */
  put(member: SimMember, succeeded: () => void = () => undefined): void {
    if (member.isUp) submitPuts(member, [0], { answered: succeeded, mayFail: true });
  }

  /** Ends a member for good. If it fails `silently`, its connections stay open. */
  fail(member: SimMember, silently: boolean): void {
    this.context.nemesis.supervisor.end(member, silently, neverMs);
  }
}
