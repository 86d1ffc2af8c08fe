import type { RpcStream } from '../../grpc/rpc-server.ts';
import type { RpcStatus } from '../../grpc/rpc-status.ts';
import type { Principal } from '../../store/auth/auth-table.ts';
import type { PermissionRule } from '../../store/auth/user-permissions.ts';
import type { AuthContext } from './credentials.ts';

/** Authorizes one request of a stream. The stream's later messages wait until the check is done. */
export type StreamCheck = (rule: PermissionRule, done: (refusal: RpcStatus | undefined) => void) => void;

/**
 * Creates the permission check for a stream. A stream cannot send a new token, so once its token has been accepted it keeps that
 * user until the user is deleted or its password changes.
 */
export function streamCheck(service: AuthContext, stream: RpcStream): StreamCheck {
  let principal: Principal | undefined;
  const refusalOf = (rule: PermissionRule): RpcStatus | undefined => service.credentials.refusalOf(stream, principal, rule);
  return (rule, done) => {
    if (principal !== undefined || !service.store.auth.enabled) return done(refusalOf(rule));
    stream.pause();
    return service.credentials.identify(stream, (failure, found) => {
      principal = found;
      stream.resume();
      done(failure ?? refusalOf(rule));
    });
  };
}
