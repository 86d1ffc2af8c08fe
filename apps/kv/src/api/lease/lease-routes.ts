import { randomBytes } from 'node:crypto';
import {
  LeaseGrantRequest,
  LeaseKeepAliveRequest,
  LeaseKeepAliveResponse,
  LeaseRevokeRequest,
  LeaseTimeToLiveRequest,
} from '@quorate/codec-protobuf/etcd';
import type { RpcCall } from '../../grpc/rpc-server.ts';
import { writesLease } from '../../store/auth/authorize.ts';
import { timeToLiveQuery } from '../../store/leases/lease-commands.ts';
import { Method, withMethod } from '../../store/method.ts';
import { encoded } from '../../store/operations/operation.ts';
import { streamUser } from '../auth/stream-user.ts';
import type { RouteContext } from '../context.ts';
import { etcdErrors } from '../etcd-errors.ts';
import { commandRoute, queryRoute, unary } from '../route.ts';
import type { AuthRouteContext, Route, StreamRoute } from '../route.ts';
import type { RenewalBatcher, RenewalCallback } from './renewal-batcher.ts';

/** What the LeaseKeepAlive stream needs. */
export interface KeepAliveContext extends AuthRouteContext {
  readonly renewals: RenewalBatcher;
}

export const leaseRoutes: Readonly<Record<string, Route>> = {
  LeaseGrant: unary(LeaseGrantRequest, grant),
  LeaseRevoke: commandRoute(Method.leaseRevoke, LeaseRevokeRequest),
  LeaseTimeToLive: unary(LeaseTimeToLiveRequest, timeToLive),
  LeaseLeases: queryRoute(Method.leasesQuery),
};

function grant(service: RouteContext, call: RpcCall, request: LeaseGrantRequest): void {
  // The id is random rather than sequential, so that ids are not reused after a restore from a backup.
  const ID = request.ID === 0n ? (randomBytes(8).readBigUInt64BE() >> 1n) | (1n << 62n) : request.ID;
  // As in etcd, the minimum TTL outlasts an election. The upper bound is needed because a number near 2^63 would not survive
  // re-encoding.
  const TTL = Math.min(
    Math.max(request.TTL, Math.ceil((1.5 * service.settings.electionTimeoutMs) / 1000)),
    Number.MAX_SAFE_INTEGER,
  );
  service.submit(call, withMethod(Method.leaseGrant, LeaseGrantRequest.encode({ ID, TTL })));
}

/** Reading the time makes this member catch up, so the local query after it is linearizable. */
function timeToLive(service: RouteContext, call: RpcCall): void {
  service.options.replica.clusterTime(service.deadlineOf(call), (error, nowMs) => {
    if (nowMs === undefined) service.finish(call, error, undefined);
    else service.query(call, timeToLiveQuery(nowMs, call.request.subarray(1)), 'local');
  });
}

export const keepAlive: StreamRoute<KeepAliveContext> = (service, stream) => {
  const { renewals } = service;
  const { check } = streamUser(service, stream);
  let unanswered = 0;
  let isLast = false;
  const renewed: RenewalCallback = (result, ID, revision) => {
    if (typeof result !== 'number') return stream.end(result);
    service.send(stream, revision, [encoded(LeaseKeepAliveResponse, { ID, TTL: result })]);
    if (--unanswered > 0) return;
    return isLast ? stream.end() : stream.resume();
  };
  return {
    message(bytes) {
      const id = LeaseKeepAliveRequest.decode(bytes.subarray(1))?.ID;
      if (id === undefined) return stream.end(etcdErrors.malformed);
      unanswered++;
      return check(
        (permissions) => writesLease(service.store, permissions, id),
        (refusal) => {
          if (refusal !== undefined) return stream.end(refusal);
          if (renewals.isBacklogged) stream.pause();
          return renewals.add(id, renewed);
        },
      );
    },
    halfClosed() {
      isLast = true;
      if (unanswered === 0) stream.end();
    },
    closed: () => renewals.abandon(renewed),
  };
};
