import type { NodeRecord, TreeRecord } from '@quorate/codec-protobuf/lock';
import type { ApplySink, Stamp } from '@quorate/interface';
import { permissions } from '../../jute/codes.ts';
import type { Moments, Recorded } from '../moments.ts';
import { openAcl } from './acl.ts';
import type { Acl } from './acl.ts';
import { isValidPath, parentOf, specialPaths } from './node-path.ts';
import type { TreeEvent } from './tree-event.ts';
import { TreeNode } from './tree-node.ts';
import type { NodeFields } from './tree-node.ts';

const readableAcl: Acl = [{ permissions: permissions.read, scheme: 'world', id: 'anyone' }];
const noSink: ApplySink = { awaited: false, reply: () => {}, emit: () => {} };

/** The changes of a multi that is not decided yet. */
interface Trial {
  readonly undo: (() => void)[];
  readonly events: TreeEvent[];
}

/** All nodes, and the changes that can be made to them. It checks nothing: `NodeWrites` decides which changes are allowed. */
export class NodeTree {
  /** The zxid of the newest command that concerned the tree or a connection; 0: there was none. */
  zxid = 0;
  /** A zxid is a command's ordinal plus this. A migration raises it above the zxids of its source. */
  base = 0;
  /** The sum of the nodes' `bytes`. */
  bytes = 0;
  /** Containers, and nodes with a time to live. */
  readonly perishable: Set<TreeNode> = new Set();
  stamp: Stamp = { clusterMs: 0, wallMs: 0, ordinal: 0, index: 0 };
  /** Parents come before their children. A restored member keeps this order, and with it that of all sets of nodes. */
  private readonly nodes = new Map<string, TreeNode>();
  private readonly owned = new Map<number, Set<TreeNode>>();
  private readonly moments: Moments;
  private out = noSink;
  private trial: Trial | undefined;

  constructor(moments: Moments) {
    this.moments = moments;
    for (const path of Object.values(specialPaths)) {
      const acl = path === specialPaths.config ? readableAcl : openAcl;
      const fields = { path, data: new Uint8Array(0), acl, owner: 0, isContainer: false, ttlMs: 0 };
      this.link(new TreeNode(moments.begun, this.get(parentOf(path)), fields));
    }
  }

  get size(): number {
    return this.nodes.size;
  }

  get ephemeralCount(): number {
    let count = 0;
    for (const nodes of this.owned.values()) count += nodes.size;
    return count;
  }

  get(path: string): TreeNode | undefined {
    return this.nodes.get(path);
  }

  /** The sessions that have ephemeral nodes. */
  owners(): Iterable<number> {
    return this.owned.keys();
  }

  ephemeralsOf(session: number): Iterable<TreeNode> {
    return this.owned.get(session) ?? [];
  }

  /** Called before each command. */
  begin(stamp: Stamp, out: ApplySink): void {
    this.stamp = stamp;
    this.out = out;
  }

  /** Gives the present command its zxid, and returns it. */
  advance(): number {
    this.zxid = this.base + this.stamp.ordinal;
    return this.zxid;
  }

  emit(event: TreeEvent): void {
    if (this.trial === undefined) this.out.emit(event);
    else this.trial.events.push(event);
  }

  /** Runs changes that all count, or none of them where `changes` returns false. */
  atomically(changes: () => boolean): void {
    const trial: Trial = { undo: [], events: [] };
    this.trial = trial;
    const succeeded = changes();
    this.trial = undefined;
    if (succeeded) for (const event of trial.events) this.out.emit(event);
    else for (const undo of trial.undo.toReversed()) undo();
  }

  create(parent: TreeNode, fields: NodeFields): TreeNode {
    const node = new TreeNode(this.moments.begun, parent, fields);
    this.touch(parent);
    parent.created = (parent.created + 1) | 0;
    node.czxid = node.mzxid = node.pzxid = parent.pzxid = this.advance();
    node.ctime = node.mtime = Math.max(0, Math.floor(this.stamp.wallMs));
    node.changedMs = Math.floor(this.stamp.clusterMs);
    this.link(node);
    this.trial?.undo.push(() => this.unlink(node));
    this.emit({ type: 'node-created', node });
    return node;
  }

  delete(node: TreeNode): void {
    const { parent = node } = node;
    this.touch(node);
    this.touch(parent);
    parent.pzxid = this.advance();
    this.unlink(node);
    this.trial?.undo.push(() => this.link(node));
    this.emit({ type: 'node-deleted', node });
  }

  setData(node: TreeNode, data: Uint8Array | undefined): void {
    this.rewrite(node, data);
    node.version = (node.version + 1) | 0;
    node.mzxid = this.advance();
    node.mtime = Math.max(0, Math.floor(this.stamp.wallMs));
    node.changedMs = Math.floor(this.stamp.clusterMs);
    this.emit({ type: 'node-changed', node });
  }

  /** Replaces the data without a new version or an event. */
  rewrite(node: TreeNode, data: Uint8Array | undefined): void {
    this.touch(node);
    this.bytes += (data?.length ?? 0) - node.dataBytes;
    // A new buffer costs more than the rest of a write. A trial needs the old one for its undo.
    if (this.trial === undefined && data !== undefined && node.data?.length === data.length) node.data.set(data);
    else node.data = data && new Uint8Array(data);
  }

  setAcl(node: TreeNode, acl: Acl): void {
    this.touch(node);
    this.bytes -= node.bytes;
    node.acl = acl;
    this.bytes += node.bytes;
    node.aversion = (node.aversion + 1) | 0;
    this.advance();
  }

  /** The parts of a snapshot. An unused tree has none, so that members of the first version can read the snapshot. */
  parts(): readonly Recorded[] {
    if (this.zxid === 0) return [];
    const head: TreeRecord = { kind: 'tree', zxid: this.zxid, base: this.base };
    return [{ born: 0, record: () => head }, ...this.nodes.values()];
  }

  /** Empties the tree for the nodes of a snapshot. */
  restoreHead({ zxid, base }: TreeRecord): void {
    this.zxid = zxid;
    this.base = base;
    this.bytes = 0;
    this.nodes.clear();
  }

  /** Adds a node as it was recorded. Returns false where it exists already, or its parent does not. */
  restoreNode(record: NodeRecord): boolean {
    const parent = this.get(parentOf(record.path));
    if (!isValidPath(record.path) || this.nodes.has(record.path)) return false;
    if (parent === undefined && record.path !== specialPaths.root) return false;
    this.link(TreeNode.restore(this.moments.begun, parent, record));
    return true;
  }

  /** Must be called before each change of a node. */
  private touch(node: TreeNode): void {
    this.moments.touch(node);
    if (this.trial === undefined) return;
    const { data, acl, created, version, aversion, mzxid, pzxid, mtime, changedMs } = node;
    this.trial.undo.push(() => {
      this.bytes -= node.bytes;
      Object.assign(node, { data, acl, created, version, aversion, mzxid, pzxid, mtime, changedMs });
      this.bytes += node.bytes;
    });
  }

  private link(node: TreeNode): void {
    const { parent, owner } = node;
    this.nodes.set(node.path, node);
    this.bytes += node.bytes;
    if (parent !== undefined) (parent.children ??= new Set()).add(node);
    if (node.isContainer || node.ttlMs > 0) this.perishable.add(node);
    if (owner !== 0) this.owned.set(owner, (this.owned.get(owner) ?? new Set()).add(node));
  }

  private unlink(node: TreeNode): void {
    const { parent, owner } = node;
    this.nodes.delete(node.path);
    this.bytes -= node.bytes;
    parent?.children?.delete(node);
    if (parent?.children?.size === 0) parent.children = undefined;
    this.perishable.delete(node);
    const owned = this.owned.get(owner);
    if (owned?.delete(node) === true && owned.size === 0) this.owned.delete(owner);
  }
}
