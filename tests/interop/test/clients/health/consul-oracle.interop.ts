import { describe, expect, test } from 'vitest';
import { SeededRandom } from '../../oracle/seeded-random.ts';
import { protocols } from '../matrix.ts';
import { differencesOf } from './random/differences.ts';
import { randomDnsQuery } from './random/dns-operations.ts';
import { http } from './random/http.ts';
import { intendedDifferences } from './random/intended-differences.ts';
import { addresses, serviceIds, serviceNames, tags } from './random/names.ts';
import { useServers } from './random/servers.ts';

describe.each(protocols)('%s', (protocol) => {
  const servers = useServers(protocol);

  test('answers random operations as Consul does', async () => {
    const random = new SeededRandom(process.env['ORACLE_SEED'] ?? '1');
    const register = () =>
      http('PUT agent/service/register', {
        ID: random.pick(...serviceIds),
        Name: random.pick(...serviceNames),
        Address: random.pick(...addresses),
        Port: random.pick(0, 80, 81),
        Tags: random.upTo(2, () => random.pick(...tags)),
      });
    for (let count = 0; count < 500; count++) {
      const operation = random.oneIn(4) ? register() : randomDnsQuery(random);
      const [ours, theirs] = await Promise.all([operation.run(servers().ours), operation.run(servers().theirs)]);
      const differences = differencesOf(operation.request, { ours, theirs });
      expect(differences.filter((one) => !intendedDifferences.some(({ covers }) => covers(one)))).toEqual([]);
    }
  });
});
