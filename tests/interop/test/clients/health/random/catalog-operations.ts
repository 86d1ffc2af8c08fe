import type { SeededRandom } from '../../../oracle/seeded-random.ts';
import { http } from './http.ts';
import { addresses, serviceIds, serviceNames, tags } from './names.ts';
import type { Operation } from './operation.ts';

const ownCheckIds = ['disk', 'load', 'Mem'];
const statuses = ['passing', 'passing', 'passing', 'warning', 'critical'];

export function randomCheckId(random: SeededRandom): string {
  return random.oneIn(2)
    ? random.pick(...ownCheckIds)
    : `service:${random.pick(...serviceIds)}${random.pick('', '', ':1', ':2')}`;
}

/** One of these values, or in two of three cases none. */
export function sometimes<Value>(random: SeededRandom, ...values: Value[]): Value | undefined {
  return random.oneIn(3) ? random.pick(...values) : undefined;
}

export function randomCatalogWrite(random: SeededRandom, names: Map<string, string>): Operation {
  const [service, check] = [random.pick(...serviceIds), randomCheckId(random)];
  const maintenance = `enable=${random.pick('true', 'false', 'false', '0')}${random.pick('', '&reason=disk', '&reason=move')}`;
  if (random.oneIn(3)) return randomRegistration(random, names);
  return random.pick(
    http('PUT agent/check/register', {
      ...randomCheck(random),
      Name: random.pick(...ownCheckIds),
      ID: sometimes(random, check),
      ServiceID: random.pick(undefined, service, service),
    }),
    http(`PUT agent/service/deregister/${service}`),
    http(`PUT agent/check/deregister/${check}`),
    http(`PUT agent/check/${random.pick('pass', 'pass', 'warn', 'fail')}/${check}${random.pick('', '?note=a', '?note=b')}`),
    http(`PUT agent/check/update/${check}`, { Status: random.pick(...statuses, 'odd'), Output: sometimes(random, 'a', 'ü') }),
    http(`PUT agent/service/maintenance/${service}?${maintenance}`),
    http(`PUT agent/maintenance?${random.pick(maintenance, 'enable=false')}`),
  );
}

/** `names` has the name under which each id was last registered. */
export function randomRegistration(random: SeededRandom, names: Map<string, string>): Operation {
  const tagged = { Address: '127.0.0.9', Port: random.pick(0, 90) };
  const invalid = [{ Name: '' }, { Port: '80' }, { Address: '0.0.0.0' }, { Weights: { Passing: 0 } }, { Meta: { 'a b': 'c' } }];
  const [ID, newName, isValid] = [random.pick(undefined, ...serviceIds), random.pick(...serviceNames), !random.oneIn(12)];
  const oldName = names.get(ID ?? newName) ?? newName;
  const Name = ID === undefined || random.oneIn(4) ? newName : oldName;
  if (isValid) names.set(ID ?? Name, Name);
  // Consul would list the remaining checks of a renamed instance under its old name.
  return http(`PUT agent/service/register${Name !== oldName || random.oneIn(5) ? '?replace-existing-checks=true' : ''}`, {
    ID,
    Name,
    Address: random.pick(undefined, ...addresses),
    Port: random.pick(undefined, 80, 80, 81, 65_535),
    Tags: random.oneIn(4) ? undefined : random.upTo(3, () => random.pick(...tags)),
    Meta: sometimes<object>(random, {}, { zone: 'a' }, { zone: 'b', Rack_1: '' }),
    Weights: sometimes<object>(random, { Passing: 5 }, { Passing: 3, Warning: 2 }),
    TaggedAddresses: sometimes<object>(random, {}, { wan: tagged }, { lan: tagged }, { lan_ipv4: tagged }),
    EnableTagOverride: sometimes(random, false),
    Check: random.pick(undefined, {}, randomCheck(random), randomCheck(random)),
    Checks: random.oneIn(4) ? random.upTo(2, () => randomCheck(random)) : undefined,
    ...(!isValid && random.pick<object>(...invalid)),
  });
}

/** No timer of such a check fires during a sequence. */
function randomCheck(random: SeededRandom): object {
  return {
    TTL: random.pick('1h', '90m'),
    Name: sometimes(random, 'alive'),
    Notes: sometimes(random, 'see the wiki'),
    Status: random.pick(undefined, ...statuses),
    DeregisterCriticalServiceAfter: sometimes(random, '2h'),
  };
}

/** A read that can block. */
export function randomCatalogRead(random: SeededRandom): string {
  const name = random.pick(...serviceNames, 'WEB', 'consul', 'none');
  const node = random.pick('n1', 'n1', 'n1'.toUpperCase(), 'none');
  const filters = [
    ...tags.map((tag) => `tag=${tag}`),
    'tag=BLUE',
    'tag=',
    'passing',
    'passing=1',
    'passing=false',
    'stale',
    'dc=dc1',
  ];
  const query = random.upTo(2, () => random.pick(...filters)).join('&');
  const path = random.pick(
    ...['health/service', 'health/service', 'health/checks', 'catalog/service'].map((route) => `${route}/${name}`),
    `${random.pick('health/node', 'catalog/node', 'catalog/node-services')}/${node}`,
    `health/state/${random.pick('any', 'passing', 'warning', 'critical', 'Passing', 'odd')}`,
    random.pick('catalog/services', 'catalog/services', 'catalog/nodes'),
  );
  return `GET ${path}?${query}`;
}

export function randomAgentRead(random: SeededRandom): Operation {
  const [id, format] = [random.pick(...serviceIds), random.pick('', '?format=text')];
  const health = [`id/${id}`, `name/${random.pick(...serviceNames)}`].map((rest) => `health/service/${rest}${format}`);
  return http(`GET agent/${random.pick('services', 'checks', `service/${id}`, ...health)}`);
}
