import {
  CampaignRequest,
  CampaignResponse,
  emptyBytes,
  Event,
  EventType,
  LeaderRequest,
  LeaderResponse,
  ProclaimRequest,
  ResignRequest,
} from '@quorate/codec-protobuf/etcd';
import type { KeyValue } from '@quorate/codec-protobuf/etcd';
import { Code, RpcError, rpcStatus, type RpcStatus } from '../../grpc/rpc-status.ts';
import type { PermissionRule } from '../../store/auth/user-permissions.ts';
import { encoded } from '../../store/operations/operation.ts';
import { singleRequest, unary } from '../route.ts';
import type { Route, SingleRequestCall, StreamRoute } from '../route.ts';
import {
  becomeFirst,
  candidatesOf,
  createdAt,
  deleteOp,
  firstCandidate,
  nextEvents,
  putOp,
  revisionOf,
  transact,
} from './candidates.ts';
import type { ConcurrencyContext } from './candidates.ts';

const noLeader = rpcStatus(Code.unknown, 'election: no leader');
const notLeader = rpcStatus(Code.unknown, 'election: not leader');
const noLeaderKey = rpcStatus(Code.unknown, '"leader" field must be provided');

export const electionRoutes: Readonly<Record<string, Route<ConcurrencyContext>>> = {
  Leader: unary(LeaderRequest, async (service, call, { name }) => {
    const { kv, revision } = await firstCandidate(service, call, name);
    return kv === undefined ? service.fail(call, noLeader) : service.succeed(call, revision, encoded(LeaderResponse, { kv }));
  }),
  Proclaim: unary(ProclaimRequest, async (service, call, { leader, value }) => {
    if (leader === undefined) return service.fail(call, noLeaderKey);
    const { key, rev, lease } = leader;
    const result = await transact(service, call, { compare: createdAt(key, rev), success: [putOp({ key, value, lease })] });
    return result.succeeded ? service.succeed(call, revisionOf(result), emptyBytes) : service.fail(call, notLeader);
  }),
  Resign: unary(ResignRequest, async (service, call, { leader }) => {
    if (leader === undefined) return service.fail(call, noLeaderKey);
    const result = await transact(service, call, { compare: createdAt(leader.key, leader.rev), success: [deleteOp(leader.key)] });
    return service.succeed(call, revisionOf(result), emptyBytes);
  }),
};

export const campaign: StreamRoute<ConcurrencyContext> = singleRequest(CampaignRequest, async (call, request) => {
  const { leader, enteredRevision } = await becomeFirst(call, request);
  call.service.send(call.stream, enteredRevision, [encoded(CampaignResponse, { leader })]);
});

export const observe: StreamRoute<ConcurrencyContext> = singleRequest(LeaderRequest, async (call, { name }) => {
  const { service, stream, signal } = call;
  const candidates = candidatesOf(name);
  const rule: PermissionRule = (permissions) => permissions.reads(candidates.key, candidates.rangeEnd);
  const caller = await service.credentials.admit(stream, rule);
  const refusal = (): RpcStatus | undefined => service.credentials.refusalOf(stream, caller.principal, rule);
  for (;;) {
    const { kv, revision } = await firstCandidate(service, caller, name);
    const leader = kv ?? (await nextEvents(service, [{ ...candidates, startRevision: revision + 1 }], signal))[0]?.kv;
    if (leader !== undefined) await follow(call, leader, Math.max(revision, leader.modRevision), refusal);
  }
});

/** Sends the leader's value, and each later one that it proclaims, until its key is deleted. */
async function follow(
  { service, stream, signal, untilWritable }: SingleRequestCall<ConcurrencyContext>,
  leader: KeyValue,
  from: number,
  refusal: () => RpcStatus | undefined,
): Promise<void> {
  let revision = from;
  let events: readonly Event[] = [Event.create({ kv: leader })];
  while (events.length > 0) {
    for (const { type, kv = leader } of events) {
      if (type === EventType.DELETE) return;
      revision = Math.max(revision, kv.modRevision);
      await untilWritable();
      const refused = refusal();
      if (refused !== undefined) throw new RpcError(refused);
      service.send(stream, revision, [encoded(LeaderResponse, { kv })]);
    }
    events = await nextEvents(service, [{ key: leader.key, startRevision: revision + 1 }], signal);
  }
}
