import type { IncomingMessage, OutgoingHttpHeaders, ServerResponse } from 'node:http';
import { httpError, type HttpError } from './http-error.ts';
import { limitsOf } from './pipelining.ts';

/**
 * An oversized body is still read up to this multiple of the limit, because a client that is disconnected while sending may miss
 * the error response.
 */
const drainFactor = 16;

const utf8 = new TextDecoder('utf-8', { fatal: true });
const jsonHeaders = { 'Content-Type': 'application/json', 'Cache-Control': 'no-store' };
const notDeclared = httpError(
  415,
  'E_CONTENT_TYPE',
  'the body is not declared as JSON. Send JSON with the header Content-Type: application/json.',
);
const notJson = httpError(400, 'E_JSON', 'the request body is not valid JSON. Send JSON encoded as UTF-8.');

/**
 * Sends a whole response with its `Content-Length`, and counts it against the listener's `maxUnsentBytes`. Does nothing if the
 * response has begun, or if its client has disconnected.
 */
export function sendBody(
  response: ServerResponse,
  status: number,
  headers: OutgoingHttpHeaders,
  body: string | Uint8Array,
): void {
  if (response.headersSent || response.destroyed) return;
  const bytes = Buffer.byteLength(body);
  limitsOf(response)?.unsent.hold(response, bytes);
  response.writeHead(status, { ...headers, 'Content-Length': bytes }).end(body);
}

export function sendJson(response: ServerResponse, status: number, body: object): void {
  sendBody(response, status, jsonHeaders, JSON.stringify(body));
}

export function sendError(response: ServerResponse, { status, code, message, outcome }: HttpError): void {
  sendJson(response, status, { code, message, outcome });
}

/**
 * Reads the body of a request. `done` gets undefined if it has more than `maxBytes`; answer with 413 then. `done` is never called
 * if the client disconnects first.
 */
export function readBody(
  request: IncomingMessage,
  response: ServerResponse,
  maxBytes: number,
  done: (body: Buffer | undefined) => void,
): void {
  const arriving = limitsOf(response)?.arriving;
  const giveUp = (): void => {
    discardBody(request, response);
    done(undefined);
  };
  if (Number(request.headers['content-length'] ?? 0) > maxBytes * drainFactor) return giveUp();
  let buffer: Buffer | undefined;
  let bytes = 0;
  request.on('data', (chunk: Buffer) => {
    const offset = bytes;
    bytes += chunk.length;
    if (bytes > maxBytes * drainFactor) return giveUp();
    if (bytes > maxBytes) return;
    // The chunks are copied into one buffer, because a list of tiny ones would take many times their size.
    if (buffer === undefined) buffer = chunk;
    else if (bytes <= buffer.length) chunk.copy(buffer, offset);
    else buffer = Buffer.concat([buffer.subarray(0, offset), chunk], Math.min(2 * bytes, maxBytes));
    arriving?.hold(response, buffer.length);
  });
  request.on('end', () => {
    const body = bytes > maxBytes ? undefined : (buffer?.subarray(0, bytes) ?? Buffer.alloc(0));
    buffer = undefined;
    arriving?.release(response);
    done(body);
  });
}

/**
 * Reads the body of a request as JSON. `done` gets the value or an error: 415 without `Content-Type: application/json`, 413 beyond
 * `maxBytes`, and 400 if it is not JSON. It is never called if the client disconnects first.
 */
export function readJsonBody(
  request: IncomingMessage,
  response: ServerResponse,
  maxBytes: number,
  done: (value: unknown, error: HttpError | undefined) => void,
): void {
  // Other content types are rejected, because a cross-origin page can send them without a CORS preflight.
  if (!/^application\/json\s*(;|$)/iu.test(request.headers['content-type'] ?? '')) {
    discardBody(request, response);
    return done(undefined, notDeclared);
  }
  return readBody(request, response, maxBytes, (body) => {
    if (body === undefined)
      return done(
        undefined,
        httpError(413, 'E_TOO_LARGE', `the request body is larger than the limit of ${maxBytes} bytes. Send a smaller one.`),
      );
    const value = parsed(body);
    return done(value, value === undefined ? notJson : undefined);
  });
}

/** Stops reading a body, and closes the connection after the response if the body is still arriving. */
function discardBody(request: IncomingMessage, response: ServerResponse): void {
  request.removeAllListeners('data').removeAllListeners('end');
  if (!request.complete && !response.headersSent) response.setHeader('Connection', 'close');
  request.resume();
}

function parsed(body: Buffer): unknown {
  try {
    return JSON.parse(utf8.decode(body)) as unknown;
  } catch {
    return undefined;
  }
}
