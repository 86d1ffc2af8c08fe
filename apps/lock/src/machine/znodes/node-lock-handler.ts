import type { ApplySink } from '@quorate/interface';
import { permissions } from '../../jute/codes.ts';
import { JuteReader } from '../../jute/jute-reader.ts';
import { limitsSessions, lockLimits } from '../lock-limits.ts';
import type { Outcome } from '../locks/lock-command-handler.ts';
import type { LockTable } from '../locks/lock-table.ts';
import type { RefusalCode } from '../refusal.ts';
import type { SessionRegistry } from '../sessions/session-registry.ts';
import { recoveryVersion } from '../version-3.ts';
import { allows } from './acl.ts';
import { lockNodePath, nodeOfRequest, queueOf } from './lock-queue.ts';
import { anonymousAt, readNodeLockFields } from './node-lock-commands.ts';
import type { NodeLockFields } from './node-lock-commands.ts';
import { isValidPath, parentOf, specialPaths } from './znode-path.ts';
import type { ZnodeTree } from './znode-tree.ts';
import type { ZnodeWrites } from './znode-writes.ts';
import { treeCommandKinds } from './tree-commands.ts';
import { treeLimits } from './tree-limits.ts';
import type { Znode } from './znode.ts';

const noBytes = new Uint8Array(0);

/** The permissions that acquiring a node lock needs on its path: to list the queue, and to create and delete a znode in it. */
const acquirePermissions = [permissions.read, permissions.create, permissions.delete];

/** The parts of the state that node locks change. */
export interface NodeLockParts {
  readonly tree: ZnodeTree;
  readonly writes: ZnodeWrites;
  readonly sessions: SessionRegistry;
  /** Records finished request numbers, which a session shares between ordinary locks and node locks. */
  readonly table: LockTable;
}

/** Applies the node lock commands, which let HTTP sessions join the same znode queues as Curator's and kazoo's locks. */
export class NodeLockHandler {
  private readonly parts: NodeLockParts;

  constructor(parts: NodeLockParts) {
    this.parts = parts;
  }

  /** Applies a znode command that `TreeCommandHandler` did not recognize. */
  apply(command: Uint8Array, out: ApplySink): Outcome {
    const fields = this.fieldsOf(command);
    if (fields === undefined) return 'E_MALFORMED';
    switch (command[1]) {
      case treeCommandKinds.acquireNodeLock:
        return this.problemOf(fields, acquirePermissions) ?? this.acquire(fields);
      case treeCommandKinds.cancelNodeLock:
        return this.problemOf(fields, [permissions.read, permissions.delete]) ?? this.cancel(fields);
      case treeCommandKinds.releaseNodeLock:
        return this.problemOf(fields, [permissions.read, permissions.delete]) ?? this.release(fields);
      case treeCommandKinds.closeSession:
        return this.closeSession(fields, out);
      default:
        return 'E_MALFORMED';
    }
  }

  /** Returns what `apply` would, if the command repeats an acquire whose znode exists, and so changes nothing. */
  repeated(command: Uint8Array): Exclude<Outcome, string> | undefined {
    const fields = command[1] === treeCommandKinds.acquireNodeLock ? this.fieldsOf(command) : undefined;
    if (fields === undefined || this.problemOf(fields, acquirePermissions) !== undefined) return undefined;
    const known =
      fields.request < 1 || fields.metadata.length > lockLimits.metadataBytes
        ? undefined
        : nodeOfRequest(this.parts.tree, fields);
    return known && stateOf(known);
  }

  private fieldsOf(command: Uint8Array): NodeLockFields | undefined {
    return readNodeLockFields(new JuteReader(command, 2), (this.parts.tree.stamp.version ?? recoveryVersion) >= recoveryVersion);
  }

  private problemOf(fields: NodeLockFields, wanted: readonly number[]): RefusalCode | undefined {
    const { session, path } = fields;
    if (!isLockPath(path)) return 'E_PATH';
    if (this.parts.sessions.get(session) === undefined) return 'E_NO_SESSION';
    const nearest = this.nearest(path);
    return wanted.every((permission) => may(nearest, fields, permission)) ? undefined : 'E_ACL';
  }

  private acquire(fields: NodeLockFields): Outcome {
    const { tree, table } = this.parts;
    const { session, path, request } = fields;
    if (request < 1) return 'E_REQUEST';
    if (fields.metadata.length > lockLimits.metadataBytes) return 'E_METADATA';
    const known = nodeOfRequest(tree, fields);
    if (known !== undefined) return stateOf(known);
    if (table.sessionLocks(session)?.isOver(request) === true) return 'E_REQUEST_OVER';
    const parent = tree.get(path);
    if ((parent?.childCount ?? 0) >= treeLimits.lockChildren && limitsSessions(tree.stamp)) return 'E_PATH';
    const { contenders } = queueOf(parent);
    if (!fields.waits && contenders.some(({ isShared }) => !isShared || !fields.isShared)) return 'E_LOCK_HELD';
    if (contenders.length >= lockLimits.waiters) return 'E_TOO_MANY_WAITERS';
    if (this.nearest(path).owner !== 0) return 'E_PATH';
    const node = this.join(fields);
    if (node === undefined) return 'E_QUOTA';
    // Record the request as finished right away: any client may delete the znode, and a delayed retry must not create another
    // one.
    table.finish(session, [request], false);
    return stateOf(node);
  }

  /** Atomically creates the request's lock znode and any missing parents. Returns undefined if that fails. */
  private join(fields: NodeLockFields): Znode | undefined {
    const { tree, writes } = this.parts;
    const { path, session, metadata, isShared } = fields;
    let node: Znode | undefined = this.nearest(path);
    // Parents are persistent znodes, not containers: kazoo creates its lock path only once, and would fail after a container was
    // deleted.
    const common = { acl: node.acl, isContainer: false, ttlMs: 0 };
    const addBelow = (parent: Znode): Znode | undefined => {
      const slash = path.indexOf('/', parent.path.length + 1);
      const own =
        parent.path === path
          ? { path: lockNodePath(fields, isShared, parent.created), data: metadata, owner: session }
          : { path: slash < 0 ? path : path.slice(0, slash), data: noBytes, owner: 0 };
      const added = writes.add(parent, { ...common, ...own });
      return typeof added === 'number' ? undefined : added;
    };
    tree.atomically(() => {
      while (node?.owner === 0) node = addBelow(node);
      return node !== undefined;
    });
    return node;
  }

  private cancel(fields: NodeLockFields): Outcome {
    const { tree, table, writes } = this.parts;
    const { session, request } = fields;
    if (request < 1) return 'E_REQUEST';
    const node = nodeOfRequest(tree, fields);
    const state = node && stateOf(node);
    if (state?.kind === 'granted') return state;
    if (node !== undefined) writes.remove(node);
    if (table.sessionLocks(session)?.isOver(request) !== true) table.finish(session, [request], false);
    return { kind: 'done' };
  }

  private release(fields: NodeLockFields): Outcome {
    const { tree, table, writes } = this.parts;
    const { session, request } = fields;
    const node = nodeOfRequest(tree, fields);
    const released = { kind: 'released', remaining: 0 } as const;
    if (node === undefined) return table.sessionLocks(session)?.endOf(request)?.released === true ? released : 'E_NOT_HELD';
    if (node.czxid !== fields.token) return 'E_NOT_HELD';
    writes.remove(node);
    table.finish(session, [request], true);
    return released;
  }

  /**
   * Closes a session if the caller may delete all of its ephemeral znodes. Without this check anyone could delete them, because
   * session ids are not secret.
   */
  private closeSession(fields: NodeLockFields, out: ApplySink): Outcome {
    const { session } = fields;
    const { tree, sessions } = this.parts;
    for (const node of tree.ephemeralsOf(session)) if (!may(node.parent ?? node, fields, permissions.delete)) return 'E_ACL';
    return sessions.close(session, out) ? { kind: 'done' } : 'E_NO_SESSION';
  }

  /**
   * Returns the znode at a path, or its nearest existing ancestor. New znodes inherit its ACL, so that they are no more
   * accessible than it is.
   */
  private nearest(path: string): Znode {
    return this.parts.tree.get(path) ?? this.nearest(parentOf(path));
  }
}

/** True if the HTTP API may create lock znodes under this path. */
export function isLockPath(path: string): boolean {
  const isReserved = path === specialPaths.root || `${path}/`.startsWith(`${specialPaths.own}/`);
  return path.length <= lockLimits.nameLength + 1 && isValidPath(path) && !isReserved;
}

function may({ acl }: Znode, { address, identities }: NodeLockFields, permission: number): boolean {
  return address !== '' && allows(acl, identities === undefined ? anonymousAt(address) : { identities }, permission);
}

function stateOf(node: Znode): Exclude<Outcome, string> {
  const { contenders, holding } = queueOf(node.parent);
  const position = contenders.findIndex((one) => one.node.row === node.row);
  return position >= 0 && position < holding
    ? { kind: 'granted', token: node.czxid, count: 1 }
    : { kind: 'queued', ahead: Math.max(position - holding, 0) };
}
