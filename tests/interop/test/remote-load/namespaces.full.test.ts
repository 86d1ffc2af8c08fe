import { describe, expect, test } from 'vitest';
import { lacks, textOf } from '../deploy/deploy-files.ts';
import { briefly, flawless, login, securedLockService, securedStore, tls, urls } from './clusters.ts';
import { lacksNamespaces } from './hosts.ts';

const [documentedRun = [], documentedMerge = []] = [
  ...textOf('docs/operating/load-testing.md').matchAll(/^npx quorate-bench ((?:.*\\\n)*.*)$/gmu),
].map(([, line = '']) => line.split(/[\s\\]+/u));

describe.skipIf(lacksNamespaces || lacks('curl') /* needs unshare, ip, curl and etcdctl */)(
  'a load from other hosts, with TLS and a login',
  () => {
    test('comes from two generators, and leaves the keys and the history of the store alone', async () => {
      const { bench, resultIn, etcdctl } = await securedStore();
      const shard = (n: number): string[] =>
        documentedRun.map((word) => word.replace('0/2', `${n}/2`).replace('shard-0', `shard-${n}`));
      const shorter = ['--warm-up=0', '--seconds=3', '--keys=20'];
      expect(await Promise.all([bench(4, ...shard(0), ...shorter), bench(5, ...shard(1), ...shorter)])).toEqual([
        flawless,
        flawless,
      ]);
      expect(await bench(4, ...documentedMerge)).toEqual(flawless);
      const { totals, generators } = resultIn('merged.json');
      expect([generators.length, totals.latency.count]).toEqual([2, totals.succeeded]);

      expect(await etcdctl('--user=root:root get / --prefix')).toBe('/quorate-bench/mine\n2\n');
      expect(await etcdctl('--user=root:root get /quorate-bench/mine --rev=2')).toBe('/quorate-bench/mine\n1\n');
    }, 120_000);

    test('leaves no session or lock in the lock service, over HTTP or the native port', async () => {
      const { curl, bench } = await securedLockService();
      const run = (host: number, endpoints: string) =>
        bench(host, 'run', '--endpoints', endpoints, ...briefly, ...tls, ...login, '--workload=lock');
      expect(await Promise.all([run(4, urls('https', 2281)), run(5, urls('tcp', 2378))])).toEqual([flawless, flawless]);
      for (const list of ['sessions', 'locks'])
        expect(JSON.parse(await curl(`https://10.0.0.1:2281/v1/${list}`, '--user', 'app:secret'))).toMatchObject({ [list]: [] });
    }, 120_000);
  },
);
