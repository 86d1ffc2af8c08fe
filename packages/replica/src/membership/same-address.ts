import type { Config, MemberId } from '@quorate/interface';

/** True if `id` is being replaced by `successor` under the same name and URLs, as in a repair. Only one of the two can listen there. */
export function isReplacedInPlace({ members }: Config, id: MemberId, successor: MemberId): boolean {
  const [old, next] = [id, successor].map((one) => members.find((info) => info.id === one));
  return (
    old?.becomes?.leaves === true && id !== successor && old.name === next?.name && old.peerUrls.join() === next.peerUrls.join()
  );
}

/** True for a transport's warning that such a successor has answered a dial for the member that it replaces, which is no mistake. */
export function isAnsweredBySuccessor(config: Config, warning: string): boolean {
  const [, got = '', allowed = ''] = /^E_PEER_ID: .*\(got=([\da-f]+), allowed=([\da-f]+)\)/u.exec(warning) ?? [];
  return isReplacedInPlace(config, Number.parseInt(allowed, 16), Number.parseInt(got, 16));
}
