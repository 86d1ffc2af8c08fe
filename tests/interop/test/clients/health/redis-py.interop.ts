import { readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { paths } from '../matrix.ts';
import { start } from '../running.ts';
import { redisProgram } from './redis-program.ts';
import { describeSentinelClient } from './sentinel-steps.ts';

const script = fileURLToPath(new URL('../../../clients/redis-py/client.py', import.meta.url));
const env = { ...process.env, PYTHONPATH: paths.redisPy };

describeSentinelClient({
  version: readdirSync(paths.redisPy).find((name) => name.startsWith('redis-')) ?? '',
  connect: (settings) => redisProgram(start('python3', ['-B', script, JSON.stringify(settings)], { env })),
});
