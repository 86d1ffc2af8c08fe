import { lockLimits } from '../../machine/lock-limits.ts';
import { compareUtf16 } from '../../machine/locks/lock-command-handler.ts';
import { contenderOf, queueOf, type Contender } from '../../machine/znodes/lock-queue.ts';
import type { Znode } from '../../machine/znodes/znode.ts';
import { firstInOrder } from './paging.ts';
import type { JsonSchema } from '../json-schema.ts';
import { count, list, more, record, text } from '../schemas.ts';
import type { TreeView } from '../tree-access.ts';

const utf8 = new TextDecoder();
/** Lists truncate each znode's data to this size, because one znode can hold a megabyte and a list can have thousands. */
const listedBytes = 256;
const listedNameLength = 1024;

export const contenderSchema: JsonSchema = record({
  node: text(`the name of the lock znode, or its last ${listedNameLength} characters`),
  mode: { type: 'string', enum: ['exclusive', 'shared'] },
  session: count('the session that owns the znode, or 0 if it is not ephemeral or the caller may not read it'),
  token: count('the czxid of the znode, which is its fencing token once it holds the lock, or 0 if the caller may not read it'),
  metadata: text(
    `the first ${lockLimits.metadataBytes} bytes of the znode's data, or the first ${listedBytes} in a list of locks`,
  ),
});

export const nodeLockSchema: JsonSchema = record({
  path: text('the parent path of the lock znodes'),
  holders: list(contenderSchema),
  waiters: list(contenderSchema),
  holding: count('the total number of holders, including those that are not listed'),
  waiting: count('the total number of waiters, including those that are not listed'),
});

export const nodeLockListSchema: JsonSchema = record({ locks: list(nodeLockSchema), more });

/** Describes the queue below a path that the caller may read, with at most `limit` holders and as many waiters. */
export function nodeLockJson(view: TreeView, path: string, limit: number): object {
  return describe(view, path, { limit, bytes: lockLimits.metadataBytes });
}

/** Returns one page of node locks. It includes only those that the caller could also find by walking the tree from the root. */
export function listNodeLocks(view: TreeView, after: string, limit: number): object {
  const parents = new Map<number, Znode>();
  for (const session of view.tree.owners()) {
    for (const node of view.tree.ephemeralsOf(session)) {
      const { parent = node } = node;
      if (!parents.has(parent.row) && contenderOf(node) !== undefined) parents.set(parent.row, parent);
    }
  }
  const page = firstInOrder(parents.values(), limit, {
    wanted: (parent) => parent.path > after && isFindable(view, parent),
    compare: (one, other) => compareUtf16(one.path, other.path),
    lengthOf: ({ path }) => path.length,
  });
  const extent = { limit: lockLimits.listedHolders, bytes: listedBytes };
  return { locks: page.items.map(({ path }) => describe(view, path, extent)), more: page.more };
}

function isFindable(view: TreeView, node: Znode): boolean {
  for (let at: Znode | undefined = node; at !== undefined; at = at.parent) if (!view.may(at)) return false;
  return true;
}

function describe(view: TreeView, path: string, { limit, bytes }: { readonly limit: number; readonly bytes: number }): object {
  const { contenders, holding } = queueOf(view.tree.get(path));
  const json = ({ node, isShared }: Contender): object => {
    const { owner = 0, czxid = 0, data } = view.may(node) ? node : {};
    return {
      // The end has the marker and the sequence number.
      node: node.name.slice(-listedNameLength),
      mode: isShared ? 'shared' : 'exclusive',
      session: owner,
      token: czxid,
      metadata: utf8.decode(data?.subarray(0, bytes)),
    };
  };
  return {
    path,
    holders: contenders.slice(0, Math.min(holding, limit)).map(json),
    waiters: contenders.slice(holding, holding + limit).map(json),
    holding,
    waiting: contenders.length - holding,
  };
}
