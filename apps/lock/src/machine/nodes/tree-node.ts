import type { NodeRecord } from '@quorate/codec-protobuf/lock';
import type { JuteWriter } from '../../jute/jute-writer.ts';
import type { Recorded } from '../moments.ts';
import { openAcl, shared } from './acl.ts';
import type { Acl } from './acl.ts';

const noBytes = new Uint8Array(0);
/** About what a node needs in memory beside its path, data and list. */
const overheadBytes = 512;

/** What a create decides about a node. */
export interface NodeFields {
  readonly path: string;
  /** Undefined: null, which clients tell from no bytes. It is copied. */
  readonly data: Uint8Array | undefined;
  readonly acl: Acl;
  /** The session with which the node ends; 0: it is not ephemeral. */
  readonly owner: number;
  readonly isContainer: boolean;
  /** 0: it has no time to live. */
  readonly ttlMs: number;
}

/** A node of the tree. Only `NodeTree` changes it. */
export class TreeNode implements Recorded {
  readonly born: number;
  readonly path: string;
  /** Undefined for the root. */
  readonly parent: TreeNode | undefined;
  readonly owner: number;
  readonly isContainer: boolean;
  readonly ttlMs: number;
  /** May be overwritten in place: copy what is kept. */
  data: Uint8Array | undefined;
  acl: Acl;
  /** In the order of their creation; undefined: there are none. */
  children: Set<TreeNode> | undefined = undefined;
  /** The number of children that were ever created, which is the number of the next sequential one. */
  created = 0;
  version = 0;
  aversion = 0;
  czxid = 0;
  mzxid = 0;
  pzxid = 0;
  ctime = 0;
  mtime = 0;
  /** The cluster's time of the last change of the data, from which a time to live counts. `mtime` is a wall clock, which can jump. */
  changedMs = 0;

  constructor(born: number, parent: TreeNode | undefined, fields: NodeFields) {
    this.born = born;
    this.path = fields.path;
    this.parent = parent;
    this.owner = fields.owner;
    this.isContainer = fields.isContainer;
    this.ttlMs = fields.ttlMs;
    this.data = fields.data && new Uint8Array(fields.data);
    this.acl = shared(fields.acl, parent?.acl ?? openAcl);
  }

  static restore(born: number, parent: TreeNode | undefined, record: NodeRecord): TreeNode {
    const entries = record.acl.map(({ permissions, scheme, id }) => ({ permissions: permissions | 0, scheme, id }));
    const acl = entries.length === 0 ? openAcl : shared(entries, openAcl);
    const node = new TreeNode(born, parent, { ...record, data: record.isNull ? undefined : record.data, acl });
    node.created = record.created | 0;
    node.version = record.version | 0;
    node.aversion = record.aversion | 0;
    node.czxid = record.czxid;
    node.mzxid = record.mzxid;
    node.pzxid = record.pzxid;
    node.ctime = record.ctime;
    node.mtime = record.mtime;
    node.changedMs = record.changedMs;
    return node;
  }

  /** Where the node's own name begins in its path. */
  get nameAt(): number {
    return this.path.lastIndexOf('/') + 1;
  }

  get childCount(): number {
    return this.children?.size ?? 0;
  }

  /** Creations and deletions of children together. */
  get cversion(): number {
    return (2 * this.created - this.childCount) | 0;
  }

  get dataBytes(): number {
    return this.data?.length ?? 0;
  }

  /** What the node counts against the size of the tree. */
  get bytes(): number {
    const aclBytes = this.acl === openAcl ? 0 : this.acl.reduce((sum, { id }) => sum + id.length + 16, 0);
    return overheadBytes + this.path.length + this.dataBytes + aclBytes;
  }

  writeStat(writer: JuteWriter): void {
    const { childCount } = this;
    writer.long(this.czxid).long(this.mzxid).long(this.ctime).long(this.mtime).int(this.version);
    writer.int(this.cversion);
    writer.int(this.aversion).long(this.owner).int(this.dataBytes).int(childCount).long(this.pzxid);
  }

  record(): NodeRecord {
    const { path, owner, isContainer, ttlMs, czxid, mzxid, pzxid, ctime, mtime, changedMs } = this;
    return {
      kind: 'node',
      path,
      data: this.data ?? noBytes,
      isNull: this.data === undefined,
      acl:
        this.acl === openAcl
          ? []
          : this.acl.map(({ permissions, scheme, id }) => ({ permissions: permissions >>> 0, scheme, id })),
      owner,
      isContainer,
      ttlMs,
      created: this.created >>> 0,
      version: this.version >>> 0,
      aversion: this.aversion >>> 0,
      czxid,
      mzxid,
      pzxid,
      ctime,
      mtime,
      changedMs,
    };
  }
}
