import { SnapshotRequest, SnapshotResponse } from '@quorate/codec-protobuf/etcd';
import { noteSent } from '@quorate/server/internal';
import { openBackup } from '@quorate/server/service';
import { storeFormat } from '../../backup/backup-format.ts';
import { basicLoginOf } from '../../grpc/call-head.ts';
import { Code, RpcError, rpcStatus } from '../../grpc/rpc-status.ts';
import { onlyRoot } from '../../store/auth/user-permissions.ts';
import { encoded } from '../../store/operations/operation.ts';
import { catchUp } from '../local-call.ts';
import type { LocalCaller } from '../local-call.ts';
import { singleRequest } from '../route.ts';
import type { AuthRouteContext, SingleRequestCall, StreamRoute } from '../route.ts';

/**
 * A backup fails if its client reads nothing for this long, because the store cannot free compacted versions while a backup is
 * open.
 */
const stallTimeoutMs = 60_000;
const stalled = rpcStatus(Code.deadlineExceeded, 'the backup was aborted because the client read nothing for a minute');
const joining = rpcStatus(
  Code.failedPrecondition,
  'this member is still joining the cluster and does not have all data yet. Take the backup from another member',
);

/** Implements Maintenance.Snapshot: streams a backup of one revision while writes continue. */
export const snapshotRoute: StreamRoute<AuthRouteContext> = singleRequest(SnapshotRequest, async (call) => {
  const { service, stream } = call;
  const { replica } = service.options;
  if (replica.status().joining === true) throw new RpcError(joining);
  // Without a leader, serve the local state as it is: a backup is needed most when the cluster has lost its quorum.
  // A member that has withdrawn may still name its last leader.
  const { leader, isDiskStalled } = replica.status();
  if (leader !== undefined && isDiskStalled !== true) await catchUp(service);
  await service.credentials.admit(await callerOf(call), onlyRoot);
  const { revision } = service.store;
  const version = service.options.version.replace(/\d+$/u, '0');
  const backup = await openBackup(replica, { consistency: 'local', format: storeFormat });
  try {
    // Some clients stop reading when `remainingBytes` is 0, but the total size is only an estimate. So each chunk is held back
    // until the next one arrives, and only the last is sent with 0.
    let remainingBytes = service.machine.snapshotBytes();
    let blob: Uint8Array | undefined;
    for await (const chunk of backup) {
      if (blob !== undefined) {
        remainingBytes = Math.max(remainingBytes - blob.length, 1);
        service.send(stream, revision, [encoded(SnapshotResponse, { blob, remainingBytes, version })]);
      }
      noteSent(chunk.length);
      blob = chunk;
      await untilRead(call);
    }
    if (blob !== undefined) service.send(stream, revision, [encoded(SnapshotResponse, { blob, version })]);
  } finally {
    backup.close();
  }
});

async function untilRead({ service, stream, untilWritable }: SingleRequestCall): Promise<void> {
  const { host } = service.options;
  const timer = host.at(host.monotonicMs() + stallTimeoutMs, () => stream.end(stalled));
  await untilWritable().finally(() => timer.cancel());
}

/** No token can be issued without a quorum, so this call also takes a password in its place, which is checked against the local state. */
async function callerOf({ service, stream, signal }: SingleRequestCall<AuthRouteContext>): Promise<LocalCaller> {
  const login = service.store.auth.enabled ? basicLoginOf(stream.token) : undefined;
  if (login === undefined) return stream;
  const { socket } = stream;
  const requester = {
    address: socket?.remoteAddress ?? '',
    connection: socket ?? stream,
    user: login.user,
    isGone: () => signal.aborted,
  };
  const principal = await service.credentials.verifyPassword(login.password, requester);
  return { principal, token: undefined, commonName: undefined, requiresLeader: false };
}
