import { emptyBytes } from '@quorate/codec-protobuf/etcd';
import { at } from '@quorate/interface';
import type { Done } from '@quorate/replica';
import type { RpcStatus } from '../../grpc/rpc-status.ts';
import { replyHeadBytes, replyRevision, replyStatus } from '../../store/encoding/reply.ts';
import { renewalBytes, renewCommand } from '../../store/leases/lease-commands.ts';
import type { MemberContext } from '../context.ts';
import { etcdErrors, storeFailure } from '../etcd-errors.ts';
import type { VersionGate } from '../version-gate.ts';

/** What the batcher needs to submit renewals. */
export interface BatcherContext extends Omit<MemberContext, 'machine'> {
  readonly versionGate: Pick<VersionGate, 'pass'>;
}

/** The minimum interval between two batches. The first renewal after an idle period is sent immediately. */
const minBatchIntervalMs = 5;
/** The batch interval grows by one millisecond per this many leases, because a commit costs as much as hundreds of renewals. */
const leasesPerMs = 500;
/** The maximum batch interval, as a fraction of the election timeout. Even the shortest lease is longer than that timeout. */
const maxIntervalFraction = 0.1;
const maxBatchSize = 4096;

/** Receives the result of a renewal: an error, or the TTL in seconds, which is 0 if the lease does not exist. */
export type RenewalCallback = (result: number | RpcStatus, id: bigint, revision: number) => void;

/**
 * Batches lease renewals into commands and replicates them. Because renewals go through the log, an acknowledged one is honoured
 * by every later leader, and a deposed leader cannot acknowledge any. Only one batch is in flight at a time, which keeps the
 * responses in order.
 */
export class RenewalBatcher {
  /** The number of renewals acknowledged since the member started. */
  renewed = 0;
  private readonly service: BatcherContext;
  private ids: bigint[] = [];
  private receivers: RenewalCallback[] = [];
  private readonly abandoned = new Set<RenewalCallback>();
  private isBusy = false;
  private sentMs = -Infinity;

  constructor(service: BatcherContext) {
    this.service = service;
  }

  /** True if the queue is so long that streams should pause until their renewals are answered. */
  get isBacklogged(): boolean {
    return this.ids.length >= 4 * maxBatchSize;
  }

  /**
   * Marks the queued renewals of a closed stream for removal. It does so only if the queue exceeds one batch, when they would
   * delay others.
   */
  abandon(receiver: RenewalCallback): void {
    if (this.ids.length > maxBatchSize) this.abandoned.add(receiver);
  }

  add(id: bigint, receiver: RenewalCallback): void {
    this.ids.push(id);
    this.receivers.push(receiver);
    if (!this.isBusy) this.schedule();
  }

  private schedule(): void {
    const { host } = this.service.options;
    if (this.abandoned.size > 0) {
      this.ids = this.ids.filter((_, i) => !this.abandoned.has(at(this.receivers, i)));
      this.receivers = this.receivers.filter((receiver) => !this.abandoned.has(receiver));
      this.abandoned.clear();
    }
    this.isBusy = this.ids.length > 0;
    if (!this.isBusy) return;
    const dueMs = this.sentMs + this.pauseMs();
    if (host.monotonicMs() >= dueMs) host.endOfTurn(this.flush);
    else host.at(dueMs, this.flush);
  }

  private pauseMs(): number {
    const { store, settings } = this.service;
    if (this.ids.length >= maxBatchSize) return minBatchIntervalMs;
    return Math.max(
      minBatchIntervalMs,
      Math.min(store.leases.size / leasesPerMs, settings.electionTimeoutMs * maxIntervalFraction),
    );
  }

  private readonly flush = (): void => {
    const { versionGate, options } = this.service;
    this.sentMs = options.host.monotonicMs();
    const deadlineMs = this.sentMs + options.requestTimeoutMs;
    versionGate.pass(deadlineMs, (failure) =>
      failure === undefined ? this.submit(deadlineMs) : this.answer(this.ids.length, failure),
    );
  };

  // Renewals are idempotent, so a batch that may have been lost with a leader is resubmitted before the shortest lease can
  // expire. Earlier attempts stay in flight, since they may merely be slow, and the first reply wins.
  private submit(deadlineMs: number): void {
    const {
      options: { replica, host },
      settings,
    } = this.service;
    let isAnswered = false;
    let timer: { cancel(): void } | undefined;
    const finish = (count: number, result: Uint8Array | RpcStatus): void => {
      isAnswered = true;
      timer?.cancel();
      this.answer(count, result);
    };
    const repeatIn = (delayMs: number): void => {
      const dueMs = host.monotonicMs() + delayMs;
      timer?.cancel();
      timer = dueMs < deadlineMs ? host.at(dueMs, attempt) : host.at(deadlineMs, giveUp);
    };
    const giveUp = (): void => finish(this.ids.length, etcdErrors.timedOut);
    const attempt = (): void => {
      const ids = this.ids.slice(0, maxBatchSize);
      const done: Done = (error, reply = emptyBytes) => {
        if (isAnswered) return;
        if (error === undefined) finish(ids.length, storeFailure(replyStatus(reply)) ?? reply);
        else if (this.service.stopping) giveUp();
        else repeatIn(minBatchIntervalMs);
      };
      repeatIn(settings.electionTimeoutMs);
      replica.submit(renewCommand(ids), deadlineMs, done, true, 'first');
    };
    attempt();
  }

  private answer(count: number, result: Uint8Array | RpcStatus): void {
    const ids = this.ids.splice(0, count);
    const receivers = this.receivers.splice(0, count);
    if (result instanceof Uint8Array) {
      const ttls = new DataView(result.buffer, result.byteOffset + replyHeadBytes);
      const revision = replyRevision(result);
      this.renewed += count;
      ids.forEach((id, i) => at(receivers, i)(ttls.getFloat64(i * renewalBytes), id, revision));
    } else ids.forEach((id, i) => at(receivers, i)(result, id, 0));
    this.schedule();
  }
}
