import { constants } from 'node:http2';
import type { IncomingHttpHeaders, ServerHttp2Stream } from 'node:http2';
import type { RpcStatus } from './rpc-status.ts';

export const grpcHeaders = { ':status': 200, 'content-type': 'application/grpc' } as const;
export const okTrailers = { 'grpc-status': '0', 'grpc-message': '' } as const;
// `sendDate: false` saves the formatting of a header that no gRPC client reads.
export const withTrailers = { waitForTrailers: true, sendDate: false } as const;
export const withoutBody = { endStream: true, sendDate: false } as const;

/** Answers with a failure and no message. */
export function fail(stream: ServerHttp2Stream, { trailers }: RpcStatus): void {
  if (stream.destroyed || stream.closed) return;
  stream.respond({ ...grpcHeaders, ...trailers }, withoutBody);
  // The rest of the request is not needed: HTTP/2 lets a server say so once it has answered.
  if (!stream.readableEnded) stream.close(constants.NGHTTP2_NO_ERROR);
}

export function oneOf(header: string | string[] | undefined): string | undefined {
  return typeof header === 'string' ? header : header?.[0];
}

export function tokenOf(headers: IncomingHttpHeaders): string | undefined {
  return oneOf(headers['token'] ?? headers.authorization)?.replace(/^Bearer /u, '');
}
