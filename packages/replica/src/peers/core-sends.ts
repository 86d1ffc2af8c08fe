import type { Effects, LinkId } from '@quorate/interface';
import type { Uses } from '../components.ts';
import type { Links } from './links.ts';
import type { ReplicaContext } from '../replica-context.ts';
import type { Intake } from '../intake/intake.ts';

type CoreLinks<M> = Uses<Links<M>, 'sendCore' | 'sendCoreLater'>;

/**
 * Queues the messages of one drain. Commit notifications race with the replies to callers, so this decides which go first (see
 * the option `notifyFollowersFirst`).
 */
export function sendCoreMessages<M>(
  {
    member,
    links,
    intake,
  }: {
    readonly member: ReplicaContext<M>;
    readonly links: CoreLinks<M>;
    readonly intake: Uses<Intake<M>, 'isOnlyOneToAnswer' | 'forwarderAwaiting'>;
  },
  { sends, write, commit }: Effects<M>,
): void {
  const { notifyFollowersFirst = false } = member.options;
  const forwarder = notifyFollowersFirst ? intake.forwarderAwaiting(commit.index) : undefined;
  if (forwarder !== undefined) return sendForwarderLast(links, sends, forwarder);
  const answersFirst = !notifyFollowersFirst && write === undefined && intake.isOnlyOneToAnswer(commit.index);
  for (const send of sends)
    if (answersFirst && send.lane === 'log' && send.entries.length === 0) links.sendCoreLater(send);
    else links.sendCore(send);
}

/** The forwarding member replies to its caller as soon as it learns of the commit, and that caller may then read from any other member. */
function sendForwarderLast<M>(links: CoreLinks<M>, sends: Effects<M>['sends'], forwarder: LinkId): void {
  for (const send of sends) {
    const others = send.links.filter((link) => link !== forwarder);
    if (others.length > 0) links.sendCore({ ...send, links: others });
  }
  for (const send of sends) if (send.links.includes(forwarder)) links.sendCore({ ...send, links: [forwarder] });
}
