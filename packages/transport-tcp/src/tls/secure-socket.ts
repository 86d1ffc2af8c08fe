import { isIP } from 'node:net';
import { connect, type TLSSocket } from 'node:tls';
import type { CertificateCredentials } from '@quorate/interface';
import { parseTcpUrl, type TcpAddress } from '@quorate/links';
import type { Certificates } from './certificates.ts';
import { handshakeProblem } from './handshake-problem.ts';

/** Dials a listener, whose certificate has to be trusted and valid for the dialled host. */
export function dialTls({ host, port }: TcpAddress, certificates: Certificates): TLSSocket {
  const named = isIP(host) === 0 ? { servername: host } : {};
  const secureContext = certificates.current().context;
  return connect({ host, port, ...named, secureContext, rejectUnauthorized: true }).setNoDelay(true);
}

/** The identity that the other end has proven. Without a certificate it covers no host, so that it cannot pass for a member. */
export function credentialsOf(socket: TLSSocket): CertificateCredentials {
  const certificate = socket.authorized ? socket.getPeerX509Certificate() : undefined;
  if (certificate === undefined) return { commonName: '', covers: () => false };
  return {
    commonName: /^CN=(.*)$/mu.exec(certificate.subject)?.[1] ?? '',
    covers(url) {
      const host = parseTcpUrl(url)?.host.replace(/\.$|%.*/u, '');
      if (host === undefined) return false;
      return (isIP(host) === 0 ? certificate.checkHost(host) : certificate.checkIP(host)) !== undefined;
    },
  };
}

/** Explains an error of a TLS socket; undefined: the network below TLS has failed, in a call of the system. */
export function tlsProblemOf(error: NodeJS.ErrnoException): string | undefined {
  // The failures at several addresses of one name come as one error.
  return error.syscall === undefined && error.name !== 'AggregateError'
    ? handshakeProblem(error.code ?? error.message)
    : undefined;
}
