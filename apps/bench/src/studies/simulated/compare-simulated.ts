import { createRandomSource } from '@quorate/simulator';
import { drawKinds } from '@quorate/simulator/internal';
import { detectorRows } from '../detectors/detector-study.ts';
import type { DetectorStudy } from '../../report/result/detectors.ts';
import { measureCommitCost } from './commit-cost.ts';
import { electsWithout, finalizeWaitMs, measureFailover } from './failover-delay.ts';
import type { FailoverDelay, LeaderLoss } from './failover-delay.ts';
import { findingsOf } from './findings.ts';
import { commitDelays, compared, failoverOf, messagesOf, stalenessOf } from './predictions.ts';
import { heartbeatNetworks, heartbeatSenders, recordHeartbeats } from './heartbeats.ts';
import { measureRegions } from './measure-regions.ts';
import { expectedLatencyMs, fiveRegions } from './regions.ts';
import { simulatedFormat } from './simulated-result.ts';
import type {
  CommitRow,
  Compared,
  ElectabilityRow,
  FailoverRow,
  PlacementRow,
  RemainderRow,
  SimulatedAnswers,
  SimulatedResult,
  Spread,
  StalenessRow,
} from './simulated-result.ts';
import { measureStaleness } from './staleness.ts';
import { measureTail } from './uncommitted-tail.ts';
import { piggybackVariants, plainVariants, smallWriteQuorum, withoutPreVote } from './variants.ts';
import type { Variant } from './variants.ts';
import { defaultTimes, setupOf } from './variant-parts.ts';
import { equalTimers, toleranceOf } from '../faults/tolerance.ts';
import { failoverPauseMs } from '../faults/fault-run.ts';
import { rounded, valueBytes } from '../virtual/experiment.ts';
import { quantile } from '../../measure/statistics/median.ts';

const settings = { valueBytes, failoverTrials: 10, ...defaultTimes, finalizeWaitMs };

/** The options of {@link compareSimulated}. */
export interface SimulatedChoice {
  readonly version: string;
  readonly seed: number;
  /** The number of failovers per protocol, cluster size and kind of failure. Default: 10. */
  readonly failoverTrials?: number;
  /** The cluster sizes to measure. Default: 3, 5 and 7. */
  readonly sizes?: readonly number[];
  /** The virtual seconds of heartbeats to record on each network. Default: 300. */
  readonly detectorSeconds?: number;
}

/** A running comparison. It yields a description of the next step between trials, and finally returns the result. */
export type Comparison<T> = Generator<string, T>;

/**
 * Compares the protocols in virtual time. The same options give the same result on every machine. The generator throws if the
 * simulator finds a violated invariant.
 *
 * @example
 * ```ts
 * const steps = compareSimulated({ version: '0.0.0', seed: 1, sizes: [3] });
 * let step = steps.next();
 * while (step.done !== true) step = steps.next();
 * console.log(markdownReport(reportDocument({ simulated: step.value })));
 * ```
 */
export function* compareSimulated(choice: SimulatedChoice): Comparison<SimulatedResult> {
  const { version, seed, failoverTrials = settings.failoverTrials, sizes = [3, 5, 7], detectorSeconds = 300 } = choice;
  const measured = {
    commits: yield* commits({ variants: [...plainVariants, ...piggybackVariants], sizes, together: [1, 10], seed }),
    failovers: yield* failovers({ variants: [...plainVariants, withoutPreVote], sizes, trials: failoverTrials, seed }),
    regions: { ...fiveRegions, placements: yield* placements(seed) },
    staleness: yield* staleness(seed),
    remainders: yield* remainders(seed),
    electability: yield* electability(seed),
    detectors: yield* detectors(seed, detectorSeconds),
  };
  return {
    format: simulatedFormat,
    version,
    seed,
    settings: { ...settings, failoverTrials },
    ...measured,
    findings: findingsOf(measured),
  };
}

/** Runs the part of the default comparison that the summary of `compare` shows. It takes a few seconds. */
export function* compareBriefly(version: string, seed = 1): Comparison<SimulatedAnswers> {
  const cases = {
    variants: plainVariants,
    sizes: [fiveRegions.names.length],
    seed,
    together: [1],
    trials: settings.failoverTrials,
  };
  const regions = { ...fiveRegions, placements: yield* placements(seed) };
  return { version, seed, settings, commits: yield* commits(cases), failovers: yield* failovers(cases), regions };
}

/** Protocol variants and cluster sizes to measure, and the seed. */
interface Cases {
  readonly variants: readonly Variant[];
  readonly sizes: readonly number[];
  readonly seed: number;
}

/** Measures the cost of a commit, for one command and for several in a turn of the leader. */
function* commits(cases: Cases & { readonly together: readonly number[] }): Comparison<readonly CommitRow[]> {
  const { variants, sizes, seed } = cases;
  const rows: CommitRow[] = [];
  for (const variant of variants) {
    for (const voters of sizes) {
      yield `a commit of ${nameOf(variant)}, ${voters} members`;
      for (const together of cases.together) {
        const cost = measureCommitCost(variant, voters, seed, { rounds: 10, together });
        rows.push({
          ...labelOf(variant),
          voters,
          together,
          messagesByKind: cost.messages,
          messages: compared(cost.messagesInAll, messagesOf(variant, voters, together)),
          bytes: cost.bytes,
          syncsPerMember: compared(cost.syncsPerMember, { least: 1 / together, most: 1 / together }),
          commitDelays: compared(cost.commitDelays, commitDelays),
        });
      }
    }
  }
  return rows;
}

/** Measures failovers after a killed leader and after a silent one. */
export function* failovers(cases: Cases & { readonly trials: number }): Comparison<readonly FailoverRow[]> {
  const { variants, sizes, seed, trials } = cases;
  const rows: FailoverRow[] = [];
  for (const variant of variants) {
    for (const voters of sizes) {
      const plain = setupOf(variant, voters, seed);
      const equal = setupOf(variant, voters, seed, { ...defaultTimes, ...equalTimers(plain, toleranceOf(plain)) });
      for (const loss of ['killed', 'power lost'] as const) {
        const found: FailoverDelay[] = [];
        const gapsMs: number[] = [];
        for (let trial = 0; trial < trials; trial++) {
          yield `failover ${trial + 1} of ${trials} of ${nameOf(variant)}, ${voters} members, ${loss}`;
          found.push(measureFailover(variant, voters, seedOf(seed, trial), loss));
          gapsMs.push(failoverPauseMs({ ...equal, seed: seedOf(seed, trial) }, loss));
        }
        rows.push({ ...failoverRow({ variant, voters, loss }, found), gapsMs: gapsMs.toSorted((a, b) => a - b) });
      }
    }
  }
  return [...rows.filter(({ loss }) => loss === 'killed'), ...rows.filter(({ loss }) => loss !== 'killed')];
}

function failoverRow(
  { variant, voters, loss }: { readonly variant: Variant; readonly voters: number; readonly loss: LeaderLoss },
  found: readonly FailoverDelay[],
): Omit<FailoverRow, 'gapsMs'> {
  const prediction = failoverOf(variant);
  const median = (what: keyof typeof prediction): Compared =>
    compared(spreadOf(found.map((one) => one[what])).median, prediction[what]);
  return {
    ...labelOf(variant),
    voters,
    loss,
    detectMs: spreadOf(found.map(({ detectMs }) => detectMs)),
    elected: median('elected'),
    ready: median('ready'),
    settled: median('settled'),
    firstCommit: median('firstCommit'),
    firstCommand: median('firstCommand'),
  };
}

/** Measures write latency across regions, for each region of the leader. */
function* placements(seed: number): Comparison<readonly PlacementRow[]> {
  const rows: PlacementRow[] = [];
  for (const variant of [...plainVariants, smallWriteQuorum]) {
    yield `${nameOf(variant)} in five regions`;
    const writeQuorum = variant === smallWriteQuorum ? 2 : 3;
    for (const [leader, clientMs] of measureRegions(variant, fiveRegions, seed).entries()) {
      const clients = fiveRegions.names.map((region, position) => ({
        region,
        measuredMs: clientMs[position] ?? Number.NaN,
        expectedMs: expectedLatencyMs(fiveRegions, position, leader, writeQuorum),
      }));
      rows.push({ ...labelOf(variant), leader: fiveRegions.names[leader] ?? '', clients });
    }
  }
  return rows;
}

function* staleness(seed: number): Comparison<readonly StalenessRow[]> {
  const rows: StalenessRow[] = [];
  for (const variant of [...plainVariants, ...piggybackVariants]) {
    yield `followers of ${nameOf(variant)}`;
    const { meanMs, mostMs } = measureStaleness(variant, 3, seed);
    const { mean, most } = stalenessOf(variant);
    rows.push({ ...labelOf(variant), meanMs: compared(meanMs, mean), mostMs: compared(mostMs, most) });
  }
  return rows;
}

function* remainders(seed: number): Comparison<readonly RemainderRow[]> {
  const rows: RemainderRow[] = [];
  for (const remainder of ['tail', 'lag'] as const) {
    for (const variant of plainVariants) {
      // A leader that gets no answers sends only its first window of 256 KiB, so a tail must fit into that.
      for (const bytes of [0, 16_000, 64_000, 240_000]) {
        yield `a ${remainder} of ${bytes} bytes in ${nameOf(variant)}`;
        rows.push({ ...labelOf(variant), remainder, bytes, ...measureTail(variant, remainder, bytes, seed) });
      }
    }
  }
  return rows;
}

function* electability(seed: number): Comparison<readonly ElectabilityRow[]> {
  const rows: ElectabilityRow[] = [];
  const voters = 5;
  for (const variant of [...plainVariants, smallWriteQuorum]) {
    for (const lost of [1, 2]) {
      yield `${nameOf(variant)} without ${lost} of ${voters}`;
      const alive = voters - lost;
      const elects = electsWithout(variant, voters, lost - 1, seed);
      rows.push({ ...labelOf(variant), voters, alive, elects, expected: alive >= (variant === smallWriteQuorum ? 4 : 3) });
    }
  }
  return rows;
}

function* detectors(seed: number, seconds: number): Comparison<DetectorStudy> {
  const rows = [];
  const random = createRandomSource(seed).stream(drawKinds.workload);
  for (const network of heartbeatNetworks) {
    yield `heartbeats: ${network.name}`;
    for (const trace of recordHeartbeats(network, seconds, seed)) {
      yield `failure detectors: ${network.name}, one heartbeat in ${trace.intervalMs} ms`;
      rows.push(...detectorRows({ scenario: network.name, trace }, random));
    }
  }
  return { seconds, peers: heartbeatSenders, load: 'nothing else', rows };
}

function labelOf({ protocol, option }: Variant): Pick<Variant, 'protocol' | 'option'> {
  return { protocol, option };
}

function nameOf({ protocol, option }: Variant): string {
  return option === '' ? protocol : `${protocol} (${option})`;
}

function seedOf(seed: number, trial: number): number {
  return (seed + trial) % Number.MAX_SAFE_INTEGER;
}

function spreadOf(values: readonly number[]): Spread {
  return { least: Math.min(...values), median: rounded(quantile(values, 0.5)), most: Math.max(...values) };
}
