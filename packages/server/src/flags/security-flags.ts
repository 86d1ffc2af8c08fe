import type { TlsOptions } from '@quorate/transport-tcp';
import type { FlagValue } from '../cli/flag-table.ts';
import type { CurveOptions, MemberFlags } from './member-flags.ts';
import { isLoopback, isSecure } from '@quorate/member/internal';
import type { MemberUrl } from '@quorate/member/internal';
import { configProblem } from '../cli/problem.ts';
import type { Problem } from '../cli/problem.ts';
import type { ServiceDefaults, ServiceParts } from '../service/service-definition.ts';
import { readTlsFlags } from './tls-flags.ts';
import type { ListenerUrls } from './url-flags.ts';

type Values = ReadonlyMap<string, FlagValue>;

/** What a service says about the protection of its client URLs. */
export type ClientRules = Pick<ServiceDefaults, 'readOnlySchemes' | 'signingKeysFlag' | 'login'>;

/** The encryption settings of a member's listeners. A field is undefined if that encryption is off. */
export interface Security {
  readonly clientTls: TlsOptions | undefined;
  readonly peerTls: TlsOptions | undefined;
  readonly peerCurve: CurveOptions | undefined;
  readonly warnings: readonly string[];
}

/**
 * Reads the TLS and CURVE flags and checks them against the listeners, so that no flag is silently ignored and no port is exposed
 * by mistake: beyond loopback, a listener needs TLS and either a login or client certificates, or else `--insecure`.
 */
export function readSecurity(
  values: Values,
  { listenerUrls, flags }: { readonly listenerUrls: ListenerUrls; readonly flags: MemberFlags },
  rules: ClientRules & { readonly parts?: ServiceParts; readonly isOffline?: boolean },
  problems: Problem[],
): Security {
  const { readOnlySchemes = [], signingKeysFlag, login, parts } = rules;
  const refuse = (text: string): void => void problems.push(configProblem('E_TLS', text));
  const hasOwnTransport = parts?.transport !== undefined;
  const { clientTls, peerTls, warnings: ignored } = readTlsFlags(values, refuse, hasOwnTransport);
  const peerCurve = readCurve(values, problems);
  const readOnly = listenerUrls.listenClient.filter(({ scheme }) => readOnlySchemes.includes(scheme));
  const forClients = [...listenerUrls.listenClient, ...listenerUrls.listenApi].filter((url) => !readOnly.includes(url));
  const withTls = forClients.filter(({ scheme }) => isSecure(scheme));
  const secureForClients = clientTls === undefined ? withTls : [...withTls, ...listenerUrls.listenNative];
  // The metrics listener serves no data, so it needs no TLS beyond loopback.
  const httpsForMetrics = listenerUrls.listenMetrics.filter(({ scheme }) => isSecure(scheme));
  if (clientTls === undefined)
    for (const { href } of [...withTls, ...httpsForMetrics])
      refuse(`${href} has no certificate. Set --cert-file and --key-file.`);
  else if (secureForClients.length + httpsForMetrics.length === 0 && problems.length === 0)
    refuse('no listener uses --cert-file. Use an https URL for clients, or another scheme with TLS.');

  // The peer URLs of an own transport are checked once it exists, because only it knows whether it authenticates members.
  const isPeerSecure = (peerTls ?? peerCurve) !== undefined || hasOwnTransport || values.get('transport') === 'memory';
  const warnings = [...ignored];
  const expose = ({ href }: MemberUrl, lack: string, advice: string): void => {
    if (flags.insecure) warnings.push(`${href} is open to everyone who can reach it: ${lack} (--insecure)`);
    else
      problems.push(configProblem('E_INSECURE', `${href} can be reached from other machines, and there is ${lack}. ${advice}`));
  };
  const isSigned = signingKeysFlag !== undefined && values.get(signingKeysFlag) !== '';
  const loginAdvice = signingKeysFlag === undefined ? login?.advice : `Set --${signingKeysFlag}`;
  const needsLogin = `${loginAdvice ? `${loginAdvice}. Or ask` : 'Ask'} for client certificates with --trusted-ca-file, listen on loopback, or pass --insecure.`;
  const peers = isPeerSecure ? [] : listenerUrls.listenPeer;
  for (const url of beyondLoopback([...forClients, ...peers, ...listenerUrls.listenNative])) {
    const takesSignatures = signingKeysFlag !== undefined && forClients.includes(url);
    if (secureForClients.includes(url)) {
      // A subcommand opens no listener, so it need not be given the secrets of a login.
      const isGuarded = clientTls?.trustedCaFile !== undefined || rules.isOffline === true || (takesSignatures && isSigned);
      if (!isGuarded && login?.isRequired(url.scheme, flags) !== true) expose(url, 'no login', needsLogin);
    } else if (takesSignatures && isSigned)
      warnings.push(`${url.href} has no TLS: whoever sees its traffic can read it, and can repeat signed requests`);
    else expose(url, 'no TLS', `${takesSignatures ? `${loginAdvice}, listen` : 'Listen'} ${needsTls}`);
  }
  for (const { href } of beyondLoopback(readOnly))
    warnings.push(`${href} answers everyone who can reach it, because its protocol has neither TLS nor a login`);
  return { clientTls, peerTls, peerCurve, warnings };
}

const needsTls = 'on loopback, or pass --insecure. The flags for TLS and CURVE are in --help.';

function beyondLoopback(urls: readonly MemberUrl[]): readonly MemberUrl[] {
  return urls.filter((url) => !isLoopback(url));
}

/** Reads the CURVE flags. The transport checks the key files later, but still before a data directory is created. */
function readCurve(values: Values, problems: Problem[]): CurveOptions | undefined {
  const refuse = (text: string): void => void problems.push(configProblem('E_CURVE', text));
  const keyFile = String(values.get('peer-curve-key-file') ?? '');
  const trustedKeysFile = String(values.get('peer-curve-trusted-keys-file') ?? '');
  if (keyFile === '' && trustedKeysFile === '') return undefined;
  if (keyFile === '') refuse("CURVE needs this member's private key. Add --peer-curve-key-file.");
  if (trustedKeysFile === '') refuse('CURVE needs the public keys of the other members. Add --peer-curve-trusted-keys-file.');
  if (`${keyFile}${trustedKeysFile}`.includes('-----BEGIN'))
    refuse('a --peer-curve-* flag is set to the contents of a key file. Set it to the path of the file instead.');
  if (values.get('transport') !== 'zeromq') refuse('CURVE works only with the ZeroMQ transport. Use --transport zeromq.');
  return { keyFile, trustedKeysFile };
}
