import { emptyBytes } from '@quorate/codec-protobuf/etcd';
import { decodeText } from '@quorate/interface';
import { protocolRequestForm, protocolRequestOf } from '@quorate/server/internal';
import { Code, rpcStatus } from '../../grpc/rpc-status.ts';
import { forRootAfterCatchUp } from '../route.ts';
import type { AuthRouteContext, Route } from '../route.ts';

/** Serves `quorate-kv change-protocol`. etcd has no such method, so the request is the JSON that the other services take. */
export const changeProtocol: Route<AuthRouteContext> = forRootAfterCatchUp((service, call) => {
  const { hooks } = service.options.replica;
  const request = protocolRequestOf(parsed(call.request.subarray(1)));
  if (request === undefined) return service.fail(call, rpcStatus(Code.invalidArgument, protocolRequestForm));
  if (hooks?.changeProtocol === undefined)
    return service.fail(call, rpcStatus(Code.unimplemented, 'this replica cannot change its protocol'));
  const change = { to: request.protocol, without: request.without, isCanceled: () => call.canceled };
  return hooks.changeProtocol(change, service.deadlineOf(call), (error) =>
    error === undefined
      ? service.succeed(call, 0, emptyBytes)
      : service.fail(call, rpcStatus(Code.failedPrecondition, error.message)),
  );
});

function parsed(bytes: Uint8Array): unknown {
  try {
    return JSON.parse(decodeText(bytes) ?? '');
  } catch {
    return undefined;
  }
}
