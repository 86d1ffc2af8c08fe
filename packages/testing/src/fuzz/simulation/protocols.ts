import { ConsensusError } from '@quorate/interface';
import type { CoreKind, LeaseOptions, MessageCodec } from '@quorate/interface';
import { multiPaxos } from '@quorate/multi-paxos';
import type { MultiPaxosOptions } from '@quorate/multi-paxos';
import { raft } from '@quorate/raft';
import { createRandomSource, drawPlan } from '@quorate/simulator';
import { referencePlan, withWindows } from '@quorate/simulator/internal';
import type { Plan, PlanChoice, RandomSource } from '@quorate/simulator';
import { zab } from '@quorate/zab';
import { omissionsOf, withoutOmissions } from './omissions.ts';

/** A consensus protocol as the simulation sees it. */
export interface SimulatedProtocol {
  readonly name: string;
  /** Creates the core, with the plan's `electionTimeoutMs` and `heartbeatMs`. */
  readonly core: (plan: Plan) => CoreKind<never>;
  /** Encodes the core's messages. Default: the built-in codec of the core's protocol. */
  readonly codec?: MessageCodec<unknown> | undefined;
  /** False if the majorities of consecutive configurations must overlap. Default: as the core's `abilities` declare. */
  readonly changesAtOnce?: boolean;
}

/** Raft, Multi-Paxos and ZAB, each with options that vary from plan to plan. */
export const builtInProtocols: readonly SimulatedProtocol[] = [
  {
    name: 'raft',
    core: ({ electionTimeoutMs, heartbeatMs, variant, quiesce }) =>
      raft({
        electionTimeoutMs,
        heartbeatMs,
        commitNotice: variant < 0.3 ? 'piggyback' : 'eager',
        voteStickiness: fraction(variant * 100) > 0.1,
        ...leaseOf(quiesce),
      }) as unknown as CoreKind<never>,
  },
  {
    name: 'multi-paxos',
    core: (plan) => multiPaxos({ ...multiPaxosOptions(plan), ...leaseOf(plan.quiesce) }) as unknown as CoreKind<never>,
  },
  {
    name: 'zab',
    core: ({ electionTimeoutMs, heartbeatMs, variant, quiesce }) =>
      zab({
        electionTimeoutMs,
        heartbeatMs,
        finalizeWaitMs: electionTimeoutMs / (variant < 0.3 ? 10 : 5),
        // In some runs the counter overflows repeatedly (ZOOKEEPER-1277).
        ...(fraction(variant * 100) < 0.1 ? { counterLimit: 300 } : {}),
        ...leaseOf(quiesce),
      }) as unknown as CoreKind<never>,
  },
];

/**
 * Derives the options from three decimal digits of `variant`. With a fixed, even number of voters, half of the runs use a phase-2
 * quorum of exactly half of them. Other flexible quorums would need more than a majority in one phase, and a plan guarantees only
 * a majority.
 */
export function multiPaxosOptions({ electionTimeoutMs, heartbeatMs, variant, voters, spares = 0 }: Plan): MultiPaxosOptions {
  const digit = (position: number): number => Math.floor(variant * 10 ** position) % 10;
  const chooseByHalf = spares === 0 && voters % 2 === 0 && digit(3) < 5;
  return {
    electionTimeoutMs,
    heartbeatMs,
    commitNotice: digit(1) < 3 ? 'piggyback' : 'eager',
    damping: digit(2) > 0,
    q1Size: 0,
    q2Size: chooseByHalf ? voters / 2 : 0,
  };
}

function leaseOf(quiesce: Plan['quiesce']): { readonly lease?: LeaseOptions } {
  return quiesce?.lease === undefined ? {} : { lease: quiesce.lease };
}

function fraction(value: number): number {
  return value - Math.floor(value);
}

/** Draws the plan of a seed (an integer from 0 to 2⁵³ − 1), with a fault phase of `seconds` virtual seconds. */
export function planOf(protocol: SimulatedProtocol, seed: number, seconds: number): Plan {
  return withWindows(drawPlanFor(protocol, createRandomSource(seed), { seed, chaosMs: seconds * 1000 }));
}

const clusterSizes = [1, 2, 3, 4, 5, 6, 7];

/** Draws a plan with only the cluster sizes and faults that the core declares. Throws `E_USAGE` if it accepts no size. */
export function drawPlanFor(
  protocol: SimulatedProtocol,
  random: RandomSource,
  choice: Pick<PlanChoice, 'seed' | 'chaosMs'>,
): Plan {
  const draw = (sizes: Pick<PlanChoice, 'voterCounts'>): Plan =>
    drawPlan(random, { ...choice, ...sizes, needsFifo: needsFifo(protocol) });
  const drawn = draw({});
  const plan =
    protocol.core(drawn).votersProblem?.(drawn.voters) === undefined ? drawn : draw({ voterCounts: sizesOf(protocol) });
  return withoutOmissions(plan, protocol.core(plan));
}

/** Returns the numbers of voters that a protocol accepts. Throws `E_USAGE` if there are none. */
export function sizesOf(protocol: SimulatedProtocol): readonly number[] {
  const problems = clusterSizes.map((voters) => coreFor(protocol, voters).votersProblem?.(voters));
  if (problems.includes(undefined)) return clusterSizes.filter((_, i) => problems[i] === undefined);
  const text = `the protocol ${protocol.name} must accept one of the simulated cluster sizes, 1 to 7 voters. With 7: ${problems.at(-1)}`;
  throw new ConsensusError('E_USAGE', text, 'not-applied');
}

/** Describes everything that the plans of a protocol leave out because of what its core declares. */
export function leftOutOf(protocol: SimulatedProtocol): readonly string[] {
  const omissions = clusterSizes.flatMap((voters) => omissionsOf(coreFor(protocol, voters), voters));
  return [...new Set(omissions.map(({ text }) => `with ${protocol.name}, ${text}`))];
}

function coreFor(protocol: SimulatedProtocol, voters: number): CoreKind<never> {
  return protocol.core({ ...referencePlan(0, 0), voters });
}

/** True if the protocol needs ordered, lossless links. */
function needsFifo(protocol: SimulatedProtocol): boolean {
  return protocol.core({ electionTimeoutMs: 1000, heartbeatMs: 100, variant: 0 } as Plan).needs.fifoLinks;
}
