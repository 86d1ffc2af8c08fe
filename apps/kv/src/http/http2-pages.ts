import type { Http2Connection, RequestHead, RequestListener } from '@quorate/http2-server';
import type { Host } from '@quorate/interface';
import { bodyProgressBytes } from '@quorate/server/internal';
import { streamRoutes } from '../api/routes.ts';
import type { Connection } from '../grpc/connection.ts';
import type { UnreadResponses } from '../grpc/unread-responses.ts';
import type { WireStream } from '../grpc/wire.ts';
import { gatewayMethods } from './gateway/gateway-methods.ts';
import { gatewayName, requestTimeoutMs, servePages, type HttpPages } from './http-server.ts';
import { Http2Request } from './http2-request.ts';
import { Http2Response } from './http2-response.ts';

// Substitutes for an `:authority` that `authorityFilter` has overwritten. The original is unknown, so it must not pass the Host
// check.
const unknownAuthority = 'unknown.invalid';

/** The dependencies of {@link serveHttp2Page}, which all connections share. */
export interface Http2PagesOptions {
  readonly pages: HttpPages;
  readonly host: Pick<Host, 'monotonicMs' | 'at'>;
  readonly unread: UnreadResponses<Http2Connection>;
}

/** Serves an HTTP/2 request that is not a gRPC call, with the same routes and limits as HTTP/1.1. */
export function serveHttp2Page(
  { pages, host, unread }: Http2PagesOptions,
  stream: WireStream,
  head: RequestHead,
  connection: Connection,
): RequestListener {
  const seenHead = connection.isAuthorityReplaced ? { ...head, authority: unknownAuthority } : head;
  const request = new Http2Request(stream, seenHead, connection.socket);
  const response = new Http2Response(stream, head.method);
  const target = pages.filter(request, response);
  const startTimeout = (): { cancel(): void } =>
    host.at(host.monotonicMs() + requestTimeoutMs, () => {
      if (!response.writableEnded) response.writeHead(408).end();
      response.allowEnd();
    });
  let timeout = startTimeout();
  let timedBytes = 0;
  let isCountedAsStream = false;
  const countAsStream = (counts: boolean): void => {
    if (counts !== isCountedAsStream) connection.count(counts ? 1 : -1);
    isCountedAsStream = counts;
  };
  response.on('ended', (bytes: number) => {
    countAsStream(false);
    // Count the response as unread: unlike over HTTP/1.1, a client can request many pages concurrently and read none.
    if (!stream.isClosed && unread.sent(stream.connection, bytes))
      response.on('close', () => unread.read(stream.connection, bytes));
  });
  servePages(pages, request, response, target);
  return {
    data(bytes, from, to) {
      if (response.writableEnded) return;
      timedBytes += to - from;
      if (timedBytes >= bodyProgressBytes) {
        timeout.cancel();
        [timeout, timedBytes] = [startTimeout(), 0];
      }
      request.receive(bytes.subarray(from, to));
    },
    end() {
      timeout.cancel();
      response.allowEnd();
      if (response.writableEnded) return;
      countAsStream(streamRoutes.has(gatewayMethods.get(gatewayName(target.path) ?? '')?.path ?? ''));
      request.push(null);
    },
    sent: (bytes) => response.sent(bytes),
    closed() {
      timeout.cancel();
      countAsStream(false);
      response.emit('close');
    },
  };
}
