import type { Replica } from '@quorate/replica';
import { shareCertificates } from '../http/listener-ports.ts';
import type { StateMachineContext } from '../service/service-definition.ts';
import { watchCertificates, watchTransports } from './certificate-watch.ts';

/** Watches the certificates of a service's transports, and of the listeners that it has yet to open. */
export function watchServiceCertificates(
  replica: Replica,
  transports: Parameters<typeof watchTransports>[1],
  { flags, logger }: StateMachineContext,
): void {
  watchTransports(replica, transports);
  if (flags.clientTls === undefined) return;
  const certificates = shareCertificates(flags.clientTls, (text) => logger.warn(text));
  watchCertificates(replica, 'client', () => certificates.current().validities);
}
