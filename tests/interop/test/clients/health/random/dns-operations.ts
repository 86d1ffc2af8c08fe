import { Resolver } from 'node:dns/promises';
import type { SeededRandom } from '../../../oracle/seeded-random.ts';
import { serviceNames } from './names.ts';
import type { Operation } from './operation.ts';

export function randomDnsQuery(random: SeededRandom): Operation {
  const name = `${random.pick(...serviceNames)}.service.consul`;
  return {
    kind: 'DNS SRV',
    request: `DNS SRV ${name}`,
    async run({ dnsPort }) {
      const resolver = new Resolver();
      resolver.setServers([`127.0.0.1:${dnsPort}`]);
      return { status: await resolver.resolveSrv(name).then(() => 'NOERROR', String) };
    },
  };
}
