import http from 'node:http';
import https from 'node:https';
import { decodeLockReply, lockCommands, refusalOf } from '@quorate/lock/state-machine';
import { lockQueries } from '@quorate/lock/internal';
import { reasonOf } from '../remote-load.ts';
import type { ClusterAccess } from '../remote-load.ts';
import { Balancer, Unreachable } from './balancer.ts';
import { nativeConnection } from './native-connection.ts';
import { exchangeJson } from '../../measure/load/http-caller.ts';

/** A client of the lock service that, unlike the client library, leaves sessions to its caller. Calls reject with the reason. */
export interface LockCalls {
  /** Checks with a read that the cluster is a lock service. */
  probe(): Promise<void>;
  openSession(ttlMs: number, name: string): Promise<number>;
  acquireAndRelease(session: number, lock: string, request: number): Promise<void>;
  closeSession(session: number): Promise<void>;
  close(): Promise<void>;
}

type LockReply = ReturnType<typeof decodeLockReply>;

/** Creates a client for the lock service's native port. */
export function nativeLockCalls(access: ClusterAccess): LockCalls {
  const client = nativeConnection(access);
  const expecting = async <Kind extends LockReply['kind']>(kind: Kind, bytes: Promise<Uint8Array>) => {
    const reply = decodeLockReply(await bytes);
    if (reply.kind !== kind)
      throw new Error(`the cluster answered with ${reply.kind === 'refused' ? refusalOf(reply.code) : reply.kind}`);
    return reply as Extract<LockReply, { kind: Kind }>;
  };
  return {
    probe: async () => void (await expecting('checked', client.read(lockQueries.check('quorate-bench', 1)))),
    openSession: async (ttlMs, name) =>
      (await expecting('session-opened', client.execute(lockCommands.openSession(ttlMs, name)))).session,
    async acquireAndRelease(session, lock, request) {
      const { token } = await expecting('granted', client.execute(lockCommands.acquire({ session, lock, request, wait: false })));
      await expecting('released', client.execute(lockCommands.release({ session, lock, token })));
    },
    closeSession: async (session) => void (await client.execute(lockCommands.closeSession(session))),
    close: () => client.close(),
  };
}

interface Member {
  readonly url: string;
  readonly agent: http.Agent;
}

type Fields = Readonly<Record<string, unknown>>;

/** Creates a client for the lock service's HTTP API. */
export function httpLockCalls(access: ClusterAccess): LockCalls {
  const { secureContext } = access;
  const members = access.endpoints.map((url) => ({
    url,
    agent: url.startsWith('https:')
      ? new https.Agent({ keepAlive: true, maxFreeSockets: access.inFlight, secureContext })
      : new http.Agent({ keepAlive: true, maxFreeSockets: access.inFlight }),
  }));
  const balancer = new Balancer(members);
  const anywhere = (method: string, path: string, body?: Fields): Promise<Fields> =>
    balancer.anywhere((member) => call(access, member, { method, path, body }));
  return {
    probe: async () => void (await anywhere('GET', '/v1/locks?limit=1')),
    openSession: async (ttlMs, name) => Number((await anywhere('POST', '/v1/sessions', { ttlMs, name }))['session']),
    acquireAndRelease: (session, lock, request) =>
      balancer.once(async (member) => {
        const post = (action: string, body: Fields): Promise<Fields> =>
          call(access, member, { method: 'POST', path: `/v1/locks/${encodeURIComponent(lock)}/${action}`, body });
        const { token } = await post('acquire', { session, request, wait: false });
        await post('release', { session, token });
      }),
    closeSession: async (session) => void (await anywhere('DELETE', `/v1/sessions/${session}`)),
    close: () => Promise.resolve(members.forEach(({ agent }) => agent.destroy())),
  };
}

async function call(
  { login, timeoutMs }: ClusterAccess,
  { url, agent }: Member,
  { method, path, body }: { readonly method: string; readonly path: string; readonly body: Fields | undefined },
): Promise<Fields> {
  const options = { method, agent, auth: login && `${login.name}:${login.password}`, timeout: timeoutMs };
  const { status, fields } = await exchangeJson(new URL(`${url}${path}`), options, body).catch((error: unknown) => {
    throw new Unreachable(reasonOf(error));
  });
  if (status < 300 && fields !== undefined) return fields;
  const reason = `status ${status}, ${typeof fields?.['code'] === 'string' ? fields['code'] : 'which is not from the lock service'}`;
  throw status >= 502 ? new Unreachable(reason) : new Error(reason);
}
