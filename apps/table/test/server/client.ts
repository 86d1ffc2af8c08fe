import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import aws4 from 'aws4';
import { expect, onTestFinished } from 'vitest';

export const polling = { timeout: 20_000, interval: 50 };

interface Sent {
  readonly method?: string;
  readonly operation?: string;
  readonly body?: object;
  readonly key?: aws4.Credentials | undefined;
}

/** Sends a request, which is signed if it has a key. */
export async function send(url: string, { method = 'POST', operation, body, key }: Sent = {}) {
  const { host, pathname, search } = new URL(url);
  const text = body === undefined ? '' : JSON.stringify(body);
  const own = operation === undefined ? {} : { 'x-amz-target': `DynamoDB_20120810.${operation}` };
  const request = { host, method, path: pathname + search, headers: own, body: text, service: 'dynamodb', region: 'anywhere' };
  const headers = (key === undefined ? own : aws4.sign(request, key).headers) as Record<string, string>;
  const response = await fetch(url, { method, headers, body: text === '' ? null : text });
  const isDownload = response.headers.get('content-type') === 'application/octet-stream';
  const answer = isDownload ? { text: await response.text() } : await response.json();
  return { status: response.status, body: answer as Record<string, unknown> };
}

/** Returns the calls of a client that expects them all to succeed. */
export function clientOf(url: string, key?: aws4.Credentials) {
  const call = async (operation: string, body: object) => {
    const answer = await send(url, { operation, body, key });
    expect(answer.status, JSON.stringify(answer.body)).toBe(200);
    return answer.body;
  };
  return {
    call,
    create: (TableName: string, Tags: object[] = []) =>
      call('CreateTable', {
        TableName,
        ...(Tags.length > 0 && { Tags }),
        BillingMode: 'PAY_PER_REQUEST',
        KeySchema: [{ AttributeName: 'id', KeyType: 'HASH' }],
        AttributeDefinitions: [{ AttributeName: 'id', AttributeType: 'S' }],
      }),
    /** Puts items of about 5 kB. */
    fill: (TableName: string, length: number) =>
      Promise.all(
        Array.from({ length }, (_, i) =>
          call('PutItem', { TableName, Item: { id: { S: `${i}` }, text: { S: 'x'.repeat(5000) } } }),
        ),
      ),
    count: async (TableName: string, ConsistentRead = true) =>
      (await call('Scan', { TableName, Select: 'COUNT', ConsistentRead }))['Count'],
  };
}

export async function partitionsOf(url: string, table: string) {
  const { body } = await send(`${url}/v1/partitions?table=${table}`, { method: 'GET' });
  return body['partitions'] as { id: number; bytes: number; leader: string; voters: string[]; health: string }[];
}

/** Returns a folder that lasts as long as the test. */
export function scratch(): string {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-table-test-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}
