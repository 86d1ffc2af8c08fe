// A lock delay outlasts its sequence, so the keys of each sequence have a root of their own.
import type { SeededRandom } from '../../../oracle/seeded-random.ts';
import { randomCheckId, sometimes } from './catalog-operations.ts';
import { http } from './http.ts';
import type { Operation } from './operation.ts';

const verbs =
  'set set cas lock unlock get get-tree check-index check-session check-not-exists delete delete-tree delete-cas'.split(' ');

// The last two names have another order in UTF-16 than in UTF-8.
const randomKey = (random: SeededRandom, root: string) =>
  root + random.pick('a', 'a', 'a', 'a/', 'a/b', 'a/b/c', 'ab', 'B c', 'ｚ', '😀');
const randomPrefix = (random: SeededRandom, root: string) => root + random.pick('', 'a', 'a/', 'a/b', 'none');
const randomSession = (random: SeededRandom) => `<session ${random.pick(0, 0, 0, 1, 2)}>`;

export function randomKeyWrite(random: SeededRandom, root: string): Operation {
  const [key, session] = [randomKey(random, root), randomSession(random)];
  const cas = `cas=${random.pick(`<index ${key}>`, `<index ${key}>`, '0', '1', 'x')}`;
  if (random.oneIn(15)) return http(`DELETE kv/${randomPrefix(random, root)}?recurse${sometimes(random, '&cas=1') ?? ''}`);
  if (random.oneIn(6)) return http(`DELETE kv/${key}?${random.pick('', cas)}`);
  const condition = random.pick('', cas, `acquire=${session}`, `acquire=${session}`, `release=${session}`);
  const flags = sometimes(random, '&flags=0', '&flags=7', '&flags=18446744073709551615', '&flags=-1', '&cas=0') ?? '';
  return http(`PUT kv/${key}?${condition}${flags}`, random.pick('', 'one', 'one', 'zwö'));
}

export function randomTransaction(random: SeededRandom, root: string): Operation {
  const operations = random.upTo(4, () => {
    const Verb = random.pick(...verbs);
    const Key = (Verb.endsWith('-tree') ? randomPrefix : randomKey)(random, root);
    const Index = random.pick<unknown>(`<index ${Key}>`, `<index ${Key}>`, undefined, 1);
    const Session = random.oneIn(8) ? undefined : randomSession(random);
    return { KV: { Verb, Key, Value: btoa(String(random.below(1e9))), Flags: sometimes(random, 7), Index, Session } };
  });
  return http('PUT txn', operations);
}

export function randomSessionWrite(random: SeededRandom): Operation {
  if (random.oneIn(2)) return http(`PUT session/${random.pick('renew', 'destroy')}/${randomSession(random)}`);
  const ids = () => random.upTo(2, () => random.pick('serfHealth', randomCheckId(random)));
  return http('PUT session/create', {
    Name: sometimes(random, 'leader'),
    Node: sometimes(random, 'n1', 'n1', 'none'),
    Behavior: sometimes(random, 'release', 'delete', 'delete', 'odd'),
    TTL: sometimes(random, '1h', '3600.0s', '0s', '9s', '25h'),
    LockDelay: random.pick<unknown>('0s', '0s', 0, '2m', 60, 60e9),
    [random.pick('Checks', 'NodeChecks')]: sometimes(random, ids()),
    ServiceChecks: random.oneIn(5) ? ids().map((ID) => ({ ID })) : undefined,
  });
}

/** A read of keys or sessions that can block. */
export function randomKeyRead(random: SeededRandom, root: string): string {
  return random.pick(
    `GET kv/${randomKey(random, root)}${random.pick('', '', '?raw', '?consistent', '?stale')}`,
    `GET kv/${randomPrefix(random, root)}?${random.pick('recurse', 'recurse', 'recurse&raw', 'keys', 'keys&separator=/', 'keys&separator=b')}`,
    `GET session/${random.pick('list', 'node/n1', 'node/N1', 'node/none', `info/${randomSession(random)}`)}`,
  );
}
