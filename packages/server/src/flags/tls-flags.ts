import { textOf } from '@quorate/runtime/internal';
import { Certificates } from '@quorate/transport-tcp';
import type { TlsOptions } from '@quorate/transport-tcp';
import type { FlagDefinition, FlagValue } from '../cli/flag-table.ts';

type Values = ReadonlyMap<string, FlagValue>;
type Refuse = (text: string) => void;
/** Maps each TLS option to the name of its flag. */
type FlagNames = { readonly [Option in keyof TlsOptions]?: string };

/** The flags for TLS, in the order of `--help`. */
export const tlsFlags: readonly FlagDefinition[] = [
  file('cert-file', 'TLS certificate for https, zks and rediss client URLs and for native clients; reloaded when it changes'),
  file('key-file', 'private key of --cert-file'),
  file(
    'trusted-ca-file',
    'CA certificates for verifying clients; if set, every client must present a certificate signed by one of them',
  ),
  flagSwitch('client-cert-auth', "use the common name of a client's certificate as its user name; requires --trusted-ca-file"),
  names('client-cert-allowed-hostname', 'accept only client certificates that are valid for one of these host names'),
  file('client-crl-file', 'revocation list for client certificates, PEM or DER; reloaded when it changes'),
  file(
    'client-cert-file',
    'accepted for etcd compatibility and checked, but never used: a member does not connect to its own client port',
  ),
  file('client-key-file', 'private key of --client-cert-file'),
  flagSwitch('auto-tls', 'not supported, because a self-signed certificate authenticates nobody; use --cert-file'),
  file('peer-cert-file', "TLS certificate for connections between members; must be valid for the host of this member's peer URL"),
  file('peer-key-file', 'private key of --peer-cert-file'),
  file(
    'peer-trusted-ca-file',
    'CA certificates for verifying members; every member must present a certificate signed by one of them',
  ),
  flagSwitch(
    'peer-client-cert-auth',
    "require --peer-trusted-ca-file; members that use TLS always verify each other's certificates",
  ),
  names('peer-cert-allowed-cn', 'accept only member certificates that have one of these common names'),
  names('peer-cert-allowed-hostname', 'accept only member certificates that are valid for one of these host names'),
  file('peer-crl-file', 'revocation list for member certificates, PEM or DER; reloaded when it changes'),
  file(
    'peer-client-cert-file',
    'certificate that this member presents when it connects to other members; --peer-cert-file if not set',
  ),
  file('peer-client-key-file', 'private key of --peer-client-cert-file'),
  flagSwitch('peer-auto-tls', 'not supported, because a self-signed certificate authenticates nobody; use --peer-cert-file'),
  names('cipher-suites', 'IANA names of the allowed TLS cipher suites, for clients and members; secure defaults if not set'),
  {
    name: 'tls-min-version',
    kind: 'choice',
    default: 'TLS1.2',
    choices: ['TLS1.2', 'TLS1.3'],
    help: 'lowest TLS version that is accepted',
  },
  {
    name: 'tls-max-version',
    kind: 'choice',
    default: 'TLS1.3',
    choices: ['TLS1.2', 'TLS1.3'],
    help: 'highest TLS version that is accepted',
  },
];

function file(name: string, help: string): FlagDefinition {
  return { name, kind: 'text', default: '', help, placeholder: 'FILE' };
}

function names(name: string, help: string): FlagDefinition {
  return { name, kind: 'list', default: '', help, placeholder: 'NAME,NAME' };
}

function flagSwitch(name: string, help: string): FlagDefinition {
  return { name, kind: 'switch', default: 'false', help };
}

const protocolFlags: FlagNames = { cipherSuites: 'cipher-suites', minVersion: 'tls-min-version', maxVersion: 'tls-max-version' };

const clientFlags: FlagNames = {
  certFile: 'cert-file',
  keyFile: 'key-file',
  trustedCaFile: 'trusted-ca-file',
  clientCertAuth: 'client-cert-auth',
  allowedHostnames: 'client-cert-allowed-hostname',
  crlFile: 'client-crl-file',
  clientCertFile: 'client-cert-file',
  clientKeyFile: 'client-key-file',
};

const peerFlags: FlagNames = {
  certFile: 'peer-cert-file',
  keyFile: 'peer-key-file',
  trustedCaFile: 'peer-trusted-ca-file',
  allowedCommonNames: 'peer-cert-allowed-cn',
  allowedHostnames: 'peer-cert-allowed-hostname',
  crlFile: 'peer-crl-file',
  clientCertFile: 'peer-client-cert-file',
  clientKeyFile: 'peer-client-key-file',
};

/** Returns the `--peer-` flags from which these options were made. */
export function peerTlsFlagsOf(tls: TlsOptions): string[] {
  return Object.entries(peerFlags).flatMap(([option, flag]) => (option in tls ? [`--${flag}`] : []));
}

/** The TLS settings for clients and between members. A field is undefined if that side has no TLS. */
export interface TlsSettings {
  readonly clientTls: TlsOptions | undefined;
  readonly peerTls: TlsOptions | undefined;
  readonly warnings: readonly string[];
}

/**
 * Reads the TLS flags and loads their files, so that a misconfigured member fails before it creates a data directory or joins a
 * cluster.
 */
export function readTlsFlags(values: Values, refuse: Refuse, hasOwnTransport: boolean): TlsSettings {
  const wanted = readProtocol(values);
  // The check loads Node's root certificates, which would take a tenth of the start of a member without TLS.
  const problem = Object.keys(wanted).length === 0 ? undefined : problemOf(wanted, protocolFlags);
  if (problem !== undefined) refuse(problem);
  const protocol = problem === undefined ? wanted : {};
  const clientTls = readSide(values, '', protocol, refuse);
  const peerTls = readSide(values, 'peer-', protocol, refuse);

  const warnings: string[] = [];
  const restricting = Object.keys(protocol).map((option) => `--${protocolFlags[option as keyof TlsOptions]}`);
  const lacksTls = (clientTls ?? peerTls) === undefined;
  if (lacksTls && (protocol.cipherSuites ?? protocol.minVersion) !== undefined)
    refuse(
      `no listener has TLS, so ${restricting.join(' and ')} cannot be honoured. Set --cert-file and --key-file, or remove that.`,
    );
  else if (restricting.length > 0 && lacksTls)
    warnings.push(`these flags are ignored, because no listener has TLS: ${restricting.join(', ')}`);
  else if (restricting.length > 0 && hasOwnTransport)
    warnings.push(`these flags apply only to clients, because this program has its own transport: ${restricting.join(', ')}`);
  else if (restricting.length > 0 && values.get('transport') === 'zeromq')
    warnings.push(`these flags apply only to clients, because members over ZeroMQ have no TLS: ${restricting.join(', ')}`);
  if (clientTls?.clientCertFile !== undefined)
    warnings.push('--client-cert-file is ignored: the gateway runs inside the member and dials no client port');
  return { clientTls, peerTls, warnings };
}

/** Returns the cipher suites and TLS versions that differ from the defaults. */
function readProtocol(values: Values): TlsOptions {
  return {
    ...optionsOf(values, { cipherSuites: 'cipher-suites' }),
    ...(values.get('tls-min-version') === 'TLS1.3' && { minVersion: 'TLSv1.3' }),
    ...(values.get('tls-max-version') === 'TLS1.2' && { maxVersion: 'TLSv1.2' }),
  };
}

function readSide(values: Values, prefix: '' | 'peer-', protocol: TlsOptions, refuse: Refuse): TlsOptions | undefined {
  const flags = prefix === '' ? clientFlags : peerFlags;
  const has = (flag: string): boolean => isSet(values.get(flag));
  const listed = (list: readonly string[]): string => list.map((flag) => `--${flag}`).join(' and ');
  // Members always verify each other's certificates, because an unauthenticated peer could write anything.
  const checks = prefix === 'peer-' || ['client-cert-auth', 'client-cert-allowed-hostname', 'client-crl-file'].some(has);
  const needed = ['cert-file', 'key-file', ...(checks ? ['trusted-ca-file'] : [])].map((flag) => prefix + flag);
  if (has(`${prefix}auto-tls`)) refuse(`--${prefix}auto-tls is not supported. Remove it, and set ${listed(needed)} instead.`);
  const given = [...new Set([...Object.values(flags), `${prefix}client-cert-auth`])].filter(has);
  if (given.length === 0) return undefined;
  const tls = { ...optionsOf(values, flags), ...protocol };
  const missing = needed.filter((flag) => !has(flag));
  if (prefix === 'peer-' && values.get('transport') !== 'tcp')
    refuse(
      `TLS between members requires the TCP transport, so ${listed(given)} cannot be honoured. Use --transport tcp, or use --peer-curve-key-file instead.`,
    );
  else if (missing.length > 0)
    refuse(`${listed(given)} ${given.length > 1 ? 'are' : 'is'} not enough for TLS. Add ${listed(missing)}.`);
  else {
    const problem = problemOf(tls, flags);
    if (problem !== undefined) refuse(problem);
  }
  return tls;
}

function isSet(value: FlagValue | undefined): boolean {
  return typeof value === 'object' ? value.length > 0 : Boolean(value);
}

/**
 * Converts the flags that are set into TLS options. Each flag's kind matches its option's type, and `Certificates` validates them
 * again.
 */
function optionsOf(values: Values, flags: FlagNames): TlsOptions {
  const options = Object.entries(flags).map(([option, flag]) => [option, values.get(flag)] as const);
  return Object.fromEntries(options.filter(([, value]) => isSet(value)));
}

/**
 * Returns what is wrong with the options or their files, in terms of the flags, or undefined if they are
 * valid.
 */
function problemOf(tls: TlsOptions, flags: FlagNames): string | undefined {
  try {
    void new Certificates(tls, (option) => (flags[option] === undefined ? option : `--${flags[option]}`));
    return undefined;
  } catch (error) {
    const { problems } = error as { readonly problems?: readonly string[] };
    return problems === undefined ? textOf(error as Error) : `${problems.join('; ')}.`;
  }
}
