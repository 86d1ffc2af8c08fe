import { IncomingMessage, ServerResponse } from 'node:http';
import { Socket } from 'node:net';
import { expect, test } from 'vitest';
import { serviceShards } from '../../../../packages/server/src/service/node-shards.ts';
import { Downloads } from '../../src/server/routes/downloads.ts';
import type { ServerContext } from '../../src/server/server-context.ts';

test('an export and a backup give up their snapshot once the client has gone', () => {
  const waits: { isCanceled(): boolean }[] = [];
  const node = { electionTimeoutMs: 1000, host: { monotonicMs: () => 0 }, directoryReplica: { status: () => ({}) } };
  const take = (_choice: unknown, until: (typeof waits)[number]): void => void waits.push(until);
  serviceShards.set(node, { node, snapshots: { take } } as never);
  const downloads = new Downloads({ node } as unknown as ServerContext);
  const response = new ServerResponse(new IncomingMessage(new Socket()));
  void downloads.export(response, 'notes');
  void downloads.backup(response, []);
  expect(waits.map((until) => until.isCanceled())).toEqual([false, false]);
  response.emit('close');
  expect(waits.map((until) => until.isCanceled())).toEqual([true, true]);
});
