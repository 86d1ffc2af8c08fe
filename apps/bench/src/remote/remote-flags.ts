import { connectionFlags, readEndpoint, readSourceAccess } from '@quorate/server/internal';
import { CommandError } from '@quorate/server/service';
import type { FlagDefinition, FlagValue } from '@quorate/server/service';
import type { Subcommand } from '@quorate/server/internal';
import { isNative, reasonOf } from './remote-load.ts';
import type { ClusterAccess } from './remote-load.ts';

type Values = ReadonlyMap<string, FlagValue>;

const text = (name: string, placeholder: string, help: string, usual = ''): FlagDefinition => ({
  name,
  kind: 'text',
  default: usual,
  placeholder,
  help,
});
const integer = (name: string, [usual, min, max]: readonly [number, number, number], help: string): FlagDefinition => ({
  name,
  kind: 'integer',
  default: `${usual}`,
  min,
  max,
  help,
});

const json = text('json', 'FILE', 'also write the result to this file, as one line of JSON; -: print it instead of the report');

const endpointsHelp =
  "http or https: the store's client URLs or the lock service's API URLs; tcp: native URLs, or the clientUrls of embedded members";
const tlsHelp = ['CA certificate that verifies the members', 'client certificate for TLS', 'private key of --cert'] as const;
const endpointRules = {
  form: /^(?:https?:\/\/[^@/?#]+|tcp:\/\/[^@/?#]+:\d+)\/?$/u,
  malformed: '--endpoints takes http://, https:// or tcp:// followed by HOST:PORT. Remove any user name or path.',
  conflict: 'certificates are given, but --endpoints has an http URL. Use https.',
};
const loadFlags = [
  text('workload', 'NAME', 'put, mixed, read or ycsb-a, -b, -c, -f for the store; lock; or a workload of --config', 'put'),
  text('config', 'FILE', 'a config of compare, whose commands are sent to embedded members; they are not undone'),
  integer('seconds', [30, 1, 3000], 'seconds to measure, after the warm-up'),
  integer('warm-up', [5, 0, 300], 'seconds of load before the measurement'),
  integer('in-flight', [64, 1, 10_000], 'the most operations in flight'),
  integer('rate', [0, 0, 10_000_000], 'operations per second of this generator, in an open loop; 0: as many as possible'),
  integer('timeout-ms', [5000, 100, 60_000], 'milliseconds after which a call counts as failed'),
  integer('keys', [10_000, 1, 10_000_000], 'number of distinct keys of this generator'),
  integer('key-bytes', [16, 8, 65_536], 'key size in bytes, without the prefix'),
  integer('value-bytes', [256, 1, 1_048_576], 'value size in bytes'),
  text('prefix', 'TEXT', 'keys and lock names start with this and a random id, and are removed afterwards', '/quorate-bench/'),
  integer(
    'max-write-mib',
    [0, 0, 1_048_576],
    "MiB that this generator may add to the store; 0: its share of half of the store's free space",
  ),
  text('shard', 'I/N', 'this is generator I, from 0, of N that run at the same time', '0/1'),
  integer('seed', [1, 0, 2 ** 31], 'random seed for arrival times and keys; the shard is added to it'),
  text('user', 'NAME', 'the user to log in as'),
  text('password-file', 'FILE', 'file that contains the password of --user'),
];

/** The subcommand `run`. */
export const runSubcommand: Subcommand = {
  description: 'loads a running cluster, on this or other hosts',
  flags: [...connectionFlags({ help: endpointsHelp }, loadFlags, tlsHelp), json],
  notes: [
    'The load uses only keys, locks and sessions of its own, and never compacts. It slows down other clients, and its writes stay in the',
    "store's history until that is compacted. Ctrl-C cleans up and reports what was measured so far.",
    'Exit codes: 0 success, 1 no operation succeeded or the clean-up failed, 64 usage, 69 the cluster is unreachable or refuses the load,',
    '74 file error, 78 unusable certificates, 130 interrupted.',
    '',
    'Example: quorate-bench run --endpoints http://10.0.0.1:2379,http://10.0.0.2:2379 --workload mixed --rate 2000',
  ],
};

/** The subcommand `merge`. */
export const mergeSubcommand: Subcommand = {
  description: 'merges the results of several generators of run into one',
  flags: [json],
  operands: 'FILE…',
  notes: [
    'The arguments are files that run wrote with --json, or logs that contain such results. Histograms are added up over',
    'the time in which all generators ran, so their clocks must agree.',
    'Exit codes: 0 success, 1 no operation succeeded, 64 usage, 65 results that are missing or do not belong together, 74 file error.',
    '',
    'Example: quorate-bench merge shard-*.json',
  ],
};

/** Reads `--shard`. */
export function shardOf(values: Values): { readonly shard: number; readonly shards: number } {
  const given = String(values.get('shard'));
  const [shard = 0, shards = 0] = /^(\d{1,4})\/(\d{1,4})$/u.exec(given)?.slice(1).map(Number) ?? [];
  if (shard < shards) return { shard, shards };
  throw new CommandError(
    'E_FLAG_VALUE',
    `--shard is ${JSON.stringify(given)}. Write I/N, with I from 0 to N - 1, as in 0/4.`,
    64,
  );
}

/** Reads the flags that say how to reach the cluster. Errors never quote a URL, because it may contain a password. */
export async function accessOf(values: Values): Promise<ClusterAccess> {
  const files = { trustedCaFile: values.get('cacert'), certFile: values.get('cert'), keyFile: values.get('key') };
  const given = Object.entries(files).filter(([, path]) => path !== '');
  const endpoints = (values.get('endpoints') as readonly string[]).map((url) =>
    readEndpoint(url, given.length > 0, endpointRules).replace(/\/$/u, ''),
  );
  if (endpoints.length === 0)
    throw new CommandError('E_FLAG_MISSING', '--endpoints is missing. Give the URLs of the members.', 64);
  if (!isNative({ endpoints }) && endpoints.some((url) => url.startsWith('tcp:')))
    throw new CommandError('E_FLAG_CONFLICT', '--endpoints mixes tcp with http or https. Give URLs of one kind.', 64);
  const { login, secureContext } = await readSourceAccess(values).catch((error: unknown) => {
    throw error instanceof CommandError
      ? error
      : new CommandError('E_FILE', `${reasonOf(error)}. Check the path and its permissions.`, 74);
  });
  const tls = given.length === 0 ? undefined : Object.fromEntries(given);
  return {
    endpoints,
    login,
    secureContext,
    tls,
    timeoutMs: Number(values.get('timeout-ms')),
    inFlight: Number(values.get('in-flight')),
  };
}
