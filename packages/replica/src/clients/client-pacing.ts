import { PacedTransport } from '@quorate/runtime/internal';
import { clientLinkBounds } from '../replica-limits.ts';
import type { ResolvedOptions } from '../replica-options.ts';

/** A client that understands fragments is admitted as this peer instead of 0, because nothing else connects a hello with its link. */
export const pacedClient = 1;

/** Returns the options with a client transport on which both ends see the progress of large frames. */
export function withClientPacing<M>(options: ResolvedOptions<M>): ResolvedOptions<M> {
  const { clientTransport, host, limits } = options;
  if (clientTransport?.delivery !== 'fifo') return options;
  const pacing = { host, understands: (peer: number) => peer === pacedClient, ...clientLinkBounds(limits) };
  return { ...options, clientTransport: new PacedTransport(clientTransport, pacing) };
}
