import type { LinkId, MemberId } from '@quorate/interface';
import { saturationText, splitCode } from '@quorate/runtime/internal';
import type { ReplicaContext } from '../replica-context.ts';
import { memberName } from '../membership/member-name.ts';
import { saturatedAt } from './pacing.ts';

/** The refusals that last until somebody changes a member's settings, program or data. */
const lasting =
  /^E_(?:PROTOCOL|PROTO_MAGIC|CLUSTER_ID|SERVICE|VERSION|QUORUM_SIZES|MEMBER_WIPED|OTHER_HISTORY|PEER_URL|TLS_IDENTITY)$/u;
const maxTextLength = 1000;

/** Remembers why each peer is not connected, so that the errors of calls can name the cause of a missing leader. */
export class LinkCauses<M> {
  private readonly member: ReplicaContext<M>;
  /** The latest problem with each peer, or null while the peer is connected. */
  private readonly latest = new Map<MemberId, string | null>();

  private readonly linkOf: (peer: MemberId) => LinkId | undefined;

  constructor(member: ReplicaContext<M>, linkOf: (peer: MemberId) => LinkId | undefined) {
    this.linkOf = linkOf;
    this.member = member;
  }

  connected(peer: MemberId): void {
    this.latest.set(peer, null);
  }

  disconnected(peer: MemberId, reason: string): void {
    this.latest.set(peer, reason.slice(0, maxTextLength));
  }

  keepOnly(peers: readonly { readonly id: MemberId }[]): void {
    for (const peer of this.latest.keys()) if (!peers.some(({ id }) => id === peer)) this.latest.delete(peer);
  }

  /** Records a warning of the transport, which may name the peer only by its URL. */
  warned(peer: MemberId | undefined, text: string, cause: string = text): void {
    const { roster } = this.member;
    const id = peer ?? roster.config.members.find(({ peerUrls }) => peerUrls.some((url) => text.includes(`[${url}]`)))?.id;
    // Anybody can claim any id, so only those of members are recorded.
    if (id !== undefined && this.latest.get(id) !== null && roster.info(id) !== undefined) this.disconnected(id, cause);
  }

  /** Returns one sentence or more for each peer that is not connected, each after a space. */
  describe(): string {
    const { roster, options } = this.member;
    let text = '';
    for (const { id } of roster.config.members) {
      const cause = this.latest.get(id);
      if (id === options.self || cause === null) continue;
      text += ` ${memberName(roster.config, id)} is not connected${cause === undefined ? '' : `: ${cause.replace(/\.$/u, '')}`}.`;
    }
    if (text === '' || options.transport.exposure?.listen.length !== 0) return text;
    return ` The transport of this member listens at no address, so no peer can dial it: give the transport this member's URL as "listen".${text}`;
  }

  /** Returns a sentence for each link that carries less than is sent, each after a space. */
  saturated(): string {
    let text = '';
    for (const { id, name } of this.member.roster.config.members) {
      const rate = saturatedAt(this.member.options.transport, this.linkOf(id) ?? 0);
      if (rate !== undefined) text += ` The ${saturationText(name, rate)}.`;
    }
    return text;
  }

  /** Returns the advice for a call that has found no leader, with the reason why each peer is not connected. */
  advice(): string {
    const causes = this.describe().trimStart();
    if (causes === '') return `Try again.${this.saturated()}`;
    return this.isRefused ? causes : `${causes} Try again once a majority is connected.`;
  }

  /** True if so many voters refuse this member, or are refused by it, that waiting cannot give it a quorum. */
  get isRefused(): boolean {
    const { voters } = this.member.roster.config;
    const refusing = voters.filter((id) => lasting.test(splitCode(this.latest.get(id) ?? '').code ?? ''));
    return refusing.length > 0 && 2 * refusing.length >= voters.length;
  }
}
