/// <reference types="node" />
import { EventEmitter } from 'node:events';
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { ConsulApi } from '../../src/consul/consul-api.ts';

/** How a request differs from one of a local client that reads its response at once. */
export interface RequestOptions {
  /** With names in lower case. */
  readonly headers?: Readonly<Record<string, string>>;
  readonly remoteAddress?: string;
  /** If true, the client accepts no chunk of a streamed response. */
  readonly isStuck?: boolean;
}

/** A request without a socket, and its response as far as it has arrived. It has the methods of a response that the API uses. */
export class Exchange extends EventEmitter {
  status = 0;
  /** With names in lower case. */
  readonly headers: Record<string, string> = {};
  text = '';
  isDone = false;
  headersSent = false;
  destroyed = false;
  readonly req: EventEmitter;
  readonly #isStuck: boolean;

  /** Sends a request such as `PUT /v1/kv/a?cas=0`. A body that is not a string is sent as JSON. */
  constructor(api: ConsulApi, line: string, body: unknown = '', options: RequestOptions = {}) {
    super();
    const { headers = {}, remoteAddress = '127.0.0.1', isStuck = false } = options;
    const [, method, url, path = '', query = ''] = /^(\S+) (([^?]*)\??(.*))$/u.exec(line) ?? [];
    const request = Object.assign(new EventEmitter(), { method, url, headers, socket: { remoteAddress }, resume() {} });
    this.req = request;
    this.#isStuck = isStuck;
    api.serve(request as unknown as IncomingMessage, this as unknown as ServerResponse, { path, query });
    request.emit('data', Buffer.from(typeof body === 'string' ? body : JSON.stringify(body)));
    request.emit('end');
  }

  /** The parsed body. */
  get json(): unknown {
    return JSON.parse(this.text);
  }

  /** The `ID` of a new session. */
  get id(): string {
    return (this.json as { ID: string }).ID;
  }

  /** The value of `X-Consul-Index`. */
  get index(): number {
    return Number(this.headers['x-consul-index']);
  }

  setHeader(name: string, value: string | number): this {
    this.headers[name.toLowerCase()] = String(value);
    return this;
  }

  writeHead(status: number, headers: Readonly<Record<string, string | number>>): this {
    for (const [name, value] of Object.entries(headers)) this.setHeader(name, value);
    return Object.assign(this, { status, statusCode: status, headersSent: true });
  }

  write(chunk: string, written: () => void): void {
    this.text += chunk;
    if (!this.#isStuck) written();
  }

  end(chunk: string | Uint8Array): void {
    this.text += chunk.toString();
    this.isDone = true;
    this.destroy();
  }

  /** Closes the connection, from either side. */
  destroy(): void {
    if (this.destroyed) return;
    this.destroyed = true;
    this.emit('close');
  }
}
