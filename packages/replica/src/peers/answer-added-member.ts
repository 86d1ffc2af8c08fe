import type { LinkId } from '@quorate/interface';
import type { Uses } from '../components.ts';
import type { ReplicaContext } from '../replica-context.ts';
import type { Membership } from '../membership/membership.ts';
import type { Links } from './links.ts';

/**
 * Sends the configuration to a process that has been added, and asks for its id. The process keeps that id for good, and an outdated
 * configuration may still list a removed member at its address. So a member answers at once only if a quorum confirms its configuration.
 * Otherwise it waits an election timeout, in which better informed members can answer.
 */
export function answerAddedMember<M>(
  {
    member,
    links,
    membership,
  }: {
    readonly member: ReplicaContext<M>;
    readonly links: Uses<Links<M>, 'sendMembers'>;
    readonly membership: Uses<Membership<M>, 'begin'>;
  },
  link: LinkId,
): void {
  const { graceMs, transport } = member.options;
  const deadlineMs = member.now() + graceMs;
  membership.begin({ do: 'list' }, deadlineMs, (error) =>
    member.post(() => {
      if (error === undefined || member.now() >= deadlineMs) links.sendMembers(link);
      else transport.closeLink(link, error.message);
    }),
  );
}
