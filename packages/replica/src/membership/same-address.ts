import type { Config, MemberId } from '@quorate/interface';

/** True if `id` is being replaced by `successor` under the same name and URLs, as in a repair. Only one of the two can listen there. */
export function isReplacedInPlace({ members }: Config, id: MemberId, successor: MemberId): boolean {
  const [old, next] = [id, successor].map((one) => members.find((info) => info.id === one));
  return (
    old?.becomes?.leaves === true && id !== successor && old.name === next?.name && old.peerUrls.join() === next.peerUrls.join()
  );
}

/** Returns the learner that is to take over the vote of `id` in place, if there is one. */
export function successorOf(config: Config, id: MemberId): MemberId | undefined {
  if (!config.voters.includes(id)) return undefined;
  return config.members.find((one) => one.becomes?.votes === true && isReplacedInPlace(config, id, one.id))?.id;
}

/** Returns the voter whose vote `id` is to take over in place, if there is one. */
export function predecessorOf(config: Config, id: MemberId): MemberId | undefined {
  return config.members.find((old) => old.becomes?.leaves === true && successorOf(config, old.id) === id)?.id;
}

/** True if a dial between these two may reach a successor in place of the member that it replaces, which is no mistake. */
export function isAnsweredBySuccessor(config: Config, self: MemberId, peer: MemberId | undefined): boolean {
  const ids = config.members.map(({ id }) => id);
  return ids.some((old) => ids.some((next) => (next === self || old === (peer ?? old)) && isReplacedInPlace(config, old, next)));
}
