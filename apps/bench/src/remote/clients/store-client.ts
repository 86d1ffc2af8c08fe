import { AuthenticateRequest, AuthenticateResponse, StatusResponse } from '@quorate/codec-protobuf/etcd';
import { Method, replyStatus, Status, withMethod } from '@quorate/kv/state-machine';
import { GrpcConnection } from '../../measure/load/grpc-connection.ts';
import { EtcdError, securedUnaryCaller } from '../../systems/processes/unary-call.ts';
import type { UnaryCaller } from '../../systems/processes/unary-call.ts';
import type { ClusterAccess } from '../remote-load.ts';
import { Balancer, Unreachable } from './balancer.ts';
import { nativeConnection } from './native-connection.ts';

/** A request of etcd's KV service. */
export type StoreMethod = 'Put' | 'Range' | 'DeleteRange';

/** A client of the store. Calls reject with the reason, and discard the response. */
export interface StoreClient {
  /** Makes a measured call. */
  send(method: StoreMethod, request: Uint8Array): Promise<void>;
  /** Makes a call before or after the measurement, at any member that is reachable. */
  call(method: StoreMethod, request: Uint8Array): Promise<void>;
  /** Returns the free space of the fullest reachable member, or undefined if one does not report its quota. */
  freeBytes(): Promise<number | undefined>;
  /** The number of measured calls that were refused, and succeeded when they were repeated. */
  readonly repeated: number;
  close(): Promise<void>;
}

/** Creates a client for the store's native port. */
export function nativeStoreClient(access: ClusterAccess): StoreClient {
  const client = nativeConnection(access);
  const send = async (method: StoreMethod, request: Uint8Array): Promise<void> => {
    const reply = await (method === 'Range'
      ? client.read(withMethod(Method.rangeQuery, request))
      : client.execute(withMethod(method === 'Put' ? Method.put : Method.deleteRange, request)));
    const status = replyStatus(reply);
    if (status === Status.ok) return;
    const [name = 'a reply that is not from the store'] = Object.entries(Status).find(([, value]) => value === status) ?? [];
    throw new Error(`the cluster answered with ${name}`);
  };
  return { send, call: send, freeBytes: () => Promise.resolve(undefined), repeated: 0, close: () => client.close() };
}

interface Member {
  readonly url: string;
  /** Decodes statuses, but costs several times as much as `fast`. */
  readonly caller: UnaryCaller;
  /** Undefined until `caller` has reached the member. */
  fast: GrpcConnection | undefined;
}

/** A {@link GrpcConnection} sends each request in one frame. */
const maxFastBytes = 16_000;
const deadlineExceeded = 4;
const unavailable = 14;
const staleToken = /invalid auth token|revision (?:of auth store|in header) is old|user name is empty/u;

/** A client for etcd's gRPC API, at the store or at etcd. */
export class GrpcStoreClient implements StoreClient {
  repeated = 0;
  readonly #access: ClusterAccess;
  readonly #members: readonly Member[];
  readonly #balancer: Balancer<Member>;
  readonly #credentials;
  #token: string | undefined;
  #loggingIn: Promise<void> | undefined;

  constructor(access: ClusterAccess) {
    this.#access = access;
    this.#credentials = { secureContext: access.secureContext, token: () => this.#token };
    this.#members = access.endpoints.map((url) => ({ url, caller: securedUnaryCaller(url, this.#credentials), fast: undefined }));
    this.#balancer = new Balancer(this.#members);
  }

  send(method: StoreMethod, request: Uint8Array): Promise<void> {
    return this.#balancer.once(async (member) => {
      const { fast } = member;
      const token = this.#token;
      const isFast = fast !== undefined && !fast.isClosed && request.length <= maxFastBytes;
      if (isFast && (await this.#sendFast(fast, method, request))) return;
      // The fast connection does not decode why a call was refused, so the call is repeated. All of them are idempotent.
      await this.#call(member, `KV/${method}`, request);
      if (isFast && token === this.#token) this.repeated++;
      if (member.fast?.isClosed !== false) member.fast = new GrpcConnection(member.url, this.#credentials);
    });
  }

  async call(method: StoreMethod, request: Uint8Array): Promise<void> {
    // Without this, a member would take the user from the client certificate instead.
    if (this.#token === undefined) await this.#balancer.anywhere((member) => this.#logIn(member));
    await this.#balancer.anywhere((member) => this.#call(member, `KV/${method}`, request));
  }

  async freeBytes(): Promise<number | undefined> {
    const asked = await Promise.allSettled(
      this.#members.map((member) => this.#call(member, 'Maintenance/Status', new Uint8Array(0))),
    );
    const statuses = asked.flatMap((one) => (one.status === 'fulfilled' ? (StatusResponse.decode(one.value) ?? []) : []));
    if (statuses.length === 0 || statuses.some(({ dbSizeQuota }) => dbSizeQuota <= 0)) return undefined;
    return Math.min(...statuses.map(({ dbSizeQuota, dbSize }) => dbSizeQuota - dbSize));
  }

  close(): Promise<void> {
    for (const { caller, fast } of this.#members) {
      caller.close();
      fast?.close();
    }
    return Promise.resolve();
  }

  /** Resolves with false if the member refused the call. */
  #sendFast(connection: GrpcConnection, method: StoreMethod, request: Uint8Array): Promise<boolean> {
    return new Promise((resolve, reject) => {
      const timer = setTimeout(() => {
        reject(new Unreachable('no response within the timeout'));
        connection.close();
      }, this.#access.timeoutMs);
      connection.call(`/etcdserverpb.KV/${method}`, request, (outcome) => {
        clearTimeout(timer);
        if (connection.isClosed) reject(new Unreachable('the connection was lost'));
        else resolve(outcome === 'succeeded');
      });
    });
  }

  async #call(member: Member, method: string, request: Uint8Array): Promise<Uint8Array> {
    const token = this.#token;
    try {
      return await this.#callOnce(member, method, request);
    } catch (error) {
      if (this.#access.login === undefined || !staleToken.test((error as Error).message)) throw error;
      if (token === this.#token) await (this.#loggingIn ??= this.#logIn(member).finally(() => (this.#loggingIn = undefined)));
      return this.#callOnce(member, method, request);
    }
  }

  async #callOnce({ caller }: Member, method: string, request: Uint8Array): Promise<Uint8Array> {
    try {
      return await caller.call(`/etcdserverpb.${method}`, request, this.#access.timeoutMs);
    } catch (error) {
      if (error instanceof EtcdError && [unavailable, deadlineExceeded].includes(error.code))
        throw new Unreachable(error.message);
      throw error;
    }
  }

  async #logIn(member: Member): Promise<void> {
    const { login } = this.#access;
    if (login === undefined) return;
    try {
      this.#token = AuthenticateResponse.decode(
        await this.#callOnce(member, 'Auth/Authenticate', AuthenticateRequest.encode(login)),
      )?.token;
    } catch (error) {
      if (!(error as Error).message.includes('authentication is not enabled')) throw error;
    }
  }
}
