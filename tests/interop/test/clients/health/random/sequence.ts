import { SeededRandom } from '../../../oracle/seeded-random.ts';
import { timedOut, watched } from './blocking-reads.ts';
import { randomAgentRead, randomCatalogRead, randomCatalogWrite, randomRegistration } from './catalog-operations.ts';
import { randomDnsQuery } from './dns-operations.ts';
import { http } from './http.ts';
import { randomKeyRead, randomKeyWrite, randomSessionWrite, randomTransaction } from './key-operations.ts';
import type { Operation } from './operation.ts';

const steps = 150;

/** The operations of one seed. They begin on empty servers, and end by reading everything. */
export function sequenceOf(seed: string): Operation[] {
  const random = new SeededRandom(seed);
  const root = `${seed}/`;
  const names = new Map<string, string>();
  const catalogWrite = () => randomCatalogWrite(random, names);
  const keyWrite = () => random.pick(randomKeyWrite, randomKeyWrite, randomTransaction, randomSessionWrite)(random, root);
  const read = () => random.pick(randomKeyRead, randomCatalogRead)(random, root);
  const step = () =>
    random.pick<() => Operation | Operation[]>(
      catalogWrite,
      keyWrite,
      () => watched(randomCatalogRead(random), [catalogWrite()]),
      () => watched(randomKeyRead(random, root), [keyWrite(), random.pick(keyWrite, catalogWrite)()]),
      () => (random.oneIn(8) ? timedOut : http)(read()),
      () => randomAgentRead(random),
      () => [randomDnsQuery(random), randomDnsQuery(random), randomDnsQuery(random)],
    )();
  return [
    ...random.upTo(8, () => randomRegistration(random, names)),
    ...Array.from({ length: steps }, step).flat(),
    ...['kv/?recurse', 'session/list', 'catalog/node/n1', 'health/state/any'].map((path) => http(`GET ${path}`)),
  ];
}
