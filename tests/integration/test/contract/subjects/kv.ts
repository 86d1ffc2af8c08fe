import { Method } from '@quorate/kv/state-machine';
import { serviceProgram, type LaunchedMember } from '@quorate/processes';
import { basicLogin, httpCalls, json, nativeCall, user } from '../calls.ts';
import type { Subject } from '../subject.ts';

const call = (member: LaunchedMember, path: string, body: object = {}, headers = {}) =>
  json(member, `POST /v3/${path}`, body, headers);
const records = { key: btoa('r/'), range_end: btoa('r0'), count_only: true };
const keyOf = (key: string) => btoa(`r/${key}`);
const root = { name: user.user, password: user.password };

const gatewayCall = (path: string, body: object) => async (member: LaunchedMember, isLoggedIn: boolean) =>
  call(member, path, body, isLoggedIn ? { authorization: (await call(member, 'auth/authenticate', root)).token } : {});

export const kv: Subject = {
  name: 'kv',
  launch: serviceProgram('kv', ['native']),
  write: (member, entries) =>
    call(member, 'kv/txn', {
      success: entries.map(({ key, bytes }) => ({
        request_put: { key: keyOf(key), value: Buffer.alloc(bytes).toString('base64') },
      })),
    }),
  count: async (member, consistency) =>
    Number((await call(member, 'kv/range', { ...records, serializable: consistency === 'local' })).count ?? 0),
  addMember: (member, { peerUrls }) => call(member, 'cluster/member/add', { peerURLs: peerUrls, isLearner: true }),
  growth: {
    refusal: /database space exceeded/u,
    hasKeysOffHeap: true,
    remove: (member, keys) =>
      call(member, 'kv/txn', { success: keys.map((key) => ({ request_delete_range: { key: keyOf(key) } })) }),
    async reclaim(member) {
      const { revision } = (await call(member, 'kv/range', records)).header;
      await call(member, 'kv/compaction', { revision, physical: true }).catch((error: unknown) => {
        if (!String(error).includes('has been compacted')) throw error;
      });
      for (const alarm of (await call(member, 'maintenance/alarm')).alarms ?? [])
        await call(member, 'maintenance/alarm', { ...alarm, action: 'DEACTIVATE' });
    },
  },
  requestLimit: { flag: 'max-request-bytes', largeBytes: 5_000_000, refusal: /too large|larger than/u },
  backups: { token: async (member) => Number((await call(member, 'kv/put', { key: btoa('fence') })).header.revision) },
  login: {
    flags: () => [],
    async enable(member) {
      await call(member, 'auth/user/add', root);
      await call(member, 'auth/user/grant', { user: root.name, role: 'root' });
      await call(member, 'auth/enable');
    },
    refusal: /user name is empty|E_UNAUTHENTICATED|401/u,
    calls: {
      http: [
        gatewayCall('kv/range', records),
        gatewayCall('kv/put', { key: keyOf('a') }),
        gatewayCall('cluster/member/list', {}),
        ...httpCalls(basicLogin, 'GET /status.json'),
      ],
      native: [nativeCall(Uint8Array.of(Method.rangeQuery))],
    },
  },
  postPaths: ['/v3/kv/put', '/v3/lease/grant', '/v3/cluster/member/promote'],
  subcommands: ['backup', 'restore', 'inspect', 'verify', 'migrate', 'change-protocol'],
};
