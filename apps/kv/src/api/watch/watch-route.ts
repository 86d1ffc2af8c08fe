import { WatchRequest } from '@quorate/codec-protobuf/etcd';
import type { WatchCreateRequest } from '@quorate/codec-protobuf/etcd';
import { Code, codeName, rpcStatus } from '../../grpc/rpc-status.ts';
import type { PermissionRule } from '../../store/auth/user-permissions.ts';
import { Status } from '../../store/status.ts';
import { watchedKeys } from '../../store/watch/watcher.ts';
import { streamUser } from '../auth/stream-user.ts';
import { etcdErrors, storeErrors } from '../etcd-errors.ts';
import type { AuthRouteContext, StreamRoute } from '../route.ts';
import type { WatchScheduler } from './watch-scheduler.ts';

/** At this code clients open a new stream, on which each watcher is checked anew, and those that are still allowed go on. */
const permissionLost = rpcStatus(Code.unavailable, 'the login of this stream has lost a permission that it needs. Watch again.');

/** What the Watch stream needs. */
export interface WatchContext extends AuthRouteContext {
  readonly watches: WatchScheduler;
}

/**
 * Implements Watch.Watch. The stream stays open after the client half-closes, because a gateway client sends all its requests up
 * front.
 */
export const watch: StreamRoute<WatchContext> = (service, stream) => {
  const { check, isStillAllowed } = streamUser(service, stream);
  const readsWatched: PermissionRule = (permissions) =>
    watchers.watchers.values().every(({ keys }) => permissions.readsAll(keys));
  const watchers = service.watches.hub.open({
    get isFull() {
      return stream.isFull;
    },
    send(revision, chunks) {
      if (watchers.watchers.size === 0 || isStillAllowed(readsWatched)) service.send(stream, revision, chunks);
      else stream.end(permissionLost);
    },
  });
  let isOpen = true;
  const create = (request: WatchCreateRequest): void => {
    // As in etcd, the revision is checked before the permission.
    if (request.startRevision < 0) return watchers.refuse(storeErrors[Status.compacted].text);
    const { key, rangeEnd } = watchedKeys(request);
    return check(
      (permissions) => permissions.reads(key, rangeEnd),
      (refusal) => {
        if (!isOpen) return;
        if (refusal === undefined) watchers.create(request);
        // On a transient error, end the stream: clients reopen a failed stream, but give up on a cancelled watcher.
        else if (refusal.code === Code.unavailable) stream.end(refusal);
        else watchers.refuse(`rpc error: code = ${codeName(refusal.code)} desc = ${refusal.text}`);
      },
    );
  };
  return {
    message(bytes) {
      const request = WatchRequest.decode(bytes.subarray(1));
      if (request === undefined) stream.end(etcdErrors.malformed);
      else if (request.createRequest !== undefined) create(request.createRequest);
      else if (request.cancelRequest !== undefined) watchers.cancel(request.cancelRequest.watchId);
      else if (request.progressRequest !== undefined) watchers.requestProgress();
    },
    drained: () => service.watches.drained(watchers),
    closed() {
      isOpen = false;
      watchers.close();
    },
  };
};
