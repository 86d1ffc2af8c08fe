import { createHash } from 'node:crypto';
import { connectZooKeeper, type ZooKeeperLink } from '@quorate/lock';
import { lockQueries } from '@quorate/lock/internal';
import { serviceProgram, type LaunchedMember } from '@quorate/processes';
import { passSasl } from '../../authorization/lock-listeners.ts';
import { passwords } from '../../authorization/table.ts';
import { addLearner, basicLogin, httpCalls, json, nativeCall, portOf, user } from '../calls.ts';
import type { Subject } from '../subject.ts';

async function call(member: LaunchedMember, request: Parameters<ZooKeeperLink['call']>[0], isLoggedIn = false) {
  const link = await connectZooKeeper({ port: portOf(member, 'zk'), timeoutMs: 40_000 });
  try {
    if (isLoggedIn) await passSasl(link, 'bob', 'utf8');
    const result = await link.call(request);
    const failed = [result, ...(result.results ?? [])].find(({ error }) => error !== 0);
    if (failed !== undefined) throw new Error(`ZooKeeper error ${failed.error}`);
    await link.close();
  } finally {
    link.drop();
  }
}

export const lock: Subject = {
  name: 'lock',
  launch: serviceProgram('lock', ['native']),
  prepare: (member) => call(member, { op: 'create', path: '/r' }),
  write: (member, entries) =>
    call(member, {
      op: 'multi',
      operations: entries.map(({ key, bytes }) => ({ op: 'create', path: `/r/${key}`, data: new Uint8Array(bytes) })),
    }),
  count: async (member, consistency) =>
    (await json(member, `GET /v1/nodes?path=/r&limit=1&consistency=${consistency ? 'serializable' : 'linearizable'}`)).stat
      .numChildren,
  addMember: addLearner,
  growth: {
    // QuotaExceeded.
    refusal: /error -125/u,
    remove: (member, keys) => call(member, { op: 'multi', operations: keys.map((key) => ({ op: 'delete', path: `/r/${key}` })) }),
  },
  // Like ZooKeeper, the service closes the connection.
  requestLimit: { flag: 'jute-maxbuffer', largeBytes: 4_000_000, refusal: /error -4|closed|ECONNRESET|EPIPE/u },
  backups: {
    async token(member) {
      const { session } = await json(member, 'POST /v1/sessions', { ttlMs: 60_000 });
      const { token } = await json(member, 'POST /v1/locks/fence/acquire', { session, request: 1 });
      await json(member, `DELETE /v1/sessions/${session}`);
      return token;
    },
  },
  login: {
    flags: (file) => [
      '--require-sasl',
      `--sasl-users-file=${file('users.json', JSON.stringify({ bob: passwords.bob }))}`,
      `--super-digest=${user.user}:${createHash('sha1').update(`${user.user}:${user.password}`).digest('base64')}`,
    ],
    refusal: /E_UNAUTHENTICATED|error -124/u,
    calls: {
      http: httpCalls(basicLogin, 'GET /v1/locks', 'GET /v1/members', 'GET /v1/backup', 'GET /status.json'),
      zk: [(member, isLoggedIn) => call(member, { op: 'create', path: '/a' }, isLoggedIn)],
      native: [nativeCall(lockQueries.totals())],
    },
  },
  postPaths: ['/v1/sessions', '/v1/sessions/1/keepalive', '/v1/members/1/promote'],
  subcommands: ['backup', 'restore', 'inspect', 'verify', 'migrate', 'change-protocol'],
};
