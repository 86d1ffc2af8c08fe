import { HealthCheckRequest, HealthCheckResponse, ServingStatus } from '@quorate/codec-protobuf/etcd';
import { etcdErrors } from '../etcd/etcd-errors.ts';
import { plainFrame } from '../etcd/grpc-frame.ts';
import { Code, rpcStatus } from '../grpc/rpc-status.ts';
import { unary } from './route.ts';
import type { Route, StreamRoute } from './route.ts';

export const checkServing: Route = unary(HealthCheckRequest, (service, call, request) => {
  if (request.service !== '') return service.fail(call, rpcStatus(Code.notFound, 'unknown service'));
  call.response = frameOf(service.stopping ? ServingStatus.NOT_SERVING : ServingStatus.SERVING);
  return service.complete(call);
});

export const watchServing: StreamRoute = (_service, stream) => ({
  message(bytes) {
    const request = HealthCheckRequest.decode(bytes.subarray(1));
    if (request === undefined) stream.end(etcdErrors.malformed);
    else stream.send([frameOf(request.service === '' ? ServingStatus.SERVING : ServingStatus.SERVICE_UNKNOWN)]);
  },
  stopping: () => stream.send([frameOf(ServingStatus.NOT_SERVING)]),
});

function frameOf(status: HealthCheckResponse['status']): Uint8Array {
  return plainFrame(HealthCheckResponse.encode({ status }));
}
