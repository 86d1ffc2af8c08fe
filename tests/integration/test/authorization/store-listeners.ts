import { once } from 'node:events';
import { connect as connectHttp2 } from 'node:http2';
import { UserRequest } from '@quorate/codec-protobuf/etcd';
import { Method, replyStatus, Status, withMethod } from '@quorate/kv/state-machine';
import { renewCommand } from '@quorate/kv/internal';
import { freePorts } from '@quorate/processes';
import { connect } from '@quorate/server';
import { assert, expect, onTestFinished, vi } from 'vitest';
import { gatewayMethods } from '../../../../apps/kv/src/http/gateway/gateway-methods.ts';
import { fromJson } from '../../../../apps/kv/src/http/gateway/from-json.ts';
import { routes } from '../../../../apps/kv/src/api/routes.ts';
import { streamRoutes } from '../../../../apps/kv/src/api/routes.ts';
import { startService } from '../fixtures/service-process.ts';
import type { Fresh } from './store-table.ts';
import { callers, login, passwords, unlessRefused, users, type CallerName } from './table.ts';

export { gatewayMethods };

/** `KV/Put` for `/etcdserverpb.KV/Put`. */
export const shortName = (path: string): string => path.replace(/^.*\./u, '');
export const grpcPaths: ReadonlyMap<string, string> = new Map(
  [...routes.keys(), ...streamRoutes.keys()].map((path) => [shortName(path), path]),
);

const refusalTexts = /user name is empty|permission denied|invalid auth token/u;
const refusalStatuses = new Set<number>([Status.userEmpty, Status.permissionDenied, Status.invalidToken]);

/** The message of a gRPC method. Those of health checks are empty. */
export function encode(method: string, request: object): Uint8Array {
  const known = [...gatewayMethods.values()].find(({ path }) => shortName(path) === method.replace('Stream', ''));
  return known === undefined ? new Uint8Array(0) : fromJson(known.request, request);
}

/** A member of the store with the users of the table. Authentication is off until `enable`. */
export class Store {
  url = '';
  nativeUrl = '';
  readonly tokens: Map<CallerName, string> = new Map();
  private keys = 0;

  async start(cwd: string, flags = ''): Promise<this> {
    const [client, peer, native] = await freePorts(3);
    [this.url, this.nativeUrl] = [`http://127.0.0.1:${client}`, `tcp://127.0.0.1:${native}`];
    const listeners = `--listen-client-urls ${this.url} --listen-peer-urls tcp://127.0.0.1:${peer} --listen-native-urls ${this.nativeUrl}`;
    await startService(cwd, 'kv', `${listeners} --storage memory ${flags}`);
    await vi.waitFor(async () => assert.equal((await fetch(`${this.url}/readyz`)).status, 200), { timeout: 20_000 });
    for (const name of users) {
      await this.post('auth/user/add', { name, password: passwords[name] });
      await this.post('auth/role/add', { name });
      await this.post('auth/user/grant', { user: name, role: name });
      const perm = { permType: 'READWRITE', key: btoa(`/${name}/`), rangeEnd: btoa(`/${name}0`) };
      await this.post('auth/role/grant', { name, perm });
    }
    await this.post('kv/put', { key: btoa('/alice/election/1') });
    return this;
  }

  /** Enables authentication if it is off, and logs the users in. */
  async enable(): Promise<void> {
    if ((await this.post('auth/status', {}))['enabled'] === true) return;
    await this.post('auth/enable', {});
    for (const name of users)
      this.tokens.set(name, String((await this.post('auth/authenticate', { name, password: passwords[name] }))['token']));
  }

  /** Makes a call as root, which must succeed. */
  async post(path: string, body: object): Promise<Record<string, unknown>> {
    const response = await fetch(`${this.url}/v3/${path}`, {
      method: 'POST',
      headers: this.headers('root'),
      body: JSON.stringify(body),
    });
    const answer = (await response.json()) as Record<string, unknown>;
    assert.equal(answer['message'], undefined, path);
    return answer;
  }

  async fresh(): Promise<Fresh> {
    await this.enable();
    const lease = String((await this.post('lease/grant', { TTL: 600 }))['ID']);
    await this.post('kv/put', { key: btoa(`/alice/leased-${lease}`), lease });
    return { lease, key: btoa(`/alice/${++this.keys}`) };
  }

  async isServedByGateway(path: string, request: object, caller: CallerName): Promise<boolean> {
    const init = { method: 'POST', headers: this.headers(caller), body: JSON.stringify(request) };
    const reader = (await fetch(`${this.url}/v3/${path}`, init)).body?.getReader();
    const first = Buffer.from(((await reader?.read())?.value as Uint8Array | undefined) ?? []).toString();
    await reader?.cancel();
    assert.match(first, /^\{"/u);
    return !refusalTexts.test(first);
  }

  async isServedByGrpc(method: string, request: object, caller: CallerName): Promise<boolean> {
    const message = encode(method, request);
    const head = Buffer.alloc(5);
    head.writeUInt32BE(message.length, 1);
    const session = connectHttp2(this.url);
    const headers = { ':path': grpcPaths.get(method), ':method': 'POST', 'content-type': 'application/grpc' };
    const stream = session.request({ ...headers, ...this.headers(caller) }).end(Buffer.concat([head, message]));
    let answer = '';
    for (const event of ['response', 'trailers']) stream.on(event, (fields) => (answer += String(fields['grpc-message'])));
    const [first] = await Promise.race([once(stream, 'data'), once(stream, 'close')]);
    session.destroy();
    return !refusalTexts.test(`${answer}${first}`);
  }

  /** Returns a function that sends a request over the link of a caller. */
  nativeClients(): (method: keyof typeof Method, message: Uint8Array, fresh: Fresh, caller: CallerName) => Promise<boolean> {
    const clients = new Map(callers.map((name) => [name, connect(this.nativeUrl, { bytes: true, ...login(name) })]));
    onTestFinished(async () => void (await Promise.all([...clients.values()].map((client) => client.close()))));
    return async (method, message, { lease }, caller) => {
      const client = clients.get(caller) ?? expect.unreachable();
      const asRoot = { name: 'root', authRevision: 1000, request: withMethod(Method.put, message) };
      const body = method === 'timeToLiveQuery' ? Buffer.concat([Buffer.alloc(8), message]) : message;
      const plain = withMethod(Method[method], method === 'asUser' ? UserRequest.encode(asRoot) : body);
      const bytes = method === 'leaseRenew' ? renewCommand([BigInt(lease)]) : plain;
      const reply = await unlessRefused(method.endsWith('Query') ? client.read(bytes) : client.execute(bytes));
      return reply !== undefined && !refusalStatuses.has(replyStatus(reply));
    };
  }

  private headers(caller: CallerName): Record<string, string> {
    const token = this.tokens.get(caller);
    return token === undefined ? {} : { authorization: token };
  }
}
