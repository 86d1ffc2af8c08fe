import { crc32 as portableCrc32 } from '@quorate/interface';
import type { Crc32 } from '@quorate/interface';
import { simulate } from '@quorate/simulator';
import { skipStaleMembers, slowMemberRoomMs } from '@quorate/simulator/internal';
import type { BugInjectors, Observer, Plan, SimulationContext, SimulationResult } from '@quorate/simulator';
import { planOf as drawnPlan, simulationSetup } from '@quorate/testing/internal';
import { Coverage } from './coverage.ts';
import type { CoverageCounts, CoveragePoint } from './coverage.ts';
import { Engines } from './engines/engines.ts';
import { withEngines } from './engines/with-engines.ts';
import { baseWorkload } from './workloads/base-workload.ts';
import type { ProtocolUnderTest } from './protocols.ts';
import { protocolFor, quiesceObservers } from './quiesce/quiescing-run.ts';
import { scrubObservers } from './scrub/scrub-observers.ts';
import { withScrub } from './scrub/with-scrub.ts';
import { kvUnderTest, partitionsUnderTest } from './services.ts';
import type { ServiceUnderTest } from './service-under-test.ts';
import { hasSlowMember } from './slow-member.ts';
import type { CheckedWorkload, UnknownCall } from './workloads/workload.ts';

/** The arguments of {@link runSeed}. */
export interface SeedRun {
  readonly protocol: ProtocolUnderTest;
  /** Default: the key-value store. */
  readonly service?: ServiceUnderTest;
  readonly plan: Plan;
  readonly plants?: BugInjectors;
  /** The CRC-32 implementation. Default: the portable one, which is much slower than `crc32` from `node:zlib`. */
  readonly crc32?: Crc32;
  /** Returns additional observers of the run, for example for traces. */
  readonly watch?: (scene: SimulationContext) => readonly Observer[];
  /** Called at the end with the calls whose outcome is unknown. */
  readonly told?: (unknown: readonly UnknownCall[]) => void;
}

/** The result of a run. */
export interface SeedReport extends SimulationResult {
  readonly seed: number;
  readonly marks: CoverageCounts;
  readonly operations: number;
  readonly partitions: number;
  readonly unknownPartitions: number;
}

/** Draws the plan of a seed (an integer from 0 to 2⁵³ − 1), with a fault phase of `seconds` virtual seconds. Pass the `service` unless it runs on plain members. With the default of `groups`, a few seeds last longer. */
export function planOf(protocol: ProtocolUnderTest, seed: number, seconds: number, service?: ServiceUnderTest): Plan {
  const plan = longerPlan(protocol, seed, seconds, service) ?? drawnPlan(protocol, seed, seconds);
  // These workloads change the limits and the load of a complete plan.
  if (service?.name === 'kv-narrow' || service?.name === 'kv-light')
    return service.adaptPlan?.(withEngines(withScrub(plan))) ?? plan;
  const adapted = withScrub(service?.adaptPlan?.(plan) ?? plan);
  // Engines come with crashes, which the time limit under a network partition does not allow for.
  if (service === partitionsUnderTest) return adapted;
  // Partitions have a database of their own, and mutations need a state in memory.
  return ['shards', 'mutations'].includes(baseWorkload(service?.name ?? '')) ? adapted : withEngines(adapted);
}

/**
 * The default fault phase of groups has no room for a slow node. Only a third of the seeds that would draw one get a longer phase, because
 * nodes cost much CPU time.
 */
function longerPlan(protocol: ProtocolUnderTest, seed: number, seconds: number, service?: ServiceUnderTest): Plan | undefined {
  if (service?.name !== 'groups' || seconds !== service.seconds || seed % 3 !== 0) return undefined;
  const plan = drawnPlan(protocol, seed, slowMemberRoomMs / 1000);
  return hasSlowMember(plan) ? plan : undefined;
}

/**
 * Runs one plan synchronously, with the production replica, client, core, codec, journal and state machine. Violated invariants
 * are returned in `violations`, not thrown.
 *
 * @example
 * ```ts
 * const raft = protocolNamed('raft')!;
 * const { violations, traceHash } = runSeed({ protocol: raft, plan: planOf(raft, 17, 5) });
 * ```
 */
export function runSeed(run: SeedRun): SeedReport {
  const { service = kvUnderTest, plan, plants, watch, told, crc32 = portableCrc32 } = run;
  const protocol = protocolFor(run.protocol, plan);
  const coverage = new Coverage();
  const workloads: CheckedWorkload[] = [];
  const setup = simulationSetup(protocol, plan, service);
  let { assembly } = setup;
  const result = simulate({
    ...setup,
    assembly: (context) => assembly(context),
    crc32,
    tracing: true,
    workload: (scene) => {
      const workload = service.workload(scene, protocol);
      workloads.push(workload);
      const count = (mark: CoveragePoint): void => void (coverage.counts[mark] += 1);
      assembly = workload.assembly ?? (plan.engines && new Engines(scene, plan.engines, count).assembly(assembly)) ?? assembly;
      return workload;
    },
    observers: (scene) => [
      ...protocol.invariants(scene).map(skipStaleMembers),
      coverage.observer(scene),
      ...quiesceObservers(scene, coverage.counts),
      ...scrubObservers(scene),
      ...(watch?.(scene) ?? []),
    ],
    ...(plants === undefined ? {} : { plants }),
  });
  const { operations = 0, partitions = 0, unknownPartitions = 0 } = workloads[0]?.judgement ?? {};
  told?.(workloads[0]?.unknownCalls() ?? []);
  return {
    ...result,
    seed: plan.seed,
    marks: { ...coverage.counts, ...workloads[0]?.marks() },
    operations,
    partitions,
    unknownPartitions,
  };
}
