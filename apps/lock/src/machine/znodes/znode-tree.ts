import { lockRecordCodec } from '@quorate/codec-protobuf/lock';
import type { NodeRecord, TreeRecord } from '@quorate/codec-protobuf/lock';
import type { ApplySink, Stamp } from '@quorate/interface';
import { permissions } from '../../jute/codes.ts';
import type { CopyOnWrite, SnapshotPart } from '../copy-on-write.ts';
import { aclBytes, openAcl, shared } from './acl.ts';
import type { Acl } from './acl.ts';
import { aclMemory } from './znode-memory.ts';
import { isValidPath, parentOf, specialPaths } from './znode-path.ts';
import { ZnodeLinks } from './packed/znode-links.ts';
import { Flag, Int, Long, noRow } from './packed/znode-rows.ts';
import type { Row } from './packed/znode-rows.ts';
import { ZnodeStore } from './packed/znode-store.ts';
import { RowSnapshots } from './packed/row-snapshots.ts';
import type { TreeEvent } from './tree-event.ts';
import { Znode, viewsOf } from './znode.ts';
import type { ZnodeFields } from './znode.ts';

const readableAcl: Acl = [{ permissions: permissions.read, scheme: 'world', id: 'anyone' }];
const noSink: ApplySink = { awaited: false, reply: () => {}, emit: () => {} };

/** The tentative changes of a multi, which are rolled back if one of its operations fails. */
interface Transaction {
  readonly undo: (() => void)[];
  readonly events: TreeEvent[];
  readonly deleted: Row[];
}

/** The znode tree and its primitive operations. It validates nothing: `ZnodeWrites` decides which changes are allowed. */
export class ZnodeTree {
  /** The zxid of the latest command that affected znodes or a ZooKeeper connection, or 0 if there was none. */
  zxid = 0;
  /** The offset that is added to a command's ordinal to form its zxid. A migration sets it above the zxids of the source. */
  base = 0;
  /** The size of the tree: the sum of `bytes` over all znodes. */
  bytes = 0;
  /** The sum of `memoryBytes` over all znodes. */
  memoryBytes = 0;
  stamp: Stamp = { clusterMs: 0, wallMs: 0, ordinal: 0, index: 0 };
  private store = new ZnodeStore();
  private links = new ZnodeLinks(this.store);
  private snapshots = new RowSnapshots(this.store);
  /** The most recently stored ACL, kept for sharing, because clients tend to give many znodes the same one. */
  private recentAcl = openAcl;
  private readonly copyOnWrite: Pick<CopyOnWrite, 'begun'>;
  private out = noSink;
  private transaction: Transaction | undefined;

  constructor(copyOnWrite: Pick<CopyOnWrite, 'begun'>) {
    this.copyOnWrite = copyOnWrite;
    for (const path of Object.values(specialPaths)) {
      const acl = path === specialPaths.config ? readableAcl : openAcl;
      this.add(this.store.find(parentOf(path)), { path, data: new Uint8Array(0), acl, owner: 0, isContainer: false, ttlMs: 0 });
    }
  }

  get size(): number {
    return this.links.size;
  }

  get ephemeralCount(): number {
    return this.links.ephemeralCount;
  }

  /** The containers and TTL znodes, which the leader may delete automatically. */
  get perishable(): Set<Znode> {
    return new Set(this.eachPerishable());
  }

  /** Iterates over `perishable` without creating all views at once. */
  eachPerishable(): Iterable<Znode> {
    return viewsOf(this.store, this.links.firstPerishable, Int.groupLinks);
  }

  get(path: string): Znode | undefined {
    const row = this.store.find(path);
    return row === noRow ? undefined : new Znode(this.store, row, path);
  }

  /** All znodes, parents before their children. */
  *nodes(): Iterable<Znode> {
    for (const row of this.links.copyOrder()) if (row !== noRow) yield new Znode(this.store, row);
  }

  /** Returns the ids of the sessions that own ephemeral znodes. */
  owners(): Iterable<number> {
    return this.links.firstOwned.keys();
  }

  ephemeralsOf(session: number): Iterable<Znode> {
    return viewsOf(this.store, this.links.firstOwned.get(session) ?? noRow, Int.groupLinks);
  }

  /** The weight of a session's ephemeral znodes, as `treeLimits.ephemerals` counts it. */
  ownedWeight(session: number): number {
    return this.links.ownedWeights.get(session) ?? 0;
  }

  /** Must be called before each command. */
  begin(stamp: Stamp, out: ApplySink): void {
    this.stamp = stamp;
    this.out = out;
    this.snapshots.collect();
  }

  /** Assigns the current command its zxid, and returns it. */
  advance(): number {
    this.zxid = this.base + this.stamp.ordinal;
    return this.zxid;
  }

  emit(event: TreeEvent): void {
    if (this.transaction === undefined) this.out.emit(event);
    else this.transaction.events.push(event);
  }

  /** Runs `changes` as a transaction: if it returns false, all its changes are rolled back and its events are dropped. */
  atomically(changes: () => boolean): void {
    const transaction: Transaction = { undo: [], events: [], deleted: [] };
    this.transaction = transaction;
    const succeeded = changes();
    this.transaction = undefined;
    if (succeeded) {
      for (const row of transaction.deleted) this.snapshots.discard(row);
      for (const event of transaction.events) this.out.emit(event);
    } else for (const undo of transaction.undo.toReversed()) undo();
  }

  create(parent: Znode, fields: ZnodeFields): Znode {
    const { rows } = this.store;
    const zxid = this.advance();
    this.touch(parent.row);
    rows.addInt(parent.row, Int.created, 1);
    rows.setLong(parent.row, Long.pzxid, zxid);
    const node = this.add(parent.row, fields);
    const { row } = node;
    this.markModified(row);
    rows.setLong(row, Long.czxid, zxid);
    rows.setLong(row, Long.pzxid, zxid);
    rows.setLong(row, Long.ctime, node.mtime);
    this.transaction?.undo.push(() => {
      this.unlink(node);
      this.snapshots.discard(row);
    });
    this.emit({ type: 'node-created', node: node.retain() });
    return node;
  }

  delete(node: Znode): void {
    const { rows } = this.store;
    const parent = rows.int(node.row, Int.parent);
    this.touch(parent);
    rows.setLong(parent, Long.pzxid, this.advance());
    this.unlink(node);
    if (this.transaction === undefined) this.snapshots.discard(node.row);
    this.transaction?.deleted.push(node.row);
    this.transaction?.undo.push(() => this.link(node));
    this.emit({ type: 'node-deleted', node: node.retain() });
  }

  setData(node: Znode, data: Uint8Array | undefined): void {
    this.rewrite(node, data);
    this.store.rows.addInt(node.row, Int.version, 1);
    this.markModified(node.row);
    this.emit({ type: 'node-changed', node: node.retain() });
  }

  /** Replaces a znode's data without incrementing its version or emitting an event. */
  rewrite(node: Znode, data: Uint8Array | undefined): void {
    const { transaction } = this;
    const change = (data?.length ?? 0) - node.dataBytes;
    this.touch(node.row);
    if (transaction !== undefined) {
      const old = node.data;
      transaction.undo.push(() => this.rewrite(node, old));
    }
    this.bytes += change;
    this.memoryBytes += change;
    if (change !== 0) this.links.countAbove(node.row, 0, change);
    this.store.setData(node.row, data, transaction !== undefined);
  }

  /**
   * Replaces a znode's ACL. This cannot be rolled back, so it must not run inside `atomically`; a multi cannot contain a setACL.
   */
  setAcl(node: Znode, acl: Acl): void {
    this.touch(node.row);
    this.bytes += aclBytes(acl) - aclBytes(node.acl);
    this.memoryBytes += aclMemory(acl) - aclMemory(node.acl);
    this.store.setAcl(node.row, (this.recentAcl = shared(acl, this.recentAcl)));
    this.store.rows.addInt(node.row, Int.aversion, 1);
    this.advance();
  }

  /**
   * Starts the tree's parts of a snapshot, which the caller must close. A tree that was never used has no parts, so that version
   * 1 members can read the snapshot.
   */
  parts(): readonly SnapshotPart[] {
    if (this.zxid === 0) return [];
    const head: TreeRecord = { kind: 'tree', zxid: this.zxid, base: this.base };
    const { store } = this;
    const reader = this.snapshots.begin(this.links.copyOrder());
    const encode = (row: Row): Uint8Array => lockRecordCodec.encode(new Znode(store, row).record());
    return [
      { born: 0, record: () => head },
      { next: () => reader.next(encode), close: () => reader.close() },
    ];
  }

  /** Empties the tree before the znodes of a snapshot are added. */
  restoreHead({ zxid, base }: TreeRecord): void {
    this.zxid = zxid;
    this.base = base;
    this.bytes = 0;
    this.memoryBytes = 0;
    this.store = new ZnodeStore();
    this.links = new ZnodeLinks(this.store);
    this.snapshots = new RowSnapshots(this.store);
  }

  /** Adds a znode from a snapshot. Returns false if the record is invalid, a duplicate, or has no parent. */
  restoreNode(record: NodeRecord): boolean {
    const { store } = this;
    const { path, owner, isContainer, ttlMs } = record;
    const parent = store.find(parentOf(path));
    if (!isValidPath(path) || store.find(path) !== noRow || (owner !== 0 && (isContainer || ttlMs > 0))) return false;
    if (parent === noRow && path !== specialPaths.root) return false;
    const entries = record.acl.map(({ permissions: bits, scheme, id }) => ({ permissions: bits | 0, scheme, id }));
    const acl = entries.length === 0 ? openAcl : shared(entries, openAcl);
    const { row } = this.add(parent, { path, data: record.isNull ? undefined : record.data, acl, owner, isContainer, ttlMs });
    const { rows } = store;
    rows.setInt(row, Int.created, record.created);
    rows.setInt(row, Int.version, record.version);
    rows.setInt(row, Int.aversion, record.aversion);
    rows.setLong(row, Long.czxid, record.czxid);
    rows.setLong(row, Long.mzxid, record.mzxid);
    rows.setLong(row, Long.pzxid, record.pzxid);
    rows.setLong(row, Long.ctime, record.ctime);
    rows.setLong(row, Long.mtime, record.mtime);
    rows.setLong(row, Long.changedMs, record.changedMs);
    return true;
  }

  private add(parent: Row, { path, data, acl, owner, isContainer, ttlMs }: ZnodeFields): Znode {
    const { store } = this;
    const row = store.add(parent, path, data);
    if (acl !== openAcl) store.setAcl(row, (this.recentAcl = shared(shared(acl, this.recentAcl), store.aclOf(parent))));
    store.rows.setFlag(row, Flag.container, isContainer);
    store.rows.setInt(row, Int.born, this.copyOnWrite.begun);
    store.rows.setLong(row, Long.owner, owner);
    store.rows.setLong(row, Long.ttlMs, ttlMs);
    const node = new Znode(store, row, path);
    this.link(node);
    return node;
  }

  private markModified(row: Row): void {
    const { rows } = this.store;
    rows.setLong(row, Long.mzxid, this.advance());
    rows.setLong(row, Long.mtime, Math.max(0, Math.floor(this.stamp.wallMs)));
    rows.setLong(row, Long.changedMs, Math.floor(this.stamp.clusterMs));
  }

  /** Must be called before each change of a row, so that its old content can be preserved. */
  private touch(row: Row): void {
    this.snapshots.touch(row);
    if (this.transaction === undefined) return;
    const { rows } = this.store;
    const { created, version, mzxid, pzxid, mtime, changedMs } = new Znode(this.store, row);
    this.transaction.undo.push(() => {
      rows.setInt(row, Int.created, created);
      rows.setInt(row, Int.version, version);
      rows.setLong(row, Long.mzxid, mzxid);
      rows.setLong(row, Long.pzxid, pzxid);
      rows.setLong(row, Long.mtime, mtime);
      rows.setLong(row, Long.changedMs, changedMs);
    });
  }

  private link(node: Znode): void {
    this.links.link(node.row);
    this.bytes += node.bytes;
    this.memoryBytes += node.memoryBytes;
  }

  private unlink(node: Znode): void {
    this.links.unlink(node.row);
    this.bytes -= node.bytes;
    this.memoryBytes -= node.memoryBytes;
  }
}
