import type { JuteWriter } from '../../../jute/jute-writer.ts';
import { openAcl } from '../acl.ts';
import type { Acl } from '../acl.ts';
import { partEnd } from '../znode-path.ts';
import { hashText, textHashSeed } from '../text-hash.ts';
import { ChildIndex } from './child-index.ts';
import { ChildListings } from './child-listings.ts';
import { Flag, Int, ZnodeRows, noRow } from './znode-rows.ts';
import type { Row } from './znode-rows.ts';
import { RecordArena } from './record-arena.ts';

const slash = 0x2f;
/**
 * Long strings are built in chunks of this many code units, because each unit is a separate argument to `String.fromCharCode`.
 */
const chunkUnits = 4096;

/**
 * Stores all znodes outside the JavaScript heap: a row of numeric fields for each, and an arena record with its name and data. A
 * znode stores only its own name, so resolving a path takes one lookup per segment. Only ACLs other than the open ACL live on the
 * heap.
 */
export class ZnodeStore {
  readonly rows: ZnodeRows = new ZnodeRows();
  readonly arena: RecordArena = new RecordArena(this.rows);
  readonly index: ChildIndex = new ChildIndex(this.rows);
  readonly listings: ChildListings = new ChildListings(this);
  root: Row = noRow;
  private readonly acls = new Map<Row, Acl>();
  private readonly seed = textHashSeed();

  /** Returns the row of the znode at a path, or `noRow` if there is none. The path need not be valid. */
  find(path: string): Row {
    if (path.charCodeAt(0) !== slash) return noRow;
    if (path.length === 1) return this.root;
    let row = this.root;
    for (let start = 1; row !== noRow && start <= path.length;) {
      const end = partEnd(path, start);
      row = this.child(row, path, start, end);
      start = end + 1;
    }
    return row;
  }

  /** Looks up the child whose name is the substring of `text` from `start` up to `end`. */
  child(parent: Row, text: string, start: number, end: number): Row {
    const { rows } = this;
    const hash = hashText(this.seed ^ parent, text, start, end);
    for (let row = this.index.first(hash); row !== noRow; row = rows.int(row, Int.nextInBucket)) {
      if (rows.int(row, Int.hash) === hash && rows.int(row, Int.parent) === parent && this.hasName(row, text, start, end))
        return row;
    }
    return noRow;
  }

  /** Allocates and fills a row for a valid path. The row is not linked into the tree or the index yet. */
  add(parent: Row, path: string, data: Uint8Array | undefined): Row {
    const { rows } = this;
    const row = rows.take();
    const from = path.lastIndexOf('/') + 1;
    let allBits = 0;
    for (let i = from; i < path.length; i++) allBits |= path.charCodeAt(i);
    const isWide = allBits > 0x7f;
    rows.setFlag(row, Flag.wideName, isWide);
    rows.setInt(row, Int.parent, parent);
    rows.setInt(row, Int.pathLength, path.length);
    rows.setInt(row, Int.nameLength, path.length - from);
    rows.setInt(row, Int.hash, hashText(this.seed ^ parent, path, from, path.length));
    const bytes = this.arena.allocate(row, this.nameBytes(row) + (data?.length ?? 0));
    for (let i = from, at = rows.int(row, Int.start); i < path.length; i++) {
      const unit = path.charCodeAt(i);
      bytes[at++] = unit;
      if (isWide) bytes[at++] = unit >>> 8;
    }
    this.writeData(row, data);
    return row;
  }

  /** Returns an independent copy of a row, which is not linked into the tree or the index. */
  clone(source: Row): Row {
    const row = this.rows.clone(source);
    this.arena.copy(source, row);
    this.setAcl(row, this.aclOf(source));
    return row;
  }

  free(row: Row): void {
    this.setAcl(row, openAcl);
    this.arena.drop(row);
    this.rows.free(row);
  }

  aclOf(row: Row): Acl {
    return this.rows.has(row, Flag.ownAcl) ? (this.acls.get(row) as Acl) : openAcl;
  }

  setAcl(row: Row, acl: Acl): void {
    if (acl !== openAcl) this.acls.set(row, acl);
    else if (this.rows.has(row, Flag.ownAcl)) this.acls.delete(row);
    this.rows.setFlag(row, Flag.ownAcl, acl !== openAcl);
  }

  /** Replaces a row's data. If `keepsOld` is true, it is written to a new record, so that views of the old data stay intact. */
  setData(row: Row, data: Uint8Array | undefined, keepsOld: boolean): void {
    const { rows, arena } = this;
    const size = data?.length ?? 0;
    if (keepsOld || size !== rows.int(row, Int.dataBytes)) {
      const start = rows.int(row, Int.start);
      const name = arena.bytesOf(row).subarray(start, start + this.nameBytes(row));
      arena.drop(row);
      arena.allocate(row, name.length + size).set(name, rows.int(row, Int.start));
    }
    this.writeData(row, data);
  }

  /** The position of a row's data in its chunk. */
  dataStart(row: Row): number {
    return this.rows.int(row, Int.start) + this.nameBytes(row);
  }

  nameOf(row: Row): string {
    return this.textOf(row, this.rows.int(row, Int.nameLength));
  }

  /** Writes a row's name as a Jute string. An ASCII name is copied without decoding it. */
  writeName(row: Row, writer: JuteWriter): void {
    const start = this.rows.int(row, Int.start);
    if (this.rows.has(row, Flag.wideName)) writer.text(this.nameOf(row));
    else writer.bufferPart(this.arena.bytesOf(row), start, this.dataStart(row));
  }

  pathOf(row: Row): string {
    return this.rows.int(row, Int.parent) === noRow ? '/' : this.textOf(row, this.rows.int(row, Int.pathLength));
  }

  /** Builds the last `length` code units of a row's path. They must start at a name or at the slash before one. */
  private textOf(last: Row, length: number): string {
    const { rows } = this;
    // oxlint-disable-next-line unicorn/no-new-array -- It is filled from its end.
    const units = new Array<number>(length);
    for (let row = last, end = length; end > 0; row = rows.int(row, Int.parent)) {
      const count = rows.int(row, Int.nameLength);
      const bytes = this.arena.bytesOf(row);
      const start = rows.int(row, Int.start);
      const isWide = rows.has(row, Flag.wideName);
      end -= count;
      for (let i = 0; i < count; i++) units[end + i] = unitAt(bytes, start, i, isWide);
      if (end > 0) units[--end] = slash;
    }
    if (length <= chunkUnits) return String.fromCharCode(...units);
    let text = '';
    for (let i = 0; i < length; i += chunkUnits) text += String.fromCharCode(...units.slice(i, i + chunkUnits));
    return text;
  }

  private nameBytes(row: Row): number {
    return this.rows.int(row, Int.nameLength) * (this.rows.has(row, Flag.wideName) ? 2 : 1);
  }

  private writeData(row: Row, data: Uint8Array | undefined): void {
    this.rows.setFlag(row, Flag.nullData, data === undefined);
    this.rows.setInt(row, Int.dataBytes, data?.length ?? 0);
    if (data !== undefined) this.arena.bytesOf(row).set(data, this.dataStart(row));
  }

  private hasName(row: Row, text: string, from: number, end: number): boolean {
    const { rows } = this;
    if (rows.int(row, Int.nameLength) !== end - from) return false;
    const bytes = this.arena.bytesOf(row);
    const start = rows.int(row, Int.start);
    const isWide = rows.has(row, Flag.wideName);
    for (let i = from; i < end; i++) if (unitAt(bytes, start, i - from, isWide) !== text.charCodeAt(i)) return false;
    return true;
  }
}

function unitAt(bytes: Uint8Array, start: number, i: number, isWide: boolean): number {
  return isWide ? (bytes[start + 2 * i] as number) | ((bytes[start + 2 * i + 1] as number) << 8) : (bytes[start + i] as number);
}
