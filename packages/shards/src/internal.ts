// Shared with the other packages of Quorate. Not for users: any release may change these names.
export { checkOptions } from './api/check-options.ts';
export { definitionFrames, maxFrameBytes, sliceFrame, sliceQuery, type SavedSpace } from './backups/backup-frames.ts';
export { FrameDecoder, type SavedSlice } from './backups/frame-decoder.ts';
export { SpaceRestore, withoutEffect } from './backups/space-restore.ts';
export type { Page } from './calls/reads.ts';
export type { RangeImage, SpaceImage, SpaceImages } from './snapshots/space-image.ts';
export type { SalvagedRange, SalvageReport, UnsettledTransaction } from './salvage/salvage-report.ts';
export { imageOfSalvaged, type SalvagedSpace } from './salvage/salvaged-space.ts';
export { SpaceSalvage, type Salvaged } from './salvage/space-salvage.ts';
export { decodeReport, machinesOf } from './salvage/program-terms.ts';
export { bytesOf, keyOf } from './keys.ts';
export type { DatabaseBatch, DatabaseView, RecordDatabase } from './engine/record-database.ts';
export type { EngineDatabase, EngineRequest } from './engine/record-engine.ts';
export { DurablePartition } from './engine/durable-partition.ts';
export { RecordStore } from './engine/record-store.ts';
export { sortedMap, type SortedMap } from './partition/sorted-map.ts';
export { NodeEngine } from './engine/node-engine.ts';
export { engineRule } from './engine/record-engine.ts';
