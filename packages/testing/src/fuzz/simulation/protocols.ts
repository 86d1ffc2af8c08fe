import type { CoreKind, LeaseOptions, MessageCodec } from '@quorate/interface';
import { multiPaxos } from '@quorate/multi-paxos';
import type { MultiPaxosOptions } from '@quorate/multi-paxos';
import { raft } from '@quorate/raft';
import { createRandomSource, drawPlan } from '@quorate/simulator';
import type { Plan } from '@quorate/simulator';
import { zab } from '@quorate/zab';

/** A consensus protocol as the simulation sees it. */
export interface SimulatedProtocol {
  readonly name: string;
  /** Creates the core, with the plan's `electionTimeoutMs` and `heartbeatMs`. */
  readonly core: (plan: Plan) => CoreKind<never>;
  /** Encodes the core's messages. Default: the built-in codec of the core's protocol. */
  readonly codec?: MessageCodec<unknown> | undefined;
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
  return drawPlan(createRandomSource(seed), { seed, chaosMs: seconds * 1000, needsFifo: needsFifo(protocol) });
}

/** True if the protocol needs ordered, lossless links. */
export function needsFifo(protocol: SimulatedProtocol): boolean {
  return protocol.core({ electionTimeoutMs: 1000, heartbeatMs: 100, variant: 0 } as Plan).needs.fifoLinks;
}
