import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePorts } from '@quorate/processes';
import { afterEach, beforeAll, describe, expect, test } from 'vitest';
import { noteVersion, paths, protocols } from '../matrix.ts';
import { outputOf, type Running, start } from '../running.ts';
import { killMember, leaderPosition, memberAt, useFolder, useHealthMembers } from './health-members.ts';

interface Target {
  readonly health: string;
  readonly discoveredLabels: Readonly<Record<string, string>>;
}

/** conda-forge's build does not know its version, but the name of its package has it. */
async function version(): Promise<string> {
  const stated = /^prometheus, version \d\S*/.exec(await outputOf(start(paths.prometheus, ['--version'])))?.[0];
  return stated ?? readdirSync(join(paths.prometheus, '../../conda-meta')).find((name) => name.startsWith('prometheus-')) ?? '';
}

// Prometheus applies new targets only every 5 s, so the protocols run concurrently. The steps build on each other.
describe.concurrent.each(protocols)('%s', (protocol) => {
  describe('consul_sd_configs', { concurrent: false }, () => {
    const folder = useFolder();
    const cluster = useHealthMembers(protocol);
    let follower: number;
    let address: string;
    let prometheus: Running;

    beforeAll(async () => {
      follower = (await leaderPosition(cluster())) + 1;
      address = `127.0.0.1:${(await freePorts(1)).join('')}`;
      const discovery = { server: new URL(memberAt(cluster(), follower).url).host, tags: ['scraped'], refresh_interval: '1s' };
      const file = join(folder(), 'prometheus.yml');
      writeFileSync(
        file,
        JSON.stringify({ scrape_configs: [{ job_name: 'found', scrape_interval: '2s', consul_sd_configs: [discovery] }] }),
      );
      const flags = [`--config.file=${file}`, `--storage.tsdb.path=${join(folder(), 'data')}`, `--web.listen-address=${address}`];
      prometheus = start(paths.prometheus, flags);
      return prometheus.stop;
    });
    afterEach(({ task }) => {
      if (task.result?.state === 'fail') process.stderr.write(prometheus.stderr().slice(-3000));
    });

    const agent = async (path: string, body = {}): Promise<void> => {
      const response = await fetch(`${memberAt(cluster(), follower).url}/v1/agent/${path}`, {
        method: 'PUT',
        body: JSON.stringify(body),
      });
      expect([response.status, await response.text()]).toEqual([200, '']);
    };
    /** Registers Prometheus' own port, which has metrics. */
    const register = (Name: string, Tags: readonly string[]) =>
      agent('service/register', {
        Name,
        Tags,
        Port: Number(address.split(':')[1]),
        Meta: { team: 'a' },
        Check: { TTL: '10m', Status: 'passing' },
      });
    const targets = async () => {
      const { data } = (await (await fetch(`http://${address}/api/v1/targets`)).json()) as { data: { activeTargets: Target[] } };
      return data.activeTargets;
    };
    const labels = async (name: string) => (await targets()).map((target) => target.discoveredLabels[`__meta_consul_${name}`]);

    test('scrapes the services that have a tag', async ({ task, expect: { poll } }) => {
      noteVersion({ task }, await version());
      await Promise.all([register('web', ['scraped', 'blue']), register('hidden', [])]);
      const discoveredLabels = {
        __address__: address,
        __meta_consul_service: 'web',
        __meta_consul_node: memberAt(cluster(), follower).name,
        __meta_consul_dc: 'dc1',
        __meta_consul_tags: ',scraped,blue,',
        __meta_consul_service_metadata_team: 'a',
        __meta_consul_health: 'passing',
      };
      await poll(targets).toMatchObject([{ health: 'up', discoveredLabels }]);
    });

    test('follows the health of a service', async ({ expect: { poll } }) => {
      await agent('check/fail/service:web');
      await poll(() => labels('health')).toEqual(['critical']);
    });

    test('follows registrations after the leader is killed', async ({ expect: { poll } }) => {
      const leader = await cluster().leader();
      await killMember(cluster(), cluster().members.indexOf(leader));
      if (leader === memberAt(cluster(), follower)) await leader.restart();
      await Promise.all([agent('service/deregister/web'), register('shop', ['scraped'])]);
      await poll(() => labels('service')).toEqual(['shop']);
    });
  });
});
