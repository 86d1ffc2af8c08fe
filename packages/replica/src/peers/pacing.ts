import type { LinkId, Transport } from '@quorate/interface';
import { PacedTransport, saturationText } from '@quorate/runtime/internal';
import type { ReplicaContext } from '../replica-context.ts';
import { memberName } from '../membership/member-name.ts';
import { linkBounds } from '../replica-limits.ts';
import type { ResolvedOptions } from '../replica-options.ts';

/** A transport with `saturatedAt` is paced already, as are the transports that a node gives to its replicas. */
type MaybePaced = Transport & Partial<Pick<PacedTransport, 'saturatedAt'>>;

/** Returns the options with a transport on which large frames do not hold up heartbeats. */
export function withPacing<M>(
  options: ResolvedOptions<M>,
  later: () => { readonly member: ReplicaContext<M> },
): ResolvedOptions<M> {
  const given: MaybePaced = options.transport;
  if (given.delivery !== 'fifo' || given.saturatedAt !== undefined) return options;
  const transport = new PacedTransport(given, {
    host: options.host,
    understands: (_peer, kind) => kind === 'member',
    saturated(peer, bytesPerSecond) {
      const { member } = later();
      const link = saturationText(memberName(member.roster.config, peer), bytesPerSecond);
      member.log('warn', `E_OVERLOADED: the ${link}, so messages wait. If this lasts, write less or add bandwidth.`, peer);
    },
    ...linkBounds(options.limits),
  });
  return { ...options, transport };
}

/** Returns the bytes per second of a link that carries less than is sent, and otherwise undefined. */
export function saturatedAt(transport: MaybePaced, link: LinkId): number | undefined {
  return transport.saturatedAt?.(link);
}
