import type { MemberId } from '../identifiers.ts';
import type { Identity } from './storage.ts';

/** Returns the fields of an identity that `Storage.forgetPeers` changes. */
export function withoutPeers(
  { peerDisks, peerFeatures }: Identity,
  peers: readonly MemberId[],
): Pick<Identity, 'peerDisks' | 'peerFeatures'> {
  return {
    peerDisks: new Map([...peerDisks].filter(([peer]) => !peers.includes(peer))),
    ...(peerFeatures && { peerFeatures: peerFeatures.filter(({ member }) => !peers.includes(member)) }),
  };
}
