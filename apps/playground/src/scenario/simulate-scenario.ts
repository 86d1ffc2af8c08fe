import { argumentError, crc32 as portableCrc32 } from '@quorate/interface';
import type { CoreKind, Crc32 } from '@quorate/interface';
import { simulateFaultPhase } from '@quorate/simulator';
import { referencePlan } from '@quorate/simulator/internal';
import type { Observer, Plan, SimulationContext } from '@quorate/simulator';
import { simulationSetup } from '@quorate/testing/internal';
import type { SimulatedProtocol } from '@quorate/testing/seeds';
import type { Request } from '../recording/recording.ts';
import { checksumService } from './checksum-service.ts';
import { directWorkload } from './direct-workload.ts';
import { Operator } from './operator.ts';
import { requestWorkload } from './requests.ts';
import { machines, regionOf } from './scenario.ts';
import type { Scenario } from './scenario.ts';

/** The default `idleMs` of the real transports. */
const transportIdleMs = 5000;

/** The settings of {@link simulateScenario}. */
export interface ScenarioSetup {
  readonly untilMs?: number | undefined;
  readonly crc32?: Crc32;
  readonly limits?: Plan['limits'] | undefined;
  readonly tracing: boolean;
  /** Receives what each fault did. */
  readonly report: (text: string) => void;
  readonly watch: (scene: SimulationContext, core: CoreKind<never>) => readonly Observer[];
}

/** Runs a valid scenario without recording it. Throws `E_USAGE` if the core refuses the number of members. */
export function simulateScenario(
  scenario: Scenario,
  protocol: SimulatedProtocol,
  { untilMs = Number.POSITIVE_INFINITY, crc32 = portableCrc32, limits = {}, tracing, report, watch }: ScenarioSetup,
): { readonly result: ReturnType<typeof simulateFaultPhase>; readonly requests: readonly Request[] } {
  const plan = { ...planOf(scenario, Math.min(untilMs, scenario.seconds * 1000)), limits };
  const core = protocol.core(plan);
  const problem = core.votersProblem?.(scenario.members);
  if (problem !== undefined) throw argumentError(`${problem}. Choose another number of members.`);
  const requests: Request[] = [];
  const setup = simulationSetup(protocol, plan, checksumService);
  const result = simulateFaultPhase({
    ...setup,
    crc32,
    tracing,
    workload: (scene) => (scenario.bench === true ? directWorkload : requestWorkload)(scene, scenario, requests),
    observers: (scene) => {
      const operator = new Operator(scene, report);
      for (const fault of scenario.faults) scene.world.time.at(fault.atMs, () => operator.apply(fault));
      return watch(scene, core);
    },
  });
  return { result, requests };
}

function planOf(scenario: Scenario, chaosMs: number): Plan {
  const { seed, members, timeout, heartbeat, delay, loss, regions, distance, bench = false } = scenario;
  const reference = referencePlan(seed, chaosMs);
  const ids = Array.from({ length: machines }, (_, i) => i + 1);
  return {
    ...reference,
    voters: members,
    spares: machines - members,
    realCodec: bench,
    electionTimeoutMs: timeout,
    heartbeatMs: heartbeat,
    // An ordered link cannot lose a single message; it would close at every loss.
    delivery: loss > 0 ? 'datagram' : 'fifo',
    network: { ...reference.network, delayMs: delay, jitterMs: delay / 10, loss: loss / 100 },
    distancesMs: ids.map((a) => ids.map((b) => (regionOf(a, regions) === regionOf(b, regions) ? 0 : distance))),
    idleMs: bench ? transportIdleMs : Math.max(reference.idleMs, 2 * timeout),
    disk: { ...reference.disk, syncMs: 2 },
  };
}
