import { anyVersion, createFlags, errorCodes, opCodes, permissions } from '../../jute/codes.ts';
import type { ErrorCode } from '../../jute/codes.ts';
import type { JuteWriter } from '../../jute/jute-writer.ts';
import { writeMultiEnd, writeMultiError, writeMultiHeader } from '../../jute/records.ts';
import { limitsSessions } from '../lock-limits.ts';
import type { MemoryBudget } from '../memory-budget.ts';
import { allows, resolveAcl } from './acl.ts';
import type { Caller } from './acl.ts';
import { aclMemory, znodeMemory } from './znode-memory.ts';
import { isSpecial, isValidPath, parentOf, sequenceSuffix } from './znode-path.ts';
import type { ZnodeTree } from './znode-tree.ts';
import { Quotas } from './quotas.ts';
import { treeLimits, weightOf } from './tree-limits.ts';
import type { ZnodeFields, Znode } from './znode.ts';
import { hasTtl, isCreate } from './write-request.ts';
import type { WriteRequest } from './write-request.ts';

/** The client that sent a write. */
export interface WriteClient extends Caller {
  readonly session: number;
}

const sequentialFlags = new Set<number>([createFlags.sequential, createFlags.ephemeralSequential, createFlags.sequentialTtl]);

/**
 * Validates and applies ZooKeeper writes. The checks run in ZooKeeper's order, so that a request with two faults gets the same
 * error as there.
 */
export class ZnodeWrites {
  private readonly tree: ZnodeTree;
  private readonly quotas: Quotas;
  private readonly budget: MemoryBudget;

  constructor(tree: ZnodeTree, budget: MemoryBudget) {
    this.budget = budget;
    this.tree = tree;
    this.quotas = new Quotas(tree);
  }

  /** Applies one write. If a client is waiting for the result, the body of the reply is appended to `reply`. */
  run(request: WriteRequest, client: WriteClient, reply: JuteWriter | undefined): ErrorCode {
    const { type } = request;
    const outcome = isCreate(type) ? this.create(request, client) : this.change(request, client);
    if (typeof outcome === 'number') return outcome;
    if (reply === undefined || type === opCodes.delete || type === opCodes.check) return errorCodes.ok;
    if (isCreate(type)) reply.text(outcome.path);
    if (type !== opCodes.create) outcome.writeStat(reply);
    return errorCodes.ok;
  }

  /** Applies all writes or none. The multi as a whole always succeeds, and its reply carries a result for each write. */
  multi(requests: readonly WriteRequest[], client: WriteClient, reply: JuteWriter | undefined): void {
    const before = reply?.length ?? 0;
    this.tree.atomically(() => {
      for (const [failed, request] of requests.entries()) {
        const { type } = request;
        if (reply !== undefined) writeMultiHeader(reply, isCreate(type) && type !== opCodes.create ? opCodes.create2 : type);
        const error = this.run(request, client, reply);
        if (error === errorCodes.ok) continue;
        if (reply === undefined) return false;
        reply.cut(before);
        for (let position = 0; position < requests.length; position++)
          writeMultiError(
            reply,
            position < failed ? errorCodes.ok : position === failed ? error : errorCodes.runtimeInconsistency,
          );
        return false;
      }
      return true;
    });
    if (reply !== undefined) writeMultiEnd(reply);
  }

  /** Creates a znode under an existing parent, without an ACL check. */
  add(parent: Znode, fields: ZnodeFields): Znode | ErrorCode {
    const { tree, quotas } = this;
    if (!isValidPath(fields.path)) return errorCodes.badArguments;
    if (tree.get(fields.path) !== undefined) return errorCodes.nodeExists;
    if (parent.owner !== 0) return errorCodes.noChildrenForEphemerals;
    const weight = fields.owner === 0 ? 0 : tree.ownedWeight(fields.owner) + weightOf(fields.path.length);
    if (weight > treeLimits.ephemerals && limitsSessions(tree.stamp)) return errorCodes.quotaExceeded;
    const bytes = fields.data?.length ?? 0;
    const isFull = tree.bytes > treeLimits.bytes || !this.budget.admits(znodeMemory(fields, fields.path.length, bytes));
    if (isFull || !quotas.admit(fields.path, { count: 1, bytes })) return errorCodes.quotaExceeded;
    const node = tree.create(parent, fields);
    quotas.created(node);
    return node;
  }

  /** Deletes a znode that has no children, without an ACL check. */
  remove(node: Znode): void {
    this.quotas.admit(node.path, { count: -1, bytes: -node.dataBytes });
    this.tree.delete(node);
  }

  private create(
    { type, path, data, acl: requested, number: flags, ttlMs }: WriteRequest,
    client: WriteClient,
  ): Znode | ErrorCode {
    const isTimed = type === opCodes.createTtl;
    // As in ZooKeeper, the operation type decides whether this is a container, regardless of the flags.
    const isContainer = type === opCodes.createContainer;
    const isEphemeral = !isContainer && (flags === createFlags.ephemeral || flags === createFlags.ephemeralSequential);
    if (flags < 0 || flags > createFlags.sequentialTtl || !hasParent(path)) return errorCodes.badArguments;
    if (isTimed !== hasTtl(flags) || (isTimed && (ttlMs < 1 || ttlMs > treeLimits.maxTtlMs))) return errorCodes.badArguments;
    const acl = resolveAcl(requested, client);
    if (acl === undefined) return errorCodes.invalidAcl;
    const parent = this.tree.get(parentOf(path));
    if (parent === undefined) return errorCodes.noNode;
    if (!allows(parent.acl, client, permissions.create)) return errorCodes.noAuth;
    return this.add(parent, {
      path: sequentialFlags.has(flags) ? path + sequenceSuffix(parent.created) : path,
      data,
      acl,
      owner: isEphemeral ? client.session : 0,
      isContainer,
      ttlMs: isTimed ? ttlMs : 0,
    });
  }

  private change(request: WriteRequest, client: WriteClient): Znode | ErrorCode {
    if (request.type === opCodes.delete) return this.delete(request, client);
    const node = this.tree.get(request.path);
    // An existing znode always has a valid path, so validate only if there is none.
    if (node === undefined && !isValidPath(request.path)) return errorCodes.badArguments;
    if (request.type === opCodes.setAcl) return this.setAcl(node, request, client);
    if (node === undefined) return errorCodes.noNode;
    const isCheck = request.type === opCodes.check;
    if (!allows(node.acl, client, isCheck ? permissions.read : permissions.write)) return errorCodes.noAuth;
    if (!isCheck) return this.setData(node, request);
    return matches(request, node.version) ? node : errorCodes.badVersion;
  }

  private setData(node: Znode, request: WriteRequest): Znode | ErrorCode {
    const { data } = request;
    const bytes = (data?.length ?? 0) - node.dataBytes;
    if (!matches(request, node.version))
      return this.quotas.refuses(node.path, { count: 0, bytes }) ? errorCodes.quotaExceeded : errorCodes.badVersion;
    if ((bytes > 0 && this.tree.bytes > treeLimits.bytes) || !this.budget.admits(bytes)) return errorCodes.quotaExceeded;
    if (bytes !== 0 && !this.quotas.admit(node.path, { count: 0, bytes })) return errorCodes.quotaExceeded;
    this.tree.setData(node, data);
    return node;
  }

  private setAcl(node: Znode | undefined, request: WriteRequest, client: WriteClient): Znode | ErrorCode {
    const acl = resolveAcl(request.acl, client);
    if (acl === undefined) return errorCodes.invalidAcl;
    if (node === undefined) return errorCodes.noNode;
    if (!allows(node.acl, client, permissions.admin)) return errorCodes.noAuth;
    if (!matches(request, node.aversion)) return errorCodes.badVersion;
    if (acl.length > node.acl.length && this.tree.bytes > treeLimits.bytes) return errorCodes.quotaExceeded;
    if (!this.budget.admits(aclMemory(acl) - aclMemory(node.acl))) return errorCodes.quotaExceeded;
    this.tree.setAcl(node, acl);
    return node;
  }

  private delete(request: WriteRequest, client: WriteClient): Znode | ErrorCode {
    const { path } = request;
    if (!hasParent(path) || isSpecial(path)) return errorCodes.badArguments;
    const node = this.tree.get(path);
    const parent = node?.parent ?? this.tree.get(parentOf(path));
    if (parent === undefined) return errorCodes.noNode;
    if (!allows(parent.acl, client, permissions.delete)) return errorCodes.noAuth;
    if (node === undefined) return errorCodes.noNode;
    if (!matches(request, node.version)) return errorCodes.badVersion;
    if (node.childCount > 0) return errorCodes.notEmpty;
    this.remove(node);
    return node;
  }
}

function hasParent(path: string): boolean {
  return path.includes('/') && !path.includes('\0');
}

function matches({ number: expected }: WriteRequest, version: number): boolean {
  return expected === anyVersion || expected === version;
}
