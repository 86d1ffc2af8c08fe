import { StoredLease } from '@quorate/codec-protobuf/etcd';
import { ExpiryTracker } from '@quorate/failure-detector';
import { invariant } from '@quorate/interface';
import type { Tenure } from '@quorate/interface';
import { maxPendingLeaderCommands } from '@quorate/replica/internal';
import { Method, withMethod } from '../method.ts';
import type { LeaseClock, LeaseTable } from './lease-table.ts';

/** How often the leader checks for expired leases while any exist. This is precise enough, because TTLs are whole seconds. */
const checkIntervalMs = 50;
/** The maximum number of leases that one check starts timing after a leader change. Clients wait during a check. */
const maxAdoptionsPerTurn = 8192;
/** All changes of leader together extend a lease by this much. */
export const maxExtensionMs = 60_000;

/**
 * Runs on the leader, and proposes the expiry of leases that were not renewed in time. Each new tenure resets every lease to its
 * full TTL, up to `maxExtensionMs`.
 */
export class LeaseExpiry implements LeaseClock {
  private readonly leases: LeaseTable;
  private readonly tracker: ExpiryTracker<bigint>;

  constructor(tenure: Tenure, leases: LeaseTable) {
    this.leases = leases;
    const onExpired = (id: bigint): void => {
      const lease = leases.get(id);
      invariant(lease !== undefined, 'every timed lease exists');
      tenure.propose(withMethod(Method.leaseExpire, StoredLease.encode(lease)));
    };
    this.tracker = new ExpiryTracker({
      clock: tenure,
      onExpired,
      checkIntervalMs,
      maxPendingExpiries: maxPendingLeaderCommands,
      maxAdoptionsPerTurn,
      maxExtensionMs,
    });
    leases.clock = this;
    if (leases.size === 0) return;
    tenure.propose(Uint8Array.of(Method.leaseExtendAll));
    this.tracker.adopt(leases.all(), ({ id, ttlSeconds, renewedMs }) => [
      id,
      ttlSeconds * 1000,
      (tenure.clusterMs?.() ?? 0) - renewedMs,
    ]);
  }

  stop(): void {
    this.tracker.stop();
    this.leases.clock = undefined;
  }

  renewed({ id, ttlSeconds }: StoredLease): void {
    this.tracker.track(id, ttlSeconds * 1000);
  }

  ended(id: bigint): void {
    this.tracker.forget(id);
  }
}
