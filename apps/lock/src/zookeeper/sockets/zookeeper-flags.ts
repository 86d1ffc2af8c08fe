import { readJsonFile } from '@quorate/server/internal';
import type { FlagDefinition, MemberFlags, Problem } from '@quorate/server/service';
import { defaultReapMs } from '../../machine/leader/reaper.ts';
import { lockLimits } from '../../machine/lock-limits.ts';
import { defaultZooKeeperSettings } from '../server-options.ts';
import type { ZooKeeperSettings } from '../server-options.ts';
import { fourLetterWords } from '../four-letter-words/commands.ts';

function integer(name: string, [value, min, max]: readonly [number, number, number], help: string): FlagDefinition {
  return { name, kind: 'integer', default: String(value), min, max, help };
}

function flagSwitch(name: string, help: string): FlagDefinition {
  return { name, kind: 'switch', default: 'false', help };
}

/** The flags for ZooKeeper's clients. Their names follow ZooKeeper's settings. */
export const zooKeeperFlags: readonly FlagDefinition[] = [
  {
    name: 'config-file',
    kind: 'text',
    default: '',
    placeholder: 'FILE',
    help: "ZooKeeper's zoo.cfg; myid is read from its dataDir",
  },
  integer(
    'tick-time',
    [2000, 50, 180_000],
    'milliseconds per tick; session timeouts are 2 to 20 ticks unless --min-session-timeout or --max-session-timeout is set',
  ),
  integer('min-session-timeout', [0, 0, lockLimits.maxTtlMs], 'the shortest session timeout in milliseconds; 0 means 2 ticks'),
  integer('max-session-timeout', [0, 0, lockLimits.maxTtlMs], 'the longest session timeout in milliseconds; 0 means 20 ticks'),
  integer(
    'jute-maxbuffer',
    [defaultZooKeeperSettings.maxRequestBytes, 1024, 8_388_608],
    'the largest request of a ZooKeeper client, in bytes',
  ),
  integer(
    'max-client-cnxns',
    [0, 0, 65_536],
    'the maximum number of ZooKeeper connections from one IP address; 0 means no limit',
  ),
  integer(
    'container-check-interval',
    [defaultReapMs, 10, 86_400_000],
    'milliseconds between deletions of empty containers and expired TTL znodes',
  ),
  {
    name: 'four-letter-words',
    kind: 'list',
    default: defaultZooKeeperSettings.words.join(','),
    placeholder: 'WORD,WORD',
    help: 'the whitelist of four-letter words; * allows all',
  },
  flagSwitch('read-only-mode', 'without a leader, serve possibly stale reads to ZooKeeper clients that accept read-only mode'),
  flagSwitch('reconfig-enabled', 'allow reconfig for ZooKeeper clients with write permission on /zookeeper/config'),
  {
    name: 'super-digest',
    kind: 'text',
    default: '',
    placeholder: 'USER:HASH',
    help: 'the digest login of the administrator, who bypasses all ACLs; turns authentication on',
  },
  {
    name: 'sasl-users-file',
    kind: 'text',
    default: '',
    placeholder: 'FILE',
    help: 'a JSON file that maps user names to passwords, for SASL DIGEST-MD5',
  },
  flagSwitch('require-sasl', 'require a login: SASL on the ZooKeeper port, and a user and password on the other ports'),
];

/** Builds the ZooKeeper settings from the member's flags. */
export function zooKeeperSettings({ extra, electionTimeoutMs }: MemberFlags, requestTimeoutMs: number): ZooKeeperSettings {
  const number = (flag: string): number => Number(extra.get(flag));
  return {
    minSessionMs: number('min-session-timeout') || 2 * number('tick-time'),
    maxSessionMs: number('max-session-timeout') || 20 * number('tick-time'),
    maxRequestBytes: number('jute-maxbuffer'),
    maxConnectionsPerAddress: number('max-client-cnxns'),
    requestTimeoutMs,
    leaderlessMs: 2 * electionTimeoutMs,
    allowsReadOnly: extra.get('read-only-mode') === true,
    allowsReconfig: extra.get('reconfig-enabled') === true,
    requiresSasl: extra.get('require-sasl') === true,
    superDigest: String(extra.get('super-digest')),
    words: extra.get('four-letter-words') as readonly string[],
  };
}

/**
 * Reads the passwords in `--sasl-users-file`. Returns undefined if the flag is not given, and an error message if the file is
 * unusable.
 */
export function saslUsers({ extra }: MemberFlags): ReadonlyMap<string, string> | string | undefined {
  const path = String(extra.get('sasl-users-file'));
  if (path === '') return undefined;
  const file = readJsonFile(path);
  const refuse = (why: string): string =>
    `--sasl-users-file ${path} ${why}. Give a file with a JSON object such as {"kafka": "password"}.`;
  // A parser's message that has no position quotes the file, and with it the passwords.
  if ('problem' in file)
    return refuse(file.problem.replace(/^(is not JSON) \(.*".*/su, '$1 (use straight double quotes, and no comments)'));
  const { value } = file;
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return refuse('does not hold an object');
  const users = new Map<string, string>();
  for (const [user, password] of Object.entries(value)) {
    if (typeof password !== 'string') return refuse(`has a password for ${JSON.stringify(user)} that is not a string`);
    if (password.trim() === '') return refuse(`has an empty password for ${JSON.stringify(user)}`);
    users.set(user, password);
  }
  return users.size > 0 ? users : refuse('has no users');
}

/** Adds the problems that the flag table cannot detect, such as conflicts between flags, to `problems`. */
export function checkZooKeeperFlags(flags: MemberFlags, problems: Problem[]): void {
  const refuse = (text: string): void => void problems.push({ code: 'E_FLAG_VALUE', text, exit: 78 });
  const { minSessionMs, maxSessionMs, superDigest, words, requiresSasl } = zooKeeperSettings(flags, 0);
  if (minSessionMs < lockLimits.minTtlMs || minSessionMs > maxSessionMs) {
    const allowed = `at least ${lockLimits.minTtlMs} ms and must not exceed the maximum`;
    refuse(
      `session timeouts would range from ${minSessionMs} to ${maxSessionMs} ms, but the minimum must be ${allowed}. Change --min-session-timeout or --max-session-timeout.`,
    );
  }
  if (superDigest !== '' && !/^[^:]*:[\w+/]{27}=$/u.test(superDigest))
    refuse(
      '--super-digest must have the form USER:HASH. Compute the hash with: printf USER:PASSWORD | openssl sha1 -binary | base64',
    );
  const unknown = words.filter((word) => word !== '*' && !fourLetterWords.includes(word));
  if (unknown.length > 0)
    refuse(
      `--four-letter-words lists unknown commands: ${unknown.join(', ')}. Choose from ${fourLetterWords.join(', ')}, or use "*" for all.`,
    );
  const users = saslUsers(flags);
  if (typeof users === 'string') refuse(users);
  if (requiresSasl && users === undefined)
    refuse('--require-sasl without users would lock out all clients. Add --sasl-users-file.');
}
