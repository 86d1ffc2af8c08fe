import type { Plan, SimulationContext } from '@quorate/simulator';
import type { SimulatedService } from '@quorate/testing/seeds';
import type { ProtocolUnderTest } from './protocols.ts';
import type { CheckedWorkload } from './workloads/workload.ts';

/** A replicated service as the simulation sees it: its state machine and its workload. */
export interface ServiceUnderTest extends SimulatedService {
  /** The value of `--workload` that selects the service. */
  readonly name: string;
  /** The default of `--seconds` for `run`, `replay`, `shrink` and `view`. Default: 60. */
  readonly seconds?: number;
  /** Turns the plan that a seed gives plain members into this service's. Default: it stays as it is. */
  readonly adaptPlan?: (plan: Plan) => Plan;
  /** Creates the workload. If `protocol` is given, the workload may start further clusters to test disaster recovery. */
  workload(scene: SimulationContext, protocol?: ProtocolUnderTest): CheckedWorkload;
}
