import { performance } from 'node:perf_hooks';
import type { EngineHealth, EngineRequest } from '@quorate/shards/internal';
import type { BackgroundError, NativeDatabase } from './binding.ts';
import { failureOf } from './failure-of.ts';

/** RocksDB stops writing from this severity on. After a higher one, only opening the database again helps. */
const hardSeverity = 2;
const resumeEveryMs = 500;
const warnEveryMs = 60_000;

/** Watches the flushes and compactions of a database: it reports their errors and write stalls, and resumes writing after an error. */
export class BackgroundWork {
  private readonly native: NativeDatabase;
  private readonly path: string;
  private readonly request: EngineRequest;
  private readonly hasRoom: () => boolean;
  private readonly warnedAtMs = new Map<string, number>();
  private errors = 0;
  private writeStalls = 0;
  private resuming: NodeJS.Timeout | undefined;
  private isStopped = false;

  constructor(native: NativeDatabase, path: string, request: EngineRequest, hasRoom: () => boolean) {
    this.native = native;
    this.path = path;
    this.request = request;
    this.hasRoom = hasRoom;
  }

  begin(): void {
    this.native.on('error', (error: BackgroundError) => this.failed(error));
    this.native.on('writeStall', () => {
      this.writeStalls += 1;
      this.warn(
        'stall',
        `RocksDB slows down writes to ${this.path}, because its compactions lag. Check what else uses that disk.`,
      );
    });
    // A compaction may have failed while the database was opening.
    const earlier = this.native.getLastError();
    if (earlier !== null) setImmediate(() => this.failed(earlier));
  }

  /** True if writes fail because of an error from which the database is going to be resumed. */
  get willResume(): boolean {
    const error = this.native.getLastError();
    return error !== null && this.isCurable(error);
  }

  health(): EngineHealth {
    const { errors: backgroundErrors, writeStalls } = this;
    return { backgroundErrors, writeStalls, isWriteStalled: this.resuming !== undefined || this.native.isWriteStalled() };
  }

  stop(): void {
    this.isStopped = true;
    clearInterval(this.resuming);
  }

  private isCurable(error: BackgroundError): boolean {
    return error.severity === hardSeverity && failureOf(this.path, error).code !== 'E_DATA_DAMAGED';
  }

  private failed(error: BackgroundError): void {
    if (this.isStopped) return;
    const failure = failureOf(this.path, error);
    this.errors += 1;
    if (error.writesDisabled && !this.isCurable(error)) return this.request.onFailure(failure);
    const cause = `${failure.code}: background work of the database ${this.path} has failed (${error.message})`;
    if (!error.writesDisabled) return this.warn('soft', `${cause}, and RocksDB will repeat it. Check that disk.`);
    if (this.resuming !== undefined) return;
    this.request.warn(`${cause}. Checkpoints wait until it can write again. Free some space, or check that disk.`);
    this.resuming = setInterval(() => this.resume(), resumeEveryMs).unref();
  }

  private resume(): void {
    // An attempt flushes the write buffers, and blocks the event loop meanwhile.
    if (!this.hasRoom()) return;
    try {
      this.native.resume();
    } catch (error) {
      return this.warn('resume', `the database ${this.path} cannot write yet (${(error as Error).message}). Check that disk.`);
    }
    this.native.setLastError(null);
    clearInterval(this.resuming);
    this.resuming = undefined;
    return this.request.warn(`the database ${this.path} writes again`);
  }

  private warn(kind: string, text: string): void {
    const nowMs = performance.now();
    if (this.isStopped || nowMs < (this.warnedAtMs.get(kind) ?? -Infinity) + warnEveryMs) return;
    this.warnedAtMs.set(kind, nowMs);
    this.request.warn(text);
  }
}
