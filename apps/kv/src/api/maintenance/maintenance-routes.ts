import {
  AlarmAction,
  AlarmRequest,
  AlarmType,
  DowngradeAction,
  DowngradeInfo,
  DowngradeRequest,
  DowngradeResponse,
  emptyBytes,
  HashKVRequest,
  HashKVResponse,
  HashResponse,
  StatusResponse,
} from '@quorate/codec-protobuf/etcd';
import type { AlarmMember } from '@quorate/codec-protobuf/etcd';
import { crc32 } from '@quorate/interface';
import type { RpcCall } from '../../grpc/rpc-server.ts';
import { Code } from '../../grpc/rpc-status.ts';
import type { SpaceGuard } from '../../space/space-guard.ts';
import { Method } from '../../store/method.ts';
import { hashKeys } from '../../store/mvcc/hash-keys.ts';
import { encoded } from '../../store/operations/operation.ts';
import { checkRevision } from '../../store/operations/range.ts';
import type { RouteContext } from '../context.ts';
import { etcdError, storeFailure } from '../etcd-errors.ts';
import { healthErrors } from '../health-routes.ts';
import { forRoot, forRootAfterCatchUp, forUsers, unary } from '../route.ts';
import type { AuthRouteContext, Route } from '../route.ts';
import { runInSlices } from '../run-in-slices.ts';
import type { VersionGate } from '../version-gate.ts';
import { moveLeader } from './move-leader.ts';

/** What the Maintenance routes need. */
export interface MaintenanceContext extends AuthRouteContext {
  readonly space: Pick<SpaceGuard, 'quotaBytes'>;
  readonly versionGate: Pick<VersionGate, 'isOpen'>;
}

export const maintenanceRoutes: Readonly<Record<string, Route<MaintenanceContext>>> = {
  Status: forUsers(status),
  Alarm: forUsers(unary(AlarmRequest, alarm)),
  Defragment: forRoot(defragment),
  Hash: forRoot(hash),
  HashKV: forRoot(unary(HashKVRequest, hashKv)),
  MoveLeader: forRootAfterCatchUp(moveLeader),
  Downgrade: forRoot(unary(DowngradeRequest, downgrade)),
};

function status(service: MaintenanceContext, call: RpcCall): void {
  const { request } = call;
  request[0] = Method.sizeQuery;
  service.queryBody(call, { request: request.subarray(0, 1), consistency: 'local' }, (body, revision) => {
    const dbSize = Math.max(StatusResponse.decode(body)?.dbSize ?? 0, service.store.footprintBytes);
    const { core, role, leader, applied } = service.options.replica.status();
    const response = StatusResponse.create({
      version: service.options.version,
      dbSize,
      dbSizeInUse: dbSize,
      dbSizeQuota: service.space.quotaBytes,
      storageVersion: service.options.version.replace(/\d+$/u, '0'),
      downgradeInfo: DowngradeInfo.create(),
      leader: BigInt(leader ?? 0),
      raftIndex: core?.commit ?? applied,
      raftTerm: role?.epoch.round ?? 0,
      raftAppliedIndex: applied,
      errors: [...healthErrors(service, leader !== undefined), ...service.store.alarms.map(alarmText)],
      isLearner: role?.role === 'learner',
    });
    service.succeed(call, revision, StatusResponse.encode(response));
  });
}

function alarm(service: MaintenanceContext, call: RpcCall, { action }: AlarmRequest): void {
  // Before state machine version 2 there are no alarms to clear, so DEACTIVATE is served as a read.
  const reads = action === AlarmAction.GET || (action === AlarmAction.DEACTIVATE && !service.versionGate.isOpen);
  call.request[0] = reads ? Method.alarmsQuery : Method.alarm;
  if (!reads) return service.submit(call, call.request);
  // Without a leader, read the local state: that is when operators most need to see the alarms.
  return service.query(call, call.request, service.options.replica.status().leader === undefined ? 'local' : 'linearizable');
}

/** The store frees memory automatically, so Defragment only finishes the pending part of that work on this member. */
function defragment(service: RouteContext, call: RpcCall): void {
  runInSlices(
    service.options.host,
    () => service.store.tidy(),
    () => service.succeed(call, service.store.revision, emptyBytes),
  );
}

function hash(service: RouteContext, call: RpcCall): void {
  answerHash(service, call, service.store.revision, (found) => encoded(HashResponse, { hash: found }));
}

function hashKv(service: RouteContext, call: RpcCall, request: HashKVRequest): void {
  const { store } = service;
  const { revision, compacted: compactRevision } = store;
  const failure = storeFailure(checkRevision(store, request.revision, revision));
  if (failure !== undefined) return service.fail(call, failure);
  const hashRevision = request.revision > 0 ? request.revision : revision;
  return answerHash(service, call, hashRevision, (found) =>
    encoded(HashKVResponse, { hash: found, compactRevision, hashRevision }),
  );
}

function answerHash(service: RouteContext, call: RpcCall, upTo: number, encode: (hash: number) => Uint8Array): void {
  const { revision } = service.store;
  const steps = hashKeys(service.store, upTo, service.options.host.crc32 ?? crc32);
  let step = steps.next();
  runInSlices(
    service.options.host,
    () => step.done !== true && (step = call.canceled ? steps.return(0) : steps.next()).done !== true,
    () => service.succeed(call, revision, encode(step.value ?? 0)),
  );
}

const withTarget: ReadonlySet<number> = new Set([DowngradeAction.VALIDATE, DowngradeAction.ENABLE]);

/** Rejects every target version with etcd's own errors, because no etcd can read a member's files. */
function downgrade(service: RouteContext, call: RpcCall, { action, version }: DowngradeRequest): void {
  if (action === DowngradeAction.CANCEL) {
    const running = service.options.version.replace(/\.\d+$/u, '');
    return service.succeed(call, service.store.revision, encoded(DowngradeResponse, { version: running }));
  }
  if (!withTarget.has(action)) return service.fail(call, etcdError(Code.unknown, 'unknown method'));
  const isVersion = /^\d+\.\d+(?:\.\d+(?:[+-][\d+.A-Za-z-]+)?)?$/u.test(version);
  return service.fail(
    call,
    etcdError(Code.invalidArgument, isVersion ? 'invalid downgrade target version' : 'wrong downgrade target version format'),
  );
}

function alarmText({ memberID, alarm: type }: AlarmMember): string {
  return `${memberID === 0n ? '' : `memberID:${memberID} `}alarm:${type === AlarmType.NOSPACE ? 'NOSPACE' : 'CORRUPT'}`;
}
