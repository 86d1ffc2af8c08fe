import { MoveLeaderRequest } from '@quorate/codec-protobuf/etcd';
import type { MemberId } from '@quorate/interface';
import type { RpcCall } from '../../grpc/rpc-server.ts';
import type { RouteContext } from '../context.ts';
import { etcdErrors } from '../etcd-errors.ts';

/**
 * How often the call polls for the new leader, if the server was given a replica that has only `transfer`.
 */
const pollMs = 5;

/** Transfers leadership to a voter, and responds once that voter is the leader. As in etcd, only the leader accepts the call. */
export function moveLeader(service: RouteContext, call: RpcCall): void {
  const { replica, self } = service.options;
  const decoded = MoveLeaderRequest.decode(call.request.subarray(1));
  if (decoded === undefined) return service.fail(call, etcdErrors.malformed);
  const { leader, core } = replica.status();
  if (leader !== self) return service.fail(call, etcdErrors.notLeader);
  const target = core?.config.voters.find((voter) => BigInt(voter) === decoded.targetID);
  if (target === undefined) return service.fail(call, etcdErrors.badTransferee);
  if (target === self || replica.moveLeader === undefined) {
    if (target !== self) replica.transfer?.(target);
    return answerWhenLeader(service, call, target, service.deadlineOf(call));
  }
  return replica.moveLeader({ to: target, isCanceled: () => call.canceled }, service.deadlineOf(call), (error) => {
    if (error === undefined) service.succeed(call, 0, new Uint8Array(0));
    // etcd has no error for a target that is down or lags behind: the call times out.
    else service.fail(call, error.code === 'E_ABORTED' ? etcdErrors.canceled : etcdErrors.timedOut);
  });
}

function answerWhenLeader(service: RouteContext, call: RpcCall, target: MemberId, deadlineMs: number): void {
  const { replica, host } = service.options;
  const now = host.monotonicMs();
  if (replica.status().leader === target) service.succeed(call, 0, new Uint8Array(0));
  else if (call.canceled) service.fail(call, etcdErrors.canceled);
  else if (now >= deadlineMs) service.fail(call, etcdErrors.timedOut);
  else host.at(now + pollMs, () => answerWhenLeader(service, call, target, deadlineMs));
}
