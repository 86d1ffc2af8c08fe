/**
 * Failure detectors with a common interface, and tools to compare them by replaying recorded or generated heartbeats.
 *
 * @packageDocumentation
 */

// For users.
export { fixedTimeout } from './strategies/fixed-timeout.ts';
export type { FixedTimeoutOptions } from './strategies/fixed-timeout.ts';
export { bertier } from './strategies/bertier.ts';
export type { BertierOptions } from './strategies/bertier.ts';
export { chen } from './strategies/chen.ts';
export type { ChenOptions } from './strategies/chen.ts';
export { phiAccrual } from './strategies/phi-accrual.ts';
export type { PhiAccrualOptions } from './strategies/phi-accrual.ts';
export { stallMeter } from './stalls/stall-meter.ts';
export type { Stall, StallMeter, StallMeterOptions } from './stalls/stall-meter.ts';
export { ExpiryTracker } from './expiry/expiry-tracker.ts';
export type { ExpiryTrackerOptions } from './expiry/expiry-tracker.ts';
export { expiryTimer } from './stalls/expiry-timer.ts';
export type { ExpiryTimer, ExpiryTimerOptions } from './stalls/expiry-timer.ts';

// For comparing strategies.
export type { Arrival, ArrivalTrace, PeerTrace } from './traces/arrival-trace.ts';
export { cutTrace } from './traces/cut-trace.ts';
export type { TraceCut } from './traces/cut-trace.ts';
export { measureQuality } from './evaluation/detection-quality.ts';
export type { DetectionQuality } from './evaluation/detection-quality.ts';
export { formatTradeOff } from './evaluation/format-trade-off.ts';
export type { TraceSize } from './traces/generate-trace.ts';
export { replayTrace } from './evaluation/replay.ts';
export type { PeerReplay } from './evaluation/replay.ts';
export { standardScenarios } from './traces/scenarios.ts';
export type { Pauses, Scenario } from './traces/scenarios.ts';
export { traceRecorder } from './traces/trace-recorder.ts';
export type { TraceRecorder, TraceRecorderOptions } from './traces/trace-recorder.ts';
export { tradeOff } from './evaluation/trade-off.ts';
export type { TradeOffRow, TradeOffSetup } from './evaluation/trade-off.ts';
