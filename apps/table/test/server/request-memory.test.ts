import { expect, test } from 'vitest';
import { parseBody } from '../../src/server/parse-body.ts';
import { requestLimits, RequestQueues } from '../../src/server/request-memory.ts';

const mib = 2 ** 20;

test('large reads wait for each other, also after a failure, and hold up no write', async () => {
  const queues = new RequestQueues(4 * mib);
  const running: ((error: Error) => void)[] = [];
  const scans = [1, 2, 3].map(() => queues.run('Scan', 100, () => new Promise((_, reject) => void running.push(reject))));
  expect(await queues.run('PutItem', 16 * mib, async () => 'written')).toBe('written');
  expect(running).toHaveLength(2);
  running[0]?.(new Error('failed'));
  await expect(scans[0]).rejects.toThrow('failed');
  expect(running).toHaveLength(3);
});

test('only a small heap lowers the limits on a request', () => {
  const body = Buffer.from(JSON.stringify(Array.from({ length: 200_000 }, () => ({}))));
  expect(parseBody(body, requestLimits(1000 * mib).maxJsonValues)).toHaveLength(200_000);
  expect(() => parseBody(body, requestLimits(40 * mib).maxJsonValues)).toThrow('JSON values');
  expect([1000, 32].map((heap) => requestLimits(heap * mib).maxBatchBytes)).toEqual([16 * mib, 2 * mib]);
});
