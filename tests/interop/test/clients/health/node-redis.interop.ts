import type { EventEmitter } from 'node:events';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { paths } from '../matrix.ts';
import { describeSentinelClient, portInInfo } from './sentinel-steps.ts';

/** The part of the package that these tests use. It is installed outside the workspace, so its own types are out of reach. */
interface Sentinel extends EventEmitter {
  connect(): Promise<unknown>;
  incr(key: string): Promise<number>;
  sendCommand(isReadOnly: boolean, words: readonly string[]): Promise<unknown>;
  destroy(): Promise<void>;
}

const load = createRequire(join(paths.nodeRedis, 'package.json'));
const { createSentinel } = load('redis') as { createSentinel: (options: object) => Sentinel };

describeSentinelClient({
  version: (load('redis/package.json') as { version: string }).version,
  async connect({ group, ports, resp, password }) {
    const client = createSentinel({
      name: group,
      sentinelRootNodes: ports.slice(0, 1).map((port) => ({ host: '127.0.0.1', port })),
      RESP: resp,
      sentinelClientOptions: { password },
      replicaPoolSize: 1,
    }).on('error', (error) => console.error(error));
    await client.connect();
    return {
      increment: (key) => client.incr(key),
      replicaPort: async () => portInInfo(String(await client.sendCommand(true, ['INFO', 'server']))),
      close: () => client.destroy(),
    };
  },
});
