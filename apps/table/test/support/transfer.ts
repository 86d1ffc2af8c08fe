import { once } from 'node:events';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { runNodeService } from '@quorate/server/service';
import { onTestFinished } from 'vitest';
import { sendApiError, sendApiResponse } from '../../src/server/responses.ts';
import { tableService } from '../../src/server/table-service.ts';
import { startTables } from './virtual-cluster.ts';

export const plainTable = {
  AttributeDefinitions: [{ AttributeName: 'id', AttributeType: 'N' }],
  KeySchema: [{ AttributeName: 'id', KeyType: 'HASH' }],
  BillingMode: 'PAY_PER_REQUEST',
};

export const itemOf = (id: number | string, text = 'x') => ({ id: { N: String(id) }, text: { S: text } });
export const linesOf = (items: readonly object[]): string => items.map((Item) => `${JSON.stringify({ Item })}\n`).join('');
export const byId = (items) => items.toSorted((a, b) => Number(a.id.N) - Number(b.id.N));

/**
 * Serves a node in virtual time over HTTP, with the table `things`, and runs subcommands against it in this process. A test may replace
 * `faults.answer`, which gets each call and the function that executes one. If it resolves with undefined, the connection is cut.
 * `faults.snapshot` answers the request for a snapshot.
 */
export async function startTransfers() {
  const tables = await startTables({ nodes: { n1: {} } });
  let last: Promise<unknown> = Promise.resolve();
  // Virtual time advances for one call at a time.
  const call = (operation: string, request: unknown) => {
    const result = last.then(() => tables.call(operation, request));
    last = Promise.allSettled([result]);
    return result;
  };
  const snapshot = async (response: ServerResponse): Promise<unknown> => {
    const TableName = new URL(response.req.url, 'http://node').searchParams.get('table');
    const { Items, Count } = await call('Scan', { TableName, ConsistentRead: true });
    return response.end(linesOf(Items) + JSON.stringify({ Count }));
  };
  const faults = { answer: call, snapshot };
  const server = createServer((request, response) => {
    if (request.url.startsWith('/v1/export')) return void faults.snapshot(response);
    if (request.method === 'GET') return void response.writeHead(404).end();
    return void json(request)
      .then((body) => faults.answer(String(request.headers['x-amz-target']).split('.')[1], body))
      .then(
        (body) => (body === undefined ? response.destroy() : sendApiResponse(response, 200, body)),
        (error) => sendApiError(response, error),
      );
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const directory = mkdtempSync(join(tmpdir(), 'quorate-transfer-'));
  onTestFinished(() => {
    server.close().closeAllConnections();
    // A stream closes its file in the background, and Windows may not remove the folder before that.
    return rm(directory, { recursive: true, maxRetries: 10 });
  });
  await call('CreateTable', { TableName: 'things', ...plainTable });
  return {
    call,
    faults,
    directory,
    items: async (TableName = 'things') => byId((await call('Scan', { TableName, ConsistentRead: true })).Items),
    save(name: string, content: string | Uint8Array): string {
      writeFileSync(join(directory, name), content);
      return join(directory, name);
    },
    async run(...words: string[]) {
      let output = '';
      const write = (text: string): void => void (output += text);
      const argv = words.includes('--endpoints') ? words : [...words, '--endpoints', url];
      return { code: await runNodeService(tableService(), { argv, stdout: write, stderr: write }), output };
    },
  };
}
