import {
  Member,
  MemberAddRequest,
  MemberAddResponse,
  MemberListRequest,
  MemberListResponse,
  MemberPromoteRequest,
  MemberRemoveRequest,
  MemberUpdateRequest,
} from '@quorate/codec-protobuf/etcd';
import type { Config, Consistency, MemberId } from '@quorate/interface';
import type { MemberRequest, ReplicaStatus } from '@quorate/replica';
import { peerUrlsOf } from '@quorate/server/internal';
import type { RpcCall } from '../../grpc/rpc-server.ts';
import { Code, rpcStatus } from '../../grpc/rpc-status.ts';
import { Method } from '../../store/method.ts';
import type { MemberContext, RouteContext, UserCall } from '../context.ts';
import { consensusFailure, etcdErrors } from '../etcd-errors.ts';
import { forRootAfterCatchUp, forUsers } from '../route.ts';
import type { AuthRouteContext, Route } from '../route.ts';
import { recordSchemes, withOriginalScheme } from './peer-url-schemes.ts';

/** The routes of etcd's Cluster service. As in etcd, their response headers carry no revision. */
export const clusterRoutes: Readonly<Record<string, Route<AuthRouteContext>>> = {
  MemberList: forUsers(memberList),
  MemberAdd: forRootAfterCatchUp(memberAdd),
  MemberRemove: forRootAfterCatchUp(memberRemove),
  MemberUpdate: forRootAfterCatchUp(memberUpdate),
  MemberPromote: forRootAfterCatchUp(memberPromote),
};

function memberList(service: RouteContext, call: RpcCall): void {
  const decoded = MemberListRequest.decode(call.request.subarray(1));
  if (decoded === undefined) return service.fail(call, etcdErrors.malformed);
  return withMembers(service, call, decoded.linearizable ? 'linearizable' : 'local', listOf);
}

function memberAdd(service: RouteContext, call: RpcCall): void {
  const decoded = MemberAddRequest.decode(call.request.subarray(1));
  if (decoded === undefined) return service.fail(call, etcdErrors.malformed);
  const peerUrls = peerUrlsOf(decoded.peerURLs);
  if (peerUrls === undefined) return service.fail(call, etcdErrors.badUrls);
  const request = { do: 'add', peerUrls, learner: decoded.isLearner } as const;
  const encode: typeof listOf = (members) => {
    const member = members.findLast(({ peerURLs }) => peerUrlsOf(peerURLs)?.[0] === peerUrls[0]) ?? Member.create();
    return MemberAddResponse.encode(MemberAddResponse.create({ member, members }));
  };
  return withSchemesRecorded(service, call, { request, given: decoded.peerURLs }, () => change(service, call, request, encode));
}

function memberUpdate(service: RouteContext, call: RpcCall): void {
  const decoded = MemberUpdateRequest.decode(call.request.subarray(1));
  if (decoded === undefined) return service.fail(call, etcdErrors.malformed);
  const peerUrls = peerUrlsOf(decoded.peerURLs);
  if (peerUrls === undefined) return service.fail(call, etcdErrors.badUrls);
  const request = { do: 'update', id: idOf(decoded.ID), peerUrls } as const;
  return withSchemesRecorded(service, call, { request, given: decoded.peerURLs }, () => change(service, call, request, listOf));
}

interface NewUrls {
  readonly request: { readonly id?: MemberId; readonly peerUrls: readonly string[] };
  /** Each URL of the request as the client wrote it, with its original scheme. */
  readonly given: readonly string[];
}

/** Records the URL schemes before the membership change, so that MemberList never shows the member with the wrong scheme. */
function withSchemesRecorded(service: RouteContext, call: RpcCall, { request, given }: NewUrls, then: () => void): void {
  // If a URL belongs to another member, the change will fail, and that member's scheme must not be overwritten.
  const taken = new Set(configOf(service).members.flatMap(({ id, peerUrls }) => (id === request.id ? [] : peerUrls)));
  if (request.peerUrls.some((url) => taken.has(url))) return then();
  const urls = request.peerUrls.map((url, i) => (given[i]?.startsWith('https:') === true ? url.replace('tcp:', 'https:') : url));
  return recordSchemes(service, urls, service.deadlineOf(call), (error) =>
    error === undefined ? then() : service.finish(call, error, undefined),
  );
}

function configOf({ options: { genesis, replica } }: MemberContext): Config {
  // A custom `KvReplica` may omit this field from its status.
  const status: Partial<ReplicaStatus> = replica.status();
  return status.config ?? status.core?.config ?? genesis;
}

function memberRemove(service: RouteContext, call: RpcCall): void {
  const decoded = MemberRemoveRequest.decode(call.request.subarray(1));
  if (decoded === undefined) return service.fail(call, etcdErrors.malformed);
  return change(service, call, { do: 'remove', id: idOf(decoded.ID) }, listOf);
}

function memberPromote(service: RouteContext, call: RpcCall): void {
  const decoded = MemberPromoteRequest.decode(call.request.subarray(1));
  if (decoded === undefined) return service.fail(call, etcdErrors.malformed);
  return change(service, call, { do: 'promote', id: idOf(decoded.ID) }, listOf);
}

/**
 * Converts a member id. One outside the valid range maps to an id that no member has, so the call fails with "member not found".
 */
function idOf(id: bigint): MemberId {
  return id > 0n && id < 2n ** 48n ? Number(id) : Number.MAX_SAFE_INTEGER;
}

/** Encodes a member list. The responses of MemberList, MemberRemove, MemberUpdate and MemberPromote all have these fields. */
function listOf(members: Member[]): Uint8Array {
  return MemberListResponse.encode(MemberListResponse.create({ members }));
}

function change(service: RouteContext, call: UserCall, request: MemberRequest, encode: typeof listOf): void {
  const { replica } = service.options;
  if (replica.changeMembers === undefined)
    return service.fail(call, rpcStatus(Code.unimplemented, 'this replica does not support membership changes'));
  return replica.changeMembers(request, service.deadlineOf(call), (error) => {
    call.hasTakenEffect = error === undefined;
    if (error === undefined) withMembers(service, call, 'local', encode);
    else service.fail(call, error.outcome === 'unknown' ? etcdErrors.timedOut : consensusFailure(error, false));
  });
}

// Members and their peer URLs come from the configuration, the other fields from the attributes that each member published.
function withMembers(service: RouteContext, call: RpcCall, consistency: Consistency, encode: typeof listOf): void {
  service.queryBody(call, { request: Uint8Array.of(Method.membersQuery), consistency }, (body) => {
    const published = new Map(MemberListResponse.decode(body)?.members.map((member) => [Number(member.ID), member]));
    const config = configOf(service);
    const members = config.members.map(({ id, peerUrls }) => {
      const { name = '', clientURLs = [] } = published.get(id) ?? {};
      const given = peerUrls.map((url) => withOriginalScheme(url, service, (record) => published.get(record)?.name));
      // Show `tcp` as `http`: operators replace a member by adding its listed URL again, and etcd's clients reject `tcp` URLs.
      // The only member of a cluster cannot be replaced, so it keeps `tcp`.
      const peerURLs = config.members.length === 1 ? given : given.map((url) => url.replace(/^tcp:/u, 'http:'));
      return Member.create({ ID: BigInt(id), name, peerURLs, clientURLs, isLearner: config.learners.includes(id) });
    });
    service.succeed(call, 0, encode(members));
  });
}
