import type { TxnRequest } from '@quorate/codec-protobuf/etcd';
import { memoryStatus } from '@quorate/replica/internal';
import type { MvccStore } from '../store/mvcc/mvcc-store.ts';
import { takesSpace } from '../store/operations/alarms.ts';
import { growthOf, isResponseTooLarge } from './growth.ts';
import type { MemoryLimits } from './memory-limits.ts';

/** Near the limit, commands in flight may overshoot it by at most this fraction. */
const overshootShare = 1 / 16;
const releaseMs = 500;

/**
 * Enforces the quota and memory limits before a command is proposed. The state machine must be deterministic, so it never checks
 * local memory. Instead each member raises the replicated NOSPACE alarm by its own limits.
 */
export class SpaceGuard {
  /** The configured quota, or what the memory allows if that is less. */
  readonly quotaBytes: number;
  readonly heapLimitBytes: number;
  private readonly machine: { readonly store: MvccStore };
  private readonly memoryBytes: number;
  /** The space reserved for commands in flight, and the size of the largest command since nothing was reserved. */
  private reservedBytes = 0;
  private largestBytes = 0;
  /** The number of existing values that the command being checked copies with `ignore_value`. */
  private copies = 0;
  private recentBytes = 0;
  private olderBytes = 0;
  private releasedMs = 0;
  private lastSize = Infinity;

  constructor(machine: SpaceGuard['machine'], quotaBytes: number, limits: Pick<MemoryLimits, 'storeBytes' | 'storeHeapBytes'>) {
    this.machine = machine;
    this.quotaBytes = Math.min(quotaBytes, limits.storeBytes);
    this.memoryBytes = limits.storeBytes;
    this.heapLimitBytes = limits.storeHeapBytes;
  }

  /**
   * Reserves space for a command, given without its `asUser` wrapper, and returns the bytes to `release` when it completes.
   * Returns `full` if the store has no space, and `busy` if the commands in flight may use up the rest. Pass `txn` if the command
   * is a txn that is already decoded.
   */
  reserve(command: Uint8Array, txn?: TxnRequest): number | 'full' | 'busy' {
    this.copies = 0;
    const growth = growthOf(command, this.valueSize, txn);
    if (growth === 0) return 0;
    const { footprintBytes, heapBytes } = this.machine.store;
    if (footprintBytes + growth > this.memoryBytes || heapBytes > this.heapLimitBytes) return 'full';
    // As in etcd, the configured quota does not block user and role management.
    if (footprintBytes + command.length > this.quotaBytes && takesSpace(command)) return 'full';
    const room = Math.min(
      Math.max(this.memoryBytes - footprintBytes, overshootShare * this.memoryBytes),
      Math.max(this.heapLimitBytes - heapBytes, overshootShare * this.heapLimitBytes),
    );
    // A command in flight may enlarge a value before this command copies it, so assume the worst for each copy.
    const bytes = growth + this.copies * this.largestBytes;
    if (this.reservedBytes > 0 && this.reservedBytes + bytes > room) return 'busy';
    this.reservedBytes += bytes;
    this.largestBytes = Math.max(this.largestBytes, command.length);
    return bytes;
  }

  memoryStatus(): ReturnType<typeof memoryStatus> {
    const { footprintBytes: totalBytes, heapBytes } = this.machine.store;
    return memoryStatus({ heapBytes, totalBytes }, { heapBytes: this.heapLimitBytes, totalBytes: this.memoryBytes });
  }

  release(bytes: number): void {
    this.reservedBytes -= bytes;
    if (this.reservedBytes === 0) this.largestBytes = 0;
  }

  /** Schedules a reservation for release by `tick`. It is for native commands, whose completion the guard does not observe. */
  releaseLater(bytes: number): undefined {
    this.recentBytes += bytes;
  }

  /**
   * Releases the reservations of native commands: all of them if nothing is in flight, and otherwise those older than
   * `releaseMs`.
   */
  tick(now: number, inFlight: () => number): void {
    if (this.olderBytes + this.recentBytes === 0) return;
    const isIdle = inFlight() === 0;
    if (!isIdle && now - this.releasedMs < releaseMs) return;
    this.release(this.olderBytes + (isIdle ? this.recentBytes : 0));
    this.olderBytes = isIdle ? 0 : this.recentBytes;
    this.recentBytes = 0;
    this.releasedMs = now;
  }

  /** True if the response to a writing txn would exceed the memory limit of the store. */
  isResponseTooLarge(txn: TxnRequest): boolean {
    return isResponseTooLarge(this.machine.store, txn, this.memoryBytes);
  }

  /**
   * True if the store has grown since the last call and exceeds this member's memory limit. That happens if members with more
   * memory accept writes.
   */
  hasOutgrownMemory(): boolean {
    const { footprintBytes, heapBytes } = this.machine.store;
    const hasGrown = footprintBytes > this.lastSize;
    this.lastSize = footprintBytes;
    return hasGrown && (footprintBytes > this.memoryBytes || heapBytes > this.heapLimitBytes);
  }

  private readonly valueSize = (key: Uint8Array): number => {
    this.copies++;
    return this.machine.store.current(key)?.recordBytes ?? 0;
  };
}
