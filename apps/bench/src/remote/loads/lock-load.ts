import { duration } from '../../report/format.ts';
import type { LockCalls } from '../clients/lock-client.ts';
import { inParallel, reasonOf } from '../remote-load.ts';
import type { RemoteLoad } from '../remote-load.ts';

/** The settings of a load on the lock service. */
export interface LockLoadOptions {
  /** A prefix of lock names that nobody else uses. */
  readonly prefix: string;
  readonly inFlight: number;
  /** The TTL of the sessions. It must outlast the load, which does not renew them. */
  readonly ttlMs: number;
}

const setUpInFlight = 64;

/** Acquires and releases of uncontended locks. Each slot has its own session and lock, so that its requests arrive in order. */
export function lockLoad(calls: LockCalls, { prefix, inFlight, ttlMs }: LockLoadOptions): RemoteLoad {
  const slots: { readonly session: number; requests: number }[] = [];
  return {
    text: 'acquire and release of uncontended locks: two commits per operation',
    async prepare() {
      // A read comes first, because a command for the lock service could stop the members of another service.
      await calls.probe();
      await inParallel(
        inFlight,
        setUpInFlight,
        async () => void slots.push({ session: await calls.openSession(ttlMs, prefix), requests: 0 }),
      );
    },
    operation(slot) {
      const own = slots[slot] as (typeof slots)[number];
      // Each request takes a new lock, because a failed one may have left the previous lock held.
      return calls.acquireAndRelease(own.session, `${prefix}${slot}-${++own.requests}`, own.requests);
    },
    isSpent: () => false,
    notes: () => [],
    cleanUp: () =>
      inParallel(slots.length, setUpInFlight, (slot) => calls.closeSession(slots[slot]?.session ?? 0)).catch((error: unknown) => {
        throw new Error(`The sessions could not be closed (${reasonOf(error)}). They expire within ${duration(ttlMs)}.`);
      }),
    close: () => calls.close(),
  };
}
