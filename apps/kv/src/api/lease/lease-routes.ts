import { randomBytes } from 'node:crypto';
import {
  LeaseGrantRequest,
  LeaseKeepAliveRequest,
  LeaseKeepAliveResponse,
  LeaseRevokeRequest,
  LeaseTimeToLiveRequest,
  LeaseTimeToLiveResponse,
} from '@quorate/codec-protobuf/etcd';
import type { RpcCall } from '../../grpc/rpc-server.ts';
import { writesLease } from '../../store/auth/authorize.ts';
import { varintEnd } from '../../store/encoding/protobuf.ts';
import { replyHeadBytes, replyRevision, replyStatus } from '../../store/encoding/reply.ts';
import { maxExtensionMs } from '../../store/leases/lease-expiry.ts';
import { Method, withMethod } from '../../store/method.ts';
import { encoded } from '../../store/operations/operation.ts';
import { Status } from '../../store/status.ts';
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

const keysTag = 0x2a;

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

/** The state machine's reply, which must stay the same in every release, assumes that the last leader has restarted the TTL in full. */
function timeToLive(service: RouteContext, call: RpcCall, { ID }: LeaseTimeToLiveRequest): void {
  service.submit(call, withMethod(Method.leaseTimeToLive, call.request.subarray(1)), (error, reply) => {
    const { leases } = service.store;
    const excessMs = leases.extendedMs - (leases.get(ID)?.renewedMs ?? Infinity) - maxExtensionMs;
    if (excessMs <= 0 || reply === undefined || replyStatus(reply) !== Status.ok) return service.finish(call, error, reply);
    // The keys come last, and may be more than a decoder accepts.
    let keysStart = replyHeadBytes;
    while (keysStart < reply.length && reply[keysStart] !== keysTag) keysStart = varintEnd(reply, keysStart + 1);
    const response = LeaseTimeToLiveResponse.decode(reply.subarray(replyHeadBytes, keysStart));
    const TTL = Math.max(0, (response?.TTL ?? 0) - Math.ceil(excessMs / 1000));
    const head = encoded(LeaseTimeToLiveResponse, { ...response, TTL });
    return service.succeed(call, replyRevision(reply), Buffer.concat([head, reply.subarray(keysStart)]));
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
