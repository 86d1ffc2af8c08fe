import type { Host } from '@quorate/interface';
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

/** How long a call waits for a quorum, or for a locked item. */
export const callTimeoutMs = 5000;
