import type { NodeRecord } from '@quorate/codec-protobuf/lock';
import type { JuteWriter } from '../../jute/jute-writer.ts';
import { aclBytes, openAcl } from './acl.ts';
import type { Acl } from './acl.ts';
import { znodeMemory, znodeOverheadBytes } from './znode-memory.ts';
import { parentOf } from './znode-path.ts';
import { Flag, Int, Long, noRow } from './packed/znode-rows.ts';
import type { Row } from './packed/znode-rows.ts';
import type { ZnodeStore } from './packed/znode-store.ts';

const noBytes = new Uint8Array(0);

/** The fields of a znode that are chosen when it is created. */
export interface ZnodeFields {
  readonly path: string;
  /** The data, which is copied. Undefined is ZooKeeper's null, which clients distinguish from empty data. */
  readonly data: Uint8Array | undefined;
  readonly acl: Acl;
  /** The session that owns the znode, or 0 if it is not ephemeral. */
  readonly owner: number;
  readonly isContainer: boolean;
  /** The time to live, or 0 if the znode has none. */
  readonly ttlMs: number;
}

/** The saved content that a retained view shows after its znode is deleted. */
interface RetainedContent {
  /** The `Long` fields up to `ttlMs`, followed by the `Int` fields from `flags` up to `dataBytes`. */
  readonly numbers: readonly number[];
  readonly acl: Acl;
  readonly chunk: Uint8Array;
  readonly dataStart: number;
}

const nothingRetained: RetainedContent = { numbers: [], acl: [], chunk: noBytes, dataStart: 0 };
const intsAt = Long.ttlMs + 1 - Int.flags;

/**
 * A read-only view of a znode's current content. Views are created on demand, so two views of the same znode are different
 * objects. Once the znode is deleted and the next command has begun, a view from an event shows the content at that event, and
 * any other view is empty.
 */
export class Znode {
  /**
   * The znode's row in the store. It is unique among existing znodes, is reused after a deletion, and differs between members.
   */
  readonly row: Row;
  readonly #store: ZnodeStore;
  readonly #generation: number;
  #path: string | undefined;
  #retained = nothingRetained;

  constructor(store: ZnodeStore, row: Row, path?: string) {
    this.row = row;
    this.#store = store;
    this.#generation = store.rows.int(row, Int.generation);
    this.#path = path;
  }

  get path(): string {
    return (this.#path ??= this.#isLive ? this.#store.pathOf(this.row) : '');
  }

  /** The last segment of the path. It is cheaper to compute than `path`. */
  get name(): string {
    return this.#path === undefined && this.#isLive ? this.#store.nameOf(this.row) : this.path.slice(this.nameAt);
  }

  /** The offset in `path` at which the znode's own name begins. */
  get nameAt(): number {
    return this.#int(Int.pathLength) - this.#int(Int.nameLength);
  }

  /** The parent znode, or undefined for the root. */
  get parent(): Znode | undefined {
    const store = this.#store;
    const path = this.#path === undefined ? undefined : parentOf(this.#path);
    const row = this.#isLive ? store.rows.int(this.row, Int.parent) : store.find(path ?? '');
    return row === noRow ? undefined : new Znode(store, row, path);
  }

  /**
   * The children in creation order, or undefined if there are none. This creates all their views at once; `eachChild` creates
   * them lazily.
   */
  get children(): Set<Znode> | undefined {
    return this.childCount === 0 ? undefined : new Set(this.eachChild());
  }

  get childCount(): number {
    return this.#int(Int.childCount);
  }

  /** The number of snapshots that this member had started when the znode was created or restored. It differs between members. */
  get born(): number {
    return this.#int(Int.born);
  }

  get owner(): number {
    return this.#long(Long.owner);
  }

  get isContainer(): boolean {
    return (this.#int(Int.flags) & Flag.container) !== 0;
  }

  get ttlMs(): number {
    return this.#long(Long.ttlMs);
  }

  /** The data, or undefined for null. A later write may overwrite these bytes in place, so copy them if you keep them. */
  get data(): Uint8Array | undefined {
    if ((this.#int(Int.flags) & Flag.nullData) !== 0) return undefined;
    const isLive = this.#isLive;
    const start = isLive ? this.#store.dataStart(this.row) : this.#retained.dataStart;
    return (isLive ? this.#store.arena.bytesOf(this.row) : this.#retained.chunk).subarray(start, start + this.dataBytes);
  }

  get dataBytes(): number {
    return this.#int(Int.dataBytes);
  }

  get acl(): Acl {
    return this.#isLive ? this.#store.aclOf(this.row) : this.#retained.acl;
  }

  /** The number of children that were ever created, which is also the suffix of the next sequential child. */
  get created(): number {
    return this.#int(Int.created);
  }

  get version(): number {
    return this.#int(Int.version);
  }

  get aversion(): number {
    return this.#int(Int.aversion);
  }

  /** The number of times that a child was created or deleted. */
  get cversion(): number {
    return (2 * this.created - this.childCount) | 0;
  }

  get czxid(): number {
    return this.#long(Long.czxid);
  }

  get mzxid(): number {
    return this.#long(Long.mzxid);
  }

  get pzxid(): number {
    return this.#long(Long.pzxid);
  }

  get ctime(): number {
    return this.#long(Long.ctime);
  }

  get mtime(): number {
    return this.#long(Long.mtime);
  }

  /**
   * The cluster time of the last data change, from which the TTL counts. `mtime` is not used for that, because the wall clock can
   * jump.
   */
  get changedMs(): number {
    return this.#long(Long.changedMs);
  }

  /** The bytes that the znode counts against the size limit of the tree. */
  get bytes(): number {
    return znodeOverheadBytes + this.#int(Int.pathLength) + this.dataBytes + aclBytes(this.acl);
  }

  /** What the znode counts against the memory limit. */
  get memoryBytes(): number {
    return znodeMemory(this, this.#int(Int.pathLength), this.dataBytes);
  }

  /** The number of znodes in the subtree, including this one, and the size of their data. */
  get usage(): { readonly count: number; readonly bytes: number } {
    const { rows } = this.#store;
    const row = this.#liveRow;
    return { count: 1 + rows.int(row, Int.descendants), bytes: this.dataBytes + rows.long(row, Long.descendantBytes) };
  }

  /** Looks up the child whose name is the substring of `text` from `start` up to `end`. */
  child(text: string, start = 0, end: number = text.length): Znode | undefined {
    const row = this.#store.child(this.#liveRow, text, start, end);
    return row === noRow ? undefined : new Znode(this.#store, row);
  }

  /** The children in the order of their creation. */
  eachChild(): Iterable<Znode> {
    return viewsOf(this.#store, this.#store.rows.int(this.#liveRow, Int.firstChild), Int.siblingLinks);
  }

  /** Saves the znode's content in this view, so that listeners can still read an event after the znode is deleted. */
  retain(): this {
    const store = this.#store;
    const { row } = this;
    const numbers: number[] = [];
    for (let field = 0; field <= Long.ttlMs; field++) numbers.push(store.rows.long(row, field));
    for (let field: number = Int.flags; field <= Int.dataBytes; field++) numbers.push(store.rows.int(row, field));
    this.#path ??= store.pathOf(row);
    this.#retained = { numbers, acl: store.aclOf(row), chunk: store.arena.bytesOf(row), dataStart: store.dataStart(row) };
    return this;
  }

  /** Writes the names of the children as a Jute vector. */
  writeChildren(writer: JuteWriter): void {
    this.#store.listings.write(this.#liveRow, writer.int(this.childCount));
  }

  writeStat(writer: JuteWriter): void {
    writer.long(this.czxid).long(this.mzxid).long(this.ctime).long(this.mtime).int(this.version);
    writer.int(this.cversion);
    writer.int(this.aversion).long(this.owner).int(this.dataBytes).int(this.childCount).long(this.pzxid);
  }

  record(): NodeRecord {
    const { path, data, acl, owner, isContainer, ttlMs, czxid, mzxid, pzxid, ctime, mtime, changedMs } = this;
    return {
      kind: 'node',
      path,
      data: data ?? noBytes,
      isNull: data === undefined,
      acl: acl === openAcl ? [] : acl.map(({ permissions, scheme, id }) => ({ permissions: permissions >>> 0, scheme, id })),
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

  get #isLive(): boolean {
    return this.#store.rows.int(this.row, Int.generation) === this.#generation;
  }

  get #liveRow(): Row {
    return this.#isLive ? this.row : noRow;
  }

  #int(field: number): number {
    return this.#isLive ? this.#store.rows.int(this.row, field) : (this.#retained.numbers[intsAt + field] ?? 0);
  }

  #long(field: number): number {
    return this.#isLive ? this.#store.rows.long(this.row, field) : (this.#retained.numbers[field] ?? 0);
  }
}

/** Yields a view of each row in a linked list. The caller may delete the znode that was just yielded. */
export function* viewsOf(store: ZnodeStore, first: Row, links: number): Iterable<Znode> {
  for (let row = first; row !== noRow;) {
    const next = store.rows.int(row, links);
    yield new Znode(store, row);
    row = next;
  }
}
