import type { IncomingMessage, ServerResponse } from 'node:http';
import { readBody, type HttpTarget } from '@quorate/server/service';
import { Call, type CallContext } from './call.ts';
import { HttpError } from './http-error.ts';
import { BlockingReads } from './reads/blocking-reads.ts';
import { refuseUnsupported, unknownPath } from './request/unsupported.ts';
import type { Route } from './route.ts';
import { routes } from './routes/index.ts';

/** The same limit as Consul's for a value and for a transaction. */
const consulBodyBytes = 512 * 1024;

/** Consul's HTTP API on one member, without sockets. */
export class ConsulApi {
  readonly running: CallContext['running'];
  readonly reads: BlockingReads;
  readonly ignored: Set<string> = new Set();
  readonly #maxBodyBytes: number;

  constructor(running: CallContext['running'], maxRequestBytes: number = consulBodyBytes) {
    this.#maxBodyBytes = Math.min(consulBodyBytes, maxRequestBytes);
    this.running = running;
    this.reads = new BlockingReads(running.member);
  }

  /** Answers a request. */
  serve(request: IncomingMessage, response: ServerResponse, { path, query }: HttpTarget): void {
    const call = new Call(this, request, response, { path, query });
    call.proceed(undefined, () => {
      const route = findRoute(request.method === 'HEAD' ? 'GET' : request.method, path, response);
      call.require('client');
      refuseUnsupported(call.query, request.headers, this.running.datacenter);
      response.on('close', () => call.logIgnored(route));
      call.rest = decodePath(path.slice(route.path.length));
      if (route.method !== 'PUT') return route.serve(call);
      readBody(request, response, this.#maxBodyBytes, (body) => {
        if (body === undefined) return call.send(413, `Request body too large: the limit is ${this.#maxBodyBytes} bytes.`);
        call.body = body;
        call.proceed(undefined, () => route.serve(call));
      });
    });
  }
}

function findRoute(method: string | undefined, path: string, response: ServerResponse): Route {
  const matches = (route: Route): boolean => (route.path.endsWith('/') ? path.startsWith(route.path) : path === route.path);
  const found = routes.find((route) => route.method === method && matches(route));
  if (found !== undefined) return found;
  const allowed = routes.filter(matches).map((route) => route.method);
  if (allowed.length === 0) throw unknownPath(path);
  response.setHeader('Allow', allowed.join(', '));
  throw new HttpError(405, `method ${method} not allowed. Use ${allowed.join(' or ')}.`);
}

function decodePath(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    throw new HttpError(400, 'The path is not percent-encoded UTF-8. Write a percent sign as %25.');
  }
}
