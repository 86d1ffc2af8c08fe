/**
 * Types a config for `quorate-bench compare`, compares the protocols in virtual time, and renders reports of benchmark results. The `quorate-bench` command measures real
 * processes.
 *
 * @packageDocumentation
 */

// The config of `quorate-bench compare --config`.
export { defineConfig } from './config/bench-config.ts';
export type {
  BenchConfig,
  BuiltInWorkload,
  OperationContext,
  ProtocolContext,
  StateMachineWorkload,
  StateWorkload,
  StorageContext,
  System,
  TransportContext,
  Workload,
} from './config/bench-config.ts';

// Comparisons in virtual time, and reports. These functions are deterministic and also run in a browser.
export { compareSimulated } from './studies/simulated/compare-simulated.ts';
export type { Comparison, SimulatedChoice } from './studies/simulated/compare-simulated.ts';
export { htmlReport } from './report/html/html-report.ts';
export { reportDocument } from './report/report-document.ts';

// Types of the result files and of the reports.
export { resultFormat } from './report/result/bench-result.ts';
export type { BenchResult, RankingLimits, RunSettings, WarmUpSettings } from './report/result/bench-result.ts';
export type { Calibration, CodecCalibration, LoopbackCalibration, SyncCalibration } from './report/result/calibration.ts';
export type {
  CallFigures,
  Cell,
  CommitCost,
  Disturbance,
  Estimate,
  LoopSettings,
  OperationCounts,
  PartNames,
  ProcessCpu,
  Repeat,
  SystemUnderTest,
  Verdict,
  VerdictReason,
  WorkloadSettings,
} from './report/result/cell.ts';
export type { CheckPerf } from './report/result/check-perf.ts';
export type { DetectorRow, DetectorStudy } from './report/result/detectors.ts';
export type { FailoverCell, FailoverTrial } from './report/result/failover.ts';
export type { Group, PartRanking, RankedCell, Ratio, RatioMetric } from './report/result/group.ts';
export type { HandOver, HandOverRepeat } from './report/result/lock-handover.ts';
export type { Latency, LatencyBucket } from './report/result/latency.ts';
export type { ManyGroups } from './report/result/many-groups.ts';
export type { ShardStudy } from './report/result/shard-study.ts';
export type { Provenance } from './report/result/provenance.ts';
export type { Machine } from './report/result/machine.ts';
export type { FaultKind, FaultReport, NotMeasured, Warning } from './report/result/warning.ts';
export type { LoadCurve, LoadPoint } from './report/result/load-curve.ts';
export type { SimulatedRow, SimulatedSystems } from './report/result/simulated-systems.ts';
export type { Scorecard, Slice, StageRecord } from './report/result/scorecard.ts';
export type { ReportSource } from './report/report-source.ts';
export type { ReportDocument } from './report/document.ts';
export { simulatedFormat } from './studies/simulated/simulated-result.ts';
export type { SimulatedAnswers, SimulatedResult } from './studies/simulated/simulated-result.ts';
