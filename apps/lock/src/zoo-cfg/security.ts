import type { Setting } from './read-settings.ts';
import type { Translation } from './translation.ts';

/**
 * Translates the TLS and SASL settings into flags. A setting that cannot be translated is rejected, unless the equivalent flags
 * are given.
 */
export function translateSecurity(translation: Translation): void {
  const urls = translation.flag('listen-client-urls') ?? translation.values.get('listen-client-urls')?.text ?? '';
  if (urls.includes('zks://')) translateClientTls(translation);
  const forMembers = translation.takeIfOn('sslQuorum');
  if (forMembers !== undefined && translation.flag('peer-curve-key-file') === undefined) {
    translation.set('peer-client-cert-auth', forMembers, 'true');
    translateStores(translation, 'ssl.quorum.', 'peer-', true);
  }
  const checksMembers =
    translation.values.has('peer-client-cert-auth') ||
    ['peer-cert-file', 'peer-curve-key-file'].some((flag) => translation.flag(flag));
  for (const key of ['enableSasl', 'learnerRequireSasl', 'serverRequireSasl']) {
    const sasl = translation.takeIfOn(`quorum.auth.${key}`);
    if (sasl !== undefined && checksMembers)
      translation.ignore(sasl, 'members authenticate each other with certificates or keys');
    else if (sasl !== undefined)
      translation.refuse(
        sasl,
        'is not supported. Authenticate members with --peer-cert-file, --peer-key-file and --peer-trusted-ca-file instead',
      );
  }
  translateClientSasl(translation);
}

function translateClientTls(translation: Translation): void {
  const mode = translation.take('ssl.clientAuth');
  const needsCertificate = mode?.value.toLowerCase() !== 'none';
  if (mode !== undefined && !/^(need|none)$/iu.test(mode.value))
    translation.refuse(mode, `must be "need" or "none", but is ${JSON.stringify(mode.value)}`);
  if (needsCertificate)
    translation.set('client-cert-auth', mode ?? { origin: "ZooKeeper's default ssl.clientAuth=need" }, 'true');
  translateStores(translation, 'ssl.', '', needsCertificate);
}

/**
 * Translates the key store and trust store settings. A PEM key store holds both the key and the certificates, so it serves for
 * both flags.
 */
function translateStores(translation: Translation, prefix: string, ours: string, needsTrust: boolean): void {
  const stores = { keyStore: ['cert-file', 'key-file'], ...(needsTrust && { trustStore: ['trusted-ca-file'] }) };
  for (const [store, names] of Object.entries(stores)) {
    const flags = names.map((name) => ours + name);
    const location = translation.take(`${prefix}${store}.location`);
    const type = translation.take(`${prefix}${store}.type`)?.value ?? location?.value.split('.').at(-1);
    if (location === undefined) continue;
    if (type?.toUpperCase() === 'PEM' || flags.every((flag) => translation.flag(flag) !== undefined))
      for (const flag of flags) translation.set(flag, location, location.value);
    else
      translation.refuse(
        location,
        `is not in PEM format. Export it to PEM, and give ${flags.map((flag) => `--${flag}`).join(' and ')}`,
      );
  }
  // In ZooKeeper, `protocol` is the default of `enabledProtocols`. Only TLSv1.3 demands more than our default.
  const demandsNewest = translation.left.get(`${prefix}protocol`)?.value === 'TLSv1.3';
  const versions =
    translation.take(`${prefix}enabledProtocols`) ?? (demandsNewest ? translation.take(`${prefix}protocol`) : undefined);
  if (versions !== undefined) {
    const known = ['1.2', '1.3'].filter((version) => versions.value.split(',').some((name) => name.trim() === `TLSv${version}`));
    if (known.length === 0) translation.refuse(versions, 'must include TLSv1.2 or TLSv1.3');
    else setForAll(translation, 'tls-min-version', versions, `TLS${known[0]}`);
  }
  const suites = translation.take(`${prefix}ciphersuites`);
  if (suites !== undefined) setForAll(translation, 'cipher-suites', suites, suites.value);
}

/** Sets a TLS flag that applies to both clients and peers. ZooKeeper has a separate setting for each, so the two must agree. */
function setForAll(translation: Translation, flag: string, setting: Setting, text: string): void {
  const other = translation.values.get(flag);
  if (other === undefined || other.text === text || translation.flag(flag) !== undefined) translation.set(flag, setting, text);
  else
    translation.refuse(
      setting,
      `differs from ${other.origin}. Make them equal, or give --${flag}, which applies to both clients and peers`,
    );
}

function translateClientSasl(translation: Translation): void {
  const required = translation.takeIfOn('sessionRequireClientSASLAuth');
  if (required !== undefined) translation.set('require-sasl', required, 'true');
  const enforced = translation.takeIfOn('enforce.auth.enabled');
  if (enforced !== undefined && translation.take('enforce.auth.schemes')?.value === 'sasl')
    translation.set('require-sasl', enforced, 'true');
  else if (enforced !== undefined)
    translation.refuse(enforced, 'is supported only with enforce.auth.schemes=sasl. Set that, or remove it');
  const jaas = translation.take('java.security.auth.login.config');
  if (jaas !== undefined && translation.flag('sasl-users-file') !== undefined)
    translation.ignore(jaas, 'the users come from --sasl-users-file');
  else if (jaas !== undefined)
    translation.refuse(
      jaas,
      'names a JAAS file, which is not supported. Copy its user_NAME entries into a JSON file such as {"NAME": "password"}, and pass that file as --sasl-users-file',
    );
}
