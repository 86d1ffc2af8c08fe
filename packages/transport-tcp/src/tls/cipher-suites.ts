import { getCiphers } from 'node:tls';

const tls13Suites = ['TLS_AES_128_GCM_SHA256', 'TLS_AES_256_GCM_SHA384', 'TLS_CHACHA20_POLY1305_SHA256'];

// Maps IANA names to OpenSSL names for the TLS 1.2 suites that Go supports, which are the ones an etcd configuration may list.
const tls12Suites: ReadonlyMap<string, string> = new Map([
  ...[
    ['TLS_RSA', ''],
    ['TLS_ECDHE_RSA', 'ECDHE-RSA-'],
    ['TLS_ECDHE_ECDSA', 'ECDHE-ECDSA-'],
  ].flatMap(([iana, openssl]): [string, string][] => [
    [`${iana}_WITH_AES_128_GCM_SHA256`, `${openssl}AES128-GCM-SHA256`],
    [`${iana}_WITH_AES_256_GCM_SHA384`, `${openssl}AES256-GCM-SHA384`],
    [`${iana}_WITH_AES_128_CBC_SHA256`, `${openssl}AES128-SHA256`],
    [`${iana}_WITH_AES_128_CBC_SHA`, `${openssl}AES128-SHA`],
    [`${iana}_WITH_AES_256_CBC_SHA`, `${openssl}AES256-SHA`],
    [`${iana}_WITH_3DES_EDE_CBC_SHA`, `${openssl}DES-CBC3-SHA`],
    [`${iana}_WITH_RC4_128_SHA`, `${openssl}RC4-SHA`],
  ]),
  ...['RSA', 'ECDSA'].flatMap((key): [string, string][] => [
    [`TLS_ECDHE_${key}_WITH_CHACHA20_POLY1305_SHA256`, `ECDHE-${key}-CHACHA20-POLY1305`],
    // Go's older spelling.
    [`TLS_ECDHE_${key}_WITH_CHACHA20_POLY1305`, `ECDHE-${key}-CHACHA20-POLY1305`],
  ]),
]);

/** A version of TLS. */
export type TlsVersion = 'TLSv1.2' | 'TLSv1.3';

/** Validates a list of cipher suites against a range of TLS versions. Returns one clause for each problem. */
export function cipherSuiteProblems(
  names: readonly string[],
  min: TlsVersion,
  max: TlsVersion,
  nameOf: (option: 'cipherSuites' | 'minVersion') => string,
): readonly string[] {
  const unknown = names.filter((name) => !tls12Suites.has(name) && !tls13Suites.includes(name));
  if (unknown.length > 0)
    return unknown.map(
      (name) => `${nameOf('cipherSuites')} has the unknown suite ${JSON.stringify(name)} (allowed: ${hintFor(name)})`,
    );
  if (names.length === 0) return [];
  const hasTls13 = names.some((name) => tls13Suites.includes(name));
  if (min === 'TLSv1.3' && !hasTls13)
    return [`${nameOf('cipherSuites')} lists only TLS 1.2 suites, but ${nameOf('minVersion')} rules out TLS 1.2`];
  if (usableTls12Suites(names).length === 0 && (max === 'TLSv1.2' || !hasTls13))
    return [`${nameOf('cipherSuites')} has no usable suite of TLS 1.2 (allowed: ${hintFor('')}; 3DES and RC4 are never used)`];
  return [];
}

/** Formats the suites as an OpenSSL cipher list. As in etcd, a list without a TLS 1.3 suite does not restrict TLS 1.3. */
export function opensslCiphers(names: readonly string[]): string {
  const listed = names.filter((name) => tls13Suites.includes(name));
  return [...(listed.length > 0 ? listed : tls13Suites), ...usableTls12Suites(names)].join(':');
}

/** Lists that were written for Go may have suites that OpenSSL has dropped. Leaving them out only narrows the list. */
function usableTls12Suites(names: readonly string[]): readonly string[] {
  const available = new Set(getCiphers());
  return names.map((name) => tls12Suites.get(name) ?? '').filter((name) => available.has(name.toLowerCase()));
}

function hintFor(name: string): string {
  const [iana] = [...tls12Suites].find(([, openssl]) => openssl === name) ?? [];
  return iana === undefined ? 'IANA names such as TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256' : `its IANA name, ${iana}`;
}
