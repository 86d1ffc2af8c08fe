import type { ReplicaContext } from '../replica-context.ts';
import type { PeerLinks } from '../peers/links.ts';

/** Implements `ReplicaHooks.campaign`. */
export class FirstCampaign<M> {
  private readonly member: ReplicaContext<M>;
  private readonly links: PeerLinks;
  private wantsCampaign = false;

  constructor(member: ReplicaContext<M>, links: PeerLinks) {
    this.member = member;
    this.links = links;
  }

  request(): void {
    this.wantsCampaign = true;
    this.member.post(() => this.beginIfLinked());
  }

  beginIfLinked(): void {
    const { member, links } = this;
    if (!this.wantsCampaign || member.core === undefined) return;
    const { voters } = member.roster.config;
    if (2 * voters.filter((id) => id === member.options.self || links.linkOf(id) !== undefined).length <= voters.length) return;
    this.wantsCampaign = false;
    if (member.core.status().role.leader === undefined) member.step({ type: 'campaign' });
  }
}
