import type { Socket } from 'node:net';
import { TLSSocket } from 'node:tls';

/** The common name in a client's verified certificate. */
export function commonNameOf(socket: Socket): string | undefined {
  const name: unknown = socket instanceof TLSSocket && socket.authorized ? socket.getPeerCertificate().subject?.CN : undefined;
  return typeof name === 'string' ? name : undefined;
}
