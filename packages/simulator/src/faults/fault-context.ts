import type { MemberId } from '@quorate/interface';
import type { SimCluster } from '../cluster/sim-cluster.ts';
import type { Plan } from '../plan/plan.ts';
import type { World } from '../world.ts';
import type { Supervisor } from './supervisor.ts';

/** The part of the `Nemesis` that the individual faults use. */
export interface FaultContext {
  readonly world: World;
  readonly cluster: SimCluster;
  readonly plan: Plan;
  /** See `Workload.commandOf`. */
  readonly commandOf?: ((applied: Uint8Array) => Uint8Array) | undefined;
  readonly supervisor: Supervisor;
  /** Calls `run` after a delay, unless the fault phase has ended by then. */
  later(afterMs: number, run: () => void): void;
  /** Allows the member to exit with a disk error for the next `forMs`, plus a grace period. */
  suspectDisk(member: MemberId, forMs: number): void;
}
