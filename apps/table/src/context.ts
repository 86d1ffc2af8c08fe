import { ConsensusError } from '@quorate/interface';
import type { Host } from '@quorate/interface';
import { scaledWaitMs } from '@quorate/runtime/internal';
import type { ShardNode } from '@quorate/shards';
import type { Catalog } from './storage/catalog.ts';
import type { recordKinds } from './storage/record-kinds.ts';

export type TableNode = ShardNode<typeof recordKinds>;

/** What the calls of the API work with. */
export interface CallContext {
  readonly node: TableNode;
  readonly host: Host;
  readonly catalog: Catalog;
}

/** Returns how long a call waits for a quorum, or for a locked item. */
export function callTimeoutOf(electionTimeoutMs?: number): number {
  return scaledWaitMs(5000, electionTimeoutMs);
}

/** True unless the error is one that a healthy service must expect, such as a conflict, overload or a missing quorum. */
export function isDefect(error: unknown): boolean {
  return !(error instanceof ConsensusError) || error.code === 'E_USAGE' || error.code === 'E_STATE_MACHINE';
}
