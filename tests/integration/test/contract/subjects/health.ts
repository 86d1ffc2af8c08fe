import { connect } from 'node:net';
import { serviceProgram, type LaunchedMember } from '@quorate/processes';
import { addLearner, httpCalls, json, portOf, user } from '../calls.ts';
import type { Subject } from '../subject.ts';

const transact = (member: LaunchedMember, operations: readonly object[]) =>
  json(
    member,
    'PUT /v1/txn',
    operations.map((KV) => ({ KV })),
  );

async function listPrimaries(member: LaunchedMember, isLoggedIn: boolean) {
  const socket = connect(portOf(member, 'redis'), '127.0.0.1');
  socket.write(`${isLoggedIn ? `AUTH ${user.password}\r\n` : ''}SENTINEL MASTERS\r\nQUIT\r\n`);
  const answer = (await socket.toArray()).join('');
  if (!answer.includes('*0')) throw new Error(answer);
}

export const health: Subject = {
  name: 'health',
  launch: serviceProgram('health'),
  // The folder's own key keeps a listing from answering 404.
  prepare: (member) => json(member, 'PUT /v1/kv/r/'),
  write: (member, entries) =>
    transact(
      member,
      entries.map(({ key, bytes }) => ({ Verb: 'set', Key: `r/${key}`, Value: Buffer.alloc(bytes).toString('base64') })),
    ),
  count: async (member, consistency) =>
    (await json(member, `GET /v1/kv/r/?keys&${consistency ? 'stale' : 'consistent'}`)).length - 1,
  addMember: addLearner,
  growth: {
    refusal: /507 E_QUOTA|state is (?:at its limit|full)/u,
    remove: (member, keys) =>
      transact(
        member,
        keys.map((key) => ({ Verb: 'delete', Key: `r/${key}` })),
      ),
  },
  requestLimit: { flag: 'max-request-bytes', largeBytes: 300_000, refusal: /413/u },
  // A restored cluster grants no lock during the lock delay, so the service tests `LockIndex` itself, in virtual time.
  backups: {
    token: async (member) =>
      (await transact(member, [{ Verb: 'set', Key: `fence${member.process.pid}` }])).Results[0].KV.ModifyIndex,
  },
  login: {
    flags: (file) => [
      `--token-file=${file('tokens', user.password)}`,
      `--sentinel-config=${file('sentinel.conf', `requirepass ${user.password}`)}`,
    ],
    refusal: /403|NOAUTH/u,
    calls: {
      http: httpCalls(
        `Bearer ${user.password}`,
        'PUT /v1/kv/a',
        'GET /v1/kv/a',
        'GET /v1/members',
        'GET /v1/backup',
        'GET /status.json',
      ),
      redis: [listPrimaries],
      dns: 'DNS has no login',
    },
  },
  postPaths: ['/v1/members', '/v1/members/1/promote'],
  subcommands: ['backup', 'restore', 'inspect', 'verify', 'change-protocol'],
};
