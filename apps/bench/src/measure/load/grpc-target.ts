import { Method } from '@quorate/kv/state-machine';
import { GrpcConnection } from './grpc-connection.ts';
import type { Target } from './target.ts';

const paths: ReadonlyMap<number, string> = new Map([
  [Method.put, '/etcdserverpb.KV/Put'],
  [Method.txn, '/etcdserverpb.KV/Txn'],
  [Method.rangeQuery, '/etcdserverpb.KV/Range'],
]);

/**
 * Creates a target for etcd's gRPC API. Calls go round-robin over connections that are spread over the endpoints. A lost
 * connection is reopened on its next use.
 */
export function grpcTarget({
  endpoints,
  connections,
}: {
  readonly endpoints: readonly string[];
  readonly connections: number;
}): Target {
  const urlOf = (i: number): string => endpoints[i % endpoints.length] ?? '';
  const open = Array.from({ length: connections }, (_, i) => new GrpcConnection(urlOf(i)));
  let turn = 0;
  return {
    send({ body }, done) {
      const path = paths.get(body[0] ?? 0);
      if (path === undefined) throw new RangeError(`method ${body[0]} has no corresponding call in etcd's API`);
      turn = (turn + 1) % connections;
      let connection = open[turn];
      if (connection === undefined || connection.isClosed) open[turn] = connection = new GrpcConnection(urlOf(turn));
      connection.call(path, body.subarray(1), done);
    },
  };
}
