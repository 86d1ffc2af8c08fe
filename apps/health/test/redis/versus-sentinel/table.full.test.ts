import { hasRedis } from '@quorate/processes';
import { describe } from 'vitest';
import { compareWithSentinel } from './compare.ts';
import { situations } from './situations.ts';

const isInstalled = hasRedis() || process.env['CI'] === 'true';

describe.skipIf(!isInstalled /* needs redis-server */)('failover of Redis', () => {
  compareWithSentinel(situations.filter(({ onEveryChange }) => onEveryChange));
});
