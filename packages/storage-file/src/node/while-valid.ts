import type { Failure } from '@quorate/interface';
import type { Lease } from './lock-lease.ts';

/**
 * Calls `run`, which changes the directory or reports a change as durable, only while the lease is valid, renewing it if
 * necessary. If the renewal fails, it calls `refuse` instead.
 */
export function whileValid(lease: Lease | undefined, run: () => void, refuse: (failed: Failure) => void): void {
  if (lease === undefined || lease.isValid()) return run();
  void callBack(lease.renew(), () => whileValid(lease, run, refuse), refuse);
}

/**
 * Passes a promise's result to callbacks through `setImmediate`, so that an error thrown by a callback does not become a rejected
 * promise.
 */
export async function callBack(
  result: Promise<Failure | undefined>,
  done: () => void,
  refuse: (failed: Failure) => void,
): Promise<void> {
  const failed = await result;
  if (failed === undefined) setImmediate(done);
  else setImmediate(refuse, failed);
}
