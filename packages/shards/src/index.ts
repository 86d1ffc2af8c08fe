/**
 * Spreads ordered records over many consensus groups, splits them as they grow, and runs strictly serialisable transactions across them. Start
 * with {@link openNode}; `@quorate/server` adds defaults for Node.
 *
 * @packageDocumentation
 */

export { openNode } from './api/open-node.ts';
export { ConsensusError } from '@quorate/interface';
export type { NodeOptions, ShardNode, SpaceOptions } from './api/open-node.ts';
export type { RecordEngine } from './engine/record-engine.ts';
export type { ByteRecordKind, RecordContext, RecordKind, RecordKinds, RecordResult } from './api/record-kinds.ts';
export type { ScanEntry, ScanOptions } from './api/scan.ts';
export type { Snapshot, SnapshotOptions, SpaceSnapshot } from './api/snapshot.ts';
export type { Space, SpaceOf, SpaceUpdate, StepOptions, UpdateOptions } from './api/space.ts';
export type { CreateSpaceOptions, SpaceCalls } from './api/space-calls.ts';
export type { PartitionInfo, Range, SpaceInfo } from './api/space-info.ts';
export { isRefused } from './api/steps.ts';
export type { Refusal, RefusedError, ResultsOf, Step, Versioned } from './api/steps.ts';
