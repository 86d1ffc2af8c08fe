import { isIP } from 'node:net';
import { ConsensusError, resolveOptions, type OptionTable } from '@quorate/interface';
import { cipherSuiteProblems, type TlsVersion } from './cipher-suites.ts';

/** The settings of one end of TLS connections. Files are in PEM format, and are read again when they change. */
export interface TlsOptions {
  /** This end's certificate, followed by its intermediate ones. An end that only dials may have none. */
  readonly certFile?: string | undefined;
  /** The private key of `certFile`, without a passphrase. */
  readonly keyFile?: string | undefined;
  /**
   * The root or intermediate certificate authorities that this end trusts. If it is set, a listener requires a certificate from
   * every client. Default for dialling: Node's built-in authorities.
   */
  readonly trustedCaFile?: string | undefined;
  /** The certificate that this end presents when it dials. Default: `certFile`. */
  readonly clientCertFile?: string | undefined;
  /** The private key of `clientCertFile`. */
  readonly clientKeyFile?: string | undefined;
  /** Certificate revocation lists, in PEM or DER format. The other end is refused if a certificate of its chain is listed. */
  readonly crlFile?: string | undefined;
  /** The other end's certificate must have one of these common names. Default: any. */
  readonly allowedCommonNames?: readonly string[] | undefined;
  /** The subjectAltName of the other end's certificate must cover one of these host names or addresses. Default: any. */
  readonly allowedHostnames?: readonly string[] | undefined;
  /** If true, a listener takes the common name of a client's certificate as the client's user name. Default false. */
  readonly clientCertAuth?: boolean | undefined;
  /**
   * The allowed cipher suites by IANA name, in order of preference. A list without a TLS 1.3 suite does not restrict TLS 1.3.
   * Default: Node's suites.
   */
  readonly cipherSuites?: readonly string[] | undefined;
  /** The lowest allowed TLS version. Default `TLSv1.2`. */
  readonly minVersion?: TlsVersion | undefined;
  /** The highest allowed TLS version. Default `TLSv1.3`. */
  readonly maxVersion?: TlsVersion | undefined;
}

/** Returns what the reader of an error calls an option. */
export type OptionName = (option: keyof TlsOptions) => string;

/** Checks the options, and throws `E_USAGE` with all their problems. */
export function resolveTlsOptions(given: TlsOptions): TlsOptions {
  return resolveOptions(table, given);
}

/** Checks the same as {@link resolveTlsOptions}, for a reader who knows the options under other names. */
export function checkUnderNames(given: TlsOptions, nameOf: OptionName): void {
  const renamed = <Value>(fields: Partial<Record<keyof TlsOptions, Value>>): Record<string, Value> =>
    Object.fromEntries(Object.entries(fields).map(([option, value]) => [nameOf(option as keyof TlsOptions), value]));
  const named = { rules: renamed(rules), defaults: renamed<unknown>(table.defaults) };
  resolveOptions<Record<string, unknown>>(
    { ...table, ...named, contradictions: () => contradictions(given, nameOf) },
    renamed<unknown>(given),
  );
}

/** The paths of all files in the options. */
export function pathsOf(options: TlsOptions): readonly string[] {
  const { certFile, keyFile, trustedCaFile, clientCertFile, clientKeyFile, crlFile } = options;
  return [certFile, keyFile, trustedCaFile, clientCertFile, clientKeyFile, crlFile].filter((file) => file !== undefined);
}

const isText = (value: unknown): boolean => typeof value === 'string' && value !== '';
const path = { words: 'the path of a PEM file', accepts: isText };
const names = {
  words: 'a list of names, none of them empty',
  accepts: (value: unknown) => Array.isArray(value) && value.every(isText),
};
const version = { oneOf: ['TLSv1.2', 'TLSv1.3'] };

const rules: OptionTable<TlsOptions>['rules'] = {
  certFile: path,
  keyFile: path,
  trustedCaFile: path,
  clientCertFile: path,
  clientKeyFile: path,
  crlFile: path,
  allowedCommonNames: names,
  allowedHostnames: names,
  clientCertAuth: { oneOf: [true, false] },
  cipherSuites: names,
  minVersion: version,
  maxVersion: version,
};

const table: OptionTable<TlsOptions> = {
  of: 'TLS',
  defaults: Object.fromEntries(Object.keys(rules).map((name) => [name, undefined])),
  rules,
  contradictions: (options) => contradictions(options, (option) => option),
  error: (text) => new ConsensusError('E_USAGE', text, 'not-applied'),
};

function contradictions(options: TlsOptions, nameOf: OptionName): readonly string[] {
  // Catch PEM content passed in place of a path here, because the later "file not found" error would print the private key.
  if (pathsOf(options).some((file) => file.includes('-----BEGIN')))
    return ['an option contains the contents of a file, but must be the path of the file'];
  return [pairProblems, restrictionProblems, protocolProblems].flatMap((problemsOf) => problemsOf(options, nameOf));
}

function pairProblems(options: TlsOptions, nameOf: OptionName): readonly string[] {
  const pairs = [
    ['certFile', 'keyFile'],
    ['clientCertFile', 'clientKeyFile'],
  ] as const;
  return pairs
    .filter(([cert, key]) => (options[cert] === undefined) !== (options[key] === undefined))
    .map(([cert, key]) => `${nameOf(cert)} and ${nameOf(key)} must be set together`);
}

function restrictionProblems(options: TlsOptions, nameOf: OptionName): readonly string[] {
  const restrictions = ['crlFile', 'allowedCommonNames', 'allowedHostnames', 'clientCertAuth'] as const;
  // Without a trusted CA file a listener requests no client certificate, so these options would silently check nothing.
  const unchecked = options.trustedCaFile === undefined ? restrictions.filter((name) => Boolean(options[name])) : [];
  const { allowedCommonNames, allowedHostnames } = options;
  const problems = unchecked.map((name) => `${nameOf(name)} requires ${nameOf('trustedCaFile')}`);
  if (allowedCommonNames !== undefined && allowedHostnames !== undefined)
    problems.push(`${nameOf('allowedCommonNames')} and ${nameOf('allowedHostnames')} cannot be used together`);
  if ((allowedCommonNames ?? allowedHostnames)?.length === 0)
    problems.push('the list of allowed names must not be empty, because nobody could connect');
  for (const host of allowedHostnames ?? [])
    if (isIP(host) === 0 && !/^(?:\*\.)?[\w-][\w.-]*$/u.test(host))
      problems.push(
        `${nameOf('allowedHostnames')} must list host names or IP addresses without a port, but contains ${JSON.stringify(host)}`,
      );
  return problems;
}

function protocolProblems(
  { cipherSuites = [], minVersion = 'TLSv1.2', maxVersion = 'TLSv1.3' }: TlsOptions,
  nameOf: OptionName,
): readonly string[] {
  return minVersion > maxVersion
    ? [`${nameOf('minVersion')} must not be higher than ${nameOf('maxVersion')}`]
    : cipherSuiteProblems(cipherSuites, minVersion, maxVersion, nameOf);
}
