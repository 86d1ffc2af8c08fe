import type { RpcStream } from '../../grpc/rpc-server.ts';
import type { RpcStatus } from '../../grpc/rpc-status.ts';
import type { Principal } from '../../store/auth/auth-table.ts';
import type { PermissionRule } from '../../store/auth/user-permissions.ts';
import type { AuthContext } from './credentials.ts';

/** Checks the permissions of a stream's user. */
export interface StreamUser {
  /** Authorizes one request. The stream's later messages wait until the check is done. */
  readonly check: (rule: PermissionRule, done: (refusal: RpcStatus | undefined) => void) => void;
  /** False if what `rule` allowed earlier is forbidden now. It is asked again only after users or roles have changed. */
  readonly isStillAllowed: (rule: PermissionRule) => boolean;
}

/**
 * Creates the permission check for a stream. A stream cannot send a new token, so once its token has been accepted it keeps that
 * user until the user is deleted or its password changes.
 */
export function streamUser(service: AuthContext, stream: RpcStream): StreamUser {
  let principal: Principal | undefined;
  let checkedRevision: number | undefined;
  const refusalOf = (rule: PermissionRule): RpcStatus | undefined => service.credentials.refusalOf(stream, principal, rule);
  const isStillAllowed: StreamUser['isStillAllowed'] = (rule) => {
    const { enabled, revision } = service.store.auth;
    if (enabled && revision !== checkedRevision && refusalOf(rule) !== undefined) return false;
    checkedRevision = enabled ? revision : undefined;
    return true;
  };
  const check: StreamUser['check'] = (rule, done) => {
    if (principal !== undefined || !service.store.auth.enabled) return done(refusalOf(rule));
    stream.pause();
    return service.credentials.identify(stream, (failure, found) => {
      principal = found;
      stream.resume();
      done(failure ?? refusalOf(rule));
    });
  };
  return { check, isStillAllowed };
}
