import { randomBytes } from 'node:crypto';
import { serviceProgram, tableEngine, type LaunchedMember } from '@quorate/processes';
import { clientOf, send } from '../../../../../apps/table/test/server/client.ts';
import { json, user } from '../calls.ts';
import type { Subject } from '../subject.ts';

const TableName = 'records';
const accessKey = { accessKeyId: user.user, secretAccessKey: user.password };

/** An engine compresses its files, and a disk must fill all the same. */
const incompressible = (bytes: number) => randomBytes(bytes).toString('base64').slice(0, bytes);

export const callTable = (member: LaunchedMember, operation: string, body: object) =>
  json(member, 'POST /', body, { 'x-amz-target': `DynamoDB_20120810.${operation}` });

const signedCall =
  (path: string, request: Parameters<typeof send>[1]) =>
  async ({ url }: LaunchedMember, isLoggedIn: boolean) => {
    const { status, body } = await send(url + path, { ...request, key: isLoggedIn ? accessKey : undefined });
    if (status !== 200) throw new Error(JSON.stringify(body));
  };

export const table: Subject = {
  name: 'table',
  launch: serviceProgram('table'),
  prepare: ({ url }) => clientOf(url).create(TableName),
  write: (member, entries) =>
    callTable(member, 'TransactWriteItems', {
      TransactItems: entries.map(({ key, bytes }) => ({
        Put: { TableName, Item: { id: { S: key }, value: { S: incompressible(bytes) } } },
      })),
    }),
  async count(member, consistency) {
    let [count, ExclusiveStartKey] = [0, undefined];
    do {
      const page = await callTable(member, 'Scan', {
        TableName,
        Select: 'COUNT',
        ConsistentRead: !consistency,
        ExclusiveStartKey,
      });
      count += page.Count;
      ExclusiveStartKey = page.LastEvaluatedKey;
    } while (ExclusiveStartKey !== undefined);
    return count;
  },
  addMember: (member, added) => json(member, 'POST /v1/members', added),
  growth: {
    refusal: /LimitExceededException/u,
    isOnDisk: tableEngine !== undefined,
    remove: (member, keys) =>
      callTable(member, 'TransactWriteItems', {
        TransactItems: keys.map((key) => ({ Delete: { TableName, Key: { id: { S: key } } } })),
      }),
  },
  requestLimit: { flag: 'max-request-bytes', largeBytes: 300_000, refusal: /Request size exceeded/u },
  backups: { restoresOnline: true, token: 'the service issues no fencing tokens' },
  login: {
    flags: (file) => [`--access-keys-file=${file('keys', `${user.user} ${user.password}`)}`, '--require-signed-status'],
    enable: ({ url }) => clientOf(url, accessKey).create(TableName),
    refusal: /MissingAuthenticationToken|E_PERMISSION/u,
    calls: {
      http: [
        signedCall('/', { operation: 'Scan', body: { TableName } }),
        signedCall('/v1/members/n1/undrain', {}),
        signedCall('/v1/restores', { body: {} }),
        ...['/v1/backup', `/v1/export?table=${TableName}`].map((path) => signedCall(path, { method: 'GET' })),
        ...['/status.json', '/v1/members', `/v1/partitions?table=${TableName}`].map((path) =>
          signedCall(path, { method: 'GET' }),
        ),
      ],
    },
  },
  postPaths: ['/', '/v1/members', '/v1/members/n1/drain', '/v1/restores'],
  subcommands: ['backup', 'restore', 'inspect', 'verify', 'export', 'import', 'salvage'],
};
