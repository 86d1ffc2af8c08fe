import { runtimeCodec } from '@quorate/codec-protobuf';
import { crc32 } from '@quorate/interface';
import type { ConsensusError } from '@quorate/interface';
import { createRandomSource, simulate } from '@quorate/simulator';
import type { AssemblyContext, MemberParts, Observer, SimMember, SimulationContext } from '@quorate/simulator';
import type { Operation } from '../../measure/workload/workload.ts';
import type { LeaderLoss } from './failover-delay.ts';
import { planOf, rounded, scripted } from './trial.ts';
import type { Times } from './variants.ts';

/** One simulated cluster of any parts. Its leader serves some operations, one at a time, and then may fail. */
export interface SystemTrial {
  readonly parts: (context: AssemblyContext) => Pick<MemberParts, 'core' | 'codec' | 'storage' | 'stateMachine'>;
  readonly voters: number;
  readonly seed: number;
  readonly times: Times;
  readonly operation: () => Operation;
  /** Receives each reply. */
  readonly replied: (reply: Uint8Array) => void;
  /** Receives each error. */
  readonly rejected: (error: ConsensusError) => void;
  readonly operations: number;
  readonly loss?: LeaderLoss;
}

/** The figures of a trial per operation, or why it has none. */
export type TrialOutcome =
  | {
      readonly latencyMs: number;
      readonly messages: number;
      readonly bytes: number;
      readonly syncs: number;
      readonly pauseMs: number;
    }
  | { readonly violated: string }
  | { readonly stalled: string };

/** The one-way delay of every message. */
export const systemDelayMs = 1;
/** Long enough for two elections with several split votes each. */
const lengthInTimeouts = 20;
const neverMs = 1e9;

/** Runs a trial. Only virtual time passes, so a core with other timers than `times` needs no other handling than a longer trial. */
export function runSystemTrial(trial: SystemTrial): TrialOutcome {
  const { voters, seed, times } = trial;
  const meter = new SystemMeter(trial);
  const lengthMs = lengthInTimeouts * times.electionTimeoutMs + 20 * systemDelayMs * trial.operations;
  const { violations } = simulate({
    plan: planOf({ voters, seed, ...times, delayMs: systemDelayMs, lengthMs }),
    crc32,
    assembly: (context) => {
      const parts = trial.parts(context);
      const stateHash = (): number => parts.stateMachine.stateHash?.() ?? 0;
      return { ...parts, runtimeCodec, stateHash, limits: {}, snapshotCount: 1_000_000, graceMs: times.electionTimeoutMs };
    },
    isUnique: () => false,
    electsThroughPartialLinks: false,
    needsFifo: true,
    workload: (context) => scripted(context, () => (meter.context = context)),
    observers: () => [meter.observer],
  });
  // The trial judges progress itself. The simulator's last phase assumes majority quorums.
  const broken = violations.find(({ invariant }) => invariant !== 'progress');
  if (broken !== undefined) return { violated: `${broken.invariant}: ${broken.text}` };
  return meter.outcome(lengthMs);
}

class SystemMeter {
  context: SimulationContext | undefined;
  private readonly trial: SystemTrial;
  private readonly sums = { latencyMs: 0, messages: 0, bytes: 0, syncs: 0 };
  private stage: 'electing' | 'waiting' | 'serving' | 'failing over' | 'done' = 'electing';
  private served = 0;
  private lostMs = 0;
  private pauseMs = 0;
  private error = '';

  constructor(trial: SystemTrial) {
    this.trial = trial;
  }

  readonly observer: Observer = {
    drained: (member, { role, sends }) => {
      if (this.stage === 'serving') for (const { links } of sends) this.sums.messages += links.length;
      if (role?.role !== 'leader') return;
      if (this.stage === 'electing' && role.settled) {
        this.stage = 'waiting';
        this.after(this.trial.times.electionTimeoutMs, () => this.serve());
      } else if (this.stage === 'failing over' && role.ready)
        this.after(0, () => this.send((this.context as SimulationContext).cluster.member(member.id), () => this.recovered()));
    },
    appended: () => {
      if (this.stage === 'serving') this.sums.syncs += 1;
    },
  };

  outcome(lengthMs: number): TrialOutcome {
    if (this.stage !== 'done') {
      const what = {
        electing: 'no leader was elected',
        waiting: 'the first leader stepped down',
        serving: `only ${this.served} operations succeeded`,
        'failing over': 'no operation succeeded after the leader failed',
      };
      return { stalled: `${what[this.stage]} in ${Math.round(lengthMs / 1000)} s${this.error}` };
    }
    const each = (what: keyof typeof this.sums): number => rounded(this.sums[what] / this.trial.operations);
    return {
      latencyMs: each('latencyMs'),
      messages: each('messages'),
      bytes: each('bytes'),
      syncs: each('syncs'),
      pauseMs: this.pauseMs,
    };
  }

  private get world(): SimulationContext['world'] {
    return (this.context as SimulationContext).world;
  }

  private after(delayMs: number, run: () => void): void {
    this.world.time.at(this.world.time.nowMs + delayMs, run);
  }

  private serve(): void {
    const leader = this.context?.cluster.leader;
    if (leader === undefined) return;
    const { time, network } = this.world;
    if (this.stage === 'waiting') this.sums.bytes = -network.counters.bytes;
    this.stage = 'serving';
    if (this.served === this.trial.operations) {
      this.sums.bytes += network.counters.bytes;
      return this.fail(leader);
    }
    const sentMs = time.nowMs;
    this.send(leader, () => {
      this.served += 1;
      this.sums.latencyMs += time.nowMs - sentMs;
      // The pause lets the operation's last messages leave on their own, and not with those of the next.
      this.after(2 * systemDelayMs, () => this.serve());
    });
  }

  private fail(leader: SimMember): void {
    const { loss, seed, times } = this.trial;
    this.stage = loss === undefined ? 'done' : 'waiting';
    if (loss === undefined) return;
    // The failure happens at a random point between two heartbeats.
    this.after(createRandomSource(seed).draw(0, 1) * times.heartbeatMs, () => {
      this.stage = 'failing over';
      this.lostMs = this.world.time.nowMs;
      this.context?.nemesis.supervisor.end(leader, loss === 'power lost', neverMs);
    });
  }

  private recovered(): void {
    if (this.stage === 'failing over') this.pauseMs = rounded(this.world.time.nowMs - this.lostMs);
    this.stage = 'done';
  }

  private send(member: SimMember, succeeded: () => void, { body, isRead, next } = this.trial.operation()): void {
    const done = (error: ConsensusError | undefined, reply: Uint8Array | undefined): void => {
      if (error !== undefined) {
        this.error = ` (${error.message})`;
        return this.trial.rejected(error);
      }
      if (reply !== undefined) this.trial.replied(reply);
      if (next === undefined) succeeded();
      else this.send(member, succeeded, next);
    };
    const { process, replica } = member;
    process?.input(() => {
      const deadlineMs = process.host.monotonicMs() + 10 * this.trial.times.electionTimeoutMs;
      if (isRead) replica?.query(body, 'linearizable', deadlineMs, done);
      else replica?.submit(body, deadlineMs, done);
    });
  }
}
