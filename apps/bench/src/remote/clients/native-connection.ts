import type { Client } from '@quorate/client';
import { connect } from '@quorate/server';
import type { ClusterAccess } from '../remote-load.ts';

/** Creates a native client, which finds the leader and retries by itself. */
export function nativeConnection({ endpoints, tls, login, timeoutMs, inFlight }: ClusterAccess): Client {
  return connect(endpoints, {
    bytes: true,
    timeoutMs,
    maxInFlight: Math.max(inFlight, 1024),
    maxPendingBytes: 256 * 1_048_576,
    ...(tls && { tls }),
    ...(login && { user: login.name, password: login.password }),
  });
}
