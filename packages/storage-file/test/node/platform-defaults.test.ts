import { expect, test } from 'vitest';
import { resolveFileStorageOptions } from '../../src/options.ts';

test('the default host runs a timer no earlier than it is due, however far off that is, and not after a cancel', async () => {
  const { host } = resolveFileStorageOptions({ directory: 'unused' });
  const ran: string[] = [];
  const dueMs = host.monotonicMs() + 5;
  const far = host.at(dueMs + 2 ** 32, () => void ran.push('far'));
  host.at(dueMs - 4, () => void ran.push('cancelled')).cancel();
  expect(await new Promise((resolve) => host.at(dueMs, () => resolve(host.monotonicMs())))).toBeGreaterThanOrEqual(dueMs);
  far.cancel();
  expect(ran).toEqual([]);
});
