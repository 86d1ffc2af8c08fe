import { AUTHENTIC_DATA, CHECKING_DISABLED, RECURSION_DESIRED } from 'dns-packet';
import type { SeededRandom } from '../../../oracle/seeded-random.ts';
import { dns } from './dns.ts';
import { http } from './http.ts';
import { serviceNames, tags } from './names.ts';
import type { Operation } from './operation.ts';

const reverseNames = [...[1, 2, 3, 9].map((last) => `${last}.0.0.127.in-addr.arpa`), `1.${'0.'.repeat(31)}ip6.arpa`];
const otherNames = [
  'n1.node',
  'n1.node',
  'none.node',
  '7f000002.addr',
  `${'1'.padStart(32, '0')}.addr`,
  '7f.addr',
  'service',
  'web',
];

export function randomDnsQuery(random: SeededRandom): Operation {
  const [service, tag] = [random.pick(...serviceNames), random.pick(...tags, 'tcp', 'tcp')];
  const type = random.oneIn(8)
    ? random.pick('TXT', 'CNAME', 'MX', 'SOA', 'NS')
    : random.pick('A', 'A', 'AAAA', 'SRV', 'SRV', 'ANY');
  const domain = random.oneIn(20) ? 'dc2.consul' : random.pick('consul', 'consul', 'dc1.consul');
  const line = random.pick(
    ...Array<string>(4).fill(`${type} ${service}.service.${domain}`),
    `${type} ${tag}.${service}.service.${domain}`,
    `${type} _${service}._${tag}${random.pick('', '.service')}.${domain}`,
    `${type} ${random.pick(...otherNames)}.${domain}`,
    `PTR ${random.pick(...reverseNames)}`,
  );
  return dns(random.oneIn(6) ? line.toUpperCase() : line, {
    tcp: random.oneIn(4),
    size: random.pick(undefined, undefined, 512, 1232, 65_535),
    flags: random.pick(0, RECURSION_DESIRED, RECURSION_DESIRED | AUTHENTIC_DATA | CHECKING_DISABLED),
  });
}

const register = (fields: object) => http('PUT agent/service/register', { Name: 'web', Port: 80, ...fields });
const fleet = (length: number, prefix: string) =>
  Array.from({ length }, (_, i) => register({ ID: `web${i}`, Address: `${prefix}${i + 1}` }));
const queries = (...lines: string[]) => lines.map((line) => dns(line));
const everyType = ['A', 'AAAA', 'SRV', 'ANY', 'TXT', 'SOA', 'NS'].map((type) => dns(`${type} web.service.consul`));
const [lan_ipv4, lan_ipv6] = ['127.0.0.9', '::9'].map((Address) => ({ Address, Port: 90 }));

/** Sequences that seeds reach too rarely or not at all. Each intended difference of DNS occurs in them. */
export const dnsExamples: readonly (readonly Operation[])[] = [
  queries('SOA consul', 'NS consul', 'A consul', 'AXFR consul', 'A host.example', 'A consul.service.consul'),
  queries('ANY n1.node.consul', 'AAAA n1.node.consul', 'MX none.node.consul'),
  ['', '127.0.0.2', '::1', 'host.example'].flatMap((Address) =>
    [{ lan_ipv4 }, { lan_ipv6 }, { lan_ipv4, lan_ipv6 }].flatMap((TaggedAddresses) => [
      register({ Address, TaggedAddresses }),
      ...everyType,
    ]),
  ),
  [
    register({ Name: 'db', Address: '127.0.0.2' }),
    ...[
      'db.service.consul',
      'web.service.consul',
      'none.service.consul',
      'n1.node.consul',
      'host.example.',
      '::ffff:127.0.0.2',
    ].flatMap((Address) => [register({ Address }), ...everyType]),
  ],
  [...fleet(4, '::'), ...everyType],
  [
    ...fleet(200, '127.0.1.'),
    ...['A', 'SRV'].flatMap((type) =>
      [undefined, 100, 513, 1232, 4096, 8192, 65_535].map((size) => dns(`${type} web.service.consul`, { size, selects: 3 })),
    ),
  ],
];
