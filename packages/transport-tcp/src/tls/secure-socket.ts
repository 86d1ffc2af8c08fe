import { isIP } from 'node:net';
import { checkServerIdentity, connect, type TLSSocket } from 'node:tls';
import type { CertificateCredentials } from '@quorate/interface';
import { parseTcpUrl, type TcpAddress } from '@quorate/links';
import { dialOptions } from '../dial-options.ts';
import type { Certificates } from './certificates.ts';
import { handshakeProblem } from './handshake-problem.ts';
import { acceptedCertificate, certificateUser, checkCertificate, namesHost } from './peer-certificate.ts';

/**
 * Dials a listener, whose certificate has to be trusted and valid for the dialled host. Allowed names and revocations apply here as they do
 * at a listener, because a link carries the messages of both ends, whichever has dialled.
 */
export function dialTls(address: TcpAddress, certificates: Certificates): TLSSocket {
  const { context: secureContext, revocations } = certificates.current();
  const refusal = (): Error | undefined => {
    const refused = checkCertificate(socket, certificates.files, revocations);
    return refused && Object.assign(new Error(handshakeProblem(refused.code, refused.commonName)), refused);
  };
  const socket = connect({
    ...dialOptions(address),
    ...(isIP(address.host) === 0 && { servername: address.host }),
    secureContext,
    rejectUnauthorized: true,
    checkServerIdentity: (name, certificate) => checkServerIdentity(name, certificate) ?? refusal(),
  });
  return socket.setNoDelay(true);
}

/**
 * Returns the authenticated identity of the other end. If it presented no certificate, the identity covers no host, so it cannot
 * pass as a member.
 */
export function credentialsOf(socket: TLSSocket, certificates: Certificates): CertificateCredentials {
  const accepted = acceptedCertificate(socket);
  if (accepted === undefined) return { commonName: '', covers: () => false };
  const { x509, commonName } = accepted;
  const user = certificateUser(socket);
  // Client-only certificates often name no host, and etcd accepts them from peers. We accept one for any host only if this
  // member's own client certificate names no host either.
  const coversAll = !namesHost(x509) && certificates.current().dialsWithoutHost;
  return {
    commonName,
    ...(user !== undefined && { user }),
    certificate: x509.raw,
    covers(url) {
      const host = parseTcpUrl(url)?.host.replace(/\.$|%.*/u, '');
      if (host === undefined) return false;
      return coversAll || (isIP(host) === 0 ? x509.checkHost(host) : x509.checkIP(host)) !== undefined;
    },
  };
}

/** Explains an error of a TLS socket. Returns undefined if a system call failed, which is a network error and not a TLS error. */
export function tlsProblemOf(error: NodeJS.ErrnoException & { readonly commonName?: string }): string | undefined {
  // If connecting fails at every address of a host name, Node reports one `AggregateError` without a `syscall`.
  return error.syscall === undefined && error.name !== 'AggregateError'
    ? handshakeProblem(error.code ?? error.message, error.commonName)
    : undefined;
}
