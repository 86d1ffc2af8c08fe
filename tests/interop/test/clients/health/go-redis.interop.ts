import { readFileSync } from 'node:fs';
import { paths } from '../matrix.ts';
import { start } from '../running.ts';
import { redisProgram } from './redis-program.ts';
import { describeSentinelClient } from './sentinel-steps.ts';

describeSentinelClient({
  version: /go-redis\/v9 .*/.exec(readFileSync(new URL('../../../clients/go-redis/go.mod', import.meta.url), 'utf8'))?.[0] ?? '',
  connect: (settings) => redisProgram(start(paths.goRedis, [JSON.stringify(settings)])),
});
