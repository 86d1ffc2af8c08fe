/**
 * Virtual time, network, disks and faults for deterministic simulation of whole clusters.
 *
 * @packageDocumentation
 */

// Running a plan and reading its result.
export { simulate, simulateFaultPhase } from './simulation.ts';
export type { SimulationContext, SimulationResult, SimulationSetup, Workload } from './simulation.ts';
export { drawPlan } from './plan/draw-plan.ts';
export type { PlanChoice } from './plan/draw-plan.ts';
export type { DiskPlan, EnginesPlan, NodeAction, NodesPlan, Plan, PlannedCall, WorkloadPlan } from './plan/plan.ts';
export { faultKinds } from './plan/action.ts';
export type { Action, FaultKind } from './plan/action.ts';
export type { Violation } from './recording/ledger.ts';
export { invariantDescriptions } from './invariants/descriptions.ts';
export type { InvariantName } from './invariants/descriptions.ts';

// Writing assemblies, workloads, invariants and injected bugs.
export type { Assembly, AssemblyContext, MemberParts, NodeParts, BugInjectors } from './cluster/assembly.ts';
export { createRandomSource } from './random-source.ts';
export type { RandomSource } from './random-source.ts';
export { Ledger } from './recording/ledger.ts';
export type { ConfigHistory } from './recording/config-history.ts';
export type { CommittedEntry, MemberRecord } from './recording/ledger.ts';
export type { Observer, ProcessEnd } from './recording/observer.ts';
export type { MessageWatcher, SentMessage } from './recording/message-tap.ts';
export type { ShadowLog } from './recording/shadow-log.ts';
export type { SimCluster } from './cluster/sim-cluster.ts';
export type { SimMember } from './cluster/sim-member.ts';
export { SimGroup } from './cluster/sim-group.ts';
export type { GroupSetup } from './cluster/sim-group.ts';
export type { Nemesis } from './faults/nemesis.ts';
export type { WholeRead } from './load/large-reads.ts';
export type { LoadCommand } from './load/overload.ts';
export type { BandwidthLimit, NetworkCounters, NetworkFaults } from './network/network-faults.ts';
export type { Distances } from './network/sim-network.ts';
export type { EventLoopModel, SimProcess } from './process.ts';
export { VirtualTime } from './scheduler.ts';
export type { Scheduled, Scheduler } from './scheduler.ts';
export type { SimClientProcess, World } from './world.ts';
export { diskEventKinds } from './disk/disk-events.ts';
export type { DiskCounts, DiskEvent, DiskEventKind } from './disk/disk-events.ts';
export { healthyDisk } from './disk/disk-faults.ts';
export type { DiskFaults, Latency, SyncFault, SyncFaultKind, UnreadableRange } from './disk/disk-faults.ts';
export type { ProcessHandle, SimMediumOptions } from './disk/medium-core.ts';
export { SimMedium } from './disk/sim-medium.ts';
export type { DiskReport, MediumImage, BitFlip } from './disk/sim-medium.ts';

// Running other programs on simulated machines.
export { createMachines } from './machines.ts';
export type { SimBoot, SimMachines } from './machines.ts';
