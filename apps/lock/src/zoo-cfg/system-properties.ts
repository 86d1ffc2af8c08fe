import { existsSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { asksForProtection } from '@quorate/server/internal';
import type { ImportInput } from '@quorate/server/service';
import { EnvScripts } from './env-scripts.ts';
import { settingOf } from './read-settings.ts';
import type { Setting } from './read-settings.ts';
import type { Translation } from './translation.ts';

type Environment = ImportInput['env'];

/** The variables that the JVM and the start scripts of ZooKeeper, Debian and Kafka add to the command line. A later one wins. */
const jvmVariables = [
  'JAVA_TOOL_OPTIONS',
  'JDK_JAVA_OPTIONS',
  'JAVA_OPTS',
  'KAFKA_HEAP_OPTS',
  'KAFKA_JVM_PERFORMANCE_OPTS',
  'KAFKA_JMX_OPTS',
  'KAFKA_OPTS',
  'EXTRA_ARGS',
  'SERVER_JVMFLAGS',
  'JVMFLAGS',
  '_JAVA_OPTIONS',
];

/** Matches the `-D` options that are meant for ZooKeeper: those with the prefix `zookeeper.`, and a few without it. */
const systemProperty =
  /-D((?:zookeeper|jute|readonlymode|znode|quorum\.auth|java\.security\.auth\.login)\.[\w.-]+|requireClientAuthScheme)=(\S*)/gu;

function propertiesIn(text: string | undefined, source: string): Setting[] {
  return Array.from((text ?? '').replaceAll(/["']/gu, '').matchAll(systemProperty), ([, key = '', value = '']) => ({
    ...settingOf(key, value, source),
    isUncertain: /[$`]/u.test(value),
  }));
}

/**
 * Adds the Java system properties that ZooKeeper would get, because operators often keep security settings there. They come from the
 * environment and from the scripts next to zoo.cfg.
 */
export function addSystemProperties(translation: Translation, path: string, env: Environment): void {
  const scripts = new EnvScripts({ ZOOCFGDIR: resolve(dirname(path)), ...env });
  for (const script of ['environment', 'zookeeper-env.sh', 'java.env'].map((name) => join(dirname(path), name)))
    if (existsSync(script)) scripts.read(script);
  for (const { text, isConditional } of scripts.skipped) {
    if (isConditional) translation.warnings.push(`ignored: a sourced script, because ${text}`);
    else translation.fail(`${text}. It may hold security settings: correct it, or the line that sources it.`);
  }
  const mentioned = [
    ...jvmVariables.map((name) => ({ text: env[name], path: name, isConditional: false })),
    ...scripts.words,
  ].flatMap((word) => propertiesIn(word.text, word.path).map((setting) => ({ ...setting, isConditional: word.isConditional })));
  const final = jvmVariables.flatMap((name) => {
    const text = scripts.variables.get(name) ?? '';
    if (/(?:^|\s)(?:\$\(|`|@)/u.test(text))
      translation.fail(`${name} takes options from a command or an @file, which may hold security settings. Write them out.`);
    return propertiesIn(text, name);
  });
  // A property counts wherever a script mentions it, but the value that reaches the JVM wins.
  translation.add(mentioned);
  for (const { key, value } of new Map([...mentioned, ...final].map((setting) => [setting.key, setting])).values()) {
    const all = mentioned.filter((setting) => setting.key === key);
    const winner = [...all, ...final].find((setting) => setting.key === key && setting.value === value);
    const isDisputed = all.some((setting) => setting.isConditional) && all.some((setting) => setting.value !== value);
    if (winner !== undefined) translation.add([isDisputed ? { ...winner, isUncertain: true } : winner]);
  }
}

/** Adds the properties in the environment of a member that has no zoo.cfg. */
export function addVariableProperties(translation: Translation, env: Environment): void {
  translation.add(jvmVariables.flatMap((name) => propertiesIn(env[name], name)));
}

/** Reports the properties that are not read without a zoo.cfg. Those that ask for protection stop the start. */
export function reportSystemProperties(translation: Translation): void {
  const flags = new Map([
    ['sessionRequireClientSASLAuth', 'require-sasl'],
    ['enforce.auth.enabled', 'require-sasl'],
    ['sslQuorum', 'peer-cert-file'],
    ['java.security.auth.login.config', 'sasl-users-file'],
    ['DigestAuthenticationProvider.superDigest', 'super-digest'],
  ]);
  for (const setting of translation.left.values()) {
    const flag = flags.get(setting.key);
    const isReplaced = flag !== undefined && translation.flag(flag) !== undefined;
    if (isReplaced || !asksForProtection({ name: setting.key, text: setting.value }))
      translation.ignore(setting, 'there is no --config-file');
    else
      translation.refuse(
        setting,
        `is read only together with a zoo.cfg. Give --config-file${flag ? ` or --${flag}` : ''}, or remove it`,
      );
  }
}
