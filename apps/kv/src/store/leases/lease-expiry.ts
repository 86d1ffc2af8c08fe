import { StoredLease } from '@quorate/codec-protobuf/etcd';
import { fixedTimeout } from '@quorate/failure-detector';
import { invariant } from '@quorate/interface';
import type { Tenure } from '@quorate/interface';
import { Method, withMethod } from '../method.ts';
import type { LeaseClock, LeaseTable } from './lease-table.ts';

/** The time after which an expiry that was not applied is proposed again. */
const retryMs = 1000;
/** The leader looks this often while there are leases. TTLs are whole seconds. */
const lookMs = 50;
/** The leases that end, or that a new leader takes on, in one look: clients wait meanwhile. */
const endedAtOnce = 1024;
const adoptedAtOnce = 8192;
/** A look that is later shows that this process stood still, so that renewals may wait unread. */
const lateMs = 100;
/** A process that is always late must still end leases. */
const mostExcuses = 3;

/** Proposes the end of leases that were not renewed in time, by the leader's clock. With each tenure every lease has its full time again. */
export class LeaseExpiry implements LeaseClock {
  private readonly tenure: Tenure;
  private readonly leases: LeaseTable;
  private readonly silence = fixedTimeout().create<bigint>();
  private readonly inherited: Iterator<StoredLease, undefined>;
  private timer: { cancel(): void } | undefined;
  private excuses = 0;

  constructor(tenure: Tenure, leases: LeaseTable) {
    this.tenure = tenure;
    this.leases = leases;
    this.inherited = leases.all();
    leases.clock = this;
    if (leases.size === 0) return;
    tenure.propose(Uint8Array.of(Method.leaseExtendAll));
    this.arm();
  }

  stop(): void {
    this.timer?.cancel();
    this.leases.clock = undefined;
  }

  renewed({ id, ttlSeconds }: StoredLease): void {
    this.silence.expect(id, this.tenure.now(), { timeoutMs: ttlSeconds * 1000 });
    if (this.timer === undefined) this.arm();
  }

  ended(id: bigint): void {
    this.silence.forget(id);
  }

  private arm(): void {
    const dueMs = this.tenure.now() + lookMs;
    this.timer = this.tenure.at(dueMs, () => this.look(dueMs));
  }

  private look(dueMs: number): void {
    const { tenure, silence, leases } = this;
    const now = tenure.now();
    this.excuses = now - dueMs > lateMs ? this.excuses + 1 : 0;
    if (this.excuses > 0 && this.excuses <= mostExcuses) silence.stalled(dueMs - lookMs, now);
    for (const id of silence.expired(now).slice(0, endedAtOnce)) {
      const lease = leases.get(id);
      invariant(lease !== undefined, 'only living leases are timed');
      silence.expect(id, now, { timeoutMs: retryMs });
      tenure.propose(withMethod(Method.leaseExpire, StoredLease.encode(lease)));
    }
    this.adopt(now);
    if (leases.size > 0) this.arm();
    else this.timer = undefined;
  }

  private adopt(now: number): void {
    for (let left = adoptedAtOnce; left > 0; left--) {
      const lease = this.inherited.next().value;
      if (lease === undefined) return;
      if (this.silence.status(lease.id, now) === undefined) this.renewed(lease);
    }
  }
}
