import type { TlsOptions } from '@quorate/transport-tcp';
import type { FlagValue } from '../cli/flag-table.ts';
import type { CurveOptions } from './member-flags.ts';
import { isLoopback, isSecure } from '@quorate/member/assembly';
import type { MemberUrl } from '@quorate/member/assembly';
import { configProblem } from '../cli/problem.ts';
import type { Problem } from '../cli/problem.ts';
import { readTlsFlags } from './tls-flags.ts';
import type { ListenerUrls } from './url-flags.ts';

type Values = ReadonlyMap<string, FlagValue>;

/** The encryption settings of a member's listeners. A field is undefined if that encryption is off. */
export interface Security {
  readonly clientTls: TlsOptions | undefined;
  readonly peerTls: TlsOptions | undefined;
  readonly peerCurve: CurveOptions | undefined;
  readonly warnings: readonly string[];
}

/**
 * Reads the TLS and CURVE flags and checks them against the listeners, so that no flag is silently ignored and no port is exposed
 * by mistake.
 */
export function readSecurity(
  values: Values,
  listenerUrls: ListenerUrls,
  readOnlySchemes: readonly string[],
  problems: Problem[],
): Security {
  const refuse = (text: string): void => void problems.push(configProblem('E_TLS', text));
  const { clientTls, peerTls, warnings: ignored } = readTlsFlags(values, refuse);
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

  const secure = (peerTls ?? peerCurve) === undefined ? secureForClients : [...secureForClients, ...listenerUrls.listenPeer];
  const open = beyondLoopback(
    [...forClients, ...listenerUrls.listenPeer, ...listenerUrls.listenNative].filter((url) => !secure.includes(url)),
  );
  const anonymous = clientTls?.trustedCaFile === undefined ? beyondLoopback(secureForClients) : [];
  const warnings = anonymous.map(
    (href) => `${href} is encrypted, but open to everyone who can reach it, because --trusted-ca-file is not set`,
  );
  for (const href of beyondLoopback(readOnly))
    warnings.push(`${href} answers everyone who can reach it, because its protocol has neither TLS nor a login`);
  for (const href of open) {
    const text = `${href} can be reached from other machines, and there is no TLS. Listen on loopback, or pass --insecure. The flags for TLS and CURVE are in --help.`;
    if (values.get('insecure') === true) warnings.push(`${href} is open to everyone who can reach it: no TLS (--insecure)`);
    else problems.push(configProblem('E_INSECURE', text));
  }
  return { clientTls, peerTls, peerCurve, warnings: [...ignored, ...warnings] };
}

function beyondLoopback(urls: readonly MemberUrl[]): readonly string[] {
  return urls.filter((url) => !isLoopback(url)).map(({ href }) => href);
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
