import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { readVariables, refuseProtection } from '@quorate/server/internal';
import type { ImportedSettings, ImportInput, SettingsImporter } from '@quorate/server/service';
import { zooKeeperFlags } from '../zookeeper/sockets/zookeeper-flags.ts';
import { translateListeners } from './listeners.ts';
import { checkOtherSettings } from './other-settings.ts';
import { readProperties } from './read-settings.ts';
import type { Setting } from './read-settings.ts';
import { translateSecurity } from './security.ts';
import { translateServers } from './servers.ts';
import { addSystemProperties, addVariableProperties, reportSystemProperties } from './system-properties.ts';
import { Translation } from './translation.ts';

/** This setting is also read without a zoo.cfg, because it may allow fewer words than our default. */
const wordsKey = '4lw.commands.whitelist';

/** The zoo.cfg settings that map directly to one flag each. */
const plainSettings: Readonly<Record<string, string>> = {
  tickTime: 'tick-time',
  minSessionTimeout: 'min-session-timeout',
  maxSessionTimeout: 'max-session-timeout',
  maxClientCnxns: 'max-client-cnxns',
  snapCount: 'snapshot-count',
  'jute.maxbuffer': 'jute-maxbuffer',
  'znode.container.checkIntervalMs': 'container-check-interval',
  [wordsKey]: 'four-letter-words',
  'readonlymode.enabled': 'read-only-mode',
  reconfigEnabled: 'reconfig-enabled',
  'DigestAuthenticationProvider.superDigest': 'super-digest',
};

/** The other supported keys, which are listed here only to suggest a correction for a mistyped key. */
const otherSupported = 'dataDir dataLogDir clientPort clientPortAddress secureClientPort sslQuorum sessionRequireClientSASLAuth';

const howToProtect = 'For logins, give --sasl-users-file and --require-sasl. The flags for TLS are in --help';

/** Translates ZooKeeper's `zoo.cfg` and `myid` into the flags of a member. */
export const zooCfgImporter: SettingsImporter = {
  maxPositionals: 1,
  notes: [
    'A path alone, as in "quorate-lock conf/zoo.cfg", means --config-file. Flags and environment variables override the file.',
  ],
  read,
};

function read({ positionals: [word], given, defaults, env }: ImportInput): ImportedSettings {
  const translation = new Translation(given, defaults);
  const path = word ?? translation.flag('config-file') ?? '';
  if (word !== undefined && !existsSync(word)) {
    const text = `${JSON.stringify(word)} is not a flag, a command or the path of an existing zoo.cfg. See --help.`;
    return { values: new Map(), problems: [{ code: 'E_ARGUMENT', text, exit: 64 }] };
  }
  if (word !== undefined && (translation.flag('config-file') ?? word) !== word)
    translation.fail(`two config files are given: ${word} and the one in --config-file. Give only one.`);
  const ofImages = readVariables(env, '').filter(({ name }) =>
    /^(?:ZOO(?:KEEPER)?_|ALLOW_(?:ANONYMOUS_LOGIN|EMPTY_PASSWORD)$)/u.test(name),
  );
  // Bitnami's image logs in its own command-line client with the `ZOO_CLIENT_` variables.
  const forServer = ofImages.filter(({ name }) => !name.startsWith('ZOO_CLIENT_PASSWORD'));
  translation.problems.push(...refuseProtection(forServer, howToProtect));
  const whitelist = ofImages.find(({ name }) => name.endsWith('_4LW_COMMANDS_WHITELIST'));
  if (whitelist !== undefined) translation.add([{ key: wordsKey, value: whitelist.text, origin: whitelist.name }]);
  const ignored = ofImages.filter((variable) => variable !== whitelist).map(({ name }) => name);
  if (ignored.length > 0)
    translation.warnings.push(
      `ignored: ${ignored.join(', ')}, because the variables of ZooKeeper's images are not read. Use zoo.cfg or flags`,
    );
  if (path === '') {
    addVariableProperties(translation, env);
    translatePlain(translation, wordsKey);
    reportSystemProperties(translation);
    return translation;
  }
  addSystemProperties(translation, path, env);
  translation.add(readProperties(path));
  const dynamic = translation.take('dynamicConfigFile');
  if (dynamic !== undefined) translation.add(readProperties(dynamic.value));
  if (translation.problems.length > 0) return translation;

  for (const key of Object.keys(plainSettings)) translatePlain(translation, key);
  translateListeners(translation, translateServers(translation, translateDirectories(translation, path)));
  translateSecurity(translation);
  checkOtherSettings(translation, [...Object.keys(plainSettings), otherSupported]);
  return translation;
}

function translatePlain(translation: Translation, key: string): void {
  const written = translation.left.get(key);
  // An empty whitelist allows no four-letter words, so it must not fall back to our default.
  const setting = translation.take(key) ?? (key === wordsKey && written?.value === '' ? written : undefined);
  if (setting !== undefined) translation.set(plainSettings[key] ?? '', setting, flagText(translation, setting));
}

function flagText(translation: Translation, setting: Setting): string {
  const { key, value } = setting;
  if (key.endsWith('SessionTimeout') && value === '-1') return '0';
  if (key === 'maxSessionTimeout' || key === 'maxClientCnxns') return capped(translation, setting);
  if (key === 'jute.maxbuffer' && /^0x[\da-f]+$/iu.test(value)) return String(Number(value));
  if (key !== wordsKey) return value;
  const words = value.split(',').map((part) => part.trim());
  const missing = words.filter((part) => ['gtmk', 'stmk', 'hash'].includes(part));
  if (missing.length > 0)
    translation.notes.push(
      `ignored: ${missing.join(', ')} of ${setting.origin}, because this service does not have these four-letter words`,
    );
  return words.filter((part) => part !== '' && !missing.includes(part)).join();
}

/** Lowers an upper bound to the highest that the service has. Operators set such bounds very high to mean "no limit". */
function capped(translation: Translation, { key, value, origin }: Setting): string {
  const { name = '', max = Infinity } = zooKeeperFlags.find((flag) => flag.name === plainSettings[key]) ?? {};
  if (!/^\d+$/u.test(value) || Number(value) <= max || translation.flag(name) !== undefined) return value;
  translation.warnings.push(`${origin} is lowered from ${value} to ${max}, the highest value that this service allows`);
  return String(max);
}

/**
 * Translates `dataDir` and `dataLogDir`, and returns the former. ZooKeeper's files in the data directory are detected later, by
 * the member itself.
 */
function translateDirectories(translation: Translation, path: string): Setting | undefined {
  const isGiven = translation.flag('data-dir') !== undefined;
  const isWritten = (translation.left.get('dataDir')?.value ?? '') !== '';
  const dataDir = translation.take('dataDir');
  if (dataDir !== undefined) translation.set('data-dir', dataDir, dataDir.value);
  else if (translation.flagOrDefault('data-dir') === undefined && !isWritten)
    translation.fail(`${path} has no dataDir. Add it, or give --data-dir.`);
  const logDir = translation.take('dataLogDir');
  if (logDir === undefined) return dataDir;
  if (!isGiven && logDir.value !== dataDir?.value && hasFiles(join(logDir.value, 'version-2')))
    translation.refuse(
      logDir,
      "holds ZooKeeper's logs, which a member cannot read. Copy the running ZooKeeper with quorate-lock migrate, and give --data-dir with a new directory",
    );
  else translation.ignore(logDir, 'the journal is always stored in the data directory');
  return dataDir;
}

/** True if the folder has any entries. A folder that exists but cannot be listed is assumed to have some. */
function hasFiles(folder: string): boolean {
  try {
    return readdirSync(folder).length > 0;
  } catch {
    return existsSync(folder);
  }
}
