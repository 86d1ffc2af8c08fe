import { readTextFile, type FlagDefinition, type MemberFlags } from '@quorate/server/service';
import { hostAndPort } from '../machine/catalog/records.ts';
import { defaultSettings, groupProblem, redisLimits, type Address, type GroupSettings } from '../machine/redis/group.ts';
import { splitWords } from '../resp/split-words.ts';
import { urlsWith } from '../running-member.ts';
import { groupOptions, rebootPeriodProblem, settingOf, wholeNumber } from './group-options.ts';
import { unmetProtection } from './unmet-protection.ts';

export const sentinelConfigFlag: FlagDefinition = {
  name: 'sentinel-config',
  kind: 'text',
  default: '',
  placeholder: 'FILE',
  help: "a sentinel.conf with Redis groups to add if they are new, and the password of Sentinel's port; it is never written",
};

/** A group as the file describes it. */
export interface Seed {
  readonly name: string;
  readonly primary: Address;
  /** Only those that the file states. */
  readonly settings: Partial<GroupSettings> & Pick<GroupSettings, 'quorum'>;
  readonly replicas: readonly Address[];
}

/** What `--sentinel-config` says. No error or warning quotes the file, because any word of a malformed line may be a password. */
export interface SentinelConfig {
  readonly seeds: Map<string, Seed>;
  password: string | undefined;
  /** True after `sentinel announce-hostnames no`. */
  announcesIps?: boolean;
  readonly warnings: string[];
  readonly errors: string[];
}

type Flags = Pick<MemberFlags, 'listenClientUrls' | 'advertiseClientUrls' | 'clientTls'> & Partial<Pick<MemberFlags, 'extra'>>;

const noScripts = "runs a script, which is not supported. Remove it, and subscribe to +switch-master at Sentinel's port instead";
const noRenaming =
  'renames a command, which is not supported. Remove it, and restrict commands with an ACL at the servers instead';
const noUsers = 'configures users, which are not supported. Remove it, and protect the port with requirepass';
const unsupported = new Map([
  ['sentinel notification-script', noScripts],
  ['sentinel client-reconfig-script', noScripts],
  ['sentinel rename-command', noRenaming],
  ['rename-command', noRenaming],
  ['aclfile', noUsers],
  ['include', 'includes another file, which is not supported. Replace it with the lines of that file'],
]);
/** The lines that are read, each with the form of its arguments. */
const forms = new Map([
  ['requirepass', 'PASSWORD'],
  ['sentinel announce-hostnames', 'yes|no'],
  ['sentinel monitor', 'NAME HOST PORT QUORUM'],
  ['sentinel known-replica', 'NAME HOST PORT'],
  ['sentinel known-slave', 'NAME HOST PORT'],
  ...[...groupOptions.keys()].map((option) => [`sentinel ${option}`, 'NAME VALUE'] as const),
]);
/** Sentinel's own bookkeeping, and lines that say what a member does anyway. */
const needsNoWarning =
  /^(?:sentinel (?:myid|(?:config|leader|current)-epoch|known-sentinel|(?:resolve-hostnames|deny-scripts-reconfig) yes)|dir|latency-tracking-info-percentiles|(?:daemonize|protected-mode|supervised) no)(?: |$)|^logfile $/iu;
/** The other options that a Sentinel's file may have. An option that is not listed may be a misspelt protection, and is refused. */
const ignorable = new RegExp(
  `^(?:${[
    'sentinel (?:announce-(?:ip|port)|resolve-hostnames|deny-scripts-reconfig|sentinel-(?:user|pass))',
    'port|bind|bind-source-addr|protected-mode|maxclients|timeout|tcp-(?:backlog|keepalive)|unixsocket(?:perm)?',
    'tls-(?:port|replication|cluster|auth-clients|protocols|ciphers|ciphersuites|(?:ca|cert|client|dh|key|prefer|session)-.+)',
    'daemonize|supervised|pidfile|logfile|loglevel|(?:log|syslog|crash|latency|slowlog|acllog|enable|proc-title)-.+',
    'always-show-logo|set-proc-title|locale-collate|ignore-warnings|databases|hz|save|appendonly|maxmemory|masterauth|masteruser',
  ].join('|')})$`,
  'u',
);
const peerLogin = 'members authenticate each other with the flags for peer TLS';
const reasonsToIgnore = new Map([
  ['sentinel resolve-hostnames', 'host names are always resolved'],
  ['sentinel deny-scripts-reconfig', 'scripts are not supported'],
  ['sentinel sentinel-user', peerLogin],
  ['sentinel sentinel-pass', peerLogin],
]);

/** Reads a `sentinel.conf`; nothing if `path` is empty. It does not throw, but returns all `errors`. */
export function readSentinelConfig(path: string, flags: Flags): SentinelConfig {
  const config: SentinelConfig = { seeds: new Map(), password: undefined, warnings: [], errors: [] };
  const file = path === '' ? { text: '' } : readTextFile(path);
  if ('bad' in file) return { ...config, errors: [`--sentinel-config ${path} ${file.bad}.`] };
  const lines = file.text.split('\n').flatMap((text, i) => {
    const place = `line ${i + 1} of --sentinel-config ${path}`;
    const words = text.trimStart().startsWith('#') ? [] : splitWords(text);
    if (!words)
      config.errors.push(`${place} has an unbalanced quote. Put the value in double quotes, and write \\" for a quote in it.`);
    if (!words?.length) return [];
    const length = words[0]?.toLowerCase() === 'sentinel' ? 2 : 1;
    return [{ place, name: words.slice(0, length).join(' ').toLowerCase(), args: words.slice(length) }];
  });
  // Redis 8 and Valkey can write a group's settings above its `monitor` line, and `user` depends on `requirepass`.
  const rank = ({ name }: { readonly name: string }): number => (name === 'sentinel monitor' || name === 'requirepass' ? 0 : 1);
  for (const { place, name, args } of lines.toSorted((a, b) => rank(a) - rank(b))) {
    const error =
      unsupported.get(name) ?? readLine(config, name, args) ?? unmetProtection({ name, args }, lines, flags, config.password);
    const warning = warningOf(name, args, flags, config);
    if (error !== undefined) config.errors.push(`${place} ${error}.`);
    else if (warning !== undefined) config.warnings.push(`${place} is ignored: ${warning}`);
  }
  // A template or a mount that has failed leaves such a file, in place of one with a password.
  if (path !== '' && config.errors.length + config.seeds.size === 0 && (config.password ?? config.announcesIps) === undefined)
    config.errors.push(
      `--sentinel-config ${path} has neither a "sentinel monitor" line nor a password. Add one, or leave out the flag.`,
    );
  return config;
}

/** Adds a line to `config`, or returns what is wrong with it. */
function readLine(config: SentinelConfig, name: string, args: readonly string[]): string | undefined {
  const [first = '', ...rest] = args;
  if (name === 'user') {
    if (first !== 'default' || rest.some((rule) => /^(?:-|(?:off|reset|nocommands)$)/iu.test(rule))) return noUsers;
    const lacksPassword = config.password === undefined && rest.some((rule) => /^[>#]/u.test(rule));
    return lacksPassword ? 'gives the default user a password, which is read only from requirepass. Add that line' : undefined;
  }
  const form = forms.get(name);
  // Ignoring a line such as `requirepass=secret` would leave the port open.
  if (!/^[\w.-]+(?: [\w-]+)?$/u.test(name))
    return 'does not begin with the name of an option. Separate its words with plain spaces';
  if (form === undefined)
    return ignorable.test(name) || needsNoWarning.test(name)
      ? undefined
      : 'has an unknown option. Correct its spelling, or remove it';
  if (args.length !== form.split(' ').length)
    return `must have the form "${name} ${form}". Quote a value that has spaces, and give a comment its own line`;
  if (name === 'requirepass') return void (config.password = first === '' ? undefined : first);
  if (name === 'sentinel announce-hostnames') {
    config.announcesIps = first.toLowerCase() === 'no';
    return /^(?:yes|no)$/iu.test(first) ? undefined : `must have the form "${name} ${form}"`;
  }
  const seed = changedSeed(config.seeds, name, args);
  if (typeof seed === 'string') return seed;
  const [before, problem] = [problemOf(config.seeds.get(seed.name)), problemOf(seed)];
  // An invalid group is kept, so that its other lines are not reported as lacking it.
  if (before !== undefined) return undefined;
  config.seeds.set(seed.name, seed);
  return problem && `is invalid. ${problem}`;
}

function problemOf(seed: Seed | undefined): string | undefined {
  if (!seed) return undefined;
  return (
    rebootPeriodProblem(seed.settings) ??
    groupProblem(seed.name, [seed.primary, ...seed.replicas], { ...defaultSettings, ...seed.settings })
  );
}

function changedSeed(
  seeds: ReadonlyMap<string, Seed>,
  line: string,
  [name = '', value = '', port = '', quorum = '']: readonly string[],
): Seed | string {
  const [seed, address] = [seeds.get(name), { host: value, port: wholeNumber(port) }];
  if (line === 'sentinel monitor') {
    if (seed) return 'repeats the name of a group. Remove or rename one of the two';
    if (seeds.size === redisLimits.groups)
      return `exceeds the limit of ${redisLimits.groups} groups. Use another cluster for the rest`;
    return { name, primary: address, settings: { quorum: wholeNumber(quorum) }, replicas: [] };
  }
  if (!seed) return 'names a group that has no "sentinel monitor" line. Correct the name, or add that line';
  const field = groupOptions.get(line.slice('sentinel '.length));
  return field
    ? { ...seed, settings: { ...seed.settings, ...settingOf(field, value) } }
    : { ...seed, replicas: [...seed.replicas, address] };
}

/** Returns why a line has no effect, if its author would expect one. */
function warningOf(name: string, args: readonly string[], flags: Flags, { password }: SentinelConfig): string | undefined {
  const [value = ''] = args;
  const addresses = (urls: readonly string[], ...schemes: string[]) =>
    urlsWith(urls, ...schemes).flatMap((url) => hostAndPort(url) ?? []);
  const listening = addresses(
    flags.listenClientUrls,
    ...({ port: ['redis'], 'tls-port': ['rediss'] }[name] ?? ['redis', 'rediss']),
  );
  const advertised = addresses(flags.advertiseClientUrls, 'redis', 'rediss');
  const unless = (agrees: boolean, text: string): string | undefined => (agrees ? undefined : text);
  const listen = '--listen-client-urls decides where the member listens, and says something else';
  const advertise = '--advertise-client-urls decides what clients are told, and says something else';
  switch (name) {
    case 'port':
    case 'tls-port':
      return unless(value === '0' ? listening.length === 0 : listening.some(({ port }) => String(port) === value), listen);
    case 'bind': {
      // An address that begins with a dash is optional.
      const hosts = args.filter((host) => !host.startsWith('-')).map((host) => ({ '*': '0.0.0.0', '::*': '::' })[host] ?? host);
      return unless(
        hosts.every((one) => listening.some(({ host }) => host === one)),
        listen,
      );
    }
    case 'sentinel announce-ip':
    case 'sentinel announce-port':
      return unless(
        advertised.some(({ host, port }) => value === host || value === String(port)),
        advertise,
      );
    case 'tls-replication':
      return unless(
        (value.toLowerCase() === 'yes') === (flags.extra?.get('redis-tls') === true),
        '--redis-tls decides whether members connect to Redis servers with or without TLS, and says something else',
      );
    case 'user':
      return unless(
        !args.some((rule) => rule.startsWith('>') && rule !== `>${password}`),
        'only the password of requirepass is accepted',
      );
    default: {
      const { certFile, keyFile, trustedCaFile } = flags.clientTls ?? {};
      const given = { 'tls-cert-file': certFile, 'tls-key-file': keyFile, 'tls-ca-cert-file': trustedCaFile }[name];
      if (name.startsWith('tls-'))
        return unless(
          given === value,
          '--cert-file, --key-file and --trusted-ca-file configure TLS for clients, and the --redis- flags for Redis servers',
        );
      return unless(
        forms.has(name) || needsNoWarning.test(`${name} ${value}`),
        reasonsToIgnore.get(name) ?? 'members have no such option. Look for a flag in --help',
      );
    }
  }
}
