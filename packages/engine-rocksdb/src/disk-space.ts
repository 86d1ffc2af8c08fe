import { statfsSync } from 'node:fs';
import { performance } from 'node:perf_hooks';
import type { NativeDatabase } from './binding.ts';

const mebibyte = 1024 * 1024;
/** A new write-ahead log, which RocksDB allocates at once, the flush of a write buffer, and the files that a start writes. */
const baseBytes = 48 * mebibyte;
/** About the most that one compaction of sorted files writes before it frees any. */
const compactionBytes = 2048 * mebibyte;
const measureEveryMs = 100;
/** Compactions of the whole database take at most one part in so many of the time. */
const timeShareDivisor = 5;

/** Decides how much of its disk a database may use, and gives back the space of deleted records. */
export class DiskSpace {
  /** True if a compaction may find something to free. */
  hasGarbage = true;
  private readonly native: NativeDatabase;
  private readonly path: string;
  private measured = { atMs: Number.NEGATIVE_INFINITY, freeBytes: 0, fileBytes: 0, rewrittenBytes: 0 };
  private compactAtMs = 0;

  constructor(native: NativeDatabase, path: string) {
    this.native = native;
    this.path = path;
  }

  /** `rewrittenBytes` is the most that a compaction needs besides. */
  measure(): DiskSpace['measured'] {
    const atMs = performance.now();
    if (atMs < this.measured.atMs + measureEveryMs) return this.measured;
    const size = (name: string): number => this.native.getDBIntProperty(`rocksdb.${name}`) ?? 0;
    const [sorted, blobs, logged] = [size('total-sst-files-size'), size('total-blob-file-size'), size('cur-size-all-mem-tables')];
    // Values from 2 KiB on are in blob files, and a single compaction may rewrite all of those.
    const rewrittenBytes = logged + blobs + Math.min(sorted, compactionBytes + sorted / 10);
    this.measured = { atMs, freeBytes: this.freeBytes(), fileBytes: sorted + blobs + logged, rewrittenBytes };
    return this.measured;
  }

  /** Pending changes are written twice, to the log and to a file. */
  roomBytes(pendingBytes: number): number {
    const { freeBytes, rewrittenBytes } = this.measure();
    return Math.floor(freeBytes - baseBytes - rewrittenBytes - 2 * pendingBytes);
  }

  /** True if the write buffers can be flushed. */
  canFlush(): boolean {
    return this.measure().freeBytes >= baseBytes / 2;
  }

  /** RocksDB compacts only as it is written to, which a full node no longer does. */
  reclaim(liveBytes: number, failed: (error: unknown) => void): void {
    const { atMs, freeBytes, rewrittenBytes } = this.measure();
    if (!this.hasGarbage || atMs < this.compactAtMs || freeBytes < baseBytes / 2 + Math.min(rewrittenBytes, liveBytes)) return;
    this.hasGarbage = false;
    this.compactAtMs = Number.POSITIVE_INFINITY;
    void this.native
      .compact({ bottommost: true })
      .catch((error: unknown) => {
        this.hasGarbage = true;
        failed(error);
      })
      .finally(() => (this.compactAtMs = atMs + Math.max(1000, timeShareDivisor * (performance.now() - atMs))));
  }

  private freeBytes(): number {
    try {
      const { bavail, bsize, blocks } = statfsSync(this.path);
      return blocks === 0 ? Number.MAX_SAFE_INTEGER : bavail * bsize;
    } catch {
      // Some file systems cannot tell. A real fault shows in the next commit.
      return Number.MAX_SAFE_INTEGER;
    }
  }
}
