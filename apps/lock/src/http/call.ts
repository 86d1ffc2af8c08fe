import type { IncomingMessage, ServerResponse } from 'node:http';
import { sendBody, type HttpError } from '@quorate/server/service';
import type { Caller } from '../machine/znodes/acl.ts';
import type { Route } from './route.ts';

/** The parameters of a request by name, merged from its path, query string and body. */
export type CallValues = Readonly<Record<string, unknown>>;

/** One HTTP request and its response. Only the first response is sent; later ones are dropped. */
export class Call {
  readonly route: Route;
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
  /** The request's parameters, validated against the route's schemas. */
  values: CallValues = {};
  /** The authenticated caller, or undefined if authentication is off or the route needs no login. */
  caller: Caller | undefined;
  /** Called once, when the response has been sent or the client has disconnected. */
  onClosed: (() => void) | undefined;

  constructor(
    route: Route,
    http: { readonly request: IncomingMessage; readonly response: ServerResponse },
    onDone: (call: Call) => void,
  ) {
    this.route = route;
    this.request = http.request;
    this.response = http.response;
    http.response.once('close', () => {
      onDone(this);
      this.onClosed?.();
    });
  }

  /** True once the response has started or the client has disconnected. */
  get isDone(): boolean {
    return this.response.headersSent || this.response.destroyed;
  }

  text(name: string, otherwise = ''): string {
    const value = this.values[name];
    return typeof value === 'string' ? value : otherwise;
  }

  number(name: string, otherwise = 0): number {
    const value = this.values[name];
    return typeof value === 'number' ? value : otherwise;
  }

  flag(name: string, otherwise = false): boolean {
    const value = this.values[name];
    return typeof value === 'boolean' ? value : otherwise;
  }

  json(status: number, body: object): void {
    this.send(status, 'application/json', JSON.stringify(body));
  }

  fail(error: HttpError): void {
    this.json(error.status, { code: error.code, message: error.message, outcome: error.outcome });
  }

  send(status: number, type: string, body: string): void {
    sendBody(this.response, status, { 'Content-Type': type, 'Cache-Control': 'no-store' }, body);
  }

  /** Answers an OPTIONS request of a browser or a load balancer with the allowed methods. */
  allow(methods: string): void {
    if (this.isDone) return;
    this.response.writeHead(204, { Allow: methods, 'Cache-Control': 'no-store' }).end();
  }

  /** Starts a streamed response, which continues until either side ends it. For HEAD it ends at once. */
  stream(type: string): void {
    // These headers stop proxies from buffering the answer or compressing it in blocks.
    const forProxies = { 'Cache-Control': 'no-store, no-transform', 'X-Accel-Buffering': 'no' };
    this.response.writeHead(200, { 'Content-Type': type, ...forProxies });
    this.response.flushHeaders();
    if (this.request.method === 'HEAD') this.response.end();
  }
}
