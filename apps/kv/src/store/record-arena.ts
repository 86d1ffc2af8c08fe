import { invariant } from '@quorate/interface';
import { ChunkMemory } from './chunk-memory.ts';
import type { Version } from './version.ts';

const firstChunkBytes = 4 * 1024;
const chunkBytes = 64 * 1024;
// A larger record gets a chunk of its own, so that it does not close a chunk that still has room, and is freed as soon as it is dropped.
const ownChunkBytes = chunkBytes / 16;

/** A block of memory with records, one after the other. Written bytes never change. */
export class RecordChunk {
  readonly bytes: Uint8Array;
  readonly words: DataView;
  readonly isShared: boolean;
  used = 0;
  /** The size of the records that are still needed. */
  live = 0;
  /** True once no more records are written into this chunk. */
  full = false;
  /** The versions whose records lie here, in order; undefined in the place of a dropped one. */
  residents: (Version | undefined)[] = [];
  private readonly buffer: ArrayBufferLike;

  constructor(buffer: ArrayBufferLike) {
    this.buffer = buffer;
    this.bytes = new Uint8Array(buffer);
    this.words = new DataView(buffer);
    this.isShared = !(buffer instanceof ArrayBuffer);
  }

  /** The same as `bytes.subarray`, which is slower, because it looks up the buffer and the constructor. */
  view(start: number, end: number): Uint8Array {
    return new Uint8Array(this.buffer, start, end - start);
  }
}

const noChunk = new RecordChunk(new ArrayBuffer(0));

/**
 * The memory for the records of all versions. An array for each record would cost the garbage collector more than the store needs for the
 * puts themselves: a quarter of the CPU time of three members with values of 1 KiB. Dropped versions leave holes. A full chunk with more
 * than half of holes is emptied by copying the rest. So at most about half of the memory is lost to holes, and each dropped byte costs at
 * most one copied byte.
 */
export class RecordArena {
  readonly memory: ChunkMemory = new ChunkMemory();
  private chunk = noChunk;
  private readonly sparse: RecordChunk[] = [];

  /** Returns a chunk with room for `bytes` after its used part. The caller writes them there and calls `admit`. */
  roomFor(bytes: number): RecordChunk {
    const { chunk } = this;
    if (chunk.used + bytes <= chunk.bytes.length) return chunk;
    if (bytes > ownChunkBytes) return ownChunk(bytes);
    if (chunk !== noChunk) this.close(chunk);
    // Chunks grow with the store, so that a small store needs little memory.
    const size = Math.max(firstChunkBytes, bytes, Math.min(chunkBytes, chunk.bytes.length * 2));
    this.chunk = new RecordChunk(this.memory.take(size));
    return this.chunk;
  }

  /** Registers `version`, whose record was written after the used part of its chunk. */
  admit(version: Version): void {
    const { chunk, recordBytes } = version;
    invariant(version.start === chunk.used, 'records lie one behind the other');
    chunk.used += recordBytes;
    chunk.live += recordBytes;
    chunk.residents.push(version);
    this.memory.keep(recordBytes);
  }

  /** Drops a version. A reader that still refers to it can read its record. */
  drop(version: Version): void {
    const { chunk, recordBytes } = version;
    const place = chunk.residents.indexOf(version);
    invariant(place >= 0, 'a version is dropped once');
    chunk.residents[place] = undefined;
    const wasSparse = isSparse(chunk);
    chunk.live -= recordBytes;
    this.memory.release(recordBytes);
    // A chunk is listed only once, when it becomes half empty. An empty chunk needs no tidying.
    if (chunk.full && !wasSparse && isSparse(chunk) && chunk.live > 0) this.sparse.push(chunk);
  }

  /** The number of chunks that are mostly holes. A store must tidy them, or it keeps unused memory. */
  get sparseChunks(): number {
    return this.sparse.length;
  }

  /** Empties one chunk that is mostly holes, if there is one. Copies at most 32 KiB. */
  tidy(): void {
    let chunk = this.sparse.pop();
    // Some of the chunks may have become empty since they were listed.
    while (chunk !== undefined && chunk.live === 0) chunk = this.sparse.pop();
    if (chunk === undefined) return;
    for (const version of chunk.residents) if (version !== undefined) this.move(version);
    invariant(chunk.live === 0, 'the residents of a chunk are all that it holds');
    chunk.residents = [];
  }

  private move(version: Version): void {
    const { chunk, start, recordBytes } = version;
    const target = this.roomFor(recordBytes);
    target.bytes.set(chunk.view(start, start + recordBytes), target.used);
    version.moveTo(target, target.used);
    chunk.live -= recordBytes;
    this.memory.release(recordBytes);
    this.admit(version);
  }

  private close(chunk: RecordChunk): void {
    chunk.full = true;
    // A copy has no spare room.
    chunk.residents = chunk.residents.slice();
    if (chunk.live > 0 && isSparse(chunk)) this.sparse.push(chunk);
  }
}

function ownChunk(bytes: number): RecordChunk {
  const chunk = new RecordChunk(new ArrayBuffer(bytes));
  chunk.full = true;
  return chunk;
}

function isSparse({ live, used }: RecordChunk): boolean {
  return live * 2 < used;
}
